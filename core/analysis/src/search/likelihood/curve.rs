//! The share of bad continuations at each step that was sampled.

use serde::{Deserialize, Serialize};

/// The quantile of the normal distribution for a two-sided confidence of 95 %.
const Z: f64 = 1.959_964;

/// The continuations from one step. Their seeds are 1 to `samples`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Point {
    /// The step.
    pub step: u64,
    /// The number of continuations.
    pub samples: u32,
    /// Number of random continuations from this step in which the bad outcome occurred.
    pub bad: u32,
    /// Number of continuations that hit the step limit before their outcome was known. They are not counted in `bad`.
    pub undecided: u32,
    /// The least seed whose continuation has the outcome.
    pub bad_seed: Option<u64>,
    /// The smallest seed with which the run, continued from this step, ends without the bad outcome.
    pub good_seed: Option<u64>,
    /// Whether the run itself has the outcome at this step. Then every continuation has it, and none is played.
    #[serde(default)]
    pub is_exact: bool,
}

impl Point {
    /// Returns the share of bad continuations, from 0 to 1.
    pub fn share(&self) -> f64 {
        f64::from(self.bad) / f64::from(self.samples.max(1))
    }

    /// Returns the approximate 95 % confidence interval for the probability of the bad outcome.
    /// For an [exact](Point::is_exact) point, both bounds equal `self.share()`.
    pub fn interval(&self) -> (f64, f64) {
        if self.is_exact { (self.share(), self.share()) } else { self.score_interval() }
    }

    /// Returns Wilson's score interval (1927) of the counts, which also holds near 0 and 1.
    pub(super) fn score_interval(&self) -> (f64, f64) {
        let (count, share) = (f64::from(self.samples.max(1)), self.share());
        let spread = Z * Z / count;
        let half_width = Z * libm::sqrt((share * (1.0 - share) + spread / 4.0) / count);
        let bound = |sign: f64| (share + spread / 2.0 + sign * half_width) / (1.0 + spread);
        (
            if self.bad == 0 { 0.0 } else { bound(-1.0) },
            if self.bad == self.samples { 1.0 } else { bound(1.0) },
        )
    }

    /// Adds the continuations of another point at the same step.
    pub(super) fn merge(&mut self, other: &Self) {
        let least = |one: Option<u64>, other: Option<u64>| one.into_iter().chain(other).min();
        self.samples += other.samples;
        self.bad += other.bad;
        self.undecided += other.undecided;
        self.bad_seed = least(self.bad_seed, other.bad_seed);
        self.good_seed = least(self.good_seed, other.good_seed);
    }
}

/// A clear rise of a curve: the confidence intervals of its two points do not overlap.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Jump {
    /// The point before the rise.
    pub before: Point,
    /// The sampled point just after the bad outcome's probability rises. If it is one step after `before`, that step caused the rise.
    pub after: Point,
}

impl Jump {
    /// Returns the starting step and seed of a continuation in which the bad outcome occurs.
    /// Prefers one that starts at `before`, because it then differs from [`Jump::good`] only in its seed.
    pub fn bad(&self) -> Option<(u64, u64)> {
        [self.before, self.after].iter().find_map(|point| Some((point.step, point.bad_seed?)))
    }

    /// Returns the step and the seed of a continuation from before the rise that ends without the outcome.
    pub fn good(&self) -> Option<(u64, u64)> {
        Some((self.before.step, self.before.good_seed?))
    }
}

/// The likelihood of a run's outcome over its steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Curve {
    /// The points, by step.
    pub points: Vec<Point>,
    /// The fewest steps over which the curve clearly makes at least half of its whole rise.
    pub jump: Option<Jump>,
}

impl Curve {
    pub(super) fn of(points: Vec<Point>) -> Self {
        let rise = |jump: &Jump| jump.after.share() - jump.before.share();
        let pairs =
            (1..points.len()).flat_map(|last| points[..last].iter().zip(std::iter::repeat(&points[last])));
        let pairs = pairs.map(|(&before, &after)| Jump { before, after });
        let clear: Vec<Jump> =
            pairs.filter(|jump| jump.after.interval().0 > jump.before.interval().1).collect();
        let whole_rise = clear.iter().map(rise).fold(0.0, f64::max);
        let steps = |jump: &Jump| jump.after.step - jump.before.step;
        let large = clear.into_iter().filter(|jump| 2.0 * rise(jump) >= whole_rise);
        let jump =
            large.min_by(|one, other| steps(one).cmp(&steps(other)).then(rise(other).total_cmp(&rise(one))));
        Self { points, jump }
    }

    /// Returns the number of continuations.
    pub fn samples(&self) -> u32 {
        self.points.iter().map(|point| point.samples).sum()
    }
}
