//! When an attempt at a task is said to be lost.

use crate::{COURSE, attempt, catalogue, checked, grade, tasks};
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_core::script::play_what_fits;
use playground_course::lesson::{GoalStatus, Grader, Task, without_solutions};
use std::fmt::Write;
use std::fs;

const RAFT: &str = "protocol raft\nwith n 3";
const CLOCKS: &str = "protocol clocks\nwith whim-ms 0";
/// The number of steps for which an attempt plays on after its last action.
const RUN_ON_STEPS: u64 = 150;

fn lesson(run: &str, fields: &str) -> String {
    format!("# T\n```run\n{run}\n```\n```task\nquestion: Q\n{fields}\n```\n")
}

fn task(run: &str, fields: &str) -> Task {
    let checked = checked(&lesson(run, fields));
    assert_eq!(checked.diagnostics, []);
    checked.lesson.unwrap().tasks().next().unwrap().clone()
}

fn reason(task: &Task, lines: &str) -> Option<String> {
    grade(task, lines).dead_end.map(|own| own.reason)
}

#[test]
fn a_snapshot_with_all_the_money_ends_the_attempt() {
    let task = &tasks("challenge-snapshot.md")[0];
    assert_eq!(reason(task, "p1 pays p2 1\np1 snapshots"), None);
    assert_eq!(
        reason(task, "p1 pays p2 1\np1 snapshots\nuntil nothing is in flight\np2 snapshots").as_deref(),
        Some("the snapshot is complete, and a run has only one snapshot")
    );
}

#[test]
fn the_form_of_a_goal_can_show_that_it_is_out_of_reach() {
    let (excluded, late) =
        ("something has happened that the goal excludes", "the goal's time limit has passed");
    for (goal, lines, wanted) in [
        ("n1 crashes before n2 crashes", "crash n3", None),
        ("n1 crashes before n2 crashes", "crash n2\nrestart n2", Some(excluded)),
        ("n1 is crashed and not n2 is crashed", "crash n2", None),
        ("n1 is crashed and not election", "until there is a leader", Some(excluded)),
        ("n1 is crashed within 50 ms", "run 40 ms", None),
        ("n1 is crashed within 50 ms", "until there is a leader", Some(late)),
        ("(n1 is crashed within 50 ms) or n2 is crashed", "until there is a leader", None),
        ("n2 is crashed then n1 is crashed within 50 ms", "until there is a leader", None),
        ("n2 is crashed then n1 is crashed within 50 ms", "crash n2\nuntil there is a leader", Some(late)),
        ("(n1 crashes before n2 crashes) then n3 is crashed", "crash n1\ncrash n2", None),
    ] {
        assert_eq!(
            reason(&task(RAFT, &format!("goal: {goal}")), lines).as_deref(),
            wanted,
            "{goal}: {lines}"
        );
    }
}

#[test]
fn a_broken_rule_of_the_task_ends_the_attempt() {
    let task = task(RAFT, "goal: n3 is crashed\nfaults: 1\nallow: crash");
    assert_eq!(
        reason(&task, "crash n1\ncrash n2").as_deref(),
        Some("2 faults were used, and the task allows 1")
    );
}

#[test]
fn a_run_without_events_is_over_only_if_no_action_is_left_and_time_cannot_help() {
    for (fields, lines, is_over) in [
        ("goal: p2 is crashed\nfaults: 1\nallow: crash", "", false),
        ("goal: p2 is crashed\nfaults: 1\nallow: crash", "crash p1", true),
        ("goal: p2 is crashed\nfaults: 1\nallow: crash, restart", "crash p1", false),
        ("goal: p2 is crashed\nfaults: 1\nallow: crash, works", "crash p1", false),
        ("goal: p2 is crashed\nfaults: 1\nallow: cut", "isolate p1", false),
        ("goal: p2 is crashed\nfaults: 1\nallow: pause", "pause p1", false),
        ("goal: p1 is crashed for 2 s\nfaults: 1\nallow: crash", "crash p1", false),
    ] {
        assert_eq!(reason(&task(CLOCKS, fields), lines).is_some(), is_over, "{fields}: {lines}");
    }
}

