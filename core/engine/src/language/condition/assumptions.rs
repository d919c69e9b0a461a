//! Confines a condition to the runs whose faults respect the system's assumptions.
//!
//! The condition itself carries this limit, so random runs, the model checker's replays and shortening all obey it.

use super::action::{Action, MessageEvent};
use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::order::Timing;
use super::{Condition, Predicate};
use crate::run::session::Session;
use crate::run::timeline::Timeline;
use crate::view::{AssumptionView, MarkKind, PropertyView};

/// The assumptions that a run must not violate.
#[derive(Debug, Clone)]
pub(super) enum Kept {
    /// The assumptions of all properties, since nothing declares which assumptions a situation or an anomaly depends on.
    All,
    /// The condition is that one of these properties fails. Only the assumptions of the failed property count.
    OfFailed(Vec<&'static str>),
}

impl Kept {
    /// Returns whether a run in which the condition holds has respected the assumptions since step `since`.
    pub(super) fn admits(&self, timeline: &Timeline, since: u64) -> bool {
        let lost = timeline.guarantees_lost_to_faults(since);
        lost.is_empty()
            || matches!(self, Self::OfFailed(ids)
                if ids.iter().any(|id| !lost.contains(id) && timeline.failure_step(id).is_some()))
    }

    /// Returns whether faults since step `since` have violated the assumptions, so that [`Kept::admits`] accepts no continuation.
    pub(super) fn rules_out(&self, timeline: &Timeline, since: u64) -> bool {
        let lost = timeline.guarantees_lost_to_faults(since);
        match self {
            Self::All => !lost.is_empty(),
            Self::OfFailed(ids) => ids.iter().all(|id| lost.contains(id)),
        }
    }
}

impl Predicate {
    /// Returns a condition that holds only if no fault has violated an assumption that it depends on. A condition that asks for a
    /// fault, such as `n1 crashes`, is returned unchanged.
    #[doc(hidden)]
    #[must_use]
    pub fn within_assumptions(mut self, session: &dyn Session) -> Self {
        self.kept = if self.is_failure() {
            Some(Kept::OfFailed(self.relevant_properties(session).iter().map(|own| own.id).collect()))
        } else {
            (!self.condition().asks_for_fault(true)).then_some(Kept::All)
        };
        self
    }

    /// Returns the texts of the assumptions that a continuation of the session's run must not violate for the condition to hold.
    #[doc(hidden)]
    pub fn kept_assumptions(&self, session: &dyn Session) -> Vec<&'static str> {
        let properties = self.relevant_properties(session);
        let is_intact = |id: &str| {
            properties
                .iter()
                .flat_map(|own| &own.assumptions)
                .any(|own| own.id == id && own.violation.is_none())
        };
        let all = session.timeline().any_world().assumptions().into_iter();
        all.filter(|own| self.kept.is_some() && own.is_needed && !own.is_of_settings && is_intact(own.id))
            .map(|own| own.text)
            .collect()
    }

    /// Returns the first assumption that a run has violated on its way to the condition. Parameters and settings do not count.
    #[doc(hidden)]
    pub fn violated_assumption(&self, session: &dyn Session) -> Option<AssumptionView> {
        let mut properties = self.relevant_properties(session);
        if self.is_failure() {
            properties.retain(|own| own.failure.is_some());
            if properties.iter().any(|own| own.violated_assumption().is_none()) {
                return None;
            }
        }
        let specs = session.timeline().any_world().assumptions();
        let step = |own: &AssumptionView| own.violation.as_ref().map_or(0, |violation| violation.step);
        (properties.into_iter().flat_map(|own| own.assumptions))
            .filter(|own| step(own) > 0 && specs.iter().any(|spec| spec.id == own.id && !spec.is_of_settings))
            .min_by_key(step)
    }

    /// Returns the properties whose failure is the whole condition, or else all properties.
    fn relevant_properties(&self, session: &dyn Session) -> Vec<PropertyView> {
        let mut properties = session.findings().properties;
        let (_, named) = self.named_findings();
        if self.is_failure() && !named.contains(&None) {
            properties.retain(|own| named.contains(&Some(own.id)));
        }
        properties
    }
}

impl Condition {
    /// Returns whether the condition's own words ask for a fault. `is_wanted` is false under a negation.
    fn asks_for_fault(&self, is_wanted: bool) -> bool {
        match self {
            Self::Atom(Atom::Partition | Atom::Clocks(_) | Atom::Event(MarkKind::Fault | MarkKind::Lost)) => {
                is_wanted
            }
            Self::Atom(Atom::State { is, states, .. }) => *is == is_wanted && states.has_fault(),
            Self::Change(Change { kind: ChangeKind::Enters(states), .. }) => is_wanted && states.has_fault(),
            Self::Change(Change { kind: ChangeKind::Does(Action::Message { event, .. }), .. }) => {
                is_wanted && *event == MessageEvent::Lost
            }
            Self::Not(inner) => inner.asks_for_fault(!is_wanted),
            Self::Guarded(own) if own.timing == Timing::Before => own.parts[0].asks_for_fault(is_wanted),
            _ => self.parts().iter().any(|part| part.asks_for_fault(is_wanted)),
        }
    }
}
