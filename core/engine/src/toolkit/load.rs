//! Load statistics of a server, and measures of load.

use super::busy_server::{Job, MESSAGES, Trouble};
use crate::base::id::NodeId;
use crate::base::quantity::{Milli, Unit};
use crate::base::time::{LocalTime, MS};
use crate::kernel::trace::MilestoneKind;
use crate::run::measure::{Evidence, Measure, ratio};
use crate::spec::message::kind_named;
use crate::view::{Axis, Curve, Kept, Panel, SeriesView};
use std::hash::{Hash, Hasher};

pub use crate::spec::load::Load;

/// The chart label for goodput, which counts the replies that arrived in time.
pub const GOODPUT: &str = "goodput";

/// Interval at which a server samples its load, in microseconds.
pub const TICK_US: u64 = 250 * MS;
/// Ticks in a second.
const SECOND: usize = 4;
/// Ticks remembered: eight seconds.
const TICKS_MAX: usize = 32;
/// Minimum number of requests per second for an overload to be reported.
const OVERLOAD_REQUESTS_MIN: u32 = 4;

/// A server's load statistics: requests received, and answers given in time.
///
/// They are only displayed and never affect the protocol, so they are left out of the state's hash.
#[derive(Debug, Clone, Default)]
pub struct Tally {
    past: [[u16; 2]; TICKS_MAX],
    now: [u16; 2],
    /// The server's health at each tick of `past`; `None` before its first tick.
    troubles: [Option<Trouble>; TICKS_MAX],
    /// The recent changes of a defence against overload, each with the number of ticks since.
    pub(super) changes: Vec<(&'static str, u64)>,
    /// The changes of the server's health, oldest first: those of the remembered ticks, and the last one before.
    pub(super) health_changes: Vec<HealthChange>,
    /// The server's clock at its last tick, or else at its start.
    pub(super) ticked_at: LocalTime,
    is_overloaded: bool,
    /// The number of jobs finished since the server started.
    finished: u32,
    /// The client of the last finished job.
    last_client: u16,
    /// The request number of the last finished job.
    last_number: u32,
}

impl Hash for Tally {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// What a server measured at one tick.
#[derive(Debug, Clone, Copy)]
pub(super) struct Sample {
    /// How many ticks have followed it.
    pub(super) ticks_ago: u64,
    /// The requests in the second before it.
    pub(super) requests: u32,
    /// The answers given in time in that second.
    pub(super) in_time: u32,
    /// How long the server has run in that second, in microseconds.
    pub(super) running_us: u64,
}

/// A change of a server's health.
#[derive(Debug, Clone, Copy)]
pub(super) struct HealthChange {
    /// How many ticks have followed the change.
    pub(super) ticks_ago: u64,
    /// The time from the preceding tick to the change, in microseconds.
    pub(super) after_tick_us: u64,
    /// The new health.
    pub(super) trouble: Trouble,
}

/// The start or end of an overload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Turn {
    /// The server has been healthy for a second, but gave no answer in time during that second.
    InVain,
    /// The overload has ended: at least half as many answers are in time as requests arrive.
    InTime,
}

impl Tally {
    /// Counts a request.
    pub fn asked(&mut self) {
        self.now[0] = self.now[0].saturating_add(1);
    }

    /// Counts an answer given in time.
    pub fn in_time(&mut self) {
        self.now[1] = self.now[1].saturating_add(1);
    }

    /// Records that the server has finished a job.
    pub(super) fn finish(&mut self, job: Job) {
        self.finished = self.finished.saturating_add(1);
        (self.last_client, self.last_number) = (job.client.0, job.number);
    }

    /// Returns the number of jobs finished since the server started, with the client and the request number of the last one.
    pub fn finished(&self) -> Option<(u32, NodeId, u32)> {
        (self.finished > 0).then_some((self.finished, NodeId(self.last_client), self.last_number))
    }

    /// Records that the server's health has become `trouble`, at the time `now` on its clock.
    pub(super) fn change_health(&mut self, trouble: Trouble, now: LocalTime) {
        let after_tick_us = now.0.saturating_sub(self.ticked_at.0).min(TICK_US);
        self.health_changes.push(HealthChange { ticks_ago: 0, after_tick_us, trouble });
    }

    /// Ends the current tick. Returns the start or end of an overload, if there is one.
    pub fn tick(&mut self, trouble: Trouble) -> Option<Turn> {
        self.changes.retain_mut(|(_, ticks_ago)| {
            *ticks_ago += 1;
            *ticks_ago <= (TICKS_MAX - SECOND) as u64
        });
        self.health_changes.iter_mut().for_each(|change| change.ticks_ago += 1);
        let old = self.health_changes.partition_point(|change| change.ticks_ago > TICKS_MAX as u64);
        self.health_changes.drain(..old.saturating_sub(1));
        self.troubles.rotate_left(1);
        self.troubles[TICKS_MAX - 1] = Some(trouble);
        self.past.rotate_left(1);
        self.past[TICKS_MAX - 1] = std::mem::take(&mut self.now);
        let is_well = self.troubles.ends_with(&[Some(Trouble::Well); SECOND]);
        let [asked, in_time] = self.per_second();
        let turn = match self.is_overloaded {
            false if is_well && asked >= OVERLOAD_REQUESTS_MIN && in_time == 0 => Turn::InVain,
            true if in_time > 0 && 2 * in_time >= asked => Turn::InTime,
            _ => return None,
        };
        self.is_overloaded = turn == Turn::InVain;
        Some(turn)
    }

