//! The description of partitions: for catalogue, form and legend.

use super::message::MESSAGES;
use super::writes::Dish;
use playground_engine::measure::{Evidence, Measure, Unit};
use playground_engine::param::Advice;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, Source};
use playground_engine::time::MS;
use playground_engine::toolkit::describe::operation;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// The description of partitions.
pub(super) const META: Meta = Meta {
    slug: "partition",
    group: "Replication",
    question: "Consistency or availability, when the network splits?",
    without: "Split brain: both sides accept writes that conflict.",
    summary: "The CAP theorem: during a partition, a system either refuses some requests (consistent) or risks conflicts (available). Partitions are not a choice, so “pick two of three” is a misreading.",
    terms: &[
        (
            "partition|partition-tolerant",
            "A partition is a network failure in which servers keep running, but some cannot reach others.",
        ),
        (
            "CAP theorem|CAP",
            "The CAP theorem says that no replicated system can be both consistent and available during a partition.",
        ),
        (
            "split brain",
            "Split brain is the state in which two sides each have a leader that accepts writes.",
        ),
        (
            "quorum",
            "A quorum is a set of voters that is large enough to elect a leader and accept a write, usually a majority.",
        ),
        ("epoch", "An epoch numbers a leader’s time in office. A newer epoch overrides an older one."),
        (
            "fencing token",
            "A fencing token is a growing number sent with each write, so that the storage can refuse an old leader.",
        ),
        (
            "consistent|consistency",
            "Consistent means that the servers behave like a single copy (linearizability), even if they must refuse requests to do so.",
        ),
        (
            "available|availability",
            "Available means that every running server answers every request without refusing it, even while it is cut off.",
        ),
        (
            "conflict|conflicts",
            "A conflict arises when two sides accept different writes without knowing of each other.",
        ),
        (
            "witness",
            "A witness is an extra voter that never leads and breaks the tie between two equal sides.",
        ),
        (
            "heartbeat|heartbeats",
            "A heartbeat is a regular message in which a server says that it is alive and whom it hears.",
        ),
    ],
    sources: &[
        Source {
            title: "Gilbert and Lynch: Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services, 2002",
            url: "https://doi.org/10.1145/564585.564601",
        },
        Source {
            title: "Brewer: CAP twelve years later: how the “rules” have changed, 2012",
            url: "https://doi.org/10.1109/MC.2012.37",
        },
        Source {
            title: "Alquraan et al.: An analysis of network-partitioning failures in cloud systems, 2018",
            url: "https://www.usenix.org/conference/osdi18/presentation/alquraan",
        },
        Source {
            title: "Kleppmann: How to do distributed locking, 2016",
            url: "https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html",
        },
        Source {
            title: "Shapiro et al.: A comprehensive study of convergent and commutative replicated data types, 2011",
            url: "https://inria.hal.science/inria-00555588",
        },
        Source {
            title: "Lamport: Paxos made simple, 2001",
            url: "https://lamport.azurewebsites.net/pubs/paxos-simple.pdf",
        },
        Source {
            title: "Pâris: Voting with witnesses, a consistency scheme for replicated files, 1986",
            url: "https://www2.cs.uh.edu/~paris/MYPAPERS/Icdcs86.pdf",
        },
    ],
    params: Partition::PARAMS,
    advice: &[Advice {
        param: "patience-ms",
        is_so: |setting| setting.round_trip_us() >= setting.get("patience-ms") * MS,
        text: "A round trip takes at least this long, so no reply reaches a client in time.",
    }],
    operations: &[operation("put", "Write lunch", &[ArgSpec::word::<Dish>("dish")])],
    messages: MESSAGES,
    rules: &[super::rules::SIDES, super::rules::WRITES, super::rules::CLIENTS],
    twins: Partition::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Elected, ["new leader", "new leader", "new leaders"]),
        (MarkKind::Decided, ["accepted", "write accepted", "writes accepted"]),
        (MarkKind::NewTerm, ["conflict", "write in conflict", "writes in conflict"]),
        (MarkKind::Lost, ["write lost", "write lost", "writes lost"]),
    ],
    shared_marks: &[MarkKind::NewTerm, MarkKind::Lost],
    switches: &["policy", "merge"],
    roles: &["leader", "candidate", "follower", "leaderless", "witness", "storage", "client"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Write", &["put"]),
        MainAction::crash("Crash the leader").at("leader"),
        MainAction::PARTITION.at("leader"),
    ],
    live_start: "
        until there is a leader
        run 100 ms
    ",
    live_suggestion: "Press “Partition”. Once each side has a leader, press “Write” twice: both sides accept a write, and the writes conflict.",
    keywords: &[
        "CAP",
        "CAP theorem",
        "Brewer",
        "network partition",
        "partition tolerance",
        "split brain",
        "availability",
        "consistency",
        "AP",
        "CP",
        "majority quorum",
        "witness",
        "tie-breaker",
        "arbiter",
        "fencing token",
        "last writer wins",
        "lost write",
        "partial partition",
        "asymmetric partition",
    ],
    ..Meta::new("partition", "Network partitions")
};

