//! The description of quorum storage: for catalogue, form and legend.

use super::message::MESSAGES;
use playground_engine::measure::{Evidence, Measure, Setting, Theory, Unit, ratio};
use playground_engine::param::Choice;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, OperationKind, Source};
use playground_engine::time::MS;
use playground_engine::toolkit::client;
use playground_engine::toolkit::describe::{number, operation, question};
use playground_engine::toolkit::pbs;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// Maximum number of replicas. The replicas and the stand-ins together must fit a `ServerSet`.
const REPLICAS_MAX: u64 = 12;

const KEY: ArgSpec = ArgSpec::named("key", 0, 0, &["x"]);

const fn count(id: &'static str) -> ArgSpec {
    ArgSpec::number(id, REPLICAS_MAX, 1)
}

/// The description of quorum storage.
pub(super) const META: Meta = Meta {
    group: "Replication",
    question: "Which copy is right?",
    without: "A read returns a stale value, and you can’t tell.",
    summary: "A write waits for W of N replicas, and a read for R. If R + W > N, every read quorum overlaps every write quorum.",
    terms: &[
        ("replica|replicas", "A replica is one of the servers that each keep a copy of the value."),
        (
            "quorum|quorums|R|W",
            "A quorum is a set of replicas large enough to complete an operation: R of the N for a read, W for a write.",
        ),
        (
            "version vector|version vectors",
            "A version vector has a counter for each writer. It shows whether one write follows another or the two are concurrent.",
        ),
        (
            "stand-in|stand-ins|stand in",
            "A stand-in is a spare server that accepts a write for an unreachable replica and hands it over later: hinted handoff.",
        ),
        (
            "repair",
            "In read repair, a reader sends the newest value it found to each replica that replied with an older one.",
        ),
        (
            "tombstone|tombstones",
            "A tombstone is a version without a value that records a delete, so that older copies can’t come back.",
        ),
        ("stale read|stale reads", "A stale read misses a write that had completed before the read began."),
        (
            "sloppy quorum|sloppy quorums",
            "A sloppy quorum counts stand-ins as well as replicas, so it need not overlap another quorum.",
        ),
        (
            "sibling|siblings",
            "Siblings are values written concurrently. All are kept until a later write replaces them.",
        ),
        (
            "query",
            "The query is the first phase of a read or write: the client asks replicas for their newest version.",
        ),
        (
            "propagate",
            "To propagate a value is to store it on a write quorum: the second phase of a read or write in ABD.",
        ),
    ],
    sources: &[
        Source {
            title: "Gifford: Weighted voting for replicated data, 1979",
            url: "https://doi.org/10.1145/800215.806583",
        },
        Source {
            title: "DeCandia et al.: Dynamo, Amazon's highly available key-value store, 2007",
            url: "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf",
        },
        Source {
            title: "Attiya, Bar-Noy, Dolev: Sharing memory robustly in message-passing systems, 1995",
            url: "https://doi.org/10.1145/200836.200869",
        },
        Source {
            title: "Lynch, Shvartsman: Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts, 1997",
            url: "https://doi.org/10.1109/FTCS.1997.614100",
        },
        Source {
            title: "Apache Cassandra documentation: Tombstones",
            url: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/compaction/tombstones.html",
        },
        Source {
            title: "Bailis et al.: Probabilistically bounded staleness for practical partial quorums, 2012",
            url: "https://doi.org/10.14778/2212351.2212359",
        },
    ],
    params: Quorum::PARAMS,
    timeouts: &[("patience-ms", 2)],
    given: Some(super::given::ROWS),
    operations: &[
        operation("put", "Write", &[KEY, number("value", 20)]),
        question("get", "Read", &[KEY]),
        operation("turn", "Change R and W to", &[count("r"), count("w")])
            .of_kind(OperationKind::Steer)
            .setting(),
        operation("delete", "Delete", &[KEY]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::CLIENT, super::rules::REPLICA],
    twins: Quorum::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["written", "write done", "writes done"]),
        (MarkKind::Lost, ["old read", "stale read noticed", "stale reads noticed"]),
    ],
    switches: &["n", "r", "w"],
    roles: &["replica", "stand-in", "client", "reading", "writing"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    pairs: super::pairs::ALL,
    main_actions: &[
        // The partition leaves the writer with a majority, and the reader with a minority.
        MainAction::request("Write", &["put"]).at("c2"),
        MainAction::request("Read", &["get"]).at("c1"),
        MainAction::crash("Crash a replica"),
        MainAction::PARTITION,
    ],
    live_params: &[("load-ms", 0)],
    live_start: "
        c2 puts x 1
        until c2 is answered
        run at most 100 ms
    ",
    live_suggestion: "Press “Crash a replica” and “Write”. When the write is done, press “Read”: any two replicas overlap with any other two, so the read finds it.",
    keywords: &[
        "quorum",
        "Cassandra",
        "read quorum",
        "write quorum",
        "quorum intersection",
        "R + W > N",
        "leaderless replication",
        "tunable consistency",
        "eventual consistency",
        "stale read",
        "read repair",
        "sloppy quorum",
        "hinted handoff",
        "version vector",
        "siblings",
        "last write wins",
        "LWW",
        "tombstone",
        "ABD",
        "atomic register",
        "linearizability",
        "PBS",
        "Dynamo",
        "ScyllaDB",
        "Riak",
        "Voldemort",
    ],
    ..Meta::new("quorum", "Quorum replication")
};

