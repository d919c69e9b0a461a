//! Stored progress outlasts other tabs, other devices and edits of the lesson.

use super::{COURSE, attempt};
use crate::catalogue;
use playground_course::hand_in::Answers;
use playground_course::lesson::{Lesson, Next, check};
use playground_course::progress::{Progress, Record, SavedRun};
use std::fs::read_to_string;

const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../cli/tests/process/stored/inputs");
const LESSON: &str = "# Leaders\n~~~run\nprotocol raft\nuntil there is a leader\n~~~\n\
    ~~~predict\nquestion: Who leads?\noption: Somebody => there is a leader\noption: Nobody => otherwise\nrun 1 s\n~~~\n\
    ~~~task\nquestion: Remove the leader.\ngoal: there is no leader\nfaults: 2\nhint: Crash it.\n~~~\nThe end.";
const TWO_FAULTS: &str = "cut n1 | n2\ncrash leader";

fn checked(markdown: &str) -> Lesson {
    check(catalogue(), markdown, &mut |_| ()).lesson.unwrap()
}

fn played(lines: &str) -> Option<SavedRun> {
    let run = attempt(checked(LESSON).tasks().next().unwrap(), lines).recipe();
    Some(SavedRun { link: run.to_link(), step: run.length })
}

/// Opens a lesson and saves it, as the page does.
fn visit(record: &mut Record, markdown: &str) -> Progress {
    let progress = record.progress(catalogue(), &checked(markdown));
    record.update(&progress, &progress);
    *record = serde_json::from_str(&serde_json::to_string(record).unwrap()).unwrap();
    progress
}

/// Saves the work of a tab that was opened before anything was stored.
fn work(record: &mut Record, change: impl FnOnce(&mut Progress)) {
    let before = Progress::new(&checked(LESSON));
    let mut after = before.clone();
    change(&mut after);
    record.update(&before, &after);
}

fn finished(solution: &str) -> Record {
    let mut record = Record::default();
    work(&mut record, |own| {
        (own.page, own.pages[0].answer, own.pages[1].passed) = (2, Some(1), played(solution))
    });
    record
}

#[test]
fn an_edit_asks_again_only_what_it_must_and_undoing_it_brings_all_back() {
    // The page, the answer, and whether the task is passed.
    let edits = [
        ("The end.", "That is all.", (2, Some(1), true)),
        ("Who leads?", "Who is the leader?\nwas: Who leads?", (2, Some(1), true)),
        (
            "option: Nobody",
            "was: Who leads?\nwas: Somebody\nwas: Nobody\noption: No server",
            (2, Some(1), true),
        ),
        ("Nobody", "No server", (0, None, true)),
        ("faults: 2", "faults: 3", (2, Some(1), true)),
        ("faults: 2", "id: renamed", (2, Some(1), true)),
        ("faults: 2", "faults: 1", (2, Some(1), false)),
        ("faults: 2", "faults: 2\nlasts: 2 s", (2, Some(1), false)),
        ("protocol raft", "protocol raft\nseed 9", (0, None, false)),
    ];
    for (old, new, expected) in edits {
        let mut record = finished(TWO_FAULTS);
        let original = visit(&mut record, LESSON);
        let Progress { page, pages, .. } = visit(&mut record, &LESSON.replace(old, new));
        assert_eq!((page, pages[0].answer, pages[1].passed.is_some()), expected, "{new}");
        assert_eq!(pages[1].passed.clone().xor(pages[1].outdated.clone()), played(TWO_FAULTS), "{new}");
        assert_eq!(visit(&mut record, LESSON).pages, original.pages, "{new}");
    }
}

#[test]
fn each_tab_adds_only_its_own_changes() {
    let mut record = finished(TWO_FAULTS);
    work(&mut record, |own| own.pages[1].attempt = played("cut n1 | n2"));
    work(&mut record, |own| own.pages[1].attempt = played("cut n1 | n3"));
    work(&mut record, |own| own.pages[1].attempt = played("cut n1 | n4"));
    work(&mut record, |own| own.pages[1].hints = 1);
    let pages = visit(&mut record, LESSON).pages;
    assert_eq!((pages[0].answer, pages[1].hints, &pages[1].passed), (Some(1), 1, &played(TWO_FAULTS)));
    let mut page = pages[1].clone();
    for other in ["n4", "n3", "n2", "n4"] {
        assert_eq!(page.attempt, played(&format!("cut n1 | {other}")));
        page.rotate_attempts();
    }
}

