//! `quorum lesson`. `core/course/tests/learner/built_in.rs` checks the whole built-in course.

use crate::support::{Folder, json, output, run_line};
use playground_core::recipe::Recipe;
use serde_json::{Value, json};
use std::fs;

const COURSE: &str = "../static/course";

const LESSON: &str = "# Crash
```run
protocol raft
seed 9
until there is a leader
```
```task
question: Leave the cluster without a leader.
goal: there is no leader
solution:
  crash leader
```
";

#[test]
fn the_check_of_a_lesson_lists_its_pages() {
    let result = &json(&format!("lesson check --strict {COURSE}/raft.md"), "")[0];
    assert_eq!(result["title"], "Raft");
    let pages = result["pages"].as_array().unwrap();
    let count = |path| pages.iter().filter(|page| page.pointer(path).is_some_and(Value::is_object)).count();
    assert!(count("/prediction") >= 3 && count("/task") >= 1, "{result}");
    assert_eq!(count("/task/solution"), count("/task"));
    for page in pages {
        assert_eq!(Recipe::from_link(page["link"].as_str().unwrap()).unwrap().protocol, "raft");
    }
}

/// For a lab, `lesson check` also loads and tests the starter code.
#[test]
fn every_built_in_lab_passes_a_strict_check() {
    let files = fs::read_dir(format!("{}/{COURSE}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
    let labs = names.filter(|name| name.starts_with("lab-")).map(|name| format!(" {COURSE}/{name}"));
    output(&format!("lesson check --strict{}", String::from_iter(labs)), "");
}

#[test]
fn a_mistake_is_reported_with_its_place_and_fails() {
    let folder = Folder::new("lesson-mistake");
    folder.write("good.md", LESSON);
    folder.write("bad.md", LESSON.replace("crash leader", "crash ladder"));
    let (status, out, errors) = folder.run("lesson check bad.md good.md --summary");
    assert_eq!((status, errors.as_str()), (1, ""));
    assert!(out.starts_with("FAILED bad.md\nbad.md:11:9: error: there is no role “ladder”"), "{out}");
    assert!(out.contains("\nok good.md: Crash\n"), "{out}");
    assert_eq!(folder.refusal("lesson check missing.md"), "there is no file “missing.md”");
}

#[test]
fn a_warning_fails_only_a_strict_check() {
    let lesson = format!("{LESSON}<b>Bold");
    let warning = json!({ "line": 13, "column": 1, "severity": "warning", "text": "HTML is shown as text: use Markdown" });
    assert_eq!(json("lesson check -", &lesson)[0]["diagnostics"], json!([warning]));
    assert_eq!(run_line("lesson check - --strict", &lesson).0, 1);
}

#[test]
fn the_handout_leaves_out_the_solution_and_by_default_the_help() {
    let without_solution = |text: &str| text.replace("solution:\n  crash leader\n", "");
    let helpful = LESSON.replace("solution:", "hint: Who leads?\nsolution:") + "It was the leader.\n";
    let (_, copy, note) = run_line("lesson handout -", &helpful);
    assert_eq!(copy, without_solution(LESSON));
    assert!(note.ends_with("To keep them, add --hints.\n"), "{note}");
    assert_eq!(output("lesson handout - --hints", &helpful), without_solution(&helpful));
    assert!(run_line("lesson handout -", "").2.contains("a lesson needs a “run” block"));
}

#[test]
fn the_consensus_challenges_end_in_a_proof() {
    for system in ["paxos", "raft", "two-phase-commit"] {
        let file = format!("{}/../static/course/challenge-{system}.md", env!("CARGO_MANIFEST_DIR"));
        let (status, out, _) = run_line("lesson check - --protections", &fs::read_to_string(file).unwrap());
        let protections = &serde_json::from_str::<Value>(&out).unwrap()[0]["protections"];
        assert_eq!((status, &protections[0]["verdict"]), (0, &json!("proved")), "{protections}");
    }
}

#[test]
fn a_challenge_fails_the_check_if_its_protection_does_not_protect() {
    let challenge = |protection: &str| {
        let run = "protocol primary-backup\nwith mode async, ship-ms 300\nseed 5";
        let task = format!(
            "question: Q\ngoal: a write is lost\nfaults: 1\nallow: put, crash\nprotection: {protection}"
        );
        let (status, out, _) = run_line(
            "lesson check - --protections",
            &format!("# T\n```run\n{run}\n```\n```task\n{task}\n```\n"),
        );
        (status, serde_json::from_str::<Value>(&out).unwrap()[0]["protections"][0]["verdict"].clone())
    };
    assert_eq!(challenge("ship-ms 200"), (1, json!("wins")));
    assert_eq!(challenge("mode sync"), (0, json!("sampled")));
}

#[test]
fn variants_are_checked_for_a_list_of_students() {
    let folder = Folder::new("lesson-students");
    let varied = LESSON.replace("seed 9", "vary: s from 9 to 999999\nseed {s}");
    folder.write("good.md", &varied);
    folder.write("bad.md", varied.replace("seed {s}", "vary: n among 5, 99\nwith n {n}"));
    folder.write("ids.txt", "\u{feff}\"0042\",\r\n42\r\n\r\ns7\r\n");
    let (status, out, _) = folder.run("lesson check good.md --students ids.txt --strict --summary");
    assert!(status == 0 && out.contains("passes for 2 of 2 ids"), "{out}");
    let (status, out, _) = folder.run("lesson check bad.md --summary");
    assert!(status == 1 && out.contains("of 200 ids, such as"), "{out}");
    folder.write("ids.txt", "1\nStudent 2,2");
    assert!(
        folder
            .refusal("lesson check good.md --students ids.txt")
            .starts_with("ids.txt, line 2: wanted one id")
    );
}

#[test]
fn the_slides_of_a_lesson_on_a_built_in_program_are_a_pdf() {
    let folder = Folder::new("lesson-slides");
    folder.write("a.md", "# Chain\n```run\nprotocol chain\nrun 3 steps\n```\n");
    assert_eq!(folder.run("lesson slides a.md --output a.pdf"), (0, String::new(), String::new()));
    assert!(folder.read("a.pdf").starts_with(b"%PDF-1.4"));
}

#[test]
fn sheets_and_keys_are_two_files_and_web_pages_for_a_name_that_the_font_lacks() {
    let folder = Folder::new("lesson-sheets");
    folder.write("a.md", "# Exam\n```exercise-raft\nrandom: easy\n```\n");
    let (status, _, notes) = folder.run("lesson sheets a.md --copies 3 -o a.pdf");
    assert_eq!((status, notes.trim()), (0, "note: Wrote 3 sheets to a.pdf, and the keys to a-keys.pdf."));
    assert!(["a.pdf", "a-keys.pdf"].iter().all(|name| folder.read(name).starts_with(b"%PDF-1.4")));

    folder.write("class.csv", "Name,ID number\n李明,1001\n");
    assert_eq!(folder.run("lesson sheets a.md --roster class.csv -o b.pdf").0, 0);
    assert!(
        ["b.html", "b-keys.html"]
            .iter()
            .all(|name| String::from_utf8_lossy(&folder.read(name)).contains("李明"))
    );
    assert!(!folder.path("b.pdf").exists());
}

#[test]
fn slides_that_are_refused_overwrite_nothing() {
    let folder = Folder::new("lesson-slides-refused");
    folder.write("bad.md", LESSON.replace("crash leader", "crash ladder"));
    folder.write("a.pdf", "earlier");
    assert!(folder.refusal("lesson slides bad.md -o a.pdf").starts_with("bad.md, line 11"));
    assert!(folder.refusal("lesson slides bad.md -o bad.md").contains("would be overwritten"));
    assert!(folder.refusal("lesson slides bad.md -o -").starts_with("a PDF needs a file"));
    assert_eq!(folder.read("a.pdf"), b"earlier");
}
