//! Multi-Paxos explored: every order of messages, timeouts and crashes within small bounds. The counts are pinned; what a
//! twin breaks is found within bounds in which the correct protocol breaks nothing.

// Node's own wasm memory gives out under states by the hundred thousand, so these run natively only.

use crate::support::{LoopBound, explored, open_with, play_to_end, search};
use playground_core::action::Command;
use playground_core::explore::{Bounds, Ending};
use playground_core::id::NodeId;
use playground_core::scenario::Director;
use playground_core::session::Session;

/// Returns a session in which the leader n1 has proposed c1's command in slot 1.
/// If `second_at` is `Some(i)`, a command from c2 is also in flight to server number `i`.
fn proposed(params: &[(&str, u64)], second_at: Option<u64>) -> Session {
    let mut session = opened(params);
    let mut director = Director::new(&mut session);
    director.fire(NodeId(0), "leader timeout");
    let mut bound = LoopBound::default();
    while director.deliver(|_| true) > 0 {
        bound.count();
    }
    director.operate(NodeId(3), PUT, &[0, 1, 1]);
    director.deliver(|_| true);
    if let Some(at) = second_at {
        director.operate(NodeId(4), PUT, &[0, 2, at]);
    }
    session
}

const PUT: u8 = 0;

/// Opens a run in manual mode, where messages wait until the test delivers them.
fn opened(params: &[(&str, u64)]) -> Session {
    let mut session = open_with("multi-paxos", params);
    session.command(Command::Manual(true)).unwrap();
    session
}

/// Timers that may fire, and crashes; every message arrives once, in any order, or stays on its way.
fn bounds(timers: u8, crashes: u8) -> Bounds {
    Bounds { timers: Some(timers), crashes, states_max: 400_000, ..Bounds::default() }
}

/// Asserts that the model checker explores all states within `bounds` and finds no violation. Returns the number of distinct states.
fn complete(session: &Session, bounds: Bounds) -> u64 {
    let exploration = explored(session, bounds);
    let progress = exploration.progress();
    assert_eq!(exploration.counterexample(), None);
    assert_eq!(progress.ended, Some(Ending::Complete), "{progress:?}");
    progress.distinct
}

#[test]
fn two_candidates_and_a_crash_leave_at_most_one_leader_to_trust() {
    assert_eq!(complete(&opened(&[("clients", 0)]), bounds(2, 0)), 7_138);
    assert_eq!(complete(&opened(&[("clients", 0)]), bounds(2, 1)), 52_421);
}

#[test]
fn two_commands_of_one_leader_are_applied_in_order() {
    assert_eq!(complete(&proposed(&[], Some(1)), bounds(0, 0)), 268);
    assert_eq!(complete(&proposed(&[], Some(1)), bounds(0, 1)), 3_082);
}

#[test]
fn a_takeover_in_the_midst_of_a_proposal_changes_nothing_that_is_chosen() {
    assert_eq!(complete(&proposed(&[], None), bounds(1, 0)), 9_268);
    assert_eq!(complete(&proposed(&[], None), bounds(1, 1)), 113_073);
}

#[test]
fn a_takeover_keeps_a_slot_that_a_follower_has_learned_beyond_a_gap() {
    let session = play_to_end(
        "protocol multi-paxos
        by hand
        fire n1 leader timeout
        settle
        c1 puts x 1
        deliver c1 -> n1
        drop all n1 -> others Accept
        c2 puts y 2
        settle
        fire n1 heartbeat
        drop n1 -> n3 heartbeat
        settle",
    );
    assert_eq!(complete(&session, bounds(1, 0)), 3_535);
}

#[test]
fn each_twin_is_caught_in_the_fewest_moves_and_the_rule_in_place_is_not() {
    for (twin, second_at, bounds, property, moves) in [
        ("twin-skip-phase-1", 2, bounds(1, 0), "chosen-stays", 3),
        ("twin-forget-promise", 2, bounds(1, 1), "chosen-stays", 7),
        ("twin-learn-any-ballot", 2, bounds(2, 0), "learned-is-chosen", 8),
        ("twin-apply-over-gap", 1, bounds(0, 0), "applied-in-order", 3),
    ] {
        let (_, found) = search(&proposed(&[(twin, 1)], Some(second_at)).recipe(), bounds.clone());
        assert_eq!(found, Some((property, moves)), "{twin}");

        // The correct protocol has no counterexample within the same number of moves.
        let near = Bounds { depth_max: moves as u32, ..bounds };
        assert_eq!(explored(&proposed(&[], Some(second_at)), near).counterexample(), None, "{twin}");
    }
}
