//! The measures of a Multi-Paxos run, in addition to those that every protocol has.

use super::message::MESSAGES;
use playground_engine::measure::consensus::{Delays, has_busy_clients};
use playground_engine::measure::{
    Asked, Measure, Setting, Theory, Unit, consensus_time_p50, consensus_time_p95, ratio,
};
use playground_engine::protocol::kind_named;
use playground_engine::time::MS;
use playground_engine::toolkit::client::TURN;
use playground_engine::trace::MarkKind;

const PREPARE: u8 = kind_named(MESSAGES, "Prepare");
const PROMISE: u8 = kind_named(MESSAGES, "Promise");
const ACCEPT: u8 = kind_named(MESSAGES, "Accept");
const ACCEPTED: u8 = kind_named(MESSAGES, "Accepted");
const REFUSED: u8 = kind_named(MESSAGES, "Refused");
const CATCH_UP: u8 = kind_named(MESSAGES, "CatchUp");
const DECISION: u8 = kind_named(MESSAGES, "Decision");

/// Returns the message count of one round trip to all other servers; `None` if the leader is unstable or heartbeats resend proposals.
fn round_trip(setting: &Setting<'_>) -> Option<f64> {
    Delays::with_stable_leader(setting)?.within(2, setting, "heartbeat-ms")?;
    Some((2 * (setting.get("n") - 1)) as f64)
}

/// Whether a second server times out before the first one's Prepare arrives in at most one election of ten.
fn has_one_candidate(setting: &Setting<'_>) -> bool {
    let [min, max] = ["election-timeout-min-ms", "election-timeout-max-ms"].map(|id| setting.get(id));
    let is_rare = |delays: Delays| 10 * setting.get("n") * delays.mean_us <= max.saturating_sub(min) * MS;
    Delays::with_stable_leader(setting).is_some_and(is_rare)
}

/// The measures.
pub(super) static MEASURES: [Measure; 6] = [
    Measure {
        id: "messages-per-command",
        title: "Replication messages per command",
        unit: Unit::Count,
        text: "Accept, Accepted and catch-up messages, divided by the commands that took effect; comparable to Raft's AppendEntries \
         with entries. Retransmissions, and slots that a new leader proposes again, add to it.",
        value: |run| {
            let is_command =
                |asked: &&Asked| asked.operation < TURN && matches!(asked.ended, Some((_, true)));
            let kinds = [ACCEPT, ACCEPTED, CATCH_UP, DECISION];
            ratio(run.sent_of(&kinds), run.operations.iter().filter(is_command).count() as u64)
        },
        theory: Some(Theory {
            formula: "2(n − 1), as in Raft; Paxos takes n(4 + l), with l learners",
            value: round_trip,
        }),
    },
    Measure {
        id: "messages-per-slot",
        title: "Messages per chosen slot",
        unit: Unit::Count,
        text: "All messages between servers except heartbeats, including phase 1, divided by the number of chosen slots. Theory: a \
         long run with busy clients and no faults, in which phase 1 is negligible.",
        value: |run| {
            let kinds = [PREPARE, PROMISE, ACCEPT, ACCEPTED, REFUSED, CATCH_UP, DECISION];
            let mut slots = run.numbers(MarkKind::Decided);
            slots.dedup();
            ratio(run.sent_of(&kinds), slots.len() as u64)
        },
        theory: Some(Theory {
            formula: "2(n − 1)",
            value: |setting| round_trip(setting).filter(|_| has_busy_clients(setting)),
        }),
    },
    Measure {
        id: "messages-per-takeover",
        title: "Messages to take the lead",
        unit: Unit::Count,
        text: "Prepare and Promise messages, divided by the number of leaders elected. One round covers all slots, and takes 2(n − \
         1) if only one server tries. Theory is shown if the range of timeouts is so wide that a second one rarely does.",
        value: |run| ratio(run.sent_of(&[PREPARE, PROMISE]), run.marked(MarkKind::Elected)),
        theory: Some(Theory {
            formula: "2(n − 1)",
            value: |setting| round_trip(setting).filter(|_| has_one_candidate(setting)),
        }),
    },
    Measure {
        id: "ballots-per-leader",
        title: "Ballots per leader",
        unit: Unit::Count,
        text: "Ballots begun, divided by the number of leaders elected. It exceeds one if proposers pre-empt each other. Theory is \
         shown if the range of timeouts is so wide that they rarely do.",
        value: |run| ratio(run.marked(MarkKind::NewTerm), run.marked(MarkKind::Elected)),
        theory: Some(Theory { formula: "1", value: |setting| has_one_candidate(setting).then_some(1.0) }),
    },
    consensus_time_p50(Theory {
        formula: "2 message delays",
        value: |setting| {
            Some(Delays::with_stable_leader(setting)?.times(if setting.get("n") > 1 { 2 } else { 0 }))
        },
    }),
    consensus_time_p95(),
];
