//! Play as a story: time passes by what happens, not by the clock.
//!
//! A protocol is long silences and short bursts, so no speed of the clock shows both. Here each step that says something
//! new gets the time its sentence takes to read, and what lies between two such steps passes in a second and a half at
//! most. Where things are in the picture stays a function of simulated time: only how wall time becomes simulated time is
//! decided here. Nothing here knows a browser, so a test can play every scenario in no time.

mod grouping;
mod look_ahead;

pub(super) use grouping::{GROUP_STEPS_MAX, is_echo, may_pass};
pub(super) use look_ahead::{LookAhead, StepSummary};

use crate::ui::geometry::clamp_or_low;
use grouping::SummaryGroup;
use std::collections::VecDeque;

/// Simulated microseconds in a millisecond while messages are watched: 15 ms of latency take about half a second.
const WATCHED_US: f64 = 1_000.0 / 30.0;
/// The way from one sentence to the next takes no longer, whatever lies between.
const SILENCE_MS: f64 = 1_500.0;
/// Of that, so much at most is for the message that brings the next sentence.
const FLIGHT_MS: f64 = 900.0;
/// A turning point of a kind that was told before takes so much of the time it took last, but never less than this.
const AGAIN: f64 = 0.7;
const AGAIN_MS_MIN: f64 = 900.0;
/// Reading what is no turning point takes so much of that time, clamp_or_low bounds, while time goes on slowly.
const PASSING: f64 = 0.5;
const PASSING_MS: (f64, f64) = (1_600.0, 3_000.0);
/// So slowly time goes for the sake of a sentence, rather than let one take its place that says less.
const SLOW_US: f64 = 5.0;
/// Slower than this nothing is seen to move: simulated microseconds in a millisecond.
const SLOWEST_US: f64 = 1.0;
/// Where nothing moves at all, what is no turning point stays no longer.
const STILL_MS: f64 = 1_000.0;
/// Steps clamp_or_low so many simulated microseconds are one moment: of those that are no turning points only one is told.
const MOMENT_US: f64 = 400.0;
/// Turning points of one kind clamp_or_low so many simulated microseconds are one burst.
const BURST_US: f64 = 20_000.0;
/// The same rule clamp_or_low so many steps is the same thought: it is told once for all of them, and so are heartbeats.
const RECENT_STEPS: usize = 40;
/// Kinds of turning points remembered.
const TOLD_MAX: usize = 256;
/// How far ahead the next sentence is looked for. If there is none, routine is watched at the speed of messages.
const AHEAD_STEPS_MAX: u64 = 512;

/// Where the picture is to be.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Showing {
    /// The simulated time to show, in microseconds.
    pub now_us: f64,
    /// Steps up to this one have happened, if their time has come.
    pub step: u64,
    /// Whether the sentence of that step is told now.
    pub is_narrated: bool,
}

/// The way to a step, and how long the picture stands there.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Leg {
    from_us: f64,
    /// From here on the message is watched that brings the step.
    watched_us: f64,
    to_us: f64,
    /// Wall time until there, and from there on.
    ways_ms: [f64; 2],
    stands_ms: f64,
    /// How long its sentence stays after that, while time goes on.
    lingers_ms: f64,
    step: u64,
    is_narrated: bool,
    is_turn: bool,
    is_choice: bool,
}

impl Leg {
    fn at(&self, passed_ms: f64) -> f64 {
        let [before_ms, after_ms] = self.ways_ms;
        let part = |passed: f64, whole: f64| if whole > 0.0 { (passed / whole).clamp(0.0, 1.0) } else { 1.0 };
        if passed_ms < before_ms {
            self.from_us + (self.watched_us - self.from_us) * part(passed_ms, before_ms)
        } else {
            self.watched_us + (self.to_us - self.watched_us) * part(passed_ms - before_ms, after_ms)
        }
    }
}

