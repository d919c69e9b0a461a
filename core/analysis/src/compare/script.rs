//! The scripts and the protocols of a comparison.

use playground_engine::time::MS;

/// A script that every system plays.
#[derive(Debug)]
pub struct Script {
    /// Stable identifier.
    pub id: &'static str,
    /// Display title.
    pub title: &'static str,
    /// One sentence: what happens, and what to look at.
    pub caption: &'static str,
    /// Number of commands.
    pub commands: u64,
    /// Time of the first command, in microseconds. It is late enough for a leader to be elected.
    pub first_us: u64,
    /// Time between two commands, in microseconds.
    pub every_us: u64,
    /// The faults to inject, as pairs of a time in microseconds and a line of the run language ([`playground_engine::script`]).
    /// The placeholders `LEADER` and `FOLLOWER` are replaced with each system's words for the current leader and for another server.
    pub faults: &'static [(u64, &'static str)],
    /// End time, in microseconds.
    pub ends_us: u64,
}

/// All comparison scripts.
pub const SCRIPTS: &[Script] = &[
    Script {
        id: "fault-free",
        title: "Nothing fails",
        caption: "Twenty commands, one after the other: what one command costs when all is well.",
        commands: 20,
        first_us: 1_000 * MS,
        every_us: 100 * MS,
        faults: &[],
        ends_us: 4_000 * MS,
    },
    Script {
        id: "leader-crash",
        title: "The leader crashes",
        caption: "At 2 seconds whoever leads crashes for good. Look at how long nobody is answered.",
        commands: 40,
        first_us: 1_000 * MS,
        every_us: 100 * MS,
        faults: &[(2_000 * MS, "crash LEADER")],
        ends_us: 9_000 * MS,
    },
    Script {
        id: "follower-crash",
        title: "Another server crashes",
        caption: "At 2 seconds a server that does not lead crashes: a quorum is left, and nobody should notice.",
        commands: 40,
        first_us: 1_000 * MS,
        every_us: 100 * MS,
        faults: &[(2_000 * MS, "crash FOLLOWER")],
        ends_us: 7_000 * MS,
    },
    Script {
        id: "leader-cut-off",
        title: "The leader is cut off",
        caption: "From 2 to 4 seconds the leader hears nobody. The others go on without it, and it must catch up.",
        commands: 40,
        first_us: 1_000 * MS,
        every_us: 100 * MS,
        faults: &[(2_000 * MS, "cut LEADER | others"), (4_000 * MS, "heal")],
        ends_us: 9_000 * MS,
    },
    Script {
        id: "lossy",
        title: "One message in ten is lost",
        caption: "From the start every link loses a tenth of its messages: retries cost time and messages. A command is \
                  asked for every second, so that none waits for the one before.",
        commands: 20,
        first_us: 1_000 * MS,
        every_us: 1_000 * MS,
        faults: &[(0, "links lose 10 %")],
        ends_us: 24_000 * MS,
    },
];

/// A protocol and its configuration in a comparison.
#[derive(Debug)]
pub struct Contestant {
    /// Display title.
    pub title: &'static str,
    /// The protocol's slug.
    pub slug: &'static str,
    /// The parameters that differ from the defaults, besides the size.
    pub(super) params: &'static [(&'static str, u64)],
    /// Servers needed per tolerated fault: the cluster has `servers_per_fault * f + 1`.
    pub(super) servers_per_fault: u64,
    /// The parameters that count nodes of a role of which one is enough. Each is set to `f + 1`.
    pub(super) redundant_roles: &'static [&'static str],
    /// Whether each command needs its own run, because the protocol decides only once.
    pub(super) run_per_command: bool,
    /// Name prefix of the nodes that take commands: clients, or servers if there are no clients.
    pub(super) asked: char,
    /// The leader, in the run language. For a protocol without a leader, the first node of each role.
    pub(super) leader: &'static str,
    /// A server other than the leader, in the run language.
    pub(super) follower: &'static str,
}

/// Client parameters. All systems use the same request timeout; otherwise the outage times would only compare timeouts.
const CLIENT: [(&str, u64); 2] = [("clients", 1), ("request-timeout-ms", REQUEST_TIMEOUT_MS)];
/// Request timeout, in milliseconds. For a protocol without clients, the time before the next server is tried.
pub(super) const REQUEST_TIMEOUT_MS: u64 = 250;

/// The protocols that can be compared. To add one, add an entry here.
pub const CONTESTANTS: &[Contestant] = &[
    Contestant {
        title: "Raft",
        slug: "raft",
        params: &CLIENT,
        servers_per_fault: 2,
        redundant_roles: &[],
        run_per_command: false,
        asked: 'c',
        leader: "leader",
        follower: "last follower",
    },
    Contestant {
        title: "Multi-Paxos",
        slug: "multi-paxos",
        params: &CLIENT,
        servers_per_fault: 2,
        redundant_roles: &[],
        run_per_command: false,
        asked: 'c',
        leader: "leader",
        follower: "last follower",
    },
    Contestant {
        title: "Paxos for each command",
        slug: "paxos",
        params: &[("propose-within-ms", 0), ("ask-ms", 60_000)],
        servers_per_fault: 2,
        redundant_roles: &["proposers", "learners"],
        run_per_command: true,
        asked: 'p',
        leader: "p1, a1, l1",
        follower: "last acceptor",
    },
    Contestant {
        title: "PBFT",
        slug: "pbft",
        params: &CLIENT,
        servers_per_fault: 3,
        redundant_roles: &[],
        run_per_command: false,
        asked: 'c',
        leader: "leader",
        follower: "last backup",
    },
];