#[test]
fn a_replaced_or_imported_solution_counts_once_the_latest_fails() {
    let (mut replaced, mut imported) = (finished("crash leader"), finished(TWO_FAULTS));
    work(&mut replaced, |own| (own.page, own.pages[1].passed) = (2, played(TWO_FAULTS)));
    imported.merge(finished("crash leader"));
    imported.merge(finished("crash leader"));
    assert_eq!(replaced, imported);
    assert_eq!(visit(&mut replaced, LESSON).pages[1].passed, played(TWO_FAULTS));
    let stricter = LESSON.replace("faults: 2", "faults: 1");
    assert_eq!(visit(&mut replaced, &stricter).pages[1].passed, played("crash leader"));
}

#[test]
fn undoing_a_restart_keeps_a_run_that_has_passed_since() {
    let mut progress = visit(&mut finished(TWO_FAULTS), LESSON);
    progress.revert_to(&Progress::new(&checked(LESSON)));
    assert_eq!((progress.pages[0].answer, &progress.pages[1].passed), (None, &played(TWO_FAULTS)));
}

#[test]
fn handed_in_answers_are_graded() {
    for (lines, passed) in [("crash leader", 1), ("cut n1 | n2", 0)] {
        let answers = Answers(vec![("1".into(), played(lines).unwrap().link)]);
        let progress = Progress::of_answers(catalogue(), &checked(LESSON), &answers);
        assert_eq!(
            (progress.answers(&checked(LESSON)).0.len(), &progress.pages[1].attempt),
            (passed, &played(lines))
        );
    }
}

#[test]
fn solutions_of_the_stored_lessons_follow_their_tasks() {
    for name in ["paxos", "raft", "cap", "challenge-raft"] {
        let stored = checked(&read_to_string(format!("{STORED}/{name}.md")).unwrap());
        let list = read_to_string(format!("{STORED}/{name}.csv")).unwrap();
        let (mut pages, mut expected) = (serde_json::to_value(Progress::new(&stored).pages).unwrap(), vec![]);
        for (index, page) in stored.pages.iter().enumerate() {
            let Next::Task(task) = &page.next else { continue };
            let row = list.lines().find(|row| row.starts_with(&format!("Solved {},", task.id))).unwrap();
            let link = row.split_once('#').unwrap().1;
            // The release stored no id of the task.
            pages[index] = serde_json::json!({ "fingerprint": pages[index]["fingerprint"], "hints": 0, "passed": { "link": link, "step": 0 } });
            expected.push((task.id.clone(), link.to_owned()));
        }
        let mut record =
            serde_json::from_value(serde_json::json!({ "version": 1, "page": 0, "pages": pages })).unwrap();
        let progress = visit(&mut record, &read_to_string(format!("{COURSE}/{name}.md")).unwrap());
        assert_eq!(progress.answers(&stored).0, expected, "{name}");
    }
}

#[test]
fn an_inserted_page_moves_the_work_on_later_pages() {
    let longer = LESSON.replace("# Leaders\n", "# Leaders\n~~~run\nprotocol ping-pong\n~~~\nFirst.\n");
    let Progress { page, pages, .. } = visit(&mut finished(TWO_FAULTS), &longer);
    assert_eq!((page, pages[1].answer, &pages[2].passed), (3, Some(1), &played(TWO_FAULTS)));
}

#[test]
fn the_original_wording_needs_all_options_or_none() {
    let partial = LESSON.replace("run 1 s", "was: Who leads?\nwas: Somebody\nrun 1 s");
    let diagnostics = crate::checked(&partial).diagnostics;
    assert!(format!("{diagnostics:?}").contains("either none or one for each of the 2 options"));
}

#[test]
fn a_parameter_that_is_declared_as_added_keeps_the_answer_and_the_page() {
    let original = "# Doctors\n~~~run\nprotocol transactions\n~~~\n\
        ~~~predict\nquestion: Who stays?\noption: Nobody => nobody is on call\noption: Bob => otherwise\n\
        c1 leaves x\nrun 1 s\n~~~\nThe end.";
    let before = Progress::new(&checked(original));
    let mut after = before.clone();
    after.page = 1;
    after.pages[0].answer = Some(1);
    for (setup, added, expected) in [
        ("with doctors on", "added: doctors", (1, Some(1))),
        ("with doctors on", "", (0, None)),
        ("with doctors on\nseed 9", "added: doctors", (0, None)),
    ] {
        let mut record = Record::default();
        record.update(&before, &after);
        let edited = original
            .replace("protocol transactions", &format!("protocol transactions\n{setup}"))
            .replace("run 1 s", &format!("{added}\nrun 1 s"));
        let Progress { page, pages, .. } = visit(&mut record, &edited);
        assert_eq!((page, pages[0].answer), expected, "{edited}");
    }
}

#[test]
fn an_added_parameter_must_be_set_in_the_run() {
    let diagnostics = crate::checked(&LESSON.replace("run 1 s", "added: n\nrun 1 s")).diagnostics;
    assert!(format!("{diagnostics:?}").contains("wanted a parameter that this run sets (none), not “n”"));
}
