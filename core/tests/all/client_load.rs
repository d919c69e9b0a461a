//! Generated client load, closed and open: how the number of commands changes when answers are slow.

use crate::support::recipe_with;
use all_systems::open;
use playground_core::recipe::Recipe;
use playground_core::script::play_on;
use playground_core::time::{S, Time};

/// The protocols that have the parameter `client-load`.
const HIRE: [&str; 4] = ["raft", "multi-paxos", "primary-backup", "pbft"];

/// Commands that a client thought of within ten seconds, one every 100 ms, how many of them it refused, and the longest time to an
/// answer in milliseconds. Each answer travels for `answer_ms`.
fn load(slug: &str, load: u64, seed: u64, answer_ms: u64) -> (usize, usize, u64) {
    let params = [("clients", 1), ("client-load-ms", 100), ("client-load", load)];
    let mut session = open(&Recipe { seed, ..recipe_with(slug, &params) }).unwrap();
    play_on(
        &mut session,
        &format!("run at most 2 s\nlinks from servers to clients take {answer_ms} ms\nrun at most 10 s"),
    )
    .unwrap();
    let asked = session.operations().into_iter().filter(|asked| asked.invoked_at >= Time(2 * S));
    let (refused, rest): (Vec<_>, Vec<_>) = asked.partition(|asked| asked.is_refused);
    let took =
        rest.iter().filter_map(|asked| Some(asked.returned.as_ref()?.0.since(asked.invoked_at) / 1_000));
    (refused.len() + rest.len(), refused.len(), took.max().unwrap_or(0))
}

const OPEN: u64 = 0;
const CLOSED: u64 = 1;
const POISSON: u64 = 2;

#[test]
fn closed_load_slows_down_with_its_servers() {
    let loads = [10, 150].map(|answer_ms| HIRE.map(|slug| load(slug, CLOSED, 1, answer_ms)));
    let quick = [(101, 0, 61), (101, 0, 62), (101, 0, 66), (101, 0, 75)];
    let slow = [(50, 0, 200), (50, 0, 201), (41, 0, 208), (34, 0, 217)];
    assert_eq!(loads, [quick, slow]);
}

#[test]
fn open_load_does_not_and_what_waits_too_long_is_refused() {
    let loads = [10, 150].map(|answer_ms| HIRE.map(|slug| load(slug, OPEN, 1, answer_ms)));
    let quick = [(101, 0, 62), (101, 0, 63), (101, 0, 66), (101, 0, 75)];
    // An answer takes no longer than above, but sixteen commands wait before each: their time counts from when they came.
    let slow = [(101, 33, 3_286), (101, 33, 3_317), (101, 34, 3_321), (101, 36, 3_535)];
    assert_eq!(loads, [quick, slow]);
}

#[test]
fn strangers_come_at_times_more_often_and_at_times_less() {
    assert_eq!([1, 2, 3].map(|seed| load("raft", POISSON, seed, 10).0), [102, 115, 98]);
}
