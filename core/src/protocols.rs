//! The protocols. Each is a folder in one of the crates under `core/protocols/`.

#[allow(deprecated, reason = "the released paths")]
pub use crate::deprecated::{engines, pages};
pub use playground_byzantine::pbft;
pub use playground_consensus::{multi_paxos, paxos, raft, two_phase_commit};
pub use playground_coordination::{
    circuit_breaker, clock_sync, clocks, failure_detector, leader_election, lock, ping_pong, retry,
};
pub use playground_replication::{anti_entropy, crdt, gossip, partition, primary_backup, quorum};
