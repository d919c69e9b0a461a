//! A program's file in the place of a protocol.

use crate::support::Folder;
use playground_program::ProgramSource;
use serde_json::Value;

const FLOOD: &str = include_str!("../../../docs/examples/flood.js");
const ELECTION: &str = include_str!("../../../docs/examples/election.js");

fn json(folder: &Folder, line: &str, wanted_status: u8) -> Value {
    let (status, out, errors) = folder.run(line);
    assert_eq!(status, wanted_status, "{line}: {out}{errors}");
    serde_json::from_str(&out).unwrap()
}

#[test]
fn the_tutorial_breaks_a_broadcast_and_repairs_it() {
    let folder = Folder::new("program-tutorial");
    let page = include_str!("../../../docs/first-program.md");
    let blocks = Vec::from_iter(page.split("```js\n").skip(1).filter_map(|rest| rest.split("```").next()));
    assert_eq!(blocks[0], FLOOD);
    for (added, options, status) in [
        ("", "", 0),
        ("", " --faults partition,crash", 1),
        ("durable: ['messages'],", " --faults partition,crash", 0),
    ] {
        folder.write("a.js", FLOOD.replace("  on: {", &format!("{}{added} on: {{", blocks[1])));
        json(&folder, &format!("check a.js --runs 50{options}"), status);
    }
}

#[test]
fn a_failing_run_opens_as_a_link_and_as_a_text_also_after_an_edit() {
    let folder = Folder::new("program-runs");
    folder.write("a.js", FLOOD);
    let failure = json(&folder, "check a.js", 1)["failure"].take();
    let [link, text, witness] = ["link", "text", "witness"].map(|key| failure[key].as_str().unwrap());
    folder.write("run.txt", text);
    let idle_timer =
        "start: (node) => node.setTimer('a', 99), timers: { a: (node) => node.setTimer('a', 99) }, on: {";
    folder.write("a.js", FLOOD.replace("on: {", idle_timer));
    for run in [link, "run.txt"] {
        assert!(folder.run(&format!("replay a.js#{run}")).1.contains(witness), "{run}");
        assert_eq!(json(&folder, &format!("shorten a.js#{run}"), 0)["minimal"], true);
    }
    assert!(folder.run(&format!("replay {link}")).1.contains(witness), "a link carries its source");
    folder.write("other.txt", "protocol js-0123456789abcdef");
    assert!(folder.refusal("replay other.txt").contains("this run needs its program"));
}

#[test]
fn a_program_that_is_too_long_for_a_link_is_named_beside_its_links() {
    let folder = Folder::new("long-program");
    let hashes = String::from_iter((0..3_400).map(|number| ProgramSource::slug_of(&number.to_string())));
    folder.write("a.js", format!("// {hashes}\n{FLOOD}"));
    let (_, _, notes) = folder.run("replay a.js");
    assert!(notes.contains("a.js is too long for a link. Name a link of it as a.js#LINK"), "{notes}");
    let (status, tag, errors) = folder.run("export a.js --format html");
    assert!(status != 0 && tag.is_empty() && errors.contains("a tag cannot open it"), "{errors}");
}

#[test]
fn a_recorded_run_of_a_program_fails_only_after_an_edit_that_changes_it() {
    let folder = Folder::new("program-recordings");
    folder.write("a.js", FLOOD);
    folder.write("run.txt", "  protocol program\nn1 broadcasts 7\nrun 1 s\nn2 reads\n");
    assert_eq!(folder.run("test --update a.js#run.txt").0, 0);
    for (source, status) in
        [(format!("// edited\n{FLOOD}"), 0), (FLOOD.replace("node.broadcast", "void "), 1)]
    {
        folder.write("a.js", source);
        assert_eq!(folder.run("test a.js#run.txt").0, status);
    }
}

#[test]
fn a_run_text_may_be_named_like_a_program() {
    let folder = Folder::new("program-named-run");
    ["a.js", "a.txt"].iter().for_each(|name| folder.write(name, "# A run.\nprotocol raft\nrun 200 ms"));
    assert_eq!(folder.run("replay a.js"), folder.run("replay a.txt"));
}

#[test]
fn the_tools_take_a_program() {
    let folder = Folder::new("program-tools");
    folder.write("a.js", ELECTION);
    folder.write("b.js", ELECTION.replace(", \"votedFor\"]", "]"));
    folder.write("run.txt", "protocol program\nshow n1");
    for (line, wanted) in [
        ("replay a.js#run.txt --tell", "votedFor"),
        ("catalogue a.js", "votedFor"),
        ("sweep a.js --seeds 1..3 --measure messages", "messages"),
        ("explore a.js --timers 1 --crashes 1", "\"proof\":true"),
        ("explore b.js --timers 2 --crashes 1", "one-leader-in-a-term"),
        ("export a.js --format mermaid", "request_vote"),
    ] {
        let (status, out, errors) = folder.run(line);
        assert!(status == 0 && out.replace(' ', "").contains(wanted), "{line}: {out}{errors}");
    }
}

#[test]
fn unusable_input_names_its_cause() {
    let folder = Folder::new("program-refusals");
    folder.write("a.js", FLOOD);
    folder.write("b.js", "\nexport default { nodes 3 }");
    for (line, wanted) in [
        ("check b.js", "b.js, line 2: "),
        ("check raft", "wanted a program's file"),
        ("check a.js --faults fire", "there is no fault “fire”"),
    ] {
        assert!(folder.refusal(line).starts_with(wanted), "{line}");
    }
}

#[test]
fn only_the_picture_with_the_cut_has_its_key() {
    let folder = Folder::new("program-cut");
    for (picture, has_key) in [(" --figure", true), ("", false)] {
        let (status, out, errors) = folder.run(&format!("export snapshot@12 --format svg{picture}"));
        assert_eq!((status, out.contains("Shaded")), (0, has_key), "{errors}");
    }
}
