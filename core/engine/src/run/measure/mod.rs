//! Measures: named metrics of a run, with their theoretical values where a formula exists.
//!
//! A measure is a function of a run's [`Evidence`] up to its current step: message counts, client commands, marks, proposals,
//! decisions, user commands and parameters. It is not generic over the protocol, so it is compiled once. A value is a
//! float, which is computed from integers and never enters a state.

mod chart;
mod common;
pub mod consensus;
mod declare;
mod disturbances;
mod outage;
mod waits;

#[doc(hidden)]
pub use crate::base::digits;
pub use crate::base::quantity::{Milli, Unit};
pub use common::common;
pub(crate) use common::is_per_client;
pub use consensus::{consensus_time_p50, consensus_time_p95};
pub use disturbances::Disturbances;
pub use outage::Outage;

use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::link::Latency;
use crate::base::member::Member;
use crate::base::time::{MS, Time};
use crate::kernel::trace::{Milestone, MilestoneKind};
use crate::spec::param::Params;
use crate::view::{Mark, MarkKind};
use std::ops::Deref;

/// The time after which a response is late, in microseconds. Whatever has waited longer counts in the measures, even if it still waits.
///
/// A healthy cluster responds much sooner, even with one retransmission. A cluster that has lost its leader meets the deadline
/// only if its first election succeeds and the client finds the new leader at once.
pub const PATIENCE_US: u64 = 500 * MS;

/// A named metric of a run.
#[derive(Debug, Clone, Copy)]
pub struct Measure {
    /// Stable name: `messages-per-command`.
    pub id: &'static str,
    /// Display name: `Messages per command`.
    pub title: &'static str,
    /// The unit of the value.
    pub unit: Unit,
    /// One sentence that defines exactly what is measured.
    pub text: &'static str,
    /// Computes the value. Returns `None` while there is nothing to measure.
    pub value: fn(&Evidence<'_>) -> Option<f64>,
    /// The closed form, if theory has one.
    pub theory: Option<Theory>,
}

/// The closed form of a measure.
#[derive(Debug, Clone, Copy)]
pub struct Theory {
    /// The formula as its source writes it: `2n² − n + 1`.
    pub formula: &'static str,
    /// Evaluates the formula. Returns `None` if it does not apply to the setting.
    pub value: fn(&Setting<'_>) -> Option<f64>,
}

/// The inputs of a formula: a run's parameters and its link latency. Dereferences to the parameters.
#[derive(Debug, Clone, Copy)]
pub struct Setting<'a> {
    /// The run's parameters.
    pub params: &'a Params,
    /// The current latency; `None` if it differs between links.
    pub latency: Option<&'a Latency>,
    /// Whether a control operation (one that is not a client command) has been invoked. If so, nodes may use values that differ
    /// from the parameters.
    pub is_steered: bool,
}

impl Setting<'_> {
    /// Returns the mean message delay, in microseconds, or `None` if links differ or the delay has no mean.
    pub fn delay_us(&self) -> Option<u64> {
        self.latency?.mean_us()
    }

    /// Returns the mean round-trip time, in microseconds, or 0 if it is unknown.
    pub fn round_trip_us(&self) -> u64 {
        self.delay_us().unwrap_or(0).saturating_mul(2)
    }
}

impl Deref for Setting<'_> {
    type Target = Params;

    fn deref(&self) -> &Params {
        self.params
    }
}

/// The data that measures are computed from, up to a run's current step.
#[derive(Debug, Clone, Copy)]
pub struct Evidence<'a> {
    /// The run's parameters.
    pub params: &'a Params,
    /// Simulated time of the current step.
    pub now: Time,
    /// The number of messages sent, indexed like `Meta::messages`. Excludes a node's messages to itself and network duplicates.
    pub sent: &'a [u64],
    /// The marks, in step order.
    pub marks: &'a [Mark],
    /// Proposals and decisions, in step order.
    pub milestones: &'a [Milestone],
    /// The operations that are [client commands](crate::protocol::OperationSpec::is_command), in the order of invocation.
    pub operations: &'a [Asked],
    /// The user commands, each with the step that it follows. Each command is a step of its own.
    pub commands: &'a [(u64, Command)],
    /// The members, in the order of their ids.
    pub roster: &'a [Member],
    /// The clients whose service is measured.
    pub clients: &'a [NodeId],
    /// The initial leader, if one exists without an election, such as the primary of the first view.
    pub leads_first: Option<NodeId>,
    /// The current values of the protocol's gauges, by id and node. They may use global state that no node knows.
    pub gauges: &'a [(&'static str, NodeId, Milli)],
}