#[test]
fn another_action_is_suggested_only_if_one_is_left() {
    let advice = |faults| {
        let task = task(RAFT, &format!("goal: n3 is crashed\nfaults: {faults}\nallow: crash"));
        grade(&task, "crash n1").missing.unwrap().rsplit(". ").next().unwrap().to_owned()
    };
    assert_eq!([2, 1].map(advice), ["Take another action, or let the run play.", "Let the run play."]);
}

#[test]
fn a_declared_loss_is_kept_for_students_and_never_changes_a_grade() {
    let fields = "goal: n3 is crashed\nlost: #1 is down => n1 is crashed # a secret";
    assert!(
        without_solutions(&lesson(RAFT, fields)).unwrap().contains("\nlost: #1 is down => n1 is crashed\n")
    );
    let task = task(RAFT, fields);
    assert_eq!(reason(&task, "crash n1\nrestart n1").as_deref(), Some("#1 is down"));
    let won = grade(&task, "crash n1\ncrash n3");
    assert_eq!((won.passes(), won.dead_end), (true, None));
}

#[test]
fn a_declared_loss_that_the_sample_solution_contradicts_is_not_used() {
    let fields = "goal: n3 is crashed\nlost: Too late => n1 is crashed\nsolution:\ncrash n1\ncrash n3";
    let checked = checked(&lesson(RAFT, fields));
    assert_eq!(
        checked.diagnostics[0].to_string(),
        "line 9, column 19: this line is not used: its condition is true at step 1, where the task can still be won"
    );
    assert_eq!(checked.lesson.unwrap().tasks().next().unwrap().losses, []);
}

/// Plays the sample solution of each built-in task with a `lost:` line ever later. `dead_ends.txt` records the outcomes.
#[test]
fn no_built_in_task_is_won_after_it_was_said_to_be_lost() {
    let mut lines = vec![];
    for entry in fs::read_dir(COURSE).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        if !fs::read_to_string(format!("{COURSE}/{file}")).unwrap().contains("\nlost: ") {
            continue;
        }
        for task in tasks(&file).iter().filter(|task| !task.losses.is_empty()) {
            let mut line = format!("{file} {}:", task.id);
            for delay in [1, 3, 8, 20, 60] {
                write!(line, " {}", outcome(task, &late_solution(task, delay))).unwrap();
            }
            lines.push(line + "\n");
        }
    }
    lines.sort();
    expect_file!["dead_ends.txt"].assert_eq(&lines.concat());
}

/// Returns the run in which the actions of the sample solution begin `delay` steps late.
fn late_solution(task: &Task, delay: u64) -> Recipe {
    let mut session = attempt(task, "");
    (0..delay).for_each(|_| _ = session.step());
    let solution = task.solution.as_ref().unwrap().text.lines();
    for line in solution {
        match line.strip_prefix("until ") {
            // A wait that fails would take many thousands of steps.
            Some(condition) => {
                _ = task.aliases.clone().play(
                    &mut session,
                    &format!("until {condition}"),
                    task.start.length + delay + RUN_ON_STEPS,
                )
            }
            None => _ = play_what_fits(&mut session, line).unwrap(),
        }
    }
    Recipe { length: session.present() + RUN_ON_STEPS, ..session.recipe() }
}

fn outcome(task: &Task, run: &Recipe) -> &'static str {
    let mut grader = Grader::new(catalogue(), task).unwrap();
    let grade = grader.grade_and_explain(run);
    let GoalStatus::Reached(step) = grade.goal else {
        return if grade.dead_end.is_some() { "lost" } else { "open" };
    };
    let before = grader.grade_and_explain(&Recipe { length: step - 1, ..run.clone() });
    assert_eq!(before.dead_end, None, "{}", run.to_link());
    "won"
}
