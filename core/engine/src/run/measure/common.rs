//! The measures shared by all protocols that have client commands.

use super::{Evidence, Measure, PATIENCE_US, Unit, ratio};
use crate::run::meta::Meta;
use crate::spec::operation::OperationKind;

/// Returns the common measures that apply to a protocol.
///
/// There are none if it has no client commands or sets [`Meta::counts_requests`]. Read and write latencies are separate if it has
/// both kinds of command.
pub fn common(meta: &Meta) -> impl Iterator<Item = &'static Measure> {
    let has = |kind| meta.operations.iter().any(|spec| spec.kind == kind);
    let (writes, reads) = (has(OperationKind::Write), has(OperationKind::Read));
    let lists: [&'static [Measure]; 4] = match (writes, reads) {
        _ if meta.counts_requests => [&[]; 4],
        (false, false) => [&[]; 4],
        (true, true) => [COST, WRITES, READS, SERVICE],
        _ => [COST, ALL, &[], SERVICE],
    };
    let has_leader = meta.has_role("leader") || meta.has_role("primary");
    lists.into_iter().flatten().filter(move |measure| has_leader || measure.id != RECOVERY)
}

/// The measure that only protocols with a leader have.
const RECOVERY: &str = "recovery";

/// Returns whether a common measure depends only on the commands of clients, and so has a value for any group of clients.
pub(crate) fn is_per_client(measure: &Measure) -> bool {
    ![RECOVERY, MESSAGES].contains(&measure.id)
}

const MESSAGES: &str = "messages-per-operation";

const COST: &[Measure] = &[Measure {
    id: MESSAGES,
    title: "Messages per command",
    unit: Unit::Count,
    text: "All messages sent, including heartbeats, divided by the commands answered.",
    value: |run| ratio(run.sent_all(), run.answered()),
    theory: None,
}];

/// The latencies of a protocol that has only reads or only writes.
const ALL: &[Measure] = &[
    latency("latency-p50", "Latency, median", OF_ALL, |run| run.latency(50, |_| true)),
    latency("latency-p95", "Latency, 95th percentile", OF_ALL, |run| run.latency(95, |_| true)),
    latency("latency-p99", "Latency, 99th percentile", OF_ALL, |run| run.latency(99, |_| true)),
];
const OF_ALL: &str = "Time from a command to its reply. One that was refused, or is unanswered after 500 ms, counts until its client’s next success.";

const WRITES: &[Measure] = &[
    latency("write-latency-p50", "Latency of writes, median", OF_WRITES, |run| run.writes(50)),
    latency("write-latency-p95", "Latency of writes, 95th percentile", OF_WRITES, |run| run.writes(95)),
    latency("write-latency-p99", "Latency of writes, 99th percentile", OF_WRITES, |run| run.writes(99)),
];
const OF_WRITES: &str = "Time from a write to its reply. One that was refused, or is unanswered after 500 ms, counts until its client’s next success.";

const READS: &[Measure] = &[
    latency("read-latency-p50", "Latency of reads, median", OF_READS, |run| run.reads(50)),
    latency("read-latency-p95", "Latency of reads, 95th percentile", OF_READS, |run| run.reads(95)),
    latency("read-latency-p99", "Latency of reads, 99th percentile", OF_READS, |run| run.reads(99)),
];
const OF_READS: &str = "Time from a read to its reply. One that was refused, or is unanswered after 500 ms, counts until its client’s next success.";

const SERVICE: &[Measure] = &[
    Measure {
        id: "availability",
        title: "Availability",
        unit: Unit::Share,
        text: "The share of time in which clients had service. A client has none from a command that is refused or takes over \
            500 ms until its next success. An idle client has service.",
        value: |run| run.availability(),
        theory: None,
    },
    latency(
        "time-without-service",
        "Time without service",
        "The total time for which a client had no service, as defined for availability. Of several clients, the worst one counts.",
        |run| run.time_without_service(),
    ),
    latency(
        "longest-wait",
        "Longest wait",
        "The longest time for which a client waited for a success, or has waited so far. A client that waits sends few commands, so \
            a percentile can miss its wait.",
        |run| run.latency(100, |_| true),
    ),
    Measure {
        id: RECOVERY,
        title: "Time to recover",
        unit: Unit::Micros,
        text: "Time from the leader’s last failure (a crash, a pause, Byzantine behaviour, or a partition from the majority) \
            until a leader is elected, possibly the same one. After 500 ms, a failure that still lasts counts too.",
        value: |run| run.recovery(),
        theory: None,
    },
];

/// The descriptions state this value.
const _: () = assert!(PATIENCE_US == 500_000);

const fn latency(
    id: &'static str,
    title: &'static str,
    text: &'static str,
    value: fn(&Evidence<'_>) -> Option<f64>,
) -> Measure {
    Measure { id, title, unit: Unit::Micros, text, value, theory: None }
}
