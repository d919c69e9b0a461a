//! The description of Raft: for catalogue, form and legend.

use super::machine::{CLIENTS_MAX, PIECES};
use super::measures::MEASURES;
use super::membership::HOW;
use super::message::MESSAGES;
use super::rules;
use playground_engine::linearizability::ModelKind;
use playground_engine::protocol::{
    ArgSpec, MainAction, Meta, Objects, OperationKind, OperationSpec, Source, operation_named,
};
use playground_engine::toolkit::client;
use playground_engine::toolkit::describe::{at, at_servers, key, number, operation, question, server, value};
use playground_engine::toolkit::load::Load;
use playground_engine::toolkit::servers::SERVERS_MAX;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// Raft's description.
pub(super) const META: Meta = Meta {
    group: "Consensus",
    question: "Who leads?",
    without: "Two servers accept writes at once, and their logs diverge.",
    summary: "Servers elect a leader, which replicates a log of commands to a majority before it commits and applies them.",
    terms: &[
        (
            "term|terms",
            "A term is a numbered period that begins with an election and has at most one leader.",
        ),
        (
            "entry|entries",
            "An entry is one item in a log, usually a client’s command, marked with the term in which it was created.",
        ),
        ("log|logs", "A log is a server’s list of commands, in the order in which they are applied."),
        (
            "commit|commits|committed",
            "A committed entry is final, and may be applied. A majority must store it first, so every later leader has it.",
        ),
        (
            "heartbeat|heartbeats",
            "A heartbeat is an empty AppendEntries that the leader sends regularly, so that followers do not start an election.",
        ),
        (
            "no-op|no-ops|empty entry",
            "A no-op is an empty entry that a new leader adds: committing it commits all earlier entries, too.",
        ),
        (
            "majority|majorities",
            "A majority is more than half of the voting servers, such as three of five. Any two majorities overlap.",
        ),
        (
            "timeout|timeouts",
            "An election timeout is how long a server waits to hear from a leader before it becomes a candidate.",
        ),
        (
            "pre-vote|pre-votes",
            "Pre-vote means that a server asks whether it could win before it begins a new term.",
        ),
        (
            "check-quorum",
            "With check-quorum, a leader that loses contact with a majority steps down, and servers with a live leader ignore \
             candidates.",
        ),
        (
            "snapshot|snapshots",
            "A snapshot is a saved copy of a server’s data that replaces the log entries that led to it.",
        ),
        (
            "configuration|configurations|C_old,new|C_new",
            "A configuration is the list of member servers: C_new is the new list, C_old,new the old and new together.",
        ),
    ],
    sources: &[
        Source {
            title: "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (Extended Version), 2014",
            url: "https://raft.github.io/raft.pdf",
        },
        Source {
            title: "Ongaro: Consensus: Bridging Theory and Practice, PhD thesis, 2014",
            url: "https://github.com/ongardie/dissertation",
        },
        Source {
            title: "Ongaro: bug in single-server membership changes, raft-dev mailing list, 2015",
            url: "https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
        },
        Source {
            title: "Herlihy, Wing: Linearizability: A Correctness Condition for Concurrent Objects, 1990",
            url: "https://doi.org/10.1145/78969.78972",
        },
    ],
    params: Raft::PARAMS,
    timeouts: &[("election-timeout-min-ms", 2), ("election-timeout-max-ms", 4), ("request-timeout-ms", 3)],
    given: Some(super::given::ROWS),
    operations: OPERATIONS,
    messages: MESSAGES,
    rules: rules::ALL,
    objects: Some(Objects { model: ModelKind::Kv, initial: 0 }),
    twins: Raft::TWINS,
    measures: MEASURES,
    marks: &[(
        MarkKind::Lost,
        ["step-down or truncation", "step-down or truncation", "step-downs or truncations"],
    )],
    roles: &["leader", "candidate", "pre-candidate", "follower", "learner", "no member", "client"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    pairs: super::pairs::ALL,
    main_actions: &[
        MainAction::request("Write", &["put"]).at("c1"),
        MainAction::request("Read", &["get"]),
        MainAction::crash("Crash the leader").at("leader"),
        MainAction::PARTITION.at("leader"),
    ],
    live_start: "
        until there is a leader
        c1 puts x 1
        until c1 is answered
        until committed everywhere
    ",
    live_suggestion: "Press “Partition” and “Write”. Once the other side has a leader, press “Repair”: the uncommitted entry is dropped, and the client retries.",
    keywords: &[
        "consensus",
        "replicated log",
        "log replication",
        "state machine replication",
        "SMR",
        "leader election",
        "term",
        "majority",
        "quorum",
        "commit",
        "split vote",
        "split brain",
        "partition",
        "linearizability",
        "strong consistency",
        "total order broadcast",
        "atomic broadcast",
        "AppendEntries",
        "RequestVote",
        "pre-vote",
        "ReadIndex",
        "snapshot",
        "log compaction",
        "membership change",
        "joint consensus",
        "etcd",
        "Consul",
        "CockroachDB",
        "TiKV",
        "KRaft",
    ],
    ..Meta::new("raft", "Raft")
};

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Disk writes and computation take no time, so every latency is that of the network.",
    "The state machine is three registers. A snapshot holds them and the client sessions, and is sent in at most eight chunks.",
    "Client sessions are never registered or expired: there are at most five clients, each with one command outstanding and its \
     serial number on disk.",
    "Requests and their answers are separate messages, not RPCs. A leader sends unacknowledged entries again with every \
     heartbeat and every new command, and does not pipeline them as etcd does.",
    "Pre-vote and check-quorum are off by default, as in the paper’s basic algorithm. The check-quorum switch also turns on the \
     rule that a server with a live leader ignores candidates (thesis §4.2.3).",
    "Reads under a lease (thesis §6.4.1) exist only as a faulty variant. Real systems offer them, and accept that they depend on bounded \
     clock drift.",
    "A leader never lowers a follower’s matchIndex. So a follower whose disk is wiped or restored catches up only under the \
     next leader. Raft assumes durable disks; a real cluster replaces such a server by a membership change.",
    "All servers exist from the start: a membership change only adds or removes one of them, and a removed server keeps \
     running.",
];

