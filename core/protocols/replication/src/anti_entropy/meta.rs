//! The description of anti-entropy: for catalogue, form and legend.

use super::message::MESSAGES;
use super::state::{Key, Word};
use playground_engine::measure::{Evidence, Measure, Unit, ratio};
use playground_engine::params;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, OperationKind, Source, TO, kind_named};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::trace::MarkKind;

const NAMES: [&str; 5] = ["r1", "r2", "r3", "r4", "r5"];
const KEY: ArgSpec = ArgSpec::word::<Key>("key");

/// The description of anti-entropy.
pub(super) const META: Meta = Meta {
    group: "Replication",
    question: "How do replicas find where they differ?",
    without: "A replica that misses a write stays stale for good.",
    summary: "Replicas compare Merkle trees to find where they differ, and repair those keys without sending all their data.",
    terms: &[
        ("replica|replicas", "A replica is one of the servers that each keep a copy of the data."),
        (
            "hash|hashes",
            "A hash is a short fingerprint of data: if two hashes match, the data is almost surely the same.",
        ),
        (
            "anti-entropy",
            "Anti-entropy is a background process in which replicas compare their data and repair the differences.",
        ),
        ("key|keys", "A key is the name under which a value is stored, such as ada or grace."),
        (
            "tombstone|tombstones",
            "A tombstone is a record that a key was deleted, kept so that a stale replica cannot bring the key back.",
        ),
        (
            "Merkle tree|Merkle trees|tree|trees",
            "In a Merkle tree, each leaf is the hash of a key range and each parent the hash of its children, so the root covers all keys.",
        ),
        (
            "version|versions",
            "A version is a counter with a replica’s name: the higher one wins, even if it was written earlier.",
        ),
    ],
    sources: &[
        Source {
            title: "DeCandia et al.: Dynamo, Amazon's highly available key-value store, 2007",
            url: "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf",
        },
        Source {
            title: "Merkle: A digital signature based on a conventional encryption function, 1987",
            url: "https://link.springer.com/chapter/10.1007/3-540-48184-2_32",
        },
        Source {
            title: "Demers et al.: Epidemic algorithms for replicated database maintenance, 1987",
            url: "https://dl.acm.org/doi/10.1145/41840.41841",
        },
        Source {
            title: "Apache Cassandra documentation: Tombstones",
            url: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html",
        },
    ],
    params: AntiEntropy::PARAMS,
    operations: &[
        at_servers("puts", "Write", &[KEY, ArgSpec::word::<Word>("value")]).of_kind(OperationKind::Write),
        at_servers("deletes", "Delete", &[KEY]).of_kind(OperationKind::Write),
        at_servers("compares", "Compare with", &[ArgSpec::named(TO, 4, 1, &NAMES)]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::RULES],
    twins: AntiEntropy::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["equal again", "comparison ended", "comparisons ended"]),
        (MarkKind::Lost, ["replaced", "value replaced", "values replaced"]),
    ],
    roles: &["replica", "comparing"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Write", &["puts"]),
        MainAction::request("Delete", &["deletes"]),
        MainAction::crash("Crash a replica"),
        MainAction::PARTITION,
    ],
    live_params: &[("write-ms", 0)],
    live_start: "
        r1 puts ada tea
        r2 puts grace milk
        r1 puts leslie juice
        r2 puts nancy coffee
        run 100 ms
    ",
    live_suggestion: "Press “Partition”, “Write” and “Repair”. The replicas compare hashes from the root down, and find the one key that differs.",
    keywords: &[
        "Merkle tree",
        "hash tree",
        "repair",
        "replica synchronization",
        "reconciliation",
        "eventual consistency",
        "tombstone",
        "resurrected key",
        "zombie data",
        "Dynamo",
        "Cassandra",
        "Riak",
    ],
    ..Meta::new("anti-entropy", "Anti-entropy")
};

