//! The description of failure detection: for catalogue, form and legend.

use super::measures::MEASURES;
use super::message::MESSAGES;
use super::state::{Detector, Key, Word};
use playground_engine::param::Advice;
use playground_engine::params;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, OperationKind, Source};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::toolkit::sliders::JITTER;
use playground_engine::trace::MarkKind;

/// The description of failure detection.
pub(super) const META: Meta = Meta {
    group: "Failures",
    question: "Has that node crashed, or is it just slow?",
    without: "Nodes wait forever for a peer that has crashed.",
    summary: "A crashed node looks just like a slow one. A timeout and a phi accrual detector both guess from the same heartbeats.",
    terms: &[
        (
            "heartbeat|heartbeats",
            "A heartbeat is a message that a node sends regularly to say that it is alive.",
        ),
        (
            "timeout|timeouts",
            "A timeout is how long a node may stay silent before it is suspected of having crashed.",
        ),
        (
            "phi",
            "Phi (φ) is a level of suspicion: it rises as a silence becomes less likely, judged by earlier heartbeats.",
        ),
        ("jitter", "Jitter is how much the network delay varies from one message to the next."),
        ("detector|detectors", "A failure detector guesses from a node’s silence whether it has crashed."),
    ],
    sources: &[
        Source {
            title: "Hayashibara et al.: The φ accrual failure detector, 2004",
            url: "https://doi.org/10.1109/RELDIS.2004.1353004",
        },
        Source {
            title: "Chandra and Toueg: Unreliable failure detectors for reliable distributed systems, 1996",
            url: "https://doi.org/10.1145/226643.226647",
        },
        Source {
            title: "Chen, Toueg and Aguilera: On the quality of service of failure detectors, 2002",
            url: "https://doi.org/10.1109/TC.2002.1004595",
        },
        Source {
            title: "Akka: Phi Accrual Failure Detector",
            url: "https://doc.akka.io/docs/akka/current/typed/failure-detector.html",
        },
        Source {
            title: "Apache Cassandra: FailureDetector.java",
            url: "https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/gms/FailureDetector.java",
        },
    ],
    params: FailureDetector::PARAMS,
    advice: &[
        Advice {
            param: "timeout-ms",
            is_so: |setting| setting.get("timeout-ms") <= setting.get("heartbeat-ms"),
            text: "Heartbeats are at least this far apart on average, so a running node can be suspected between two of them.",
        },
        Advice {
            param: "longest-ms",
            is_so: |setting| setting.get("longest-ms") <= setting.get("heartbeat-ms"),
            text: "A heartbeat that is only a little late counts as an outage, so phi learns nothing from it.",
        },
    ],
    sliders: &[JITTER],
    operations: &[at_servers(
        "puts",
        "Record an order",
        &[ArgSpec::word::<Key>("of"), ArgSpec::word::<Word>("order")],
    )
    .of_kind(OperationKind::Write)],
    messages: MESSAGES,
    rules: &[super::rules::WATCHING, super::rules::RETURNS, super::rules::DATA],
    twins: FailureDetector::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Lost, ["suspected", "suspicion", "suspicions"]),
        (MarkKind::NewTerm, ["was wrong", "mistake", "mistakes"]),
        (MarkKind::Decided, ["suspicion revised", "suspicion revised", "suspicions revised"]),
    ],
    roles: &["node"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Record an order", &["puts"]),
        MainAction::crash("Crash a node"),
        MainAction::pause("Pause a node"),
        MainAction::PARTITION,
    ],
    live_start: "run 2 s",
    live_suggestion: "Press “Pause a node”. Its heartbeats stop, so a timeout runs out and the suspicion level φ rises. Neither can tell a slow node from a crashed one.",
    keywords: &[
        "failure detector",
        "heartbeat",
        "timeout",
        "phi accrual",
        "suspicion",
        "false positive",
        "completeness",
        "accuracy",
        "eventually perfect",
        "jitter",
        "Cassandra",
        "Akka",
    ],
    ..Meta::new("failure-detector", "Failure detection")
};

params! {
    /// Failure detection with its parameters read.
    pub struct FailureDetector;
    count n = 3 (2..=8), "n", "Nodes", "How many nodes monitor each other.";
    ms beat_us = 100 (10..=1_000) at_most "longest-ms", "heartbeat-ms", "Heartbeat interval", "How often a node tells its peers that it is alive.";
    ms look_us = 25 (5..=200), "look-ms", "Check interval", "How often a node checks how long its peers have been silent.";
    ms timeout_us = 200 (20..=10_000) at_most "longest-ms", "timeout-ms", "Timeout", "The timeout detector suspects a peer that is silent for longer than this.";
    ms longer_us = 20 (0..=1_000), "longer-ms", "Timeout increase", "How much a peer’s timeout grows after each false suspicion. With 0 the timeout is fixed.";
    number threshold = 8 (1..=12) unit "", "phi", "Phi threshold", "The phi detector suspects a peer from this level on. A higher threshold is slower and makes fewer mistakes: ten times fewer per step, but only if intervals are normally distributed.";
    number window = 20 (2..=1_000) unit "heartbeats", "window", "Phi window", "How many of the latest intervals between heartbeats phi learns from.";
    ms deviation_us = 20 (1..=200), "deviation-ms", "Minimum deviation", "Phi assumes at least this standard deviation, however regular the heartbeats are.";
    ms longest_us = 1_000 (500..=60_000), "longest-ms", "Outage limit", "A longer silence counts as an outage: phi learns nothing from it, and no timeout grows beyond it.";
    choice acts_on: Detector = 1, "acts-on", "Detector in use", "Which detector a node acts on: it sends no writes to that detector’s suspects, and brings them up to date when they return.";
    twin learns_outages breaks "suspected-in-time", "twin-learn-outages", "Learn from outages", "Phi treats an outage as an ordinary interval between heartbeats.";
    twin never_longer breaks "wrong-once", "twin-never-longer", "Never wait longer", "The timeout does not grow after a false suspicion.";
    twin no_resync breaks "same-data", "twin-no-resync", "No resynchronisation", "A node that returns is treated as up to date at once.";
    ms pause_us = 0 (0..=60_000), "acceptable-pause-ms", "Acceptable heartbeat pause", "Phi adds this to the mean interval, so it tolerates a silence that much longer and notices a crash that much later. With 0 it adds nothing; Akka Cluster’s default is 3 s.";
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Phi assumes that intervals between heartbeats are normally distributed, as Hayashibara et al. and Akka do. Cassandra assumes \
     an exponential distribution, so its thresholds mean something else.",
    "The minimum deviation, the acceptable pause and the two assumed intervals that phi starts with are Akka’s additions to the \
     paper. Akka also learns nothing from an interval that ended a suspicion; here phi skips only outages and restarts.",
    "Chandra and Toueg let the timeout grow without a limit, so that its mistakes end once delays are bounded. Here it stops at the outage limit, and a restart resets it.",
    "A node checks for silence only at fixed intervals. If it finds that it was paused itself, it restarts its measurements of \
     silence.",
    "Every node sends heartbeats to every other and decides on its own. In real clusters each node often monitors only a few \
     peers, and the nodes agree on who is down.",
    "The stored orders only show what a suspect misses. A write is acknowledged before it is replicated, and the higher version count wins even if it was written earlier.",
];