/// The pace of a story. It remembers what it told.
#[derive(Debug, Default)]
pub(crate) struct Pacer {
    leg: Option<Leg>,
    passed_ms: f64,
    /// How long the sentence now told must still stay, and when it happened.
    lingers_ms: f64,
    told_us: f64,
    /// The subject of the last turning point told.
    told_about: String,
    is_choice: bool,
    /// Where the telling stands: after a jump everything is new.
    step: u64,
    /// Turning points told, by what they are about, and how often.
    told: Vec<(String, i32)>,
    /// The turning point that several nodes reach one after another, and those of them that wait to be told of.
    chorus: SummaryGroup,
    /// The subjects of the last steps, and of those on the way to the next sentence.
    recent: VecDeque<String>,
    coming: Vec<String>,
}

impl Pacer {
    /// Begins or goes on at a step.
    pub(crate) fn resume_at(&mut self, step: u64) {
        let last = self.leg.map_or(self.step, |leg| leg.step);
        if last > step {
            self.chorus.wait_again();
        }
        if !(self.step..=last).contains(&step) {
            *self = Self { step, ..Self::default() };
        }
        let passed = (step - self.step).min(self.coming.len() as u64);
        self.recent.extend(self.coming.drain(..passed as usize));
        self.step = step;
        self.leg = None;
    }

    /// Somebody did something: that is the sentence now told, and what is coming has changed.
    pub(crate) fn on_user_command(&mut self, step: u64) {
        self.step = step;
        self.leg = None;
        self.lingers_ms = PASSING_MS.0;
    }

    /// Where the picture is after some more wall time. `here` is the present step and the time shown, `end` the step at
    /// which the story ends, if that lies ahead. With `leaps` nothing moves between two sentences. `None` if nothing more
    /// happens.
    pub(crate) fn advance(
        &mut self,
        wall_ms: f64,
        here: (u64, f64),
        end: Option<u64>,
        leaps: bool,
        scout: &mut LookAhead,
    ) -> Option<Showing> {
        self.passed_ms += wall_ms;
        let mut here = here;
        loop {
            let leg = match self.leg {
                Some(leg) => leg,
                None => {
                    let leg = self.plan(here, end, leaps, scout)?;
                    self.leg = Some(leg);
                    self.passed_ms = self.passed_ms.min(wall_ms);
                    leg
                }
            };
            let way_ms = leg.ways_ms[0] + leg.ways_ms[1];
            if self.passed_ms < way_ms {
                return Some(Showing {
                    now_us: leg.at(self.passed_ms),
                    step: leg.step - 1,
                    is_narrated: false,
                });
            }
            self.arrive(leg);
            let place = Showing { now_us: leg.to_us, step: leg.step, is_narrated: leg.is_narrated };
            if self.passed_ms < way_ms + leg.stands_ms || end == Some(leg.step) {
                return Some(place);
            }
            self.passed_ms -= way_ms + leg.stands_ms;
            self.leg = None;
            here = (leg.step, leg.to_us);
            // Each sentence is seen, however long a frame took.
            if leg.is_narrated {
                return Some(place);
            }
        }
    }

    /// Remembers what was on the way, once.
    fn arrive(&mut self, leg: Leg) {
        self.step = leg.step;
        (self.lingers_ms, self.told_us, self.is_choice) = (leg.lingers_ms, leg.to_us, leg.is_choice);
        if let Some(about) = self.coming.last().filter(|_| leg.is_turn) {
            self.told_about.clone_from(about);
            match self.told.iter_mut().find(|(known, _)| known == about) {
                Some((_, times)) => *times += 1,
                None => self.told.push((about.clone(), 1)),
            }
            let over = self.told.len().saturating_sub(TOLD_MAX);
            self.told.drain(..over);
        }
        self.recent.extend(self.coming.drain(..));
        let over = self.recent.len().saturating_sub(RECENT_STEPS);
        self.recent.drain(..over);
    }

