//! The description of Multi-Paxos: for catalogue, form and legend.

use super::machine::CLIENTS_MAX;
use super::message::MESSAGES;
use super::rules;
use playground_engine::linearizability::ModelKind;
use playground_engine::params;
use playground_engine::protocol::{MainAction, Meta, Objects, OperationKind, OperationSpec, Source};
use playground_engine::toolkit::client;
use playground_engine::toolkit::describe::{at, key, number, operation, question, server, value};
use playground_engine::toolkit::load::Load;
use playground_engine::toolkit::servers::SERVERS_MAX;
use playground_engine::trace::MarkKind;

/// Multi-Paxos' description.
pub(super) const META: Meta = Meta {
    group: "Consensus",
    question: "How do servers agree on a whole log?",
    without: "Replicas apply commands in different orders, and diverge.",
    summary: "A replicated log with one instance of Paxos per slot. A stable leader runs phase 1 once for all slots, then only \
         phase 2 per command.",
    terms: &[
        ("slot|slots", "A slot is a numbered position in the log. It holds one command."),
        (
            "ballot|ballots",
            "A ballot is one server’s numbered attempt to lead; a higher ballot beats a lower one.",
        ),
        (
            "promise|promises|promised",
            "A promise is a server’s commitment to accept no lower ballot. It reports what the server has accepted.",
        ),
        ("prepare", "A prepare request starts phase 1: a server that wants to lead asks for promises."),
        (
            "chosen",
            "A command is chosen for a slot once a majority of the servers has accepted it there in one ballot.",
        ),
        (
            "apply|applies|applied",
            "To apply a command is to execute it on the server’s own replica of the data, its state machine.",
        ),
        (
            "no-op|no-ops|empty command",
            "A no-op is an empty command that fills a gap, so that the slots after it can be applied.",
        ),
        (
            "window",
            "The window limits how many slots a leader may work on at once, counted from the first not yet chosen.",
        ),
    ],
    sources: &[
        Source {
            title: "Lamport: Paxos Made Simple, 2001",
            url: "https://lamport.azurewebsites.net/pubs/paxos-simple.pdf",
        },
        Source {
            title: "Chandra, Griesemer, Redstone: Paxos Made Live: An Engineering Perspective, 2007",
            url: "https://research.google/pubs/paxos-made-live-an-engineering-perspective-2006-invited-talk/",
        },
        Source {
            title: "van Renesse, Altinbuken: Paxos Made Moderately Complex, 2015",
            url: "https://doi.org/10.1145/2673577",
        },
        Source {
            title: "Herlihy, Wing: Linearizability: A Correctness Condition for Concurrent Objects, 1990",
            url: "https://doi.org/10.1145/78969.78972",
        },
    ],
    params: MultiPaxos::PARAMS,
    timeouts: &[("election-timeout-min-ms", 2), ("election-timeout-max-ms", 4), ("request-timeout-ms", 3)],
    given: Some(super::given::ROWS),
    operations: OPERATIONS,
    messages: MESSAGES,
    rules: rules::ALL,
    objects: Some(Objects { model: ModelKind::Kv, initial: 0 }),
    twins: MultiPaxos::TWINS,
    measures: &super::measures::MEASURES,
    marks: &[
        (MarkKind::Elected, ["new leader", "new leader", "new leaders"]),
        (MarkKind::Decided, ["chosen", "time a slot was seen chosen", "times a slot was seen chosen"]),
        (MarkKind::NewTerm, ["new ballot", "new ballot", "new ballots"]),
        (MarkKind::Lost, ["step-down", "step-down", "step-downs"]),
    ],
    roles: &["leader", "candidate", "follower", "client"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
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
        run 100 ms
    ",
    live_suggestion: "Press “Crash the leader”. Once a new leader has collected its promises, press “Write”: one round of messages now chooses each value.",
    keywords: &[
        "consensus",
        "state machine replication",
        "SMR",
        "replicated log",
        "total order broadcast",
        "atomic broadcast",
        "stable leader",
        "majority",
        "quorum",
        "no-op",
        "pipelining",
        "linearizability",
        "Chubby",
        "Spanner",
    ],
    ..Meta::new("multi-paxos", "Multi-Paxos")
};

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Every server is proposer, acceptor and learner at once, and the set of servers never changes.",
    "The papers leave leader election open. Here a server begins a ballot after a random timeout without heartbeats, as in \
     Raft.",
    "There are no master leases (Chandra et al. 2007 §5.2): every read takes a slot in the log.",
    "There are no snapshots, so the log grows for ever. Which slots are chosen is not stored on disk: a server that \
         restarts learns that again, and applies the whole log.",
    "A slot holds one command; real systems batch many. The state machine is three registers.",
    "Client sessions are never registered or expired: there are at most five clients, each with one command outstanding and its \
     serial number on disk.",
    "Disk writes and computation take no time, so all latency comes from the network.",
];