words! {
    /// How values are versioned, and how x is read.
    pub enum Versions {
        /// Last write wins, by the writers' clocks.
        Clocks = "newest-clock",
        /// Version vectors. Concurrent values are kept as siblings.
        Vectors = "version-vectors",
        /// Counters. A writer first queries the highest; a reader writes back what it found before returning it.
        Abd = "abd",
    }
}

params! {
    /// Quorum storage with its parameters read.
    pub struct Quorum;
    count n = 3 (1..=REPLICAS_MAX), "n", "N: replicas", "How many replicas store x.";
    count r = 2 (1..=REPLICAS_MAX) at_most "n", "r", "R: read quorum", "How many replicas must reply to a read. A client can change its own R during a run.";
    count w = 2 (1..=REPLICAS_MAX) at_most "n", "w", "W: write quorum", "How many replicas must acknowledge a write. A client can change its own W during a run.";
    choice versions: Versions, "versions", "Versioning",
        "Timestamps (last write wins); version vectors, which keep concurrent writes as siblings; or the ABD register, which reads \
         and writes in two phases.";
    count clients = 2 (1..=5), "clients", "Clients", "How many clients read and write.";
    ms load_us = 800 (0..=60_000), "load-ms", "Read or write every",
        "Roughly how often each client starts a read or write. With 0, it acts only on your commands. A client request interval replaces \
         this load with the steady one that Raft has.";
    ms patience_us = 200 (1..=60_000), "patience-ms", "Request timeout",
        "How long a client waits for replies before it retries, and how often a stand-in attempts a handoff.";
    flag repairs = true, "read-repair", "Read repair", "A reader sends the newest value to each replica that replied with an older one.";
    count stand_ins = 0 (0..=3), "stand-ins", "Stand-ins",
        "Spare servers that make the quorum sloppy: they reply in place of unreachable replicas, and hand writes over later. ABD \
         does not use them.";
    flag writes_few, "write-to-w", "Write to W only",
        "A write goes to W randomly chosen replicas instead of all N, as the formula for stale reads assumes.";
    twin trusts_first breaks "fresh-read", "twin-first-answer", "Trust the first reply",
        "A read returns the first reply instead of waiting for R.";
    twin counts_stand_ins breaks "fresh-read" + ("stand-ins", 2), "twin-count-stand-ins", "Treat a sloppy quorum as strict",
        "A client counts stand-ins towards its quorum, and still expects R + W > N to guarantee an overlap.";
    twin takes_any breaks "never-older", "twin-blind-repair", "Repair without comparing",
        "A replica accepts every read repair, even one with an older version.";
    twin skips_write_back breaks "linearizable" + ("versions", 2), "twin-no-write-back", "Read without writing back",
        "An ABD reader returns the value it found without first storing it on a write quorum.";
    ms reads_after_us = 0 (0..=1_000), "read-after-ms", "Delay from write to read",
        "Each client alternates writes and reads, and starts the read this long after the write completes. With 0, it picks \
         operations at random.";
    ms purge_us = 0 (0..=60_000), "purge-ms", "Purge tombstones after",
        "How long a replica keeps the tombstone of a delete; 0 means forever. An older copy that arrives after the purge resurrects \
         the value.";
    ms steady_us => client::LOAD_MS;
    number read_percent => client::READS;
    ms client_start_us => client::START_MS;
}