    /// The way to the next step worth a sentence.
    fn plan(
        &mut self,
        here: (u64, f64),
        end: Option<u64>,
        leaps: bool,
        scout: &mut LookAhead,
    ) -> Option<Leg> {
        let (from, from_us) = here;
        let mut found = None;
        self.coming.clear();
        for step in from + 1..=from + AHEAD_STEPS_MAX {
            let Some(thought) = scout.look(step) else { break };
            let thought = thought.clone();
            let waits = self.chorus.waits(&thought, step, end, scout);
            let interrupts = self.interrupts(&thought);
            let stays_ms = if interrupts || waits {
                0.0
            } else {
                self.stays_ms(&thought, scout.is_finale(&thought, step, end))
            };
            // A thought that is held back now may be told the next time.
            self.coming.push(if interrupts { String::new() } else { thought.about.clone() });
            found = Some((step, thought, stays_ms));
            if stays_ms > 0.0 || end == Some(step) {
                break;
            }
        }
        let (step, thought, stays_ms) = found?;
        let is_narrated = stays_ms > 0.0;
        let to_us = thought.at_us.max(from_us);
        let watched_us = clamp_or_low(thought.sent_us, from_us, to_us);
        let mut ways_ms = [(watched_us - from_us) / WATCHED_US, (to_us - watched_us) / WATCHED_US];
        if (is_narrated || end == Some(step)) && ways_ms[0] + ways_ms[1] > SILENCE_MS {
            ways_ms[1] = ways_ms[1].min(FLIGHT_MS);
            ways_ms[0] = ways_ms[0].min(SILENCE_MS - ways_ms[1]);
        }
        // The sentence before stays its time, however soon this step follows.
        let (way_ms, slowest_ms) = (ways_ms[0] + ways_ms[1], (to_us - from_us) / SLOWEST_US);
        let least_ms = self.lingers_ms.min(slowest_ms.max(STILL_MS));
        if way_ms == 0.0 {
            ways_ms[1] = least_ms;
        } else if way_ms < least_ms {
            ways_ms = ways_ms.map(|ms| ms * least_ms / way_ms);
        }
        if leaps {
            ways_ms = [0.0; 2];
        }
        if is_narrated {
            self.chorus.tell(&thought);
        }
        let StepSummary { is_turn, is_choice, .. } = thought;
        let stands_ms = if is_turn || leaps { stays_ms } else { 0.0 };
        let lingers_ms = if is_turn { 0.0 } else { stays_ms };
        Some(Leg {
            from_us,
            watched_us,
            to_us,
            ways_ms,
            stands_ms,
            lingers_ms,
            step,
            is_narrated,
            is_turn,
            is_choice,
        })
    }

    /// Nodes that did the same before the step now told, and were not told of.
    pub(crate) fn grouped_nodes(&self) -> Vec<String> {
        self.chorus.others()
    }

    /// Whether a coming step would cut short a sentence that says more, or comes in the same moment.
    fn interrupts(&self, thought: &StepSummary) -> bool {
        let since_us = thought.at_us - self.told_us;
        let is_less = self.is_choice && !thought.is_choice && since_us < self.lingers_ms * SLOW_US;
        self.lingers_ms > 0.0 && !thought.is_turn && (is_less || since_us < MOMENT_US)
    }

    /// How long the sentence of a coming step is to stay; 0 if it is not worth one. What was told before stays shorter, but for
    /// the finale.
    fn stays_ms(&self, thought: &StepSummary, is_finale: bool) -> f64 {
        let about = &thought.about;
        if thought.is_background && !thought.is_turn {
            return 0.0;
        }
        if thought.is_turn {
            let times = self.told.iter().find(|(known, _)| known == about).map_or(0, |(_, times)| *times);
            // The third of its kind in one burst says nothing new.
            let is_burst = self.told_about == *about && thought.at_us < self.told_us + BURST_US;
            if times >= 2 && is_burst && !self.chorus.is_waiting() {
                return 0.0;
            }
            return (thought.reading_ms() * AGAIN.powi(if is_finale { 0 } else { times })).max(AGAIN_MS_MIN);
        }
        if self.recent.contains(about) || self.coming.contains(about) {
            return 0.0;
        }
        (thought.reading_ms() * PASSING).clamp(PASSING_MS.0, PASSING_MS.1)
    }
}

#[cfg(test)]
mod tests;
