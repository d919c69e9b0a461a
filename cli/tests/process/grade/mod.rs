//! `quorum grade`.

mod class;
mod columns;
#[cfg(all(target_os = "linux", any(target_arch = "x86_64", target_arch = "aarch64")))]
mod confinement;
mod files;
mod missing;
mod platforms;
mod programs;
pub(crate) mod slow;
mod variants;

use crate::support::{Folder, json, output, run, run_line};
use serde_json::json;

const LESSON: &str = "../docs/examples/lost-write.md";
const ANSWERS: &str = "../docs/examples/answers.csv";

#[test]
fn a_pipe_gets_json_that_does_not_depend_on_the_threads() {
    let result = json(&format!("grade {LESSON} {ANSWERS} --threads 1"), "");
    assert_eq!(result, json(&format!("grade {LESSON} {ANSWERS} --threads 5 --task lose-write"), ""));
    assert_eq!(
        result["totals"],
        json!({ "answers": 8, "passed": 3, "partly_right": 0, "failed": 5, "identical": 2 })
    );
    assert_eq!(result["identical_groups"], json!([[2, 4]]));
    let mut first = result["answers"][0].clone();
    assert!(first["link"].take().as_str().unwrap().ends_with("@48"));
    let wanted = json!({
        "score": null,
        "line": 2, "student": { "name": "Student 1", "id": "1001", "email": "" }, "task": "lose-write", "result": "pass",
        "goal_reached": true, "goal_step": 48, "faults": 1, "start_changed": false, "settings_changed": false,
        "problems": [], "identical_group": 1, "same_as_sample_solution": false, "notes": [], "link": null,
        "other_lesson": false,
    });
    assert_eq!(first, wanted);
}

#[test]
fn csv_goes_to_standard_output_and_its_notes_to_standard_error() {
    let (status, csv, notes) =
        run("grade", &[LESSON, "-", "--csv"], "Name;Link\r\n=Studént 1;#raft\r\n".as_bytes());
    assert!(status == 0 && csv.starts_with("\u{feff}Line;Student;"), "{csv}");
    assert!(csv.contains("\r\n2;'=Studént 1;;;lose-write;fail;"), "{csv}");
    assert!(notes.contains("note: Line 1 is the header. The answers are in column 2 “Link”.\n"), "{notes}");
}

#[test]
fn the_lesson_can_come_from_standard_input() {
    let lesson = include_str!("../../../../docs/examples/lost-write.md").replace("faults: 1", "faults: 2");
    let summary = output(&format!("grade - {ANSWERS} --summary"), &lesson);
    assert!(summary.ends_with("4 of 8 students passed.\n"), "{summary}");
    assert!(summary.contains("8 answers: 4 passed, 4 failed, 2 identical to another.\n"), "{summary}");
}

#[test]
fn answers_that_the_time_limit_leaves_are_neither_passed_nor_failed() {
    let result = json(&format!("grade {LESSON} {ANSWERS} --time-limit 1ns"), "");
    assert_eq!([&result["partial"], &result["answers"][0]["result"]], ["time-limit", "not graded"]);
}

#[test]
fn unusable_input_is_refused_in_one_line() {
    let folder = Folder::new("grade-refusals");
    folder.write("a.md", include_str!("../../../../docs/examples/lost-write.md"));
    folder.write("no-task.md", "# A\n~~~run\nprotocol raft\n~~~\n");
    folder.write("wrong.md", "# A\n~~~run\nprotocol raft\ncrash\n~~~\n");
    folder.write("a.csv", "Student 1,\n");
    folder.write("a.xlsx", b"PK\x03\x04\x14\0");
    folder.write("long.csv", "a\n".repeat(10_001));
    for (words, wanted) in [
        ("a.md a.xlsx", "“a.xlsx” is a workbook or ZIP archive that cannot be read"),
        ("a.md long.csv", "“long.csv” has more than 10000 rows"),
        ("a.md b.csv", "there is no file “b.csv”"),
        ("a.md a.csv --task 2", "the lesson has no task “2”: wanted one of lose-write"),
        ("no-task.md a.csv", "the lesson has no task and no question to grade"),
        ("wrong.md a.csv", "the lesson has a mistake: wrong.md:4:6: "),
        ("- -", "only one of the lesson and the answers can be standard input"),
    ] {
        let refusal = folder.refusal(&format!("grade {words}"));
        assert!(refusal.starts_with(wanted), "{refusal}");
    }
    assert_eq!(run_line(&format!("grade {LESSON} {ANSWERS} --csv --json"), "").0, 2);
}