/// Where the simulation differs from its sources.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "A version is a counter for each key, with the replica’s name to break ties. Of two concurrent writes the higher version wins, even \
     if it is the earlier write. Dynamo keeps both with vector clocks; Cassandra and Demers et al. compare timestamps.",
    "A deletion has no priority over a value, and the tie-break cannot be changed. In Cassandra a deletion wins at equal timestamps.",
    "A replica acknowledges a write at once and sends it to the others once. There are no quorums, reads, read repair or hinted handoff.",
    "Tombstones are kept for ever. Cassandra may drop them after a grace period, ten days by default, so every replica must be \
     repaired within that time.",
    "Every replica stores the same 16 keys in 8 fixed ranges, and its Merkle tree is always up to date. Real trees cover many keys per \
     leaf and are costly to build.",
    "A comparison that loses a message is abandoned. The next one starts again at the root.",
];

params! {
    /// Anti-entropy with its parameters read.
    pub struct AntiEntropy;
    count n = 2 (2..=5), "n", "Replicas", "How many replicas there are.";
    ms compare_us = 500 (0..=60_000), "compare-ms", "Compare every",
        "The average time between two comparisons that a replica starts; 0 means only on request.";
    ms write_us = 150 (0..=60_000), "write-ms", "Write every", "The average time between two random writes at a replica; 0 means only on request.";
    ms patience_us = 200 (1..=60_000), "patience-ms", "Timeout", "How long a replica waits for a reply before it abandons a comparison.";
    twin takes_all breaks "never-older", "twin-first-wins", "Ignore versions",
        "A replica accepts every entry that another sends it, whatever its version.";
    twin looks_once breaks "equal-after", "twin-one-way-down", "Follow only one branch",
        "When both children of a tree node differ, only the first is followed.";
    twin drops_tombstones breaks "stays-deleted", "twin-drop-tombstones", "Drop tombstones",
        "A replica drops its tombstones 200 ms after a deletion.";
}

const MEASURES: &[Measure] = &[HASHES, KEYS, FULL_COPY, BYTES, FULL_COPY_BYTES];

/// Size of a SHA-256 hash, in bytes.
const HASH_BYTES: u64 = 32;
/// Assumed size of a key with its value, in bytes: that of a YCSB record (Cooper et al. 2010).
const RECORD_BYTES: u64 = 1_000;

fn hashes_sent(run: &Evidence<'_>) -> u64 {
    let of = |name| run.sent_of(&[kind_named(MESSAGES, name)]);
    of("hash") + 2 * of("differs")
}

const BYTES: Measure = Measure {
    id: "bytes-per-comparison",
    title: "Bytes per comparison",
    unit: Unit::Count,
    text: "Counts 32 bytes for a hash, and 1,000 for a key with its value.",
    value: |run| {
        ratio(hashes_sent(run) * HASH_BYTES + run.carried() * RECORD_BYTES, run.marked(MarkKind::Decided))
    },
    theory: None,
};

const FULL_COPY_BYTES: Measure = Measure {
    id: "bytes-of-a-full-copy",
    title: "Bytes in a full copy",
    unit: Unit::Count,
    text: "Counts 1,000 bytes for each key of the largest replica.",
    value: |run| run.gauge("keys").map(|keys| keys * RECORD_BYTES as f64),
    theory: None,
};

const KEYS: Measure = Measure {
    id: "keys-per-comparison",
    title: "Keys sent per comparison",
    unit: Unit::Count,
    text: "The keys that comparisons have sent so far, divided by the number of completed comparisons.",
    value: |run| ratio(run.carried(), run.marked(MarkKind::Decided)),
    theory: None,
};

const FULL_COPY: Measure = Measure {
    id: "keys-of-a-full-copy",
    title: "Keys in a full copy",
    unit: Unit::Count,
    text: "Keys and tombstones on the largest replica. Without a Merkle tree, each comparison would send them all.",
    value: |run| run.gauge("keys"),
    theory: None,
};

const HASHES: Measure = Measure {
    id: "hashes-per-comparison",
    title: "Hashes per comparison",
    unit: Unit::Count,
    text: "The hashes sent so far, divided by the number of completed comparisons. One comparison sends 1 if nothing differs, 9 if one of the 8 ranges does, and 21 if all do.",
    value: |run| ratio(hashes_sent(run), run.marked(MarkKind::Decided)),
    theory: None,
};
