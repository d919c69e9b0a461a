//! Consensus time: from the proposal of a client's command until the first node knows that it is decided.
//!
//! Client latency is longer, because the command has to reach the proposer and the response has to return.
//!
//! A decision may take several proposals, since later terms, ballots and views repeat what may already be decided. The clock
//! starts at the first proposal of the decided value, so it includes any failover. Proposals of other values for the same number
//! are ignored.
//!
//! While a client waits, a late proposal beyond the last decision counts with its time so far. Other undecided proposals may have been
//! abandoned, and do not count.
//!
//! No-ops, null requests and configurations are not measured, because they may wait for other things. Raft's first no-op, for
//! example, waits for the responses to a heartbeat.
//!
//! SUBTLE: a Byzantine node runs the correct code, and its messages are altered when they are sent. Its original proposal
//! therefore counts even though no other node sees it, like that of a leader that crashes. The value sent in its place counts
//! only once a node proposes it again.

use super::{Evidence, Measure, PATIENCE_US, Setting, Theory, Unit, percentile};
use crate::base::link::Shape;
use crate::base::time::MS;
use crate::kernel::trace::{Milestone, MilestoneKind};
use crate::spec::load::Load;

/// Returns the measure of median consensus time, with its formula. The protocol must report its proposals and decisions
/// ([`Ctx::proposed`](crate::protocol::Ctx::proposed)).
pub const fn consensus_time_p50(theory: Theory) -> Measure {
    Measure {
        id: "consensus-time-p50",
        title: "Consensus time, median",
        unit: Unit::Micros,
        text: TEXT,
        value: |run| run.consensus_time(50),
        theory: Some(theory),
    }
}

/// Returns the measure of the 95th percentile of consensus time.
pub const fn consensus_time_p95() -> Measure {
    Measure {
        id: "consensus-time-p95",
        title: "Consensus time, 95th percentile",
        unit: Unit::Micros,
        text: TEXT,
        value: |run| run.consensus_time(95),
        theory: None,
    }
}

const TEXT: &str = "Time from the first proposal of a client's command until an honest node learns that it is decided, or \
    until now if it has waited over 500 ms. The theoretical value is shown only without faults or competing proposers, if no timeout is too \
    short and no message takes more than twice as long as another. It assumes that every message takes the current mean link \
    latency.";

/// Message delays, in microseconds, that vary so little that a formula may use their mean.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Delays {
    /// The mean delay.
    pub mean_us: u64,
    /// The longest delay.
    pub max_us: u64,
}

impl Delays {
    /// Returns `None` if links differ, or if one message may take more than twice as long as another. Then the time until a quorum
    /// has answered is far from a multiple of the mean.
    pub fn of(setting: &Setting<'_>) -> Option<Self> {
        let (mut min_us, mut max_us) = (u32::MAX, 0);
        for (_, shape) in &setting.latency?.0 {
            let (low, high) = match *shape {
                Shape::Constant { us } => (us, us),
                Shape::Uniform { min_us, max_us } => (min_us, max_us),
                Shape::Normal { mean_us, sd_us } => (mean_us.saturating_sub(2 * sd_us), mean_us + 2 * sd_us),
                Shape::Exponential { .. } | Shape::Pareto { .. } => return None,
            };
            (min_us, max_us) = (min_us.min(low), max_us.max(high));
        }
        let max_us = u64::from(max_us);
        (max_us <= 2 * u64::from(min_us)).then_some(Self { mean_us: setting.delay_us()?, max_us })
    }

    /// Returns `self` if `count` consecutive messages always take less than the parameter `timeout_id`, which is in milliseconds.
    pub fn within(self, count: u64, setting: &Setting<'_>, timeout_id: &str) -> Option<Self> {
        (count * self.max_us < setting.get(timeout_id) * MS).then_some(self)
    }

    /// Returns the delays if a Raft or Multi-Paxos leader is stable under them: elections end within a timeout, and heartbeats
    /// arrive in time.
    pub fn with_stable_leader(setting: &Setting<'_>) -> Option<Self> {
        const TIMEOUT: &str = "election-timeout-min-ms";
        let delays = Self::of(setting)?.within(2, setting, TIMEOUT)?;
        let is_heard = setting.get("heartbeat-ms") * MS + delays.max_us < setting.get(TIMEOUT) * MS;
        (is_heard && !setting.is_steered).then_some(delays)
    }

    /// Returns whether every message takes the same time.
    pub const fn are_constant(self) -> bool {
        self.mean_us == self.max_us
    }

