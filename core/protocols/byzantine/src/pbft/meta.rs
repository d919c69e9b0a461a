//! PBFT's metadata: description, parameters, operations and measures.

use super::machine::CLIENTS_MAX;
use super::message::MESSAGES;
use super::rules;
use super::signing::Keys;
use playground_engine::linearizability::ModelKind;
use playground_engine::measure::consensus::{Delays, has_closed_load};
use playground_engine::measure::{
    Evidence, Measure, Setting, Theory, Unit, consensus_time_p50, consensus_time_p95, ratio,
};
use playground_engine::params;
use playground_engine::protocol::{
    AT, ArgSpec, MainAction, MainEffect, Meta, Objects, OperationSpec, Source, kind_named,
};
use playground_engine::toolkit::client;
use playground_engine::toolkit::describe::{key, number, operation, question, value};
use playground_engine::toolkit::load::Load;
use playground_engine::trace::{Mark, MarkKind};

/// PBFT's description.
pub(super) const META: Meta = Meta {
    group: "Consensus",
    question: "Can replicas agree if some of them lie?",
    without: "One lying server can make the correct ones disagree.",
    summary: "Correct replicas execute the same requests in the same order, even if f of 3f + 1 are Byzantine.",
    terms: &[
        (
            "primary",
            "The primary is the replica that proposes the order of requests; the other replicas are its backups.",
        ),
        (
            "replica|replicas",
            "A replica is one of the servers that each keep a copy of the data and execute the requests.",
        ),
        (
            "view|views|view-change|view-changes|new-view",
            "A view is one replica’s turn as primary; view-change messages ask for a later view, and a new-view starts it.",
        ),
        (
            "pre-prepare|pre-prepares|prepare|prepares|prepared",
            "A pre-prepare assigns a request its sequence number; with 2f matching prepares from backups, it is prepared.",
        ),
        (
            "commit|commits|committed",
            "A commit is a vote in the second round; with 2f + 1 of them a request is committed: its position is final.",
        ),
        (
            "certificate|certificates|quorum|quorums",
            "A certificate is a set of matching signed messages from a quorum: 2f + 1 of 3f + 1 replicas, such as three of four.",
        ),
        (
            "Byzantine",
            "A Byzantine replica is faulty in an arbitrary way: it may stay silent, lie, or collude with others.",
        ),
        ("digest|digests", "A digest is a cryptographic hash that identifies a request or a state."),
        (
            "equivocate|equivocates|equivocated|equivocating",
            "To equivocate is to lie by telling different replicas different things.",
        ),
        (
            "checkpoint|checkpoints",
            "A checkpoint is a snapshot of the state; once a quorum confirms it, it is stable and the log up to it is discarded.",
        ),
        (
            "f|2f|3f",
            "The number f is how many faulty replicas the system tolerates: one of four, or two of seven.",
        ),
    ],
    sources: &[
        Source {
            title: "Castro, Liskov: Practical Byzantine Fault Tolerance, OSDI 1999",
            url: "https://www.usenix.org/conference/osdi-99/presentation/practical-byzantine-fault-tolerance",
        },
        Source {
            title: "Castro, Liskov: Practical Byzantine Fault Tolerance and Proactive Recovery, ACM TOCS 20(4), 2002",
            url: "https://doi.org/10.1145/571637.571640",
        },
        Source {
            title: "Herlihy, Wing: Linearizability: A Correctness Condition for Concurrent Objects, 1990",
            url: "https://doi.org/10.1145/78969.78972",
        },
    ],
    params: Pbft::PARAMS,
    timeouts: &[("request-timeout-ms", 3), ("view-change-timeout-ms", 3)],
    operations: OPERATIONS,
    messages: MESSAGES,
    rules: rules::ALL,
    behaviours: super::lies::BEHAVIOURS,
    objects: Some(Objects { model: ModelKind::Kv, initial: 0 }),
    twins: Pbft::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Elected, ["new view", "new view", "new views"]),
        (MarkKind::Decided, ["executed", "execution by a replica", "executions by replicas"]),
        (MarkKind::NewTerm, ["view change", "view change", "view changes"]),
        (MarkKind::Lost, ["pre-prepare dropped", "pre-prepare dropped", "pre-prepares dropped"]),
    ],
    roles: &["primary", "backup", "view change", "client"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Send a request", &["put"]),
        MainAction::new("Make the primary lie", MainEffect::Lie("equivocates")).at("primary"),
        MainAction::crash("Crash the primary").at("primary"),
        MainAction::PARTITION.at("primary"),
    ],
    live_start: "
        c1 puts x 1
        until c1 is answered
        c1 puts x 2
        until c1 is answered
        run at most 100 ms
    ",
    live_suggestion: "Press “Make the primary lie”, which also sends a request. The backups time out, and replace the primary in a view change.",
    keywords: &[
        "Practical Byzantine Fault Tolerance",
        "Byzantine",
        "BFT",
        "Byzantine generals",
        "Byzantine agreement",
        "3f+1",
        "3f + 1",
        "consensus",
        "state machine replication",
        "total order broadcast",
        "atomic broadcast",
        "quorum",
        "certificate",
        "pre-prepare",
        "view change",
        "equivocation",
        "digital signature",
        "checkpoint",
        "linearizability",
        "Castro",
        "Liskov",
        "permissioned blockchain",
        "Hyperledger Sawtooth",
        "Zilliqa",
    ],
    ..Meta::new("pbft", "PBFT")
};

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Messages carry Ed25519 signatures and SHA-256 digests; a transferred state or commit certificate is proved by the \
     signatures inside it. Keys are derived from the seed, so they are not secret, but each node signs only with its own.",
    "The optimisations of §5 (MAC authenticators, tentative execution, read-only requests), batching and the proactive recovery \
     of TOCS 2002 are left out. Every request, even a read, takes one sequence number.",
    "View-changes carry the requests themselves. The paper leaves them out and lets replicas fetch them.",
    "Instead of retransmitting every message until it arrives, replicas exchange their status periodically and resend what is \
         missing: a checkpoint’s state, commit certificates, or earlier messages.",
    "The paper has n = 3f + 1 and quorums of 2f + 1. For any other n, f is ⌊(n − 1) / 3⌋ and a quorum is ⌈(n + f + 1) / 2⌉.",
    "A replica writes its view, log, checkpoints and state to disk before it sends a message, so it can restart after a crash \
     without counting as faulty. Disk writes and cryptography take no time.",
    "A Byzantine replica runs the correct code, and only its outgoing messages are changed, in one of a fixed list of ways. \
     Clients are never Byzantine.",
    "A backup’s timeout doubles with each failed view change, but only up to 64 times its first value. The paper’s liveness \
     argument needs it to grow without limit.",
];

