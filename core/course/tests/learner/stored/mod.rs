//! What stored progress and hand-in links need from the built-in lessons of the commits `de95bc7f` and `ac39e536`.
//!
//! The `.tsv` files are never edited. A prediction's row has the fingerprint under which answers are stored. A task's row has its id,
//! its start, a passing answer and its rules. `docs/lessons.md` says how to edit a lesson that is in use.

mod addresses;

use crate::{catalogue, checked};
use playground_core::recipe::Recipe;
use playground_course::assignment::{Selection, derive};
use playground_course::hand_in::Answers;
use playground_course::lesson::{Grader, Lesson, Problem, Task};
use playground_course::progress::Progress;
use playground_engine::internal::revisions::unstated_link;

const STORED: &str = concat!(include_str!("de95bc7f.tsv"), include_str!("ac39e536.tsv"));
const RULE_KEYS: [&str; 5] = ["allow:", "faults:", "goal:", "lasts:", "points:"];

/// Checks that a built-in lesson still has each of its stored predictions and tasks.
pub(crate) fn check_stored_work(file: &str, markdown: &str, lesson: &Lesson) {
    let stored = serde_json::to_string(&Progress::new(lesson).pages).unwrap();
    let rows = STORED.lines().map(|line| Vec::from_iter(line.split('\t')));
    for row in rows.filter(|row| row[0] == file) {
        match row[1..] {
            ["prediction", fingerprint, question] => {
                assert!(stored.contains(fingerprint), "{file} loses the answers to “{question}”");
            }
            ["task", id, start, answer, ref rules @ ..] => {
                let task = lesson.tasks().find(|task| task.id == id);
                let task = task.unwrap_or_else(|| panic!("{file} has no task {id}"));
                assert_eq!(rules_of(task, markdown), rules, "{file}: the rules of task {id}");
                let answers = Answers(vec![(id.into(), answer.into())]);
                let is_passed =
                    |lesson| Progress::of_answers(catalogue(), lesson, &answers).answers(lesson) == answers;
                if !lesson.has_corrected_system {
                    assert_eq!(unstated_link(&task.start), start, "{file}: the start of task {id}");
                    assert!(is_passed(lesson), "{file}: the answer to task {id}");
                    continue;
                }
                let grade =
                    Grader::new(catalogue(), task).unwrap().grade(&Recipe::from_link(answer).unwrap());
                assert!(grade.passes() || grade.problems == [Problem::OlderRevision], "{file}: {grade:?}");
                let handed_in = Progress::of_answers(catalogue(), lesson, &answers);
                assert_eq!(
                    handed_in.pages.iter().any(|page| page.is_from_older_revision),
                    !grade.passes(),
                    "{file}: {id}"
                );
                // The page grades the recipe of the run that it has opened, and puts that recipe's link into the address.
                let reopened = all_systems::open(&Recipe::from_link(answer).unwrap()).unwrap().recipe();
                let mut grader = Grader::new(catalogue(), task).unwrap();
                assert_eq!(
                    grader.grade(&Recipe::from_link(&reopened.to_link()).unwrap()),
                    grade,
                    "{file}: {id}"
                );
                let homework =
                    checked(&derive(markdown, &Selection::parse(id).unwrap()).unwrap()).lesson.unwrap();
                assert_eq!(
                    unstated_link(&homework.tasks().next().unwrap().start),
                    start,
                    "{file}: homework {id}"
                );
                assert!(
                    Progress::of_answers(catalogue(), &homework, &answers).answers(&homework) == answers,
                    "{file}: homework {id}"
                );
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

const GFS_TASK: &str = "# Append\n\n```run\nprotocol gfs\n```\n\n```task\nid: stop\nquestion: Stop s1.\ngoal: s1 is crashed\n```\n";

#[test]
fn homework_keeps_the_rules_that_it_was_set_with() {
    let lesson = checked(GFS_TASK).lesson.unwrap();
    let params = |selection: &str| {
        let homework = derive(GFS_TASK, &Selection::parse(selection).unwrap()).unwrap();
        checked(&homework).lesson.unwrap().tasks().next().unwrap().start.params.clone()
    };
    assert_eq!(Selection::all_of(&lesson).to_string(), "stop.r2");
    assert_eq!(params("stop.r2"), []);
    assert_eq!(params("stop"), [("pipeline".into(), 0), ("serialOrder".into(), 0)]);
}