    /// Returns the mean time of `count` consecutive messages, in microseconds.
    pub fn times(self, count: u64) -> f64 {
        (count * self.mean_us) as f64
    }
}

/// Returns whether each client waits for a response before its next command, so that no command is queued.
pub fn has_closed_load(setting: &Setting<'_>) -> bool {
    setting.get("client-load-ms") == 0 || setting.get("client-load") == Load::Closed as u64
}

/// Returns whether clients issue commands on their own, so that a leader's one-off messages soon become negligible.
pub fn has_busy_clients(setting: &Setting<'_>) -> bool {
    setting.get("client-load-ms") > 0 && setting.get("clients") > 0
}

impl Evidence<'_> {
    /// Returns a percentile of the consensus times of client commands, in microseconds.
    pub fn consensus_time(&self, per_cent: usize) -> Option<f64> {
        percentile(per_cent, self.consensus_times())
    }

    /// Returns the consensus times in microseconds, ordered by number. Only the first decision of each number counts.
    fn consensus_times(&self) -> Vec<u64> {
        let mut milestones: Vec<&Milestone> = self.milestones.iter().collect();
        // The sort is stable: milestones of one number stay in the order of the run.
        milestones.sort_by_key(|milestone| milestone.number);
        let is_decision = |milestone: &&&Milestone| milestone.kind == MilestoneKind::Decided;
        let last_decided = milestones.iter().rfind(is_decision).map(|milestone| milestone.number);
        let has_waiting_client = self.operations.iter().any(|asked| asked.ended.is_none());
        let took = |milestones: &[&Milestone]| {
            let Some(decided) = milestones.iter().find(is_decision) else {
                let first = milestones.iter().find(|milestone| milestone.kind == MilestoneKind::Proposed)?;
                let is_waiting = has_waiting_client && Some(first.number) > last_decided;
                return Some(self.now.since(first.at)).filter(|us| is_waiting && *us > PATIENCE_US);
            };
            let first = milestones.iter().find(|milestone| milestone.what == decided.what)?;
            (first.kind == MilestoneKind::Proposed).then(|| decided.at.since(first.at))
        };
        milestones.chunk_by(|a, b| a.number == b.number).filter_map(took).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;
    use crate::kernel::trace::Milestone;
    use crate::spec::param::Params;
    use MilestoneKind::{Decided, Proposed};

    /// Returns the consensus times of milestones, given as (kind, number, value), at 1 µs, 2 µs, 4 µs and so on.
    fn times(passed: &[(MilestoneKind, u64, u64)]) -> Vec<u64> {
        let milestone = |(place, (kind, number, what)): (usize, &(MilestoneKind, u64, u64))| Milestone {
            step: place as u64,
            at: Time(1 << place),
            node: crate::base::id::NodeId(0),
            kind: *kind,
            number: *number,
            what: *what,
        };
        let milestones: Vec<Milestone> = passed.iter().enumerate().map(milestone).collect();
        let params = Params::defaults(&[]);
        Evidence { milestones: &milestones, ..Evidence::none(&params) }.consensus_times()
    }

    #[test]
    fn a_decision_is_timed_from_its_first_proposal_to_the_first_node_that_decides() {
        let run = [(Proposed, 7, 1), (Proposed, 6, 2), (Decided, 7, 1), (Decided, 6, 2), (Decided, 7, 1)];
        assert_eq!(times(&run), [8 - 2, 4 - 1], "by number");
        let again = [(Proposed, 7, 1), (Proposed, 7, 1), (Decided, 7, 1)];
        assert_eq!(times(&again), [4 - 1], "proposed in two ballots, and it is the same command");
    }

    #[test]
    fn proposals_of_other_values_are_ignored() {
        assert_eq!(times(&[(Proposed, 7, 1), (Proposed, 7, 2), (Decided, 7, 2)]), [4 - 2]);
        assert_eq!(
            times(&[(Proposed, 7, 1), (Decided, 7, 2), (Decided, 7, 1)]),
            [0; 0],
            "nobody proposed it"
        );
        assert_eq!(times(&[(Decided, 7, 1), (Proposed, 7, 1), (Decided, 7, 1)]), [0; 0], "known before");
        assert_eq!(times(&[(Proposed, 7, 1)]), [0; 0], "not decided yet");
    }

    #[test]
    fn an_empty_run_has_no_consensus_time() {
        let params = Params::defaults(&[]);
        assert_eq!(Evidence::none(&params).consensus_time(50), None);
    }
}
