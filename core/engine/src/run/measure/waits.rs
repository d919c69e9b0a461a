//! What clients experience: how long each command kept its client waiting, and the time without service.
//!
//! A client that waits sends no further commands, so counting only answered commands would hide an outage. Here a command that was
//! refused, or that is still unanswered after [`PATIENCE_US`], keeps its client waiting until the client's next success.
//! A client that crashes stops waiting.

use super::{Asked, Evidence, PATIENCE_US, percentile, ratio};
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::time::{MS, Time};
use crate::kernel::trace::MilestoneKind;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The time for which a command kept its client waiting.
struct Wait<'a> {
    command: &'a Asked,
    /// The end of the wait, or the present if the client still waits.
    until: Time,
}

impl Wait<'_> {
    fn duration_us(&self) -> u64 {
        self.until.since(self.command.at)
    }

    fn is_without_service(&self) -> bool {
        self.command.took_us().is_none_or(|us| us > PATIENCE_US)
    }
}

impl Evidence<'_> {
    /// Returns a percentile of the time, in microseconds, for which the commands that `of` selects kept their clients waiting.
    pub fn latency(&self, per_cent: usize, of: impl Fn(&Asked) -> bool) -> Option<f64> {
        let waits = self.waits(self.operations).into_iter().filter(|wait| of(wait.command));
        percentile(per_cent, waits.map(|wait| wait.duration_us()).collect())
    }

    /// Like [`Evidence::latency`], for clients that report each request as a proposal, and its answer as a decision.
    /// This includes the requests that clients make by themselves.
    pub fn request_latency(&self, per_cent: usize) -> Option<f64> {
        let of_kind = |kind| self.milestones.iter().filter(move |milestone| milestone.kind == kind);
        let answers =
            BTreeMap::from_iter(of_kind(MilestoneKind::Decided).rev().map(|own| (own.number, own.at)));
        let requests = Vec::from_iter(of_kind(MilestoneKind::Proposed).map(|own| Asked {
            node: own.node,
            operation: 0,
            reads: false,
            at: own.at,
            ended: answers.get(&own.number).map(|at| (*at, true)),
        }));
        percentile(per_cent, self.waits(&requests).iter().map(Wait::duration_us).collect())
    }

    /// Returns the share of time in which clients had service. An idle client has service.
    pub fn availability(&self) -> Option<f64> {
        let unserved_us: u64 = self.unserved()?.values().map(|periods| total_us(periods)).sum();
        // In a system without clients, each node that was asked stands for one.
        let askers = self.operations.iter().map(|asked| &asked.node);
        let all_us = BTreeSet::from_iter(self.clients.iter().chain(askers)).len() as u64
            * self.now.since(self.load_start());
        ratio(all_us - unserved_us, all_us)
    }

    /// Returns when clients begin to use the system. The time before that is left out, because it would count as service.
    fn load_start(&self) -> Time {
        let delay = self.params.iter().find(|(spec, _)| spec.id == "client-start-ms");
        let first_request = self.operations.first().map_or(self.now, |asked| asked.at);
        first_request.min(Time(delay.map_or(0, |(_, ms)| ms * MS)))
    }

    /// Returns the time, in microseconds, for which the worst served client had no service.
    pub fn time_without_service(&self) -> Option<f64> {
        Some(self.unserved()?.values().map(|periods| total_us(periods)).max().unwrap_or(0) as f64)
    }

    /// Returns the separate periods in which each client had no service, in order. Returns `None` if it is too early to say.
    pub(super) fn unserved(&self) -> Option<BTreeMap<NodeId, Vec<Range<Time>>>> {
        let (waits, mut all) = (self.waits(self.operations), BTreeMap::<_, Vec<Range<Time>>>::new());
        for wait in waits.iter().filter(|wait| wait.is_without_service()) {
            // The waits of one client may overlap. They come in the order of their beginnings.
            let periods = all.entry(wait.command.node).or_default();
            match periods.last_mut().filter(|last| wait.command.at <= last.end) {
                Some(last) => last.end = last.end.max(wait.until),
                None => periods.push(wait.command.at..wait.until),
            }
        }
        (!waits.is_empty()).then_some(all)
    }

    /// Returns the wait of each command, except those that are unanswered and not late.
    fn waits<'c>(&self, commands: &'c [Asked]) -> Vec<Wait<'c>> {
        // The position of a command orders the events of one instant.
        let success = |(position, command): (usize, &Asked)| match command.ended {
            Some((at, true)) => Some((command.node, at, position)),
            _ => None,
        };
        let successes = BTreeSet::from_iter(commands.iter().enumerate().filter_map(success));
        let crashes =
            BTreeSet::from_iter(self.marks.iter().filter_map(|mark| match self.command_of(mark.step)? {
                Command::Crash(node) if self.clients.contains(node) => Some((*node, mark.at)),
                _ => None,
            }));
        let wait = |(position, command): (usize, &'c Asked)| {
            let node = command.node;
            let crash = crashes.range((node, command.at)..=(node, self.now)).next();
            let limit = crash.map_or(self.now, |(_, at)| *at);
            let failed_at = match command.ended {
                Some((until, true)) => return Some(Wait { command, until }),
                Some((at, false)) => at,
                None if limit.since(command.at) > PATIENCE_US => Time(command.at.us() + PATIENCE_US),
                None => return None,
            };
            let next = successes.range((node, failed_at, position)..).next().filter(|(own, ..)| *own == node);
            Some(Wait { command, until: next.map_or(limit, |(_, at, _)| limit.min(*at)) })
        };
        commands.iter().enumerate().filter_map(wait).collect()
    }
}

