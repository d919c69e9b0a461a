//! What a random run looks for.

use crate::search::broken::first_broken;
use playground_engine::script::Evaluator;
use playground_engine::session::Session;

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
    /// Advances `session` by one step and updates the condition's evaluator, if any. Returns `false` if no event is pending.
    pub(super) fn step(&mut self, session: &mut Session) -> bool {
        match self {
            Self::Condition(evaluator) => evaluator.step(session),
            Self::Failure | Self::Counterexample { .. } => session.step(),
        }
    }

    /// Updates the goal's state after `session` was advanced other than by [`Goal::step`]. Returns whether the goal is reached.
    pub(super) fn observe(&mut self, session: &Session) -> bool {
        if let Self::Condition(evaluator) = self {
            evaluator.observe(session);
        }
        self.is_reached(session)
    }

    pub(super) fn is_reached(&self, session: &Session) -> bool {
        match self {
            Self::Condition(evaluator) => evaluator.holds(),
            Self::Failure => session.has_failed(),
            Self::Counterexample { since } => session.has_failed() && first_broken(session, *since).is_some(),
        }
    }

    /// Returns whether no continuation of the run can reach the goal.
    pub(super) fn is_out_of_reach(&self, session: &Session) -> bool {
        matches!(self, Self::Condition(evaluator) if evaluator.is_out_of_reach(session))
    }

    /// Returns whether a `for` duration in the condition is running, so that the goal may be reached just by waiting.
    pub(super) fn is_timing(&self, session: &Session) -> bool {
        matches!(self, Self::Condition(evaluator) if evaluator.is_timing(session))
    }
}