words! {
    /// Policies for a partition: the votes that a leader needs.
    pub enum Policy {
        /// A leader needs only its own vote: each side of a partition carries on.
        EverySide = "every-side",
        /// A leader needs the votes of more than half of the servers.
        Majority = "majority",
        /// A leader needs a majority, and a witness also votes, so half of the servers can be enough.
        Witness = "witness",
        /// Shared storage fences off old leaders: it accepts writes only from the newest one.
        Fencing = "fencing",
    }
}

words! {
    /// Ways to merge concurrent writes.
    pub enum Merge { LastWins = "last-writer-wins", KeepAll = "keep-all" }
}

params! {
    /// A partitioned store, with its parameters.
    pub struct Partition;
    count servers = 4 (1..=12), "n", "Servers", "How many servers hold a copy of the data.";
    choice policy: Policy, "policy", "Who may write in a partition",
        "every-side favours availability: each side elects a leader and accepts writes, which may conflict. The others favour consistency. majority: only a side with a majority of the servers. witness: an extra voter breaks a tie. fencing: shared storage accepts only the newest leader.";
    choice merge: Merge, "merge", "Conflicts",
        "How every-side merges concurrent writes: last-writer-wins keeps only the highest timestamp; keep-all keeps them as siblings for a client to resolve.";
    count clients = 2 (0..=4), "clients", "Clients", "How many clients write.";
    ms beat_us = 100 (10..=10_000), "heartbeat-ms", "Heartbeat every", "How often a server sends a heartbeat to the others.";
    number misses = 2 (1..=20) unit "", "misses", "Missed heartbeats allowed", "A server that misses more heartbeats than this is considered unreachable.";
    ms patience_us = 400 (10..=60_000), "patience-ms", "Client timeout", "How long a client waits for a reply.";
    twin takes_copy breaks "nothing-vanishes", "twin-no-merge", "No merge",
        "With every-side, servers overwrite their copy with their leader’s instead of merging the two.";
    twin takes_half breaks "one-leader" + ("policy", 1), "twin-half", "Half is enough",
        "A leader needs only half of the votes instead of a majority.";
    twin is_unfenced breaks "one-leader" + ("policy", 3), "twin-no-fencing", "No fencing",
        "The storage accepts writes from any leader, without checking its fencing token.";
    flag writes_locally, "local-writes", "Any server accepts writes",
        "With every-side: a server accepts a write itself instead of forwarding it to a leader. Only then is every request answered, even just after a partition begins.";
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "There are no reads, although the CAP theorem is about reads that miss a write. A consistent system must refuse reads wherever it refuses writes.",
    "With every-side, writes still go through a leader. Until a side has noticed the partition and elected its own, writes time out or are refused. For availability as Gilbert and Lynch define it, let any server accept writes.",
    "The witness votes only if the number of servers is even. With an odd number it takes no part.",
    "There is one register, and every heartbeat carries a whole copy. Real systems send logs or differences.",
    "With fencing there is one storage node, and nothing is written while it is down. Leaders number their own epochs; in Kleppmann’s design a lock service issues the tokens.",
    "A client sends each write once. After a timeout it cannot know whether the write took effect, and it does not retry.",
];

/// Returns a measure that counts writes.
const fn count(id: &'static str, title: &'static str, text: &'static str, value: Value) -> Measure {
    Measure { id, title, unit: Unit::Count, text, value, theory: None }
}

type Value = fn(&Evidence<'_>) -> Option<f64>;

/// Returns the number of distinct writes that have a mark of this kind.
fn marked(run: &Evidence<'_>, kind: MarkKind) -> Option<f64> {
    let mut writes = run.numbers(kind);
    writes.dedup();
    Some(writes.len() as f64)
}

/// Returns the number of operations that failed, so that their clients know that they took no effect.
fn refused(run: &Evidence<'_>) -> Option<f64> {
    let refused = run.operations.iter().filter(|asked| matches!(asked.ended, Some((_, false))));
    Some(refused.count() as f64)
}

const MEASURES: &[Measure] = &[
    count("accepted", "Writes accepted", "Writes that a server has acknowledged.", |run| {
        marked(run, MarkKind::Decided)
    }),
    count("refused", "Writes refused", "Writes that were refused, and will never take effect.", refused),
    count(
        "lost",
        "Accepted writes lost",
        "Acknowledged writes that last-writer-wins dropped for a concurrent one. Losses caused by a faulty variant or a disk are not counted.",
        |run| marked(run, MarkKind::Lost),
    ),
    count("conflicting", "Writes in conflict", "Concurrent writes that were kept as siblings.", |run| {
        marked(run, MarkKind::NewTerm)
    }),
];
