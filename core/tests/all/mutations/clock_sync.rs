//! A corrupted state breaks the clauses of properties that no twin breaks.

use playground_coordination::clock_sync::ClockSync;
use playground_coordination::clock_sync::state::State;
use playground_engine::mutation::Mutant;

/// Synchronises n1's clock, which is `by_ms` ahead, then alters n1's state to say that the clock jumped back. Returns the violated properties.
fn stepped_back(manner: &str, by_ms: i64) -> Vec<String> {
    let run = format!(
        "with n 1, algorithm cristian, wrong-ms 0, every-ms 0, correct {manner}
        links take 10 ms
        clock of n1 jumps ahead {by_ms} ms
        n1 syncs
        until clock set"
    );
    let step = |state: &mut State| state.effects.moved_us = -by_ms * 1_000;
    Mutant::<ClockSync>::after(&run).mutate("n1", step).broken()
}

#[test]
fn a_step_back_is_found_unless_the_manner_allows_it() {
    let found =
        |by_ms| [format!("no-step-back: n1 set its clock back by {by_ms} ms, and should have slewed it")];
    assert_eq!(stepped_back("slew", 400), found(400));
    assert_eq!(stepped_back("slew-or-step", 125), found(125));
    assert_eq!(stepped_back("slew-or-step", 126), [""; 0]);
    assert_eq!(stepped_back("step", 5), [""; 0]);
}