/// The greatest number of replicas.
pub(super) const REPLICAS_MAX: u64 = 100;

params! {
    /// PBFT with its parameters read.
    pub struct Pbft with keys: Keys;
    count n = 4 (4..=REPLICAS_MAX), "n", "Replicas", "The number of replicas, n. Up to f = ⌊(n − 1) / 3⌋ of them may be Byzantine.";
    count clients = 1 (0..=(CLIENTS_MAX as u64)), "clients", "Clients", "The number of clients that send requests.";
    number checkpoint_interval = 8 (1..=256) unit "", "checkpoint-interval", "Checkpoint interval K",
        "Replicas take a checkpoint every K sequence numbers (§4.3).";
    number window = 16 (1..=512) at_least "checkpoint-interval", "window", "Window L",
        "The distance between the low and high watermarks: how many sequence numbers past the stable checkpoint may be in use. At least K (§4.2).";
    ms request_timeout_us = 250 (10..=60_000), "request-timeout-ms", "Client timeout",
        "A client that has no result after this time sends its request to all replicas.";
    ms view_change_timeout_us = 300 (10..=60_000), "view-change-timeout-ms", "View-change timeout",
        "A backup starts a view change if a request is not executed within this time. The timeout doubles with each further view that makes no progress, up to 64 times this value.";
    ms status_us = 800 (0..=60_000), "status-ms", "Status interval",
        "How often a replica reports its progress, so that others can resend what it missed. 0 turns this off.";
    ms client_load_us => client::LOAD_MS;
    twin needs_f_plus_1 breaks "agreement", "twin-f-plus-1", "Quorums of f + 1",
        "Certificates need only f + 1 replicas, so two quorums need not overlap.";
    twin needs_2f_plus_1 breaks "agreement" + ("n", 6), "twin-2f-plus-1", "Quorums of 2f + 1 for any n",
        "Safe only if n = 3f + 1: with 6 replicas, two quorums of 3 need not overlap.";
    twin hides_certificates breaks "agreement", "twin-no-certificates", "View changes without certificates",
        "View-change messages omit prepared certificates, so a new view can overwrite a committed request.";
    twin ignores_digests breaks "one-certificate", "twin-unmatched-digests", "Digests of prepares not compared",
        "Prepares are counted without comparing their digests with the pre-prepare's.";
    twin believes_signatures breaks "agreement", "twin-no-signature-check", "Signatures not checked",
        "Signatures are not verified, so one replica can impersonate the others.";
    twin executes_at_once breaks "in-order", "twin-out-of-order", "Execute out of order",
        "A request is executed as soon as it is committed, even if an earlier one is missing.";
    twin takes_first_reply breaks "true-replies", "twin-first-reply", "First reply accepted",
        "Clients do not wait for f + 1 matching replies.";
    choice client_load: Load => client::LOAD;
    number read_percent => client::READS;
    ms client_start_us => client::START_MS;
}