    /// Returns the numbers of requests and of answers in time during the last second.
    pub fn per_second(&self) -> [u32; 2] {
        self.second_until(TICKS_MAX)
    }

    /// Returns whether an overload has started and not yet ended.
    pub(super) const fn is_overloaded(&self) -> bool {
        self.is_overloaded
    }

    /// Returns the remembered samples since the server started, oldest first.
    pub(super) fn samples(&self) -> Vec<Sample> {
        let sample = |end: usize| {
            let ([requests, in_time], ticks_ago) = (self.second_until(end), (TICKS_MAX - end) as u64);
            let running_us = self.troubles[end - SECOND..end].iter().flatten().count() as u64 * TICK_US;
            (running_us > 0).then_some(Sample { ticks_ago, requests, in_time, running_us })
        };
        (SECOND..=TICKS_MAX).filter_map(sample).collect()
    }

    fn second_until(&self, end: usize) -> [u32; 2] {
        let ticks = &self.past[end - SECOND..end];
        [0, 1].map(|which| ticks.iter().map(|tick| u32::from(tick[which])).sum())
    }

    /// Returns a chart of recent load and capacity. `can` gives the capacity at each health, in requests per second.
    pub fn panel(&self, can: &dyn Fn(Trouble) -> Milli) -> Panel {
        let curve = |label: &str, is_theory, value: &dyn Fn(usize) -> Milli| {
            let point = |end: usize| {
                let ago_us = (TICKS_MAX - end) as u64 * TICK_US;
                (-1_000 * ago_us.cast_signed(), value(end).0.cast_signed())
            };
            Curve { label: label.into(), is_theory, points: (SECOND..=TICKS_MAX).map(point).collect() }
        };
        let curves = vec![
            curve("load", false, &|end| Milli::whole(self.second_until(end)[0].into())),
            curve(GOODPUT, false, &|end| Milli::whole(self.second_until(end)[1].into())),
            curve("capacity", true, &|end| can(self.troubles[end - 1].unwrap_or(Trouble::Well))),
        ];
        Panel::Series(SeriesView {
            title: "Load",
            kept: Kept::Volatile,
            axes: [
                Axis::new("time relative to now", Unit::Micros),
                Axis::new("requests per second", Unit::Count),
            ],
            curves,
            limits: vec![],
        })
    }
}

/// Returns the number of milestones of a kind: requests begun or answered.
fn passed(run: &Evidence<'_>, kind: MilestoneKind) -> u64 {
    run.milestones.iter().filter(|passed| passed.kind == kind).count() as u64
}

fn success_share(run: &Evidence<'_>) -> Option<f64> {
    ratio(passed(run, MilestoneKind::Decided), passed(run, MilestoneKind::Proposed))
}

/// The measures of load. Clients must record each request as a proposed milestone, and its answer as a decided one.
pub const MEASURES: &[Measure] = &[
    Measure {
        id: "load-amplification",
        title: "Load amplification",
        unit: Unit::Count,
        text: "Request messages sent per original request. It is 1 if nothing was retried.",
        value: |run| {
            ratio(run.sent_of(&[kind_named(MESSAGES, "request")]), passed(run, MilestoneKind::Proposed))
        },
        theory: None,
    },
    Measure {
        id: "success-share",
        title: "Success rate",
        unit: Unit::Share,
        text: "The share of requests that were answered before their client gave up. A pending request counts as unanswered.",
        value: success_share,
        theory: None,
    },
    time("request-latency-p50", "Latency, median", |run| run.request_latency(50)),
    time("request-latency-p95", "Latency, 95th percentile", |run| run.request_latency(95)),
];

const fn time(id: &'static str, title: &'static str, value: fn(&Evidence<'_>) -> Option<f64>) -> Measure {
    const TEXT: &str = "The time from a client's first attempt to the answer. A request that is unanswered after 500 ms counts until its client's next success.";
    Measure { id, title, unit: Unit::Micros, text: TEXT, value, theory: None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn poisson_load_has_the_same_mean_and_a_lower_median() {
        let waits = |load: Load| (0..10).map(move |tenth| load.next_us(1_000, |_| tenth));
        for load in [Load::Open, Load::Poisson] {
            assert_eq!(waits(load).map(|(least, most)| least + most).sum::<u64>(), 20 * 1_000);
        }
        assert_eq!(waits(Load::Poisson).filter(|(_, most)| *most <= 693).count(), 5);
    }

    #[test]
    fn an_overload_is_reported_a_second_after_recovery_and_ends_with_timely_answers() {
        let mut tally = Tally::default();
        let mut tick = |asked: usize, in_time: usize, is_well| {
            (0..asked).for_each(|_| tally.asked());
            (0..in_time).for_each(|_| tally.in_time());
            (tally.tick(if is_well { Trouble::Well } else { Trouble::Slow }), tally.per_second())
        };
        assert_eq!(tick(9, 0, false), (None, [9, 0]));
        for second in [18, 27, 36] {
            assert_eq!(tick(9, 0, true), (None, [second, 0]));
        }
        assert_eq!(tick(9, 0, true), (Some(Turn::InVain), [36, 0]));
        assert_eq!(tick(1, 1, true), (None, [28, 1]));
        assert_eq!(tick(1, 1, true), (None, [20, 2]));
        assert_eq!(tick(1, 5, true), (Some(Turn::InTime), [12, 7]));
    }
}
