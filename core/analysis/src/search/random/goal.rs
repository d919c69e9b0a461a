//! What a random run looks for.

use crate::search::broken::first_broken;
use playground_engine::script::Evaluator;
use playground_engine::session::Session;
use playground_engine::timeline::Timeline;

/// What a random run is searching for. The run stops as soon as its goal is reached.
#[derive(Clone)]
pub(crate) enum Goal {
    /// This condition holds.
    Condition(Box<Evaluator>),
    /// Any property has failed.
    Failure,
    /// A property has failed after step `since`, and the search has violated none of the property's assumptions.
    Counterexample { since: u64 },
}

impl Goal {
    /// Advances `timeline` by one step and updates the condition's evaluator, if any. Returns `false` if no event is pending.
    pub(super) fn step(&mut self, timeline: &mut Timeline) -> bool {
        match self {
            Self::Condition(evaluator) => evaluator.step(timeline),
            Self::Failure | Self::Counterexample { .. } => timeline.step(),
        }
    }

    /// Updates the goal's state after `timeline` was advanced other than by [`Goal::step`]. Returns whether the goal is reached.
    pub(super) fn observe(&mut self, timeline: &Timeline) -> bool {
        if let Self::Condition(evaluator) = self {
            evaluator.observe(timeline);
        }
        self.is_reached(timeline)
    }

    pub(super) fn is_reached(&self, timeline: &Timeline) -> bool {
        match self {
            Self::Condition(evaluator) => evaluator.holds(),
            Self::Failure => timeline.has_failed(),
            Self::Counterexample { since } => {
                timeline.has_failed() && first_broken(timeline, *since).is_some()
            }
        }
    }

    /// Returns whether no continuation of the run can reach the goal.
    pub(super) fn is_out_of_reach(&self, timeline: &Timeline) -> bool {
        matches!(self, Self::Condition(evaluator) if evaluator.is_out_of_reach(timeline))
    }

    /// Returns whether a `for` duration in the condition is running, so that the goal may be reached just by waiting.
    pub(super) fn is_timing(&self, timeline: &Timeline) -> bool {
        matches!(self, Self::Condition(evaluator) if evaluator.is_timing(timeline))
    }
}
