//! What stored progress and hand-in links need from the built-in lessons of the commits `de95bc7f` and `ac39e536`.
//!
//! The `.tsv` files are never edited. A prediction's row has the fingerprint under which answers are stored. A task's row has its id,
//! its start, a passing answer and its rules. `docs/lessons.md` says how to edit a lesson that is in use.

mod addresses;

use crate::catalogue;
use playground_course::hand_in::Answers;
use playground_course::lesson::{Lesson, Task};
use playground_course::progress::Progress;

const RELEASED: &str = concat!(include_str!("de95bc7f.tsv"), include_str!("ac39e536.tsv"));
const RULE_KEYS: [&str; 5] = ["allow:", "faults:", "goal:", "lasts:", "points:"];

/// Checks that a built-in lesson still has each of its released predictions and tasks.
pub(crate) fn check_stored_work(file: &str, markdown: &str, lesson: &Lesson) {
    let stored = serde_json::to_string(&Progress::new(lesson).pages).unwrap();
    let rows = RELEASED.lines().map(|line| Vec::from_iter(line.split('\t')));
    for row in rows.filter(|row| row[0] == file) {
        match row[1..] {
            ["prediction", fingerprint, question] => {
                assert!(stored.contains(fingerprint), "{file} loses the answers to “{question}”");
            }
            ["task", id, start, answer, ref rules @ ..] => {
                let task = lesson.tasks().find(|task| task.id == id);
                let task = task.unwrap_or_else(|| panic!("{file} has no task {id}"));
                assert_eq!(task.start.to_link(), start, "{file}: the start of task {id}");
                assert_eq!(rules_of(task, markdown), rules, "{file}: the rules of task {id}");
                let answers = Answers(vec![(id.into(), answer.into())]);
                assert_eq!(Progress::of_answers(catalogue(), lesson, &answers).answers(), answers, "{file}");
            }
            _ => panic!("unknown row {row:?}"),
        }
    }
}

/// Returns the lines of a task's block that decide its grade, sorted.
fn rules_of<'a>(task: &Task, markdown: &'a str) -> Vec<&'a str> {
    let block = markdown.lines().skip(task.line as usize).take_while(|line| *line != "```");
    let mut rules = Vec::from_iter(block.filter(|line| RULE_KEYS.iter().any(|key| line.starts_with(key))));
    rules.sort_unstable();
    rules
}
