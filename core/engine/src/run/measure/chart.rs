//! The latency of each client over time, with its outages and the run's faults.

use super::{Evidence, PATIENCE_US};
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::view::figure::plot;
use std::ops::Range;

impl Evidence<'_> {
    /// Returns the curve of each of `clients`. It steps to the latency of each command at the command's invocation, and stands at
    /// [`PATIENCE_US`] while the client has no service, and afterwards if no later command is served in time.
    pub(crate) fn latency_curves(&self, clients: &[NodeId]) -> Vec<Vec<(i64, i64)>> {
        let unserved = self.unserved().unwrap_or_default();
        let curve = |client: &NodeId| {
            let outages = unserved.get(client).map_or(&[][..], Vec::as_slice);
            let served = self.served(*client, outages);
            let mut levels = served.clone();
            for Range { start, end } in outages {
                let next = served.get(served.partition_point(|(at, _)| at < end));
                // If nothing has been served since, the curve stays at the top.
                let after = next.map_or(PATIENCE_US, |(_, us)| *us);
                levels.extend([(*start, PATIENCE_US), (*end, after)]);
            }
            levels.sort_by_key(|(at, _)| *at);
            let last = levels.last().copied();
            levels.dedup_by_key(|(_, us)| *us);
            let ends = levels.iter().skip(1).copied().chain(last);
            let corners = levels.iter().zip(ends).flat_map(|(&(from, us), (to, _))| [(from, us), (to, us)]);
            corners.map(|(at, us)| (plot::time(at), plot::count(us))).collect()
        };
        clients.iter().map(curve).collect()
    }

    /// Returns the invocation time and the latency of each command of `client` that has succeeded outside its `outages`.
    fn served(&self, client: NodeId, outages: &[Range<Time>]) -> Vec<(Time, u64)> {
        let served = self.operations.iter().filter(|asked| asked.node == client).filter_map(|asked| {
            let next = outages.get(outages.partition_point(|outage| outage.end <= asked.at));
            let is_outside = next.is_none_or(|outage| asked.at < outage.start);
            Some((asked.at, asked.took_us().filter(|_| is_outside)?))
        });
        served.collect()
    }

    /// Returns the name and time of each fault and repair. Equal ones at one instant count once.
    pub(crate) fn fault_marks(&self) -> Vec<(String, i64)> {
        let mut marks = Vec::from_iter(self.marks.iter().filter_map(|mark| {
            let name = match self.command_of(mark.step)? {
                Command::Crash(_) => "crash",
                Command::Restart(_) => "restart",
                Command::Pause(_) => "pause",
                Command::Resume(_) => "resume",
                Command::Cut { .. } => "partition",
                Command::Heal { .. } | Command::HealAll => "heal",
                Command::Link { .. } if mark.at > Time(0) => "links",
                Command::Disk { .. } => "disk",
                Command::ClockJump { .. } | Command::ClockDrift { .. } | Command::ClockSpeed { .. } => {
                    "clock"
                }
                Command::Byzantine { .. } => "behaviour",
                _ => return None,
            };
            Some((name.to_owned(), plot::time(mark.at)))
        }));
        marks.dedup();
        marks
    }
}

#[cfg(test)]
mod tests {
    use super::super::Asked;
    use super::*;
    use crate::base::time::MS;
    use crate::spec::param::Params;

    #[test]
    fn a_curve_stays_at_the_top_until_a_request_is_served_in_time() {
        let asked = |(at_ms, end_ms): (u64, Option<u64>)| {
            let ended = end_ms.map(|ms| (Time(ms * MS), true));
            Asked { node: NodeId(0), operation: 0, reads: false, at: Time(at_ms * MS), ended }
        };
        let operations = [(0, Some(70)), (200, Some(270)), (400, Some(1_000)), (2_000, None)].map(asked);
        let params = Params::defaults(&[]);
        let run = Evidence { now: Time(3_000 * MS), operations: &operations, ..Evidence::none(&params) };
        let curve = run.latency_curves(&[NodeId(0)]).remove(0);
        assert_eq!(
            Vec::from_iter(curve.iter().map(|(x, y)| [x / 1_000_000, y / 1_000_000])),
            [[0, 70], [400, 70], [400, 500], [3_000, 500]]
        );
    }
}
