//! The description of replicated data types: for catalogue, form and legend.

use super::data::{Kind, Word};
use super::message::MESSAGES;
use playground_engine::measure::{Measure, Unit, ratio};
use playground_engine::protocol::{ArgSpec, MainAction, Meta, OperationKind, OperationSpec, Source};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

const WORD: ArgSpec = ArgSpec::word::<Word>("word");
const PLACE: ArgSpec = ArgSpec::number("place", 30, 0);

/// Returns the description of an update that a replica can be asked for.
const fn change(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    at_servers(id, title, args).of_kind(OperationKind::Write)
}

/// The description of replicated data types.
pub(super) const META: Meta = Meta {
    group: "Replication",
    question: "What if two replicas update the same data?",
    without: "Concurrent updates overwrite each other, or replicas diverge.",
    summary: "Each replica accepts updates without coordination. A merge rule makes replicas with the same updates converge.",
    terms: &[
        (
            "merge|merges|merged|merging",
            "A merge, or join, combines two states by a rule that gives the same result in any order, however often it is repeated.",
        ),
        (
            "CRDT|CRDTs",
            "A conflict-free replicated data type is one whose replicas can be updated independently and always merged.",
        ),
        (
            "converge|converges|converged",
            "Replicas converge when those that have received the same updates have the same state.",
        ),
        (
            "concurrent|concurrently",
            "Two updates are concurrent if each was made without knowledge of the other.",
        ),
        (
            "delta|deltas",
            "A delta is a small state that holds only recent changes, and is merged like a whole state.",
        ),
        (
            "sibling|siblings",
            "Siblings are concurrent values that a register keeps side by side until a later write replaces them.",
        ),
        (
            "tombstone|tombstones",
            "A tombstone is a record that an element was removed, kept so that a merge cannot bring it back.",
        ),
        ("register|registers", "A register holds a single value, which each write replaces."),
        (
            "last writer wins",
            "Last writer wins means that of two writes only the one with the higher timestamp is kept.",
        ),
        (
            "replica|replicas",
            "A replica is a node with its own copy of the shared data, which it may update without asking the others.",
        ),
    ],
    sources: &[
        Source {
            title: "Shapiro et al.: A comprehensive study of convergent and commutative replicated data types, 2011",
            url: "https://inria.hal.science/inria-00555588",
        },
        Source {
            title: "Almeida, Shoker and Baquero: Delta state replicated data types, 2018",
            url: "https://arxiv.org/abs/1603.01529",
        },
        Source {
            title: "Bieniusa et al.: An optimized conflict-free replicated set, 2012",
            url: "https://arxiv.org/abs/1210.3368",
        },
        Source {
            title: "Roh et al.: Replicated abstract data types: building blocks for collaborative applications, 2011",
            url: "https://doi.org/10.1016/j.jpdc.2010.12.006",
        },
    ],
    params: Crdt::PARAMS,
    operations: &[
        change("adds", "Add", &[WORD]),
        change("removes", "Remove", &[WORD]),
        change("counts", "Increment", &[]),
        change("uncounts", "Decrement", &[]),
        change("writes", "Write", &[WORD]),
        change("maps", "Set key", &[ArgSpec::word::<Word>("key"), WORD]),
        change("types", "Insert", &[WORD, PLACE]),
        change("erases", "Erase", &[PLACE]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::RULES],
    twins: Crdt::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["merged", "merge", "merges"]),
        (MarkKind::NewTerm, ["changed", "change", "changes"]),
        (MarkKind::Lost, ["lost", "write lost at once", "writes lost at once"]),
    ],
    switches: &["type"],
    roles: &["replica"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Update", &["adds", "counts", "writes", "maps", "types"]),
        MainAction::request("Remove", &["removes", "uncounts", "erases"]),
        MainAction::crash("Crash a replica"),
        MainAction::PARTITION,
    ],
    live_params: &[("type", 6), ("change-ms", 0)],
    live_start: "
        r1 writes milk
        run 500 ms
        cut r1 | others
    ",
    live_suggestion: "The replicas start cut off. Press “Update” twice, so that each writes its own value, and then “Repair”: the merge keeps both.",
    keywords: &[
        "CRDT",
        "conflict-free replicated data type",
        "eventual consistency",
        "strong eventual consistency",
        "convergence",
        "conflict resolution",
        "merge",
        "join",
        "semilattice",
        "G-counter",
        "PN-counter",
        "OR-set",
        "add-wins set",
        "2P-set",
        "last writer wins",
        "LWW",
        "multi-value register",
        "siblings",
        "version vector",
        "tombstone",
        "delta state",
        "operation-based",
        "RGA",
        "collaborative editing",
        "local-first",
        "Riak",
        "Automerge",
        "Yjs",
    ],
    ..Meta::new("crdt", "CRDTs")
};

