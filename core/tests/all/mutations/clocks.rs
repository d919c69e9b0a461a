//! Each clause of the properties of logical clocks can fail.

use playground_coordination::clocks::Clocks;
use playground_coordination::clocks::state::{Hybrid, Process};
use playground_core::id::NodeId;
use playground_core::time::LocalTime;
use playground_core::toolkit::vector_clock::VectorClock;
use playground_engine::mutation::Mutant;

/// Plays `before`, corrupts p2 with `change`, and plays `after`. Returns the broken properties.
fn broken(before: &str, change: impl FnOnce(&mut Process), after: &str) -> Vec<String> {
    Mutant::<Clocks>::after(&format!("with whim-ms 0\n{before}")).mutate("p2", change).then(after).broken()
}

const TOLD: &str = "clock of p1 jumps ahead 1 s\np1 tells to p2\nrun 50 ms";

#[test]
fn a_lamport_clock_that_goes_back_breaks_the_clock_condition() {
    assert_eq!(
        broken(TOLD, |process| process.disk.lamport = 0, "p2 works"),
        [
            "clock-condition: the 1st event of p1 happened before the 2nd event of p2, but its Lamport time is not lower"
        ]
    );
}

#[test]
fn a_hybrid_clock_that_goes_back_breaks_hybrid_order() {
    assert_eq!(
        broken(TOLD, |process| process.disk.hybrid = Hybrid::default(), "p2 works"),
        [
            "hybrid-order: the 1st event of p1 happened before the 2nd event of p2, but its hybrid time is not lower"
        ]
    );
}

#[test]
fn a_hybrid_time_from_a_clock_that_the_process_never_heard_of_breaks_hybrid_near() {
    let change = |process: &mut Process| process.disk.hybrid.time = LocalTime(500_000);
    assert_eq!(
        broken("clock of p1 jumps ahead 1 s\np1 works", change, "p2 works"),
        ["hybrid-near: p2 has hybrid time 500 ms, ahead of every clock that it can have heard from"]
    );
}

#[test]
fn a_vector_that_forgets_a_cause_breaks_vectors_tell() {
    let change = |process: &mut Process| {
        process.disk.vector = VectorClock::default();
        process.disk.vector.set(NodeId(1), 1);
    };
    assert_eq!(
        broken(TOLD, change, "p2 works"),
        [
            "vectors-tell: the 1st event of p1 happened before the 2nd event of p2, but their vectors say otherwise"
        ]
    );
}

#[test]
fn a_vector_that_invents_a_cause_breaks_vectors_tell_whichever_event_comes_first() {
    let change = |process: &mut Process| process.disk.vector.set(NodeId(0), 1);
    let witness = "vectors-tell: the 1st event of p1 did not happen before the 1st event of p2, but their vectors say otherwise";
    assert_eq!(broken("p1 works", change, "p2 works"), [witness]);
    assert_eq!(broken("", change, "p2 works\np1 works"), [witness]);
}

#[test]
fn a_post_that_counts_as_read_without_being_read_breaks_causal_order() {
    let before = "p1 posts lunch?\ndrop p1 -> p2 POST\nrun 50 ms\np3 posts yes";
    assert_eq!(
        broken(before, |process| process.disk.seen.set(NodeId(0), 1), "run 50 ms"),
        ["causal-order: p2 delivers a post from p3 before one from p1 that it depends on"]
    );
}
