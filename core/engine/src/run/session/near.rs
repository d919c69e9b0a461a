//! Checkpoints just behind the current step, so that a step back costs the same after millions of steps as after ten.
//!
//! A branch's checkpoints grow further apart as it gets longer. These follow the current step instead.

use super::branch::{Checkpoint, checkpoint_of};
use crate::run::any_world::AnyWorld;

/// Maximum number of nearby checkpoints.
const NEAR_MAX: usize = 4;
/// Minimum distance between two nearby checkpoints, in steps.
pub(super) const NEAR_STEPS: u64 = 2_048;
/// The distance is at least one step per this many bytes of state, so that a large world is copied less often.
const BYTES_FOR_A_STEP: usize = 1_024;

/// The nearby checkpoints, in the order in which they were taken.
#[derive(Default)]
pub(super) struct Near {
    kept: Vec<Checkpoint>,
    distance: u64,
}

impl Near {
    /// Takes a checkpoint if one is due.
    pub(super) fn checkpoint(&mut self, world: &dyn AnyWorld) {
        let step = world.step();
        if !step.is_multiple_of(NEAR_STEPS)
            || self.kept.iter().any(|kept| kept.step().abs_diff(step) < self.distance)
        {
            return;
        }
        let snapshot = checkpoint_of(world);
        self.distance = NEAR_STEPS.max((snapshot.bytes() / BYTES_FOR_A_STEP) as u64);
        if self.kept.len() >= NEAR_MAX {
            self.kept.remove(0);
        }
        self.kept.push(snapshot);
    }

    /// Returns the last checkpoint for which the monotonic predicate `passed` is false.
    pub(super) fn before_when(&self, passed: &dyn Fn(&dyn AnyWorld) -> bool) -> Option<&Checkpoint> {
        self.kept.iter().filter(|kept| !passed(&***kept)).max_by_key(|kept| kept.step())
    }

    /// Discards the checkpoints after `step`, where another branch diverges.
    pub(super) fn cut_after(&mut self, step: u64) {
        self.kept.retain(|kept| kept.step() <= step);
    }

    /// Returns the approximate size of the checkpoints, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.kept.iter().map(|kept| kept.bytes()).sum()
    }
}
