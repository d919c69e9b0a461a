//! `quorum merge`.

use crate::support::{Folder, json, output};
use serde_json::{Value, json};

const SWEEP: &str = "sweep raft/leader-crash --seeds 3..14 --measure recovery";

/// Returns a folder with `1.json`, `2.json` and `3.json`, the shards of [`SWEEP`].
fn shards(name: &str) -> Folder {
    let folder = Folder::new(name);
    for index in 1..=3 {
        folder.write(&format!("{index}.json"), output(&format!("{SWEEP} --shard {index}/3"), ""));
    }
    folder
}

#[test]
fn merged_shards_equal_the_whole_sweep() {
    // With and without a prediction, and with more shards than seeds.
    for (sweep, of, has_theory) in [
        (SWEEP, 3, false),
        ("sweep gossip --seeds 0..7 --measure rounds-until-all-know", 2, true),
        ("sweep paxos --seeds 18446744073709551613..18446744073709551615 --measure ballots", 4, false),
    ] {
        let parts: String =
            (1..=of).rev().map(|index| output(&format!("{sweep} --shard {index}/{of}"), "")).collect();
        let whole = json(sweep, "");
        assert_eq!((whole["theory"].is_number(), whole["mean"].is_number()), (has_theory, true), "{sweep}");
        assert_eq!(json("merge -", &parts), whole);
        assert_eq!(output("merge - --text", &parts), output(&format!("{sweep} --text"), ""));
    }
}

#[test]
fn missing_and_unfinished_shards_are_named() {
    let folder = shards("merge-missing");
    let remedy = "wanted every shard in full, or --allow-partial";
    assert_eq!(folder.refusal("merge 2.json"), format!("missing shards: 1/3, 3/3; {remedy}"));
    folder.write("stopped.json", output(&format!("{SWEEP} --shard 3/3 --time-limit 1ns"), ""));
    assert_eq!(
        folder.refusal("merge 1.json 2.json stopped.json"),
        format!("unfinished shards: 3/3; {remedy}")
    );
    let (status, out, note) = folder.run("merge 1.json stopped.json --allow-partial");
    assert_eq!((status, note.as_str()), (0, "note: missing shards: 2/3; unfinished shards: 3/3\n"));
    let merged: Value = serde_json::from_str(&out).unwrap();
    assert_eq!([&merged["partial"], &merged["runs"]], [&json!("incomplete-shards"), &json!(4)]);
    folder.write("one.json", output(&format!("{SWEEP} --shard 1/1000000000000"), ""));
    assert!(folder.refusal("merge one.json").contains("11/1000000000000 and 999999999989 more;"));
}

#[test]
fn repeated_shards_and_those_of_another_sweep_are_refused() {
    let folder = shards("merge-others");
    assert_eq!(
        folder.refusal("merge 1.json 2.json 3.json 2.json"),
        "shard 2/3 is given twice, in 2.json and in 2.json"
    );
    for (change, wanted) in [
        ("--seeds 3..15", "the range of seeds is “3..15”, not “3..14”"),
        ("--measure takeover", "the measure is “takeover”, not “recovery”"),
        ("--set pre-vote=on", "pre-vote=on”, not “Raft"),
        ("--scenario time-to-elect", "other.json is of another sweep than 1.json: the "),
        ("--shard 2/4", "other.json is shard 2/4, but 1.json is shard 1/3"),
    ] {
        folder.write("other.json", output(&format!("{SWEEP} --shard 2/3 {change}"), ""));
        let refusal = folder.refusal("merge 1.json other.json --allow-partial");
        assert!(refusal.contains(wanted), "{refusal}");
    }
}