/// Number of random trials of the WARS latency model (Bailis et al. 2012) used to estimate the share of stale reads.
const DRAWS: u32 = 4_000;

/// The share of reads that miss the last write, where a formula of Bailis et al. holds.
fn old_reads(setting: &Setting<'_>) -> Option<f64> {
    let [n, r, w] = ["n", "r", "w"].map(|id| setting.get(id) as usize);
    if setting.is_steered || setting.get("stand-ins") > 0 {
        return None;
    }
    if r + w > n {
        return Some(0.0);
    }
    // A retry spreads a write further, and an answer that comes after the next operation is not counted.
    let round_trip_us = 2 * setting.delay_us()?;
    let [patience_us, load_us, after_us] =
        ["patience-ms", "load-ms", "read-after-ms"].map(|id| setting.get(id) * MS);
    let is_unhurried = patience_us >= 4 * round_trip_us
        && load_us >= 2 * round_trip_us
        && setting.get(client::LOAD_MS.id) == 0;
    if !is_unhurried || setting.get("clients") > 1 || Versions::at(setting.get("versions")) == Versions::Abd {
        return None;
    }
    let share = match (setting.get("write-to-w") == 1, after_us > 0) {
        (true, _) if setting.get("read-repair") == 0 => pbs::missed(n, w, r),
        (false, true) => pbs::missed_after([n, r, w], after_us, [setting.latency?; 4], DRAWS),
        _ => return None,
    };
    Some(share)
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "There is one key, and all N replicas store it. Dynamo spreads many keys over a ring, and its stand-ins are the next nodes \
     on the ring.",
    "Every replica has one vote, and there are no locks or transactions. Gifford’s scheme has weighted votes, and relies on \
     both.",
    "Clients coordinate their own reads and writes, and retry forever. In real systems a server often coordinates, and \
     eventually gives up.",
    "Version vectors have an entry for each client. Dynamo’s have one for each coordinating server, and are truncated.",
    "Only read repair and hints bring a replica up to date. There is no anti-entropy in the background.",
    "A hint is written only if an operation would otherwise lack answers, and it never expires. Cassandra’s hints expire, so that they don’t outlive tombstones.",
    "A deleted x reads as 0, like one that was never written. A tombstone’s grace period starts when a replica stores it or restarts, not at the delete.",
    "Linearizability is checked with every kind of versions, but a read that returns siblings is left out of the check. A queued operation counts from when its client starts it.",
    "The mark “old read” is a client’s own guess from a late reply. The anomaly “stale read” is exact about which writes were acknowledged.",
];

const MEASURES: &[Measure] = &[Measure {
    id: "old-reads",
    title: "Stale reads detected by a late reply",
    unit: Unit::Share,
    text: "The share of reads followed by a late reply with a newer version, since the links last changed. With several clients that \
           write may have been concurrent, in which case the read was not stale. For R + W ≤ N, the theoretical value needs one \
           client, no faults, and either a fixed delay from write to read, or writes to only W replicas without read repair.",
    value: detected_old_reads,
    theory: Some(Theory {
        formula: "C(N − W, R) / C(N, R); with a fixed delay from write to read: WARS",
        value: old_reads,
    }),
}];

/// Returns the fraction of completed reads that were found to be stale when a late reply arrived.
fn detected_old_reads(run: &Evidence<'_>) -> Option<f64> {
    let since = run.links_since();
    let reads =
        run.operations.iter().filter(|asked| asked.reads && asked.took_us().is_some() && asked.at >= since);
    let old = run.marks.iter().filter(|mark| mark.kind == MarkKind::Lost && mark.at >= since);
    ratio(old.count() as u64, reads.count() as u64)
}
