//! Commit throughput workload: busy clients on a cluster without faults.

use super::{Load, world};
use crate::id::NodeId;
use crate::protocol::Protocol;
use crate::protocols::multi_paxos::MultiPaxos;
use crate::protocols::pbft::Pbft;
use crate::protocols::raft::Raft;
use crate::world::World;
use playground_byzantine::pbft::state::Node as PbftNode;
use playground_consensus::multi_paxos::state::Node as PaxosNode;
use playground_consensus::raft::state::Node as RaftNode;

/// Steps between two progress checks when many commands are requested.
const STEPS_AT_ONCE: u64 = 64;

/// A running cluster that commits commands on demand.
pub struct Commands {
    /// Commits at least the given number of further commands, and returns the actual number.
    pub commit: Load,
    /// Messages per command, measured after a warm-up over about 1,000 commands (10 if there are more than ten servers).
    pub messages: f64,
}

/// Starts a Raft, Multi-Paxos or PBFT cluster with `n` servers and five clients. Each client sends a command every 30 ms, slightly
/// longer than an answer takes. Returns `None` for any other protocol.
pub fn commands(slug: &str, n: u64) -> Option<Commands> {
    let load = [("n", n), ("clients", 5), ("client-load-ms", 30)];
    match slug {
        "raft" => Some(running::<Raft>(&load, |world| {
            let servers = world.nodes().up().filter_map(|(_, node)| RaftNode::server(node));
            servers.map(|server| server.commit_index).max().unwrap_or(0)
        })),
        "multi-paxos" => Some(running::<MultiPaxos>(&[&load[..], &[("window", 8)]].concat(), |world| {
            let servers = world.nodes().up().filter_map(|(_, node)| PaxosNode::server(node));
            servers.map(|server| server.chosen).max().unwrap_or(0)
        })),
        "pbft" => Some(running::<Pbft>(&[&load[..], &[("status-ms", 0)]].concat(), |world| {
            let replica = world.nodes().state(NodeId(0)).and_then(PbftNode::replica);
            replica.map_or(0, |replica| replica.disk.executed)
        })),
        _ => None,
    }
}

fn running<P: Protocol>(params: &[(&str, u64)], done: fn(&World<P>) -> u64) -> Commands {
    let mut world = world::<P>(params, false);
    let mut commit = move |count: u64| {
        let start = done(&world);
        let mut reached = start;
        while reached < start + count {
            let steps = if count > STEPS_AT_ONCE { STEPS_AT_ONCE } else { 1 };
            (0..steps).for_each(|_| assert!(world.advance(), "a client always has a timer running"));
            reached = done(&world);
        }
        (reached - start, world.messages_sent())
    };
    let warm = if params[0].1 > 10 { 1 } else { 100 };
    let (_, before) = commit(warm);
    let (counted, after) = commit(10 * warm);
    let messages = (after - before) as f64 / counted as f64;
    Commands { commit: Box::new(move |count| commit(count).0), messages }
}