/// Display names for the values of [`AT`]. Replicas beyond this list are selected by number.
const ASKED_NAMES: [&str; 16] = [
    "the primary",
    "n1",
    "n2",
    "n3",
    "n4",
    "n5",
    "n6",
    "n7",
    "n8",
    "n9",
    "n10",
    "n11",
    "n12",
    "n13",
    "n14",
    "n15",
];

/// Returns the argument that selects the replica to which a client first sends its request.
const fn at() -> ArgSpec {
    ArgSpec::named(AT, REPLICAS_MAX, 0, &ASKED_NAMES)
}

const OPERATIONS: &[OperationSpec] = &[
    operation("put", "Write", &[key(), value("value", 1), at()]),
    question("get", "Read", &[key(), at()]),
    operation("add", "Add", &[key(), number("by", 1), at()]),
    operation("cas", "Compare and swap", &[key(), value("expected", 0), value("value", 1), at()]),
];

/// The message kinds that a request uses in a run without faults.
const NORMAL: [u8; 5] = [
    kind_named(MESSAGES, "Request"),
    kind_named(MESSAGES, "Pre-prepare"),
    kind_named(MESSAGES, "Prepare"),
    kind_named(MESSAGES, "Commit"),
    kind_named(MESSAGES, "Reply"),
];

const MEASURES: &[Measure] = &[
    Measure {
        id: "messages-per-request",
        title: "Messages per request",
        unit: Unit::Count,
        text: "Requests, pre-prepares, prepares, commits and replies sent between nodes, divided by the requests answered.",
        value: |run| ratio(run.sent_of(&NORMAL), run.answered()),
        theory: Some(Theory {
            formula: "2n² − n + 1 without faults",
            value: |setting| {
                let n = setting.get("n");
                normal_case(setting).map(|_| (2 * n * n - n + 1) as f64)
            },
        }),
    },
    Measure {
        id: "answer-time",
        title: "Request latency",
        unit: Unit::Micros,
        text: "The median time from a request to its result. The theory assumes no faults and one request at a time: one message \
               delay each for request, pre-prepare, prepare, commit and reply.",
        value: |run| run.latency(50, |_| true),
        theory: Some(Theory {
            formula: "5 message delays",
            value: |setting| Some(normal_case(setting).filter(|_| has_closed_load(setting))?.times(5)),
        }),
    },
    consensus_time_p50(Theory {
        formula: "3 message delays: pre-prepare, prepare, commit",
        value: |setting| Some(normal_case(setting)?.times(3)),
    }),
    consensus_time_p95(),
    Measure {
        id: "view-change-time",
        title: "View change",
        unit: Unit::Micros,
        text: "The duration of the last completed view change: from the first view-change message until the new primary started the view.",
        value: view_change_time,
        theory: None,
    },
];

/// The message delays, if a request is answered before any timeout fires, and the window has room while a checkpoint becomes stable.
fn normal_case(setting: &Setting<'_>) -> Option<Delays> {
    let delays = Delays::of(setting)?.within(5, setting, "request-timeout-ms")?;
    let has_room = setting.get("window") >= setting.get("checkpoint-interval") + setting.get("clients");
    // A status message causes messages still in flight to be resent, so its interval must be much longer than a request's five delays.
    let is_status_rare = setting.get("status-ms") == 0 || delays.within(20, setting, "status-ms").is_some();
    delays.within(3, setting, "view-change-timeout-ms").filter(|_| has_room && is_status_rare)
}

fn view_change_time(run: &Evidence<'_>) -> Option<f64> {
    let begun = run.marks.iter().rev().find(|mark| mark.kind == MarkKind::Elected)?;
    let moved = |mark: &&Mark| (mark.kind, mark.number) == (MarkKind::NewTerm, begun.number);
    Some(begun.at.since(run.marks.iter().find(moved)?.at) as f64)
}