/// Where the simulation differs from its sources.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "The last-writer-wins types take timestamps from each replica’s physical clock. Shapiro et al. require unique timestamps that \
     follow causal order, so there a write never loses to one that its writer has seen.",
    "At equal timestamps the replica with the higher number wins, and of two writes at one replica the first. No other tie-break, \
     such as by value, can be chosen.",
    "Types cannot be nested. The map holds last-writer-wins registers only, and its keys cannot be removed.",
    "With a text, deltas or operations, a replica makes at most 200 updates and refuses further ones. Erased words and sent \
     operations are never garbage-collected.",
    "A replica that has lost its disk keeps its name and reuses its update numbers, so replicas can diverge for good. Real systems \
     give it a new identity.",
    "The replicas are fixed, there are five words, and a text is edited word by word.",
];

params! {
    /// Replicated data types with their parameters read.
    pub struct Crdt;
    count n = 2 (2..=5), "n", "Replicas", "How many replicas there are.";
    choice kind: Kind, "type", "Data type", "Which CRDT the replicas hold.";
    ms send_us = 200 (0..=60_000), "send-ms", "Exchange every", "The average time between two messages from a replica to a random peer; 0 means never.";
    ms change_us = 300 (0..=60_000), "change-ms", "Update every", "The average time between two random updates at a replica; 0 means only on request.";
    twin adds_up breaks "joining-laws" + ("type", 3), "twin-add-up", "Merge counters by adding", "A merge adds the entries instead of taking their maximum, so a state received twice counts twice.";
    twin removes_plainly breaks "nothing-old-returns" + ("type", 1), "twin-plain-remove", "Remove without a tombstone",
        "A grow-only set removes an element and keeps no record of the removal.";
    twin keeps_own breaks "equal-updates" + ("type", 5), "twin-no-tie-break", "No tie-break",
        "When two writes have the same timestamp, each replica keeps its own.";
    choice way: Way, "sends", "What is sent",
        "The whole state (state-based); the changes since the peer’s last acknowledgement (delta-state); or operations, which must be applied exactly once and in causal order (operation-based).";
    twin sends_once breaks "equal-updates" + ("sends", 1), "twin-send-once", "Send each delta once",
        "The sender waits for no acknowledgement, and the receiver does not check for missing deltas.";
    twin does_at_once breaks "equal-updates" + ("type", 3) + ("sends", 2), "twin-do-at-once", "Apply operations on arrival",
        "A duplicate is applied again, and no operation waits for its causal predecessors.";
}

words! {
    /// The way in which replicas send their updates.
    pub enum Way {
        /// Replicas send their whole state (state-based replication).
        States = "whole copies",
        /// Small states that hold only the changes.
        Deltas = "deltas",
        /// Operations.
        Operations = "operations",
    }
}

const MEASURES: &[Measure] = &[Measure {
    id: "parts-per-change",
    title: "Items sent per update",
    unit: Unit::Count,
    text: "The elements, counter entries, words or operations in all messages so far, divided by the number of updates.",
    value: |run| ratio(run.carried(), run.marked(MarkKind::NewTerm)),
    theory: None,
}];
