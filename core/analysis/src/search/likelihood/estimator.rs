//! Decides where to sample: evenly at first, then more densely where the curve changes.

use super::curve::{Curve, Point};
use super::sampler::{Batch, Sampler, Tally};
use crate::search::error::{SearchError, at_most};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Maximum number of continuations for one curve.
pub const SAMPLES_MAX: u32 = 1_000_000;

/// The first round divides the run into this many equal parts.
const PARTS: u64 = 12;
/// Maximum number of steps sampled initially because they follow a command, in addition to the evenly spaced steps.
const ACTION_POINTS_MAX: usize = 8;
/// Each new point on the curve is normally allocated `1 / POINT_SHARE` of the total number of samples.
const POINT_SHARE: u32 = 80;
/// The least number of continuations for a new point, if the budget allows.
const POINT_SAMPLES_MIN: u32 = 10;
/// A later round splits this many gaps.
const SPLITS_MAX: usize = 3;
/// The interval between two sampled steps is subdivided if their estimated probabilities differ by more than this.
const CHANGE_MIN: f64 = 0.2;
/// Maximum size of a batch, which keeps the time between two results short.
const BATCH_SAMPLES_MAX: u32 = 25;

/// Plans the continuations of one curve, and adds up their results.
pub struct Estimator {
    points: BTreeMap<u64, Point>,
    /// The batches of this round that have not been handed out.
    waiting: VecDeque<Batch>,
    /// The number of continuations that have been handed out and not been added.
    pending: u32,
    /// The number of continuations not yet planned.
    left: u32,
    point_samples: u32,
}

impl Estimator {
    /// Creates an estimator that may spend a total of `samples` random continuations on the likelihood curve.
    ///
    /// # Errors
    /// `samples` exceeds [`SAMPLES_MAX`].
    pub fn new(sampler: &Sampler, samples: u32) -> Result<Self, SearchError> {
        at_most(samples.into(), SAMPLES_MAX.into(), "continuations")?;
        let last = sampler.experiment().step;
        let actions: Vec<u64> = sampler.action_steps().filter(|step| *step < last).collect();
        let some_actions = actions.iter().copied().step_by(actions.len().div_ceil(ACTION_POINTS_MAX).max(1));
        let steps: BTreeSet<u64> = (0..=PARTS).map(|part| last * part / PARTS).chain(some_actions).collect();
        let point_samples =
            (samples / POINT_SHARE).max(POINT_SAMPLES_MIN).min(samples / steps.len() as u32).max(1);
        let mut estimator = Self {
            points: BTreeMap::new(),
            waiting: VecDeque::new(),
            pending: 0,
            left: samples,
            point_samples,
        };
        steps.into_iter().for_each(|step| estimator.plan(step, point_samples));
        Ok(estimator)
    }

    /// Returns a batch to play. Returns `None` while the round waits for [`Estimator::add`], and when the curve is done.
    pub fn next_batch(&mut self) -> Option<Batch> {
        if self.waiting.is_empty() && self.pending == 0 {
            self.plan_round();
        }
        let batch = self.waiting.pop_front()?;
        self.pending += batch.samples;
        Some(batch)
    }

    /// Adds the results of a batch, or of a part of one. The order does not matter.
    pub fn add(&mut self, Tally(point): Tally) {
        self.pending = self.pending.saturating_sub(point.samples);
        self.points.entry(point.step).and_modify(|own| own.merge(&point)).or_insert(point);
    }

    /// Returns whether every continuation has been added.
    pub fn is_done(&self) -> bool {
        self.left == 0 && self.pending == 0 && self.waiting.is_empty()
    }

    /// Returns the curve so far.
    pub fn curve(&self) -> Curve {
        Curve::of(self.points.values().copied().collect())
    }

    /// Plans more continuations from a step, at most once in a round.
    fn plan(&mut self, step: u64, samples: u32) {
        let samples = samples.min(self.left);
        self.left -= samples;
        let done = self.points.get(&step).map_or(0, |point| point.samples);
        for first in (0..samples).step_by(BATCH_SAMPLES_MAX as usize) {
            let samples = BATCH_SAMPLES_MAX.min(samples - first);
            self.waiting.push_back(Batch { step, first_seed: u64::from(done + first) + 1, samples });
        }
    }

    /// Splits the gaps with the greatest change. If none is left, narrows the widest intervals and those at the jump.
    fn plan_round(&mut self) {
        let Curve { mut points, jump } = self.curve();
        let change = |pair: &[Point]| (pair[1].share() - pair[0].share()).abs();
        let mut gaps: Vec<_> = points
            .windows(2)
            .filter(|pair| pair[1].step > pair[0].step + 1 && change(pair) > CHANGE_MIN)
            .collect();
        gaps.sort_by(|one, other| change(other).total_cmp(&change(one)));
        let mut steps: BTreeSet<u64> =
            gaps.iter().take(SPLITS_MAX).map(|pair| pair[0].step.midpoint(pair[1].step)).collect();
        if steps.is_empty() {
            let width = |point: &Point| point.score_interval().1 - point.score_interval().0;
            points.sort_by(|one, other| width(other).total_cmp(&width(one)));
            steps.extend(points.iter().take(2 * SPLITS_MAX).map(|point| point.step));
            steps.extend(jump.iter().flat_map(|jump| [jump.before.step, jump.after.step]));
        }
        steps.into_iter().for_each(|step| self.plan(step, self.point_samples));
    }
}
