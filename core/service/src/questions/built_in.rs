//! The files with the questions of the systems that are written in Rust.

/// Returns the predefined questions about the system `slug` as JSON text, or `None` if there is no such file.
pub(super) fn json(slug: &str) -> Option<&'static str> {
    Some(match slug {
        "raft" => include_str!("../../questions/raft.json"),
        "paxos" => include_str!("../../questions/paxos.json"),
        "multi-paxos" => include_str!("../../questions/multi-paxos.json"),
        "two-phase-commit" => include_str!("../../questions/two-phase-commit.json"),
        "pbft" => include_str!("../../questions/pbft.json"),
        "primary-backup" => include_str!("../../questions/primary-backup.json"),
        "quorum" => include_str!("../../questions/quorum.json"),
        "partition" => include_str!("../../questions/partition.json"),
        "anti-entropy" => include_str!("../../questions/anti-entropy.json"),
        "gossip" => include_str!("../../questions/gossip.json"),
        "crdt" => include_str!("../../questions/crdt.json"),
        "clocks" => include_str!("../../questions/clocks.json"),
        "clock-sync" => include_str!("../../questions/clock-sync.json"),
        "failure-detector" => include_str!("../../questions/failure-detector.json"),
        "leader-election" => include_str!("../../questions/leader-election.json"),
        "lock" => include_str!("../../questions/lock.json"),
        "retry" => include_str!("../../questions/retry.json"),
        "circuit-breaker" => include_str!("../../questions/circuit-breaker.json"),
        "ping-pong" => include_str!("../../questions/ping-pong.json"),
        _ => return None,
    })
}
