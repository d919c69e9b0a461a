//! Confines a condition to the runs whose faults respect the system's assumptions.
//!
//! The condition itself carries this limit, so random runs, the model checker's replays and shortening all obey it.

use super::action::{Action, MessageEvent};
use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::order::Timing;
use super::{Condition, Predicate};
use crate::run::any_world::AssumptionSpec;
use crate::run::session::Session;
use crate::view::{AssumptionView, MarkKind, PropertyView};

/// The assumptions that a run must not violate.
#[derive(Debug, Clone)]
pub(super) enum Kept {
    /// The assumptions that make up the system's fault model, without those that are only the condition of a guarantee.
    FaultModel,
    /// Only the assumptions of the property that fails. Used when the condition asks for a failure of one of the listed properties.
    OfFailed {
        ids: Vec<&'static str>,
        /// Whether assumptions outside the fault model count too. They do for `is broken`, but not for `has failed`.
        needs_guarantee: bool,
    },
}

impl Kept {
    /// Returns whether the run counts as a match: no fault since step `since` has violated the required assumptions.
    /// Call this when the condition is true.
    pub(super) fn admits(&self, session: &Session, since: u64) -> bool {
        let violated = self.violated(session, since);
        violated.is_empty()
            || matches!(self, Self::OfFailed { ids, .. }
                if ids.iter().any(|id| !depends_on(id, &violated) && session.failure_step(id).is_some()))
    }

    /// Returns whether faults since step `since` have violated the assumptions, so that [`Kept::admits`] is false however the run continues.
    pub(super) fn rules_out(&self, session: &Session, since: u64) -> bool {
        let violated = self.violated(session, since);
        match self {
            Self::FaultModel => !violated.is_empty(),
            Self::OfFailed { ids, .. } => ids.iter().all(|id| depends_on(id, &violated)),
        }
    }

    /// Returns the included assumptions that faults since step `since` have violated.
    fn violated(&self, session: &Session, since: u64) -> Vec<AssumptionSpec> {
        let mut violated = session.assumptions_violated_by_faults(since);
        violated.retain(|own| self.includes(own));
        violated
    }

    /// Returns whether a violation of `assumption` can exclude a run.
    fn includes(&self, assumption: &AssumptionSpec) -> bool {
        assumption.is_of_fault_model || matches!(self, Self::OfFailed { needs_guarantee: true, .. })
    }
}

/// Returns whether the property `id` depends on one of `assumptions`.
fn depends_on(id: &str, assumptions: &[AssumptionSpec]) -> bool {
    assumptions.iter().any(|own| own.properties.contains(&id))
}

impl Predicate {
    /// Restricts the condition to runs in which no fault violates the system's relevant assumptions.
    /// A condition that itself asks for a fault, such as `n1 crashes`, is not restricted.
    #[doc(hidden)]
    #[must_use]
    pub fn within_assumptions(mut self, session: &Session) -> Self {
        self.kept = if self.is_failure() {
            let ids = self.relevant_properties(session).iter().map(|own| own.id).collect();
            let needs_guarantee = self.condition().contains(&|part| {
                matches!(
                    part,
                    Condition::Atom(
                        Atom::Failure { is_guaranteed: true, .. } | Atom::Event(MarkKind::Violation)
                    )
                )
            });
            Some(Kept::OfFailed { ids, needs_guarantee })
        } else {
            (!self.condition().asks_for_fault(true)).then_some(Kept::FaultModel)
        };
        self
    }

    /// If `keeps` is set, restricts the condition to runs without a [reordering](Session::first_reordering) of ordered links.
    #[doc(hidden)]
    #[must_use]
    pub fn keeping_link_order(mut self, keeps: bool) -> Self {
        self.keeps_link_order = keeps;
        self
    }

    /// Returns descriptions of the assumptions that still hold in `session`, and that must keep holding for the condition to count.
    #[doc(hidden)]
    pub fn kept_assumptions(&self, session: &Session) -> Vec<&'static str> {
        let properties = self.relevant_properties(session);
        let is_intact = |id: &str| {
            properties
                .iter()
                .flat_map(|own| &own.assumptions)
                .any(|own| own.id == id && own.violation.is_none())
        };
        let keeps_order =
            self.kept.is_some() && self.keeps_link_order && session.has_ordered_links(session.present());
        let all = session.any_world().assumptions().into_iter();
        all.filter(|own| self.kept.as_ref().is_some_and(|kept| kept.includes(own)))
            .filter(|own| own.is_needed && !own.is_of_settings && is_intact(own.id))
            .map(|own| own.text)
            .chain(keeps_order.then_some(Session::LINK_ORDER))
            .collect()
    }

    /// Returns whether the condition keeps to the fault model, and that model allows faults which void one of the system's guarantees.
    #[doc(hidden)]
    pub fn may_void_guarantee(&self, session: &Session) -> bool {
        let all = session.any_world().assumptions();
        self.kept.as_ref().is_some_and(|kept| all.iter().any(|own| own.is_needed && !kept.includes(own)))
    }

    /// Returns the earliest violated assumption that is relevant to this condition, ignoring violations caused by parameters or settings.
    /// A condition that is [restricted](Self::within_assumptions) also ignores the assumptions that it does not keep to.
    #[doc(hidden)]
    pub fn violated_assumption(&self, session: &Session) -> Option<AssumptionView> {
        let mut properties = self.relevant_properties(session);
        if self.is_failure() {
            properties.retain(|own| own.failure.is_some());
            if properties.iter().any(|own| own.violated_assumption().is_none()) {
                return None;
            }
        }
        let mut specs = session.any_world().assumptions();
        specs
            .retain(|spec| !spec.is_of_settings && self.kept.as_ref().is_none_or(|kept| kept.includes(spec)));
        let step = |own: &AssumptionView| own.violation.as_ref().map_or(0, |violation| violation.step);
        (properties.into_iter().flat_map(|own| own.assumptions))
            .filter(|own| step(own) > 0 && specs.iter().any(|spec| spec.id == own.id))
            .min_by_key(step)
    }

    /// Returns the named properties if the condition only asks for their failure; otherwise returns all properties.
    fn relevant_properties(&self, session: &Session) -> Vec<PropertyView> {
        let mut properties = session.findings().properties;
        let (_, named) = self.named_findings();
        if self.is_failure() && !named.contains(&None) {
            properties.retain(|own| named.contains(&Some(own.id)));
        }
        properties
    }
}

impl Condition {
    /// Returns whether the condition explicitly asks for a fault, as `n1 crashes` does. `is_wanted` is false inside a negation.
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