fn total_us(periods: &[Range<Time>]) -> u64 {
    periods.iter().map(|period| period.end.since(period.start)).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::param::Params;
    use crate::view::{Mark, MarkKind};

    /// Returns a write of the first client. Times are in milliseconds.
    fn asked(at_ms: u64, ended: Option<(u64, bool)>) -> Asked {
        let ended = ended.map(|(at_ms, is_ok)| (Time(at_ms * MS), is_ok));
        Asked { node: NodeId(0), operation: 0, reads: false, at: Time(at_ms * MS), ended }
    }

    /// Returns the availability in thousandths and the longest wait in milliseconds, in a run with two clients.
    fn measured(operations: &[Asked], now_ms: u64, crash_ms: Option<u64>) -> [Option<u64>; 2] {
        let params = Params::defaults(&[]);
        let fault = |ms| Mark {
            step: 1,
            at: Time(ms * MS),
            node: None,
            kind: MarkKind::Fault,
            number: 0,
            label: None,
        };
        let run = Evidence {
            now: Time(now_ms * MS),
            operations,
            clients: &[NodeId(0), NodeId(1)],
            marks: &Vec::from_iter(crash_ms.map(fault)),
            commands: &[(0, Command::Crash(NodeId(0)))],
            ..Evidence::none(&params)
        };
        [
            run.availability().map(|share| (share * 1e3) as u64),
            run.latency(100, |_| true).map(|us| us as u64 / MS),
        ]
    }

    #[test]
    fn a_client_that_waits_counts_for_the_whole_wait() {
        let commands = [asked(0, Some((500, true))), asked(1_000, None)];
        assert_eq!(measured(&commands, 1_500, None), [Some(1_000), Some(500)], "nothing is late yet");
        assert_eq!(measured(&commands, 4_000, None), [Some(625), Some(3_000)], "the other client is idle");
        assert_eq!(measured(&commands[1..], 1_500, None), [None; 2], "it is too early to say");
        assert_eq!(measured(&[asked(0, Some((1_000, true)))], 2_000, None), [Some(750), Some(1_000)]);
    }

    #[test]
    fn a_refused_or_lost_command_counts_until_the_next_success() {
        for ended in [Some((10, false)), None] {
            let commands = [asked(0, ended), asked(400, Some((410, false))), asked(990, Some((1_000, true)))];
            assert_eq!(measured(&commands, 2_000, None), [Some(750), Some(1_000)], "overlaps count once");
        }
        let at_once = [asked(0, Some((0, true))), asked(0, Some((0, false)))];
        assert_eq!(measured(&at_once, 1_000, None)[0], Some(500), "the success came first");
    }

    #[test]
    fn a_client_that_crashes_stops_waiting() {
        assert_eq!(measured(&[asked(0, None)], 2_000, Some(1_000)), [Some(750), Some(1_000)]);
        assert_eq!(measured(&[asked(0, None)], 2_000, Some(100)), [None; 2]);
    }
}
