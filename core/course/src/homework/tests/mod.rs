//! Tests of reading, grading and writing, and what they share.

mod formats;
mod gradebooks;
mod grading;
mod ids;
mod links;
mod overview;
mod questions;
mod shapes;

use super::{Answer, Assignment, Input, Plan, Refusal, Replayer, Results, Verdict};
use crate::catalogue;
use crate::lesson::check;

const EXAMPLE: &str = include_str!("../../../../../docs/examples/lost-write.md");
/// The start of the example's task.
const START: &str = "protocol primary-backup\nwith mode async, ship-ms 200\nuntil 120 ms\n";

fn plan(markdown: &str, selected: Option<&str>, input: &Input) -> Result<Plan, Refusal> {
    let checked = check(catalogue(), markdown, &mut |_| ());
    let lesson = checked.lesson.unwrap_or_else(|| panic!("{:?}", checked.diagnostics));
    Plan::new(
        catalogue(),
        Assignment { selected: selected.map(Into::into), ..Assignment::new(&lesson, markdown) },
        input,
    )
}

fn link_of(text: &str) -> String {
    crate::catalogue().parse_script(text).unwrap().play().unwrap().session.recipe().to_link()
}

/// Returns the link of an answer that passes the example's task by losing this value.
fn solution(value: u32) -> String {
    link_of(&format!("{START}c1 puts x {value}\nuntil c1 is answered\ncrash n1\nrun 1 s"))
}

fn grade_against(markdown: &str, selected: Option<&str>, list: impl AsRef<[u8]>) -> Results {
    plan(markdown, selected, &Input::of_file("a.csv", list.as_ref())).unwrap().grade()
}

/// Grades a list against the example. `$1` to `$3` in it stand for links that pass.
fn grade(list: &str) -> Results {
    grade_against(EXAMPLE, None, with_links(list))
}

fn with_links(list: &str) -> String {
    (1..=3).fold(list.into(), |list: String, value| list.replace(&format!("${value}"), &solution(value)))
}

/// Returns the line, the student and the verdict of each answer.
fn outline(results: &Results) -> String {
    let parts = results
        .answers
        .iter()
        .map(|own| format!("{} {} {}", own.line, own.student.label(), own.verdict.name()));
    parts.collect::<Vec<_>>().join(" | ")
}

/// Grades one cell against the example.
fn only_answer(cell: &str) -> Answer {
    let mut results = grade(&format!("Name,Link\nStudent 1,\"{}\"\n", cell.replace('"', "\"\"")));
    assert_eq!(results.answers.len(), 1, "{cell}");
    results.answers.remove(0)
}
