//! Submissions that would hold up the grading of a class. Each would run for years, so a limit always stops the submission.

use super::class::*;
use crate::lab::{busy, lesson, solution};
use playground_core::recipe::Recipe;
use serde_json::{Value, json};

/// JavaScript that effectively hangs: a single `flat` call visits 2^60 arrays, which the interpreter's work limits do not count.
pub(crate) const ENDLESS_CALL: &str = "let a = []; for (let i = 0; i < 60; i++) a = [a, a]; a.flat(99);";

#[test]
fn a_call_that_never_returns_is_abandoned_and_its_student_named() {
    let folder = folder_with("slow-class", &lesson());
    folder.write("class/a.js", busy(ENDLESS_CALL));
    folder.write("class/b.js", solution());
    (0..11)
        .for_each(|number| folder.write(&format!("class/c/{number}.zip"), zipped(&[("a.js", solution())])));
    let result = graded(&folder, "class --threads 1");
    assert_eq!(totals(&result), "a: null, b: 3, c: null");
    assert_eq!(result["notes"][1], "The program of a takes too long, and is not graded.");
    assert_eq!(
        result["marks"][2]["stages"][0]["sentence"],
        "Not tested: there are more than 10 ZIP archives."
    );
}

#[test]
fn the_time_limit_ends_a_call_in_a_handler_or_in_the_module() {
    let folder = folder_with("slow-time-limit", &lesson());
    for program in [busy(ENDLESS_CALL), ENDLESS_CALL.to_owned() + &solution()] {
        folder.write("class/a.js", program);
        for (line, wanted) in
            [("check class/a.js", 1), ("check class/a.js --lab a.md", 1), ("grade a.md class", 0)]
        {
            let (status, out, _) = folder.run(&format!("{line} --time-limit 400ms"));
            let result: Value = serde_json::from_str(&out).unwrap();
            assert_eq!((status, &result["partial"]), (wanted, &json!("time-limit")), "{line}");
        }
    }
}

#[test]
fn quadratic_work_on_strings_is_counted_before_it_is_done() {
    let folder = folder_with("slow-strings", "");
    let check = |call: &str| {
        let texts =
            r"const text = 'x'.repeat(1e6), part = 'x'.repeat(5e5) + 'y', marks = '\u0300\u0323'.repeat(1e5)";
        folder.write(
            "a.js",
            format!(
                "export default {{ nodes: 1, start() {{ {texts}; {call} }}, always: {{ ok: () => true }} }}"
            ),
        );
        folder.run("check a.js --runs 1 --faults none").1
    };
    let searches = ["includes", "indexOf", "lastIndexOf", "replace", "replaceAll", "split"]
        .map(|name| format!("text.{name}(part)"));
    for call in searches.iter().map(String::as_str).chain(["marks.normalize()", "'a'.localeCompare(marks)"]) {
        assert!(check(call).contains("it copies or searches too much data"), "{call}");
    }
    for call in ["text.slice(-64000).includes(text.slice(-32000))", r"'e\u0301'.repeat(2e4).normalize()"] {
        assert!(check(call).contains("Passed 1 run"), "{call}");
    }
}

#[test]
fn a_row_of_many_long_runs_is_not_replayed_in_full() {
    let folder = folder_with("slow-links", PLAIN);
    let long = |seed| Recipe { seed, length: 1_000_000, ..Recipe::new("paxos") }.to_link() + " ";
    let [ten, eleven] = [10, 11].map(|count| (0..count).map(long).collect::<String>());
    folder.write("a.csv", with_links(&format!("Name,Link\nA,{eleven}\nB,{ten}\nC,$1")));
    let result = graded(&folder, "a.csv --task depose");
    assert_eq!(totals(&result), "A: null, B: 0, C: 1");
    assert_eq!(result["answers"][0]["problems"], json!(["the row's links are too long to replay them all"]));
}

#[test]
fn one_students_text_is_searched_up_to_a_limit() {
    let folder = folder_with("slow-files", PLAIN);
    (0..3).for_each(|number| folder.write(&format!("class/a/{number}.txt"), "a".repeat(800_000)));
    folder.write("class/b.txt", with_links("$1"));
    assert_eq!(totals(&graded(&folder, "class")), "a: null, b: 1");
}
