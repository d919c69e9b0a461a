//! The past of a run, for the panels that stand with its stage.

use crate::time::Time;
use crate::trace::{Mark, Milestone};
use crate::view::{Curve, CutLink};

/// Changes of a level that its curve shows: the last ones.
const CHANGES_MAX: usize = 150;

/// A run up to its present step.
#[derive(Debug, Clone, Copy)]
pub struct SoFar<'a> {
    /// Its marks; of a very long run some are left out.
    pub marks: &'a [Mark],
    /// The present time.
    pub now: Time,
    /// Messages sent, by kind.
    pub sent: &'a [u32],
    /// Proposals, decisions, and how much messages carried.
    pub milestones: &'a [Milestone],
    /// The links that are cut now.
    pub cuts: &'a [CutLink],
    pub(crate) levels: &'a [Level],
}

/// A change of [`Protocol::level`](super::Protocol::level).
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Level {
    pub(crate) step: u64,
    pub(crate) at: Time,
    pub(crate) value: u64,
}

impl SoFar<'_> {
    /// The last changes of [`Protocol::level`](super::Protocol::level) as stairs that end now, over an axis of time. Far back in a very
    /// long run it has no points.
    pub fn curve(&self, label: &str) -> Curve {
        let shown = &self.levels[self.levels.len().saturating_sub(CHANGES_MAX)..];
        let ends = shown.iter().skip(1).map(|next| next.at).chain([self.now]);
        let mut points = vec![];
        for (level, end) in shown.iter().zip(ends) {
            points.extend([level.at, end].map(|at| (at.us() as i64 * 1_000, level.value as i64 * 1_000)));
        }
        Curve { label: label.into(), is_theory: false, points }
    }
}
