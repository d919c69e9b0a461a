//! Tests of the alignment, on whole runs.

use super::{Aligner, Alignment, DifferenceKind, Error, STEPS_MAX};
use playground_core::registry::find;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;

fn raft(length: u64, commands: &[(u64, Command)]) -> Recipe {
    Recipe { length, commands: commands.into(), ..Recipe::new("raft") }
}

fn begin(recipes: [&Recipe; 2]) -> [Session; 2] {
    recipes.map(|recipe| find(&recipe.protocol).unwrap().begin(recipe).unwrap())
}

fn align_in_slices(recipes: [&Recipe; 2], events_max: u64) -> Result<Alignment, Error> {
    let mut sessions = begin(recipes);
    let mut aligner = Aligner::new(&mut sessions)?;
    for _ in 0..=STEPS_MAX {
        if let Some(alignment) = aligner.advance(&mut sessions, events_max)? {
            return Ok(alignment);
        }
    }
    panic!("the runs do not end");
}

fn align(first: &Recipe, second: &Recipe) -> Alignment {
    align_in_slices([first, second], u64::MAX).unwrap()
}

#[test]
fn a_run_never_differs_from_itself() {
    let alignment = align(&raft(60, &[]), &raft(60, &[]));
    assert_eq!((alignment.difference, alignment.ends_first), (None, None));
}

#[test]
fn a_shorter_run_ends_first_without_a_difference() {
    let alignment = align(&raft(60, &[]), &raft(20, &[]));
    assert_eq!((alignment.difference, alignment.ends_first), (None, Some(1)));
}

#[test]
fn waiting_and_reseeding_keep_the_runs_in_step() {
    // The timer that fires first was set before the new seed.
    let silent = [(0, Command::Wait { by_us: 1 }), (1, Command::Reseed(9))];
    let alignment = align(&raft(1, &[]), &raft(3, &silent));
    assert_eq!((alignment.difference, alignment.ends_first), (None, None));
}

#[test]
fn a_crash_is_the_first_difference() {
    let (plain, crashed) = (raft(80, &[]), raft(80, &[(30, Command::Crash(NodeId(1)))]));
    let alignment = align(&plain, &crashed);
    assert_eq!(align_in_slices([&plain, &crashed], 1).unwrap(), alignment);
    let difference = alignment.difference.as_ref().unwrap();
    let crash = difference.events[1].as_ref().unwrap();
    assert_eq!((crash.step, crash.at, &difference.kind), (31, difference.at, &DifferenceKind::Event));
}

#[test]
fn the_same_event_at_another_time_is_a_difference() {
    let crash = Command::Crash(NodeId(0));
    let later = raft(2, &[(0, Command::Wait { by_us: 5 }), (1, crash.clone())]);
    let alignment = align(&raft(1, &[(0, crash)]), &later);
    assert_eq!(alignment.difference.unwrap().kind, DifferenceKind::Time);
}

#[test]
fn a_twin_differs_only_where_its_missing_check_has_an_effect() {
    let entry = find("lock").unwrap();
    let correct = entry.scenario(entry.scenarios[0].id).unwrap().session.recipe();
    let mut twin = correct.clone();
    twin.params.push(("twin-no-fencing".into(), 1));
    let difference = align(&correct, &twin).difference.unwrap();
    assert!(matches!(difference.kind, DifferenceKind::Effect(_)), "{difference:?}");
    let whys = &difference.events[1].as_ref().unwrap().whys;
    assert!(whys.iter().any(|why| why.summary.plain().contains("without checking")), "{difference:?}");
}

#[test]
fn a_long_run_and_an_impossible_command_are_refused() {
    let refusal = |second: Recipe| align_in_slices([&raft(5, &[]), &second], 100).unwrap_err().to_string();
    assert_eq!(
        refusal(raft(STEPS_MAX + 1, &[])),
        "the second run has 100001 steps, and at most 100000 can be compared"
    );
    let twice = [(0, Command::Crash(NodeId(0))), (1, Command::Crash(NodeId(0)))];
    assert!(refusal(raft(5, &twice)).starts_with("the second run can't be played: "));
}
