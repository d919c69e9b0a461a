//! Tests a condition on everything that the model checker reaches.
//!
//! The checker's states are not runs, and a condition reads a run. So each transition is replayed on a session.

use super::{FaultKind, FindQuery, NoProof};
use crate::explore::{Bounds, Ending, Move, MoveKind};
use crate::protocol::Meta;
use crate::protocol::OperationKind;
use crate::recipe::Recipe;
use crate::registry::Entry;
use crate::registry::OpenError;
use crate::script::Predicate;
use crate::session::Session;
use playground_engine::internal::Dependence;
use playground_engine::internal::{Enumeration, Wanted};

/// The result of [`Exhaustive::advance`].
pub(super) enum Step {
    Continues,
    /// The condition holds at the session's current step.
    Reached,
    /// The search has ended. Holds the reason if that is no proof.
    Ended(Option<NoProof>),
}

pub(super) struct Exhaustive {
    enumeration: Box<dyn Enumeration>,
    dependence: Dependence,
    /// The step at which the search begins.
    from: u64,
    faults_max: usize,
    has_skipped_paths: bool,
    /// Whether the model checker covers every fault and operation that the query allows.
    is_modelled: bool,
}

impl Exhaustive {
    pub(super) fn new(
        entry: &Entry,
        start: &Recipe,
        query: &FindQuery,
        predicate: &Predicate,
    ) -> Result<Self, OpenError> {
        let dependence = predicate.dependence();
        let wanted = match dependence {
            Dependence::Nodes | Dependence::Network => Wanted::ToNewStates,
            Dependence::Violation => Wanted::ToViolations,
            Dependence::Event | Dependence::Faults | Dependence::History => Wanted::All,
        };
        // To the nodes, a lost message is one that is delayed for ever.
        let drops = if matches!(dependence, Dependence::Network | Dependence::History) {
            query.budget_of(FaultKind::Drop)
        } else {
            0
        };
        let bounds = Bounds {
            states_max: query.states,
            drops: Some(drops),
            duplicates: query.budget_of(FaultKind::Copy),
            crashes: query.budget_of(FaultKind::Crash),
            commands: query.operations,
            timers: Some(query.timers),
            ..Bounds::default()
        };
        let enumeration = entry.enumerate(start, bounds, wanted)?;
        Ok(Self {
            enumeration,
            dependence,
            from: start.length,
            faults_max: query.faults.into(),
            has_skipped_paths: false,
            is_modelled: is_modelled(entry.meta, query, dependence),
        })
    }

    pub(super) fn states(&self) -> u64 {
        self.enumeration.progress().distinct
    }

    /// Expands one state. `session` must hold the start of the search.
    pub(super) fn advance(&mut self, session: &mut dyn Session, predicate: &Predicate) -> Step {
        let Some(transitions) = self.enumeration.expand_next() else {
            return self
                .enumeration
                .progress()
                .ended
                .map_or(Step::Continues, |ending| Step::Ended(self.gap(ending)));
        };
        // Crashes, drops and duplicates have a budget each in the model checker, but share the query's.
        let is_fault = |own: &&Move| {
            matches!(
                own.kind,
                MoveKind::Crash(_) | MoveKind::Drop { .. } | MoveKind::Deliver { kept: true, .. }
            )
        };
        let faults = transitions.path.iter().filter(is_fault).count();
        session.timeline_mut().rewind(self.from);
        if session.timeline_mut().follow_without_time(&transitions.path).is_err() {
            self.has_skipped_paths = true;
            return Step::Continues;
        }
        let parent = session.present();
        for last in
            transitions.moves.iter().filter(|own| faults + usize::from(is_fault(own)) <= self.faults_max)
        {
            if session.present() > parent {
                session.timeline_mut().rewind(parent);
            }
            let is_possible = session.timeline_mut().follow_without_time(std::slice::from_ref(last)).is_ok();
            if is_possible && predicate.holds(session, self.from) {
                return Step::Reached;
            }
            // The model checker does not go on after a violation, also that of another property.
            self.has_skipped_paths |= !is_possible || self.dependence == Dependence::Violation;
        }
        Step::Continues
    }

    fn gap(&self, ending: Ending) -> Option<NoProof> {
        let omissions = self.enumeration.omissions();
        match () {
            () if ending != Ending::Complete => Some(NoProof::States),
            () if self.enumeration.progress().transitions == 0 => Some(NoProof::NoEvents),
            () if self.dependence == Dependence::History => Some(NoProof::History),
            () if omissions.clocks => Some(NoProof::Clocks),
            () if !self.is_modelled => Some(NoProof::Unmodelled),
            () if self.has_skipped_paths => Some(NoProof::SkippedPaths),
            () if omissions.choices => Some(NoProof::SkippedChoices),
            () if omissions.operations || omissions.disks => Some(NoProof::Unmodelled),
            () => None,
        }
    }
}

/// Returns whether the model checker covers what a query allows.
///
/// To the nodes, a cut, a pause or a delay is messages that come late or never. For a protocol that reads no clock, a wrong clock
/// is timers that fire in another order.
fn is_modelled(meta: &Meta, query: &FindQuery, dependence: Dependence) -> bool {
    let may_lie = !meta.behaviours.is_empty() && query.budget_of(FaultKind::Byzantine) > 0;
    let only_steers =
        !meta.operations.is_empty() && meta.operations.iter().all(|spec| spec.kind == OperationKind::Steer);
    let sees_faults = match dependence {
        Dependence::Faults => true,
        // One cut can lose more messages than the budget of drops.
        Dependence::Network => query.budget_of(FaultKind::Cut) > 0,
        _ => false,
    };
    !(may_lie || sees_faults || only_steers && query.operations > 0)
}