/// The record of one client command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Asked {
    /// The node at which it was invoked.
    pub node: NodeId,
    /// Index into `Meta::operations`.
    pub operation: u8,
    /// Whether the operation is read-only.
    pub reads: bool,
    /// The time of invocation.
    pub at: Time,
    /// The time of completion and whether it succeeded; `None` while it is pending.
    pub ended: Option<(Time, bool)>,
}

impl Evidence<'_> {
    /// Returns the number of messages sent of these kinds.
    pub fn sent_of(&self, kinds: &[u8]) -> u64 {
        kinds.iter().filter_map(|kind| self.sent.get(usize::from(*kind))).sum()
    }

    /// Returns the total number of messages sent.
    pub fn sent_all(&self) -> u64 {
        self.sent.iter().sum()
    }

    /// Returns the total payload count that the protocol has reported with [`Ctx::carried`](crate::protocol::Ctx::carried).
    pub fn carried(&self) -> u64 {
        let carried = self.milestones.iter().filter(|passed| passed.kind == MilestoneKind::Carried);
        carried.map(|passed| passed.number).sum()
    }

    /// Returns the number of marks of a kind.
    pub fn marked(&self, kind: MarkKind) -> u64 {
        self.marks.iter().filter(|mark| mark.kind == kind).count() as u64
    }

    /// Returns the [`Mark::number`] of each mark of a kind, sorted.
    pub fn numbers(&self, kind: MarkKind) -> Vec<u64> {
        let mut numbers: Vec<u64> =
            self.marks.iter().filter(|mark| mark.kind == kind).map(|mark| mark.number).collect();
        numbers.sort_unstable();
        numbers
    }

    /// Returns the number of client commands that succeeded.
    pub fn answered(&self) -> u64 {
        self.operations.iter().filter(|asked| asked.took_us().is_some()).count() as u64
    }

    /// Returns a percentile of the latency of writes, in microseconds.
    pub fn writes(&self, per_cent: usize) -> Option<f64> {
        self.latency(per_cent, |asked| !asked.reads)
    }

    /// Returns a percentile of the latency of reads, in microseconds.
    pub fn reads(&self, per_cent: usize) -> Option<f64> {
        self.latency(per_cent, |asked| asked.reads)
    }

    /// Returns the duration, in microseconds, of the last outage that ended with the election of a different node.
    pub fn takeover(&self) -> Option<f64> {
        self.outage_of(|outage, elected| outage.leader != elected)
    }

    /// Returns the duration, in microseconds, of the last outage that ended with an election, even of the same node.
    pub fn recovery(&self) -> Option<f64> {
        self.outage_of(|_, _| true)
    }

    /// Returns the number of distinct [`Mark::number`]s of a kind, so that an event marked by several nodes counts once.
    pub fn marked_once(&self, kind: MarkKind) -> u64 {
        self.numbers(kind).chunk_by(u64::eq).count() as u64
    }

    /// Returns the highest current value of a gauge over all nodes.
    pub fn gauge(&self, id: &str) -> Option<f64> {
        self.gauges.iter().filter(|(own, ..)| *own == id).map(|(.., value)| *value).max().map(Milli::to_f64)
    }

    /// Returns the time of the last change to a link profile, or 0. A formula that uses the current links applies only from then.
    pub fn links_since(&self) -> Time {
        let is_change = |mark: &&Mark| matches!(self.command_of(mark.step), Some(Command::Link { .. }));
        self.marks.iter().rfind(is_change).map_or(Time(0), |mark| mark.at)
    }

    /// Returns the leader failures, in chronological order.
    pub fn outages(&self) -> Vec<Outage> {
        outage::outages(self)
    }

    /// Returns the duration of the last outage whose ending `is_wanted`, or else of an outage that still lasts, if that is late and longer.
    fn outage_of(&self, is_wanted: impl Fn(&Outage, NodeId) -> bool) -> Option<f64> {
        let took = |outage: Outage| {
            let (at, elected) = outage.elected?;
            is_wanted(&outage, elected).then(|| at.since(outage.at))
        };
        let outages = self.outages();
        let lasting = outages.last().filter(|outage| outage.elected.is_none());
        let so_far = lasting.map(|outage| self.now.since(outage.at)).filter(|us| *us > PATIENCE_US);
        let ended = outages.into_iter().rev().find_map(took);
        ended.max(so_far).map(|us| us as f64)
    }

    /// Returns the user command that was applied as `step`, if any.
    pub fn command_of(&self, step: u64) -> Option<&Command> {
        let place = self.commands.binary_search_by_key(&step, |(after, _)| after + 1).ok()?;
        Some(&self.commands[place].1)
    }
}

