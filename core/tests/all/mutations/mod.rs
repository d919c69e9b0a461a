//! Shows that each clause of a property can fail, by corrupting a node's state as a faulty handler would.

mod anti_entropy;
mod circuit_breaker;
mod clock_sync;
mod clocks;
mod crdt;
mod failure_detector;
mod gossip;
mod leader_election;
mod lock;
mod multi_paxos;
mod partition;
mod paxos;
mod pbft;
mod ping_pong;
mod primary_backup;
mod quorum;
mod raft;
mod retry;

use playground_core::protocol::Protocol;
use playground_engine::mutation::Mutant;

/// Asserts that applying an addition twice is reported as a linearizability violation.
///
/// Plays `setup`, commits an addition of 5, and calls `add_again` on each server. `add_again` must repeat the addition under
/// another client's id, or the state machine discards it as a duplicate.
fn assert_adding_twice_is_caught<P: Protocol>(setup: &str, servers: &[&str], add_again: fn(&mut P::State)) {
    let mutant = Mutant::<P>::after(&format!("{setup}\nc1 adds x by 5\nuntil committed everywhere"));
    let mutant = servers.iter().fold(mutant, |mutant, name| mutant.mutate(name, add_again));
    assert_eq!(
        mutant.then("c1 adds x by 1\nuntil c1 is answered").broken(),
        ["linearizable-history: c1 gets “11” for “add 1 to x”, but a single server would have answered 6"]
    );
}
