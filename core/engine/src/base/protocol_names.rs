//! The names of the catalogue's protocols, which run texts and error messages need without linking any protocol.

/// The slug and the title of each protocol, in the order of the catalogue. A test of `playground_core::registry` compares them.
pub const PROTOCOL_NAMES: &[(&str, &str)] = &[
    ("raft", "Raft"),
    ("paxos", "Paxos"),
    ("multi-paxos", "Multi-Paxos"),
    ("two-phase-commit", "Two-phase commit"),
    ("pbft", "PBFT"),
    ("primary-backup", "Primary-backup"),
    ("quorum", "Quorum replication"),
    ("partition", "Network partitions"),
    ("anti-entropy", "Anti-entropy"),
    ("gossip", "Gossip"),
    ("crdt", "CRDTs"),
    ("clocks", "Logical clocks"),
    ("clock-sync", "Clock synchronisation"),
    ("failure-detector", "Failure detection"),
    ("leader-election", "Leader election"),
    ("lock", "Distributed lock"),
    ("retry", "Retries"),
    ("circuit-breaker", "Circuit breaker"),
    ("ping-pong", "Ping-pong"),
];

pub(crate) fn slugs() -> impl Iterator<Item = &'static str> {
    PROTOCOL_NAMES.iter().map(|(slug, _)| *slug)
}

/// What the slug of a program begins with. A hash of its source follows.
pub const PROGRAM_PREFIX: &str = "js-";