impl Asked {
    /// Returns the latency in microseconds, if the command succeeded.
    pub fn took_us(&self) -> Option<u64> {
        self.ended.filter(|(_, took_effect)| *took_effect).map(|(at, _)| at.since(self.at))
    }
}

/// Returns `part / of`, or `None` if `of` is 0.
pub fn ratio(part: u64, of: u64) -> Option<f64> {
    (of > 0).then(|| part as f64 / of as f64)
}

/// Returns the nearest-rank percentile: the smallest value that at least `per_cent` % of the values do not exceed.
fn percentile(per_cent: usize, mut all: Vec<u64>) -> Option<f64> {
    all.sort_unstable();
    let rank = (all.len() * per_cent).div_ceil(100).max(1);
    all.get(rank - 1).map(|value| *value as f64)
}

#[cfg(test)]
impl<'a> Evidence<'a> {
    /// Returns the evidence of an empty run.
    fn none(params: &'a Params) -> Self {
        let (now, sent, marks, operations) = (Time(0), &[][..], &[][..], &[][..]);
        let (milestones, commands, roster) = (&[][..], &[][..], &[][..]);
        Self {
            params,
            now,
            sent,
            marks,
            milestones,
            operations,
            commands,
            roster,
            clients: &[],
            leads_first: None,
            gauges: &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mark(at: u64, node: u16, kind: MarkKind) -> Mark {
        Mark { step: at, at: Time(at), node: Some(NodeId(node)), kind, number: at, label: None }
    }

    fn asked(at: u64, reads: bool, ended: Option<(u64, bool)>) -> Asked {
        let ended = ended.map(|(at, took_effect)| (Time(at), took_effect));
        Asked { node: NodeId(0), operation: 0, reads, at: Time(at), ended }
    }

    #[test]
    fn numbers_of_marks_are_sorted_and_of_one_kind() {
        use MarkKind::{Decided, Elected};
        let params = Params::defaults(&[]);
        let marks = [mark(9, 1, Decided), mark(5, 1, Elected), mark(3, 2, Decided), mark(9, 2, Decided)];
        let run = Evidence { marks: &marks, ..Evidence::none(&params) };
        assert_eq!(run.numbers(Decided), [3, 9, 9]);
    }

    #[test]
    fn latency_is_a_percentile_of_the_selected_commands() {
        let params = Params::defaults(&[]);
        let all = [
            asked(0, false, Some((10, true))),
            asked(0, false, Some((40, true))),
            asked(0, true, Some((3, true))),
            asked(1, false, None),
        ];
        let run = Evidence { now: Time(40), sent: &[3, 4], operations: &all, ..Evidence::none(&params) };
        assert_eq!([run.writes(50), run.writes(51)], [Some(10.0), Some(40.0)]);
        assert_eq!([run.reads(50), run.reads(99)], [Some(3.0); 2]);
        assert_eq!(run.latency(34, |_| true), Some(10.0));
        assert_eq!(Evidence::none(&params).latency(50, |_| true), None);
        assert_eq!(ratio(run.answered(), 4), Some(0.75));
        assert_eq!([run.sent_all(), run.sent_of(&[1, 9])], [7, 4]);
    }
}