#[test]
fn a_run_text_is_identified_by_its_lines() {
    let shard = |index: u8, text: &str| {
        output(&format!("sweep - --seeds 0..2 --measure takeover --shard {index}/2"), text)
    };
    let folder = Folder::new("merge-texts");
    folder.write("1.json", shard(1, "protocol raft\nrun 1 s\n"));
    folder.write("same.json", shard(2, "\u{feff}protocol raft\r\nrun 1 s"));
    folder.write("other.json", shard(2, "protocol raft\nrun 2 s\n"));
    assert_eq!(folder.run("merge 1.json same.json").0, 0);
    assert!(
        folder.refusal("merge 1.json other.json").contains("the hash of the scenario, link or run text is")
    );
}

#[test]
fn a_file_that_is_no_shard_is_refused_with_its_cause() {
    let folder = shards("merge-damaged");
    let shard = String::from_utf8(folder.read("1.json")).unwrap();
    for (text, wanted) in [
        (String::new(), "found an empty file"),
        (output(SWEEP, ""), "found an object without the field “shard”"),
        (shard[..100].into(), "found JSON that is cut off at line 1 column 100"),
        (format!("Running\n{shard}"), "found text that is not valid JSON: expected value at line 1 column 1"),
        (shard.replace("\"of\":3", "\"of\":0"), "found a shard whose numbers contradict each other"),
        (shard.replace("\"runs\":4", "\"runs\":3"), "found a shard whose numbers contradict each other"),
    ] {
        folder.write("bad.json", text);
        let refusal = folder.refusal("merge bad.json");
        assert!(
            refusal.starts_with("bad.json: wanted the JSON of “sweep --shard”") && refusal.ends_with(wanted),
            "{refusal}"
        );
    }
    assert_eq!(folder.refusal("merge 4.json"), "there is no file “4.json”");
}

#[test]
fn a_shard_that_powershell_redirected_is_read() {
    let folder = shards("merge-utf-16");
    let wanted = folder.run("merge 1.json 2.json 3.json");
    let text = format!("\u{feff}{}", String::from_utf8(folder.read("2.json")).unwrap().replace('\n', "\r\n"));
    folder.write("2.json", text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
    assert_eq!((wanted.0, folder.run("merge 1.json 2.json 3.json")), (0, wanted.clone()));
}

#[test]
fn the_shards_of_a_search_give_one_verdict() {
    let folder = Folder::new("merge-searches");
    let parse = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap();
    let merged = |search: &str| {
        let shards = [1, 2].map(|index| output(&format!("{search} --shard {index}/2"), ""));
        folder.write("1.json", &shards[0]);
        folder.write("2.json", &shards[1]);
        // The order of the files does not matter.
        let whole = parse(&output("merge -", &format!("{}{}", shards[1], shards[0])));
        let [first, second] = shards.map(|shard| parse(&shard));
        assert_eq!(whole["runs"], first["runs"].as_u64().unwrap() + second["runs"].as_u64().unwrap());
        assert_eq!(whole["link"], if first["link"].is_null() { &second } else { &first }["link"]);
        [first, second, whole].map(|own| own["verdict"].as_str().unwrap().to_owned())
    };
    // The first shard has only the run without faults.
    let crash = "find two-phase-commit --until a-participant-crashes --allow crash --faults 9 --random-runs 2 --max-states 0";
    assert_eq!(merged(crash), ["not-found", "found", "found"]);
    let proof =
        "find raft --set n=3 --until two-leaders --faults 0 --operations 0 --timers 1 --random-runs 4";
    assert_eq!(merged(proof), ["impossible", "not-found", "impossible"]);

    assert!(folder.refusal("merge 1.json").starts_with("missing shards: 2/2"));
    folder.write("other.json", output(&format!("{proof} --steps 5 --shard 2/2"), ""));
    assert!(folder.refusal("merge 1.json other.json").contains("the hash of the run and the bounds is"));
    folder.write("sweep.json", output(&format!("{SWEEP} --shard 2/2"), ""));
    assert_eq!(
        folder.refusal("merge 1.json sweep.json"),
        "sweep.json is of a sweep, but 1.json is of a search"
    );
}
