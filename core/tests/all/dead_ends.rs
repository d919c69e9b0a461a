//! Random attempts at the built-in tasks. A `lost:` line is its author's claim, and an attempt that wins after it refutes that claim.

use crate::support::{Chance, random_command, seeds};
use playground_core::action::Command;
use playground_core::registry;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_course::lesson::{GoalStatus, Grader, Task, check};
use playground_program::Catalogue;
use std::fs;

const COURSE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/course");

#[test]
fn no_random_attempt_wins_a_built_in_task_after_a_dead_end() {
    let catalogue = playground_quickjs::catalogue(registry::catalogue());
    let mut files = Vec::from_iter(fs::read_dir(COURSE).unwrap().map(|entry| entry.unwrap().path()));
    files.sort();
    let (mut dead_ends, mut refuted) = (0, vec![]);
    for file in files {
        let markdown = fs::read_to_string(&file).unwrap();
        if !markdown.contains("\nlost: ") {
            continue;
        }
        let (count, refutations) = try_tasks(catalogue, &markdown);
        dead_ends += count;
        refuted
            .extend(refutations.iter().map(|(reason, link)| format!("{}: {reason}: {link}", file.display())));
    }
    assert_eq!(refuted, [""; 0]);
    assert!(dead_ends > 0, "no attempt reached a dead end");
}

#[test]
fn random_attempts_refute_a_false_lost_line_but_not_a_true_one() {
    let catalogue = playground_quickjs::catalogue(registry::catalogue());
    let refuted = |allowed: &str| {
        let markdown = format!(
            "# T\n~~~run\nprotocol ping-pong\n~~~\n~~~task\nquestion: Q\ngoal: n1 is crashed\n{allowed}\nallow: crash\n\
             lost: n2 is down => n2 is crashed\nsolution: crash n1\n~~~\n"
        );
        let (dead_ends, refutations) = try_tasks(catalogue, &markdown);
        assert!(dead_ends > 0, "{allowed}");
        Vec::from_iter(refutations.into_iter().map(|(reason, _)| reason))
    };
    // With a second fault, the student can still crash n1.
    assert_eq!(refuted("faults: 2"), ["n2 is down"]);
    assert_eq!(refuted("faults: 1"), [""; 0]);
}

/// Attempts each task that has a `lost:` line. Returns the number of attempts that reached a dead end, and for each task that was
/// won afterwards the reason of the dead end and the link of the attempt.
fn try_tasks(catalogue: Catalogue, markdown: &str) -> (u32, Vec<(String, String)>) {
    let checked = check(catalogue, markdown, &mut |_| ());
    let lesson = checked.lesson.unwrap_or_else(|| panic!("{:?}", checked.diagnostics));
    let (mut dead_ends, mut refuted) = (0, vec![]);
    for task in lesson.tasks().filter(|task| !task.losses.is_empty()) {
        let mut grader = Grader::new(catalogue, task).unwrap();
        for seed in seeds(24) {
            let (reason, session) = attempt(catalogue, &mut grader, seed);
            let Some(reason) = reason else { continue };
            dead_ends += 1;
            if grader.grade(&session.recipe()).passes() {
                refuted.push((reason, session.recipe().to_link()));
                break;
            }
        }
    }
    (dead_ends, refuted)
}

/// Plays allowed random actions, and goes on after a dead end. Returns the reason of the first dead end, and the run.
fn attempt(catalogue: Catalogue, grader: &mut Grader, seed: u64) -> (Option<String>, Session) {
    let task = grader.task().clone();
    let mut session = catalogue.entry_of(&task.start).unwrap().open(&task.start).unwrap();
    session.seek(task.start.length);
    let (mut chance, mut reason) = (Chance::new(seed), None);
    for _ in 0..16 {
        let steps_max = 1 << chance.below(6);
        (0..chance.below(steps_max)).for_each(|_| _ = session.step());
        let grade = grader.grade_and_explain(&session.recipe());
        if matches!(grade.goal, GoalStatus::Reached(_)) {
            break;
        }
        reason = reason.or(grade.dead_end.map(|dead_end| dead_end.reason));
        // Half of the attempts save their faults for the time after the dead end.
        if reason.is_some() || seed.is_multiple_of(2) {
            act(&mut session, &task, &mut chance);
        }
    }
    (reason, session)
}

/// Gives a random command that the task allows, or one of the sample solution's commands.
fn act(session: &mut Session, task: &Task, chance: &mut Chance) {
    let solution = &task.solution.as_ref().unwrap().run.commands[task.start.commands.len()..];
    let frame = session.frame(&Lens::default());
    let draw = |chance: &mut Chance| -> Command {
        match solution.get(chance.below(30 * solution.len() as u64) as usize) {
            Some((_, command)) => command.clone(),
            None => random_command(chance, session.meta(), &frame),
        }
    };
    let commands = Vec::from_iter((0..100).map(|_| draw(chance)).filter(|command| task.allows(command)));
    _ = commands.into_iter().find(|command| session.command(command.clone()).is_ok());
}