params! {
    /// Multi-Paxos with its parameters read.
    pub struct MultiPaxos;
    count n = 3 (1..=(SERVERS_MAX as u64)), "n", "Servers",
        "The number of servers that replicate the log. Progress needs a majority of them.";
    count clients = 2 (0..=(CLIENTS_MAX as u64)), "clients", "Clients", "The number of clients that send commands.";
    ms election_timeout_min_us = 150 (10..=60_000), "election-timeout-min-ms", "Shortest leader timeout",
        "A server waits at least this long for a leader before it starts its own ballot.";
    ms election_timeout_max_us = 300 (10..=60_000) at_least "election-timeout-min-ms", "election-timeout-max-ms", "Longest leader timeout",
        "Each timeout is drawn uniformly between the shortest and this. A wider range makes duels rarer.";
    ms heartbeat_us = 75 (1..=60_000), "heartbeat-ms", "Heartbeat interval",
        "How often the leader sends a heartbeat, which also says which slots are chosen.";
    number window = 4 (1..=64) unit "", "window", "Window", "How many slots a leader may have open at once: α in Lamport's paper.";
    number entries_max = 64 (1..=256) unit "", "entries-max", "Decisions per message",
        "The largest number of chosen commands in one message to a lagging follower.";
    ms request_timeout_us = 500 (10..=60_000), "request-timeout-ms", "Client timeout",
        "How long a client waits for a reply before it tries another server.";
    ms client_load_us => client::LOAD_MS;
    twin skips_phase_1 breaks "chosen-stays", "twin-skip-phase-1", "Skip phase 1",
        "A new leader uses a higher ballot without asking what was accepted at lower ones.";
    twin forgets_promise breaks "agreement", "twin-forget-promise", "Forget the promise on restart",
        "The promised ballot is not written to disk, so a server that restarts may accept at a ballot it had refused.";
    twin learns_any_ballot breaks "learned-is-chosen", "twin-learn-any-ballot", "Learn at any ballot",
        "A server that hears that a slot is chosen assumes that the command it accepted there is the chosen one, whatever its \
         ballot.";
    twin applies_over_gaps breaks "applied-in-order", "twin-apply-over-gap", "Apply over a gap",
        "A leader applies a command as soon as it is chosen, although an earlier slot is not.";
    choice client_load: Load => client::LOAD;
    flag learns_beyond_gaps = true, "learn-beyond-gaps", "Learn beyond gaps",
        "A follower can learn that a slot is chosen while it lacks an earlier one. Otherwise it learns only in slot order, as in Raft.";
    number read_percent => client::READS;
    ms client_start_us => client::START_MS;
}

const OPERATIONS: &[OperationSpec] = &[
    operation("put", "Write", &[key(), value("value", 1), at()]),
    question("get", "Read", &[key(), at()]),
    operation("add", "Add", &[key(), number("by", 1), at()]),
    operation("cas", "Compare and swap", &[key(), value("expected", 0), value("value", 1), at()]),
    operation("turn", "Switch to", &[server("server", 0)]).of_kind(OperationKind::Steer),
];