words! {
    /// How reads are served.
    pub enum Reads {
        /// As entries like any other command.
        Log = "through the log",
        /// From the leader's state, after a round of heartbeats has shown that it still leads (thesis §6.4).
        Index = "ReadIndex",
        /// Any server answers reads from its own state, once it has applied the log up to the leader's read index.
        Anywhere = "ReadIndex at any server",
    }
}

words! {
    /// How far a leader lowers nextIndex after a refusal (§5.3).
    pub enum BackUp {
        /// Past the follower's whole conflicting term, or to the end of its log: the paper's optimisation.
        Term = "by term",
        /// By one entry, as in Figure 2.
        Entry = "by entry",
    }
}

params! {
    /// Raft with its parameters read.
    pub struct Raft;
    count n = 5 (1..=(SERVERS_MAX as u64)), "n", "Servers",
        "How many servers keep the log; a majority of them must be up to make progress.";
    count clients = 1 (0..=(CLIENTS_MAX as u64)), "clients", "Clients", "How many clients send requests.";
    ms election_timeout_min_us = 150 (10..=60_000), "election-timeout-min-ms", "Shortest election timeout",
        "A follower waits at least this long without hearing from a leader before it starts an election.";
    ms election_timeout_max_us = 300 (10..=60_000) at_least "election-timeout-min-ms", "election-timeout-max-ms", "Longest election timeout",
        "Timeouts are drawn uniformly between the shortest and this value. The wider the range, the rarer a split vote.";
    ms heartbeat_us = 75 (1..=60_000), "heartbeat-ms", "Heartbeat interval",
        "How often a leader sends heartbeats; typically about half the shortest election timeout.";
    number entries_max = 64 (1..=256) unit "", "entries-max", "Entries per message", "How many entries one AppendEntries carries at most.";
    ms request_timeout_us = 500 (10..=60_000), "request-timeout-ms", "Client timeout",
        "How long a client waits for a reply before it retries at another server.";
    ms client_load_us => client::LOAD_MS;
    flag pre_vote, "pre-vote", "Pre-vote", "A server starts a new term only after a majority has said that it would vote for it (thesis §9.6).";
    flag check_quorum, "check-quorum", "Check quorum",
        "A leader that loses contact with a majority steps down, and a server with a live leader ignores candidates (thesis §6.2, \
         §4.2.3).";
    twin commits_old_terms breaks "leader-completeness", "twin-commit-old-term", "Commit old-term entries by count",
        "A leader commits any entry that is on a majority, even one from an earlier term: the mistake that Figure 8 illustrates.";
    twin ignores_logs breaks "leader-completeness", "twin-no-up-to-date-check", "No up-to-date check",
        "Servers vote even for a candidate whose log is behind their own.";
    twin forgets_vote breaks "election-safety", "twin-forget-vote", "Forget the vote on restart",
        "votedFor is not written to disk, so a server that restarts may vote twice in a term.";
    twin skips_pre_vote breaks "leader-not-deposed" + ("pre-vote", 1) + ("check-quorum", 1), "twin-no-pre-vote", "No pre-vote",
        "Servers start new terms without a pre-vote, although the cluster relies on it.";
    twin reads_locally breaks "fresh-reads", "twin-local-read", "Read locally",
        "A leader answers reads from its own state without confirming its leadership. A follower that serves reads does not ask for \
         the read index.";
    count members = 0 (0..=(SERVERS_MAX as u64)) at_most "n", "members", "Initial members",
        "How many servers are in the initial configuration; the rest are spares until they are added. 0 means all.";
    number snapshot_after = 0 (0..=1_000) unit "", "snapshot-after", "Entries before a snapshot",
        "After applying this many entries, a server takes a snapshot and discards them (§7). With 0, it does so only on request.";
    number snapshot_pieces = 8 (1..=(PIECES as u64)) unit "", "snapshot-pieces", "Pieces in a chunk",
        "How many registers and sessions of a snapshot one InstallSnapshot carries at most.";
    choice reads: Reads, "reads", "How reads are served",
        "Through the log, like any other command; by ReadIndex, from the leader’s state once a round of heartbeats has confirmed \
         its leadership; or by ReadIndex from the state of any server (thesis §6.4).";
    twin reads_by_lease breaks "fresh-reads" + ("check-quorum", 1), "twin-lease-read", "Read under a lease",
        "Once a majority has answered its heartbeats, a leader serves reads locally for the shortest election timeout. Even with \
         check-quorum, this is unsafe if clocks drift, a voter restarts or leadership is transferred (thesis §6.4.1).";
    twin changes_early breaks "leader-completeness", "twin-early-change", "Change members too early",
        "A new leader changes a member before it has committed an entry of its own term: the mistake in the first description of single-server changes (raft-dev, 2015).";
    choice client_load: Load => client::LOAD;
    twin reads_early breaks "fresh-reads" + ("reads", 1), "twin-early-read", "Serve reads too early",
        "A new leader uses its commitIndex as the read index before it has committed an entry of its own term. Modelled on a bug reported in etcd in 2017.";
    twin keeps_stale_log breaks "logs-agree", "twin-stale-log", "Keep a stale log entry",
        "A follower that installs a snapshot keeps a conflicting entry at the snapshot’s last index, and is sent the snapshot again and again. Modelled on a bug reported in hashicorp/raft in 2026.";
    flag appends_no_op = true, "no-op", "No-op of a new leader",
        "A new leader appends an empty entry (§8). Without it, entries of earlier terms stay uncommitted, and ReadIndex waits, until the next write.";
    choice back_up: BackUp, "back-up", "Lower nextIndex",
        "After a refusal, a leader skips the follower’s whole conflicting term, or goes back one entry as in Figure 2 (§5.3).";
    number read_percent => client::READS;
    ms client_start_us => client::START_MS;
}
const _: () = assert!(PIECES == 8, "by default a snapshot is sent in one chunk");

