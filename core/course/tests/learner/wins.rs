//! What a passing run broke, and what the same actions do with the protecting rule in place.

use crate::{catalogue, checked, tasks};
use playground_course::lesson::{ActionKind, Damage, GoalStatus, Lesson, Next, Task, Win};
use playground_engine::action::Command;
use playground_engine::view::Lens;

fn sample_win(task: &Task) -> Win {
    Win::new(catalogue(), task, task.solution.as_ref().unwrap().run.clone()).unwrap()
}

/// Checks that each sample solution with a fix can be repeated, and that the fix stops the solution of a challenge.
/// A challenge must also state the rule of each task.
pub(crate) fn check_wins(file: &str, lesson: &Lesson, is_challenge: bool) {
    for (index, page) in lesson.pages.iter().enumerate() {
        if is_challenge && matches!(page.next, Next::Task(_)) {
            assert!(lesson.rule_after(index).is_some(), "{file}: no **The rule** follows page {}", index + 1);
        }
    }
    for task in lesson.tasks() {
        let win = sample_win(task);
        let goal = win.repeat_with_fix(catalogue(), task).map(|attack| attack.goal);
        assert_eq!(goal.is_some(), win.fix.is_some(), "{file}: {}", task.id);
        if is_challenge {
            // No protocol solves the problem of the two generals.
            let expected = (task.start.protocol != "two-generals").then_some(GoalStatus::NotReached);
            assert_eq!(goal, expected, "{file}: {}", task.id);
        }
    }
}

#[test]
fn a_forgotten_vote_breaks_election_safety_in_two_actions() {
    let task = tasks("challenge-raft.md").into_iter().find(|task| task.id == "two-leaders").unwrap();
    let win = sample_win(&task);
    assert_eq!(task.next_opportunity(&task.start), Some(6), "n3 has just voted for n1");
    assert_eq!(task.next_opportunity(&win.run), None);
    let text = "n1 and n2 were both elected in term 1".into();
    assert_eq!(win.damage, Some(Damage::Property { id: "election-safety", caveat: None, text }));
    assert_eq!(win.fix.as_ref().unwrap().removed_variants.len(), 1);
    assert_eq!((win.actions, win.sample_actions), (2, Some(2)));
    let attack = win.repeat_with_fix(catalogue(), &task).unwrap();
    assert_eq!((attack.goal, attack.left_out), (GoalStatus::NotReached, 0));
    assert!(win.fix.unwrap().is_correct_protocol);
}

#[test]
fn a_harmless_goal_breaks_nothing_and_is_reached_on_the_correct_protocol_too() {
    let markdown = "# T\n~~~run\nprotocol raft\nwith twin-forget-vote on\nuntil there is a leader\n~~~\n\
        ~~~task\nquestion: Q\ngoal: there is no leader\nsolution:\n  crash leader\n~~~";
    let lesson = checked(markdown).lesson.unwrap();
    let task = lesson.tasks().next().unwrap();
    let win = sample_win(task);
    assert_eq!(win.damage, None);
    let attack = win.repeat_with_fix(catalogue(), task).unwrap();
    assert_eq!(attack.goal, GoalStatus::Reached(win.run.length));
}

#[test]
fn the_damage_is_that_of_the_property_which_the_goal_names_in_words() {
    let win = sample_win(&tasks("challenge-snapshot.md")[0]);
    let Some(Damage::Property { id, text, .. }) = win.damage else { panic!("a property fails") };
    assert_eq!(id, "money-is-conserved");
    assert_eq!(text, "the snapshot has $280, but there is $300");
}

#[test]
fn dropping_a_message_that_the_correct_protocol_never_sends_is_left_out() {
    let task = tasks("challenge-raft.md").into_iter().find(|task| task.id == "two-leaders").unwrap();
    let mut win = sample_win(&task);
    let session = catalogue().find("raft").unwrap().open(&win.run).unwrap();
    // The newest message is a heartbeat of the second leader, whom the correct protocol does not elect.
    let heartbeat = session.frame(&Lens::default()).flights.iter().map(|flight| flight.id).max().unwrap();
    win.run.commands.push((win.run.length, Command::Drop(heartbeat)));
    win.run.length += 1;
    let attack = win.repeat_with_fix(catalogue(), &task).unwrap();
    assert_eq!((attack.goal, attack.left_out), (GoalStatus::NotReached, 1));
}

#[test]
fn the_operations_that_a_task_allows_share_one_phrase() {
    let meta = catalogue().find("raft").unwrap().meta;
    let allowed = tasks("challenge-raft.md")[0].allowed.clone().unwrap();
    assert_eq!(
        ActionKind::describe_operations(&allowed, meta).unwrap(),
        "use the operation “Write” or “Read”"
    );
    assert_eq!(ActionKind::describe_operations(&[ActionKind::Crash], meta), None);
}
