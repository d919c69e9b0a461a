//! Comparing two runs.

use crate::{finish, scenario, start};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_service::Task;
use playground_service::compare::{FirstDifference, Request};

fn difference(first: &Recipe, second: &Recipe) -> FirstDifference {
    start(Request { runs: [first.clone(), second.clone()] })
}

#[test]
fn runs_are_called_the_same_only_once_both_have_been_played() {
    let run = scenario("raft", "leader-crash");
    let mut task = difference(&run, &run);
    task.advance();
    assert_eq!(task.report().difference(), Err("the comparison was stopped"));
    let report = finish(&mut task);
    assert_eq!((report.difference(), &*report.headline), (Ok(None), "No difference."));
}

#[test]
fn a_crash_is_the_first_difference_unless_it_is_impossible() {
    let plain = Recipe { length: 20, ..Recipe::new("raft") };
    let with_crash_of = |node| Recipe { commands: vec![(10, Command::Crash(NodeId(node)))], ..plain.clone() };
    let report = finish(&mut difference(&plain, &with_crash_of(0)));
    let first = report.difference().unwrap().unwrap();
    assert_eq!((&*first.kind, first.events[1].as_ref().unwrap().step), ("content", 11));
    let report = finish(&mut difference(&plain, &with_crash_of(99)));
    assert!(report.difference().unwrap_err().starts_with("the second run can't be played"), "{report:?}");
}