const OPERATIONS: &[OperationSpec] = &[
    operation("put", "Write", &[key(), value("value", 1), at()]),
    question("get", "Read", &[key(), at()]),
    operation("add", "Add", &[key(), number("by", 1), at()]),
    operation("cas", "Compare and swap", &[key(), value("expected", 0), value("value", 1), at()]),
    operation("turn", "Switch to", &[server("server", 0)]).of_kind(OperationKind::Steer),
    at_servers("transfer", "Hand over to", &[server("to", 1)]),
    // The next two change the size of the cluster that a question is about.
    at_servers(
        "change",
        "Ask to",
        &[ArgSpec::named("how", HOW.len() as u64 - 1, 3, &HOW), server("server", 4)],
    )
    .setting(),
    at_servers("reconfigure", "Reconfigure to", &[server("first", 0), server("last", 2)]).setting(),
    at_servers("snapshot", "Take a snapshot", &[]),
];

pub(super) const TRANSFER: u8 = operation_named(OPERATIONS, "transfer");
pub(super) const CHANGE: u8 = operation_named(OPERATIONS, "change");
pub(super) const JOINT: u8 = operation_named(OPERATIONS, "reconfigure");
pub(super) const SNAPSHOT: u8 = operation_named(OPERATIONS, "snapshot");
