//! Tests a condition on everything that the model checker reaches.
//!
//! A condition on the nodes alone is tested on the checker's states. Any other condition reads a run, so each transition is replayed.

use super::{FaultKind, FindOptions, FindQuery, NoProof};
use playground_engine::action::Command;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::explore::{Bounds, Ending, Move, NetworkKind};
use playground_engine::internal::{Dependence, Enumeration, ExtraOperations, Question, Transitions, Wanted};
use playground_engine::recipe::Recipe;
use playground_engine::script::{Evaluator, Predicate};
use playground_engine::session::Session;
use playground_engine::view::{Lens, Status};

/// Maximum number of states that one call to `Exhaustive::advance` expands.
const SLICE_STATES: u32 = 64;

/// The result of [`Exhaustive::advance`].
pub(super) enum Step {
    Continues,
    /// The condition holds at the last step of this run.
    Reached(Box<Recipe>),
    /// The search has ended in a proof, or for this reason without one.
    Ended(Result<(), NoProof>),
}

pub(super) struct Exhaustive {
    enumeration: Box<dyn Enumeration>,
    /// The run up to the checker's first state, and that state's step.
    session: Session,
    from: u64,
    /// Evaluator of the search condition, positioned at the step from which model checking starts.
    evaluator: Evaluator,
    /// Whether every transition that is listed is expected to reach the condition.
    is_selective: bool,
    has_skipped_paths: bool,
    /// Whether each link delivers all its messages in order.
    pub(super) keeps_order: bool,
    /// Why even a complete search is no proof of this question, if that is known beforehand.
    gap: Option<NoProof>,
}

impl Exhaustive {
    pub(super) fn new(
        entry: &Entry,
        start: &Recipe,
        (query, options): (&FindQuery, &FindOptions),
        predicate: &Predicate,
    ) -> Result<Self, OpenError> {
        let mut session = entry.open(start)?;
        let frame = session.frame(&Lens::BARE);
        // Repairs are free, and to the nodes a cut or a pause is only messages that come late or never.
        let paused = frame
            .nodes
            .iter()
            .filter(|node| node.status == Status::Paused)
            .map(|node| Command::Resume(node.id));
        let mut repairs = paused.chain((!frame.cuts.is_empty()).then_some(Command::HealAll));
        // The model checker reports a fault that is left.
        let _ = repairs.try_for_each(|repair| session.command(repair));
        let (dependence, evaluator) = (predicate.dependence(), predicate.evaluator(&session, start.length));
        let wanted = match dependence {
            _ if predicate.is_failure() => Wanted::ToViolations,
            Dependence::Nodes | Dependence::FreeText => Wanted::ToStatesWhere(Box::new(evaluator.clone())),
            _ => Wanted::All,
        };
        let is_selective = !matches!(wanted, Wanted::All);
        // Only a fault reorders a FIFO link, or loses a message on it. So far, all links are alike.
        let keeps_order = query.faults == 0
            && start.commands.iter().all(|(_, own)| match own {
                // A message in flight may have been sent before the links were set to keep order.
                Command::Link { from: None, to: None, profile } => {
                    frame.flights.is_empty()
                        && profile.fifo
                        && profile.loss_permille == 0
                        && profile.duplicate_permille == 0
                }
                _ => matches!(own, Command::Operate { .. } | Command::Wait { .. }),
            })
            && session.keeps_order(frame.nodes[0].id, frame.nodes[0].id);
        let bounds = Bounds {
            network: if keeps_order { NetworkKind::Fifo } else { NetworkKind::Multiset },
            states_max: query.states,
            // Only a condition on the network itself can tell a lost message from a late one.
            drops: Some(if dependence == Dependence::Faults { query.budget_of(FaultKind::Drop) } else { 0 }),
            duplicates: query.budget_of(FaultKind::Copy),
            crashes: query.budget_of(FaultKind::Crash),
            commands: query.operations,
            timers: Some(query.timers),
            ..Bounds::default()
        };
        let operations = ExtraOperations {
            is_thorough: true,
            settings: options.settings,
            values: predicate.named_values(),
        };
        let enumeration = entry.enumerate(
            &session.recipe_here(),
            bounds,
            Question { wanted, faults: query.faults, operations },
        )?;
        let may_lie = !entry.meta.behaviours.is_empty() && query.budget_of(FaultKind::Byzantine) > 0;
        let gap = match dependence {
            Dependence::History if entry.meta.is_program() => Some(NoProof::ProgramFields),
            Dependence::History => Some(NoProof::History),
            Dependence::FreeText => Some(NoProof::UnknownLabel),
            Dependence::Faults => Some(NoProof::Unmodelled),
            _ if query.budget_of(FaultKind::Disk) > 0 => Some(NoProof::Disks),
            _ if may_lie => Some(NoProof::Unmodelled),
            Dependence::Nodes | Dependence::Violation | Dependence::Event => None,
        };
        Ok(Self {
            enumeration,
            from: session.present(),
            session,
            evaluator,
            is_selective,
            has_skipped_paths: false,
            keeps_order,
            gap,
        })
    }

    pub(super) fn states(&self) -> u64 {
        self.enumeration.progress().distinct
    }

    /// Expands a few states.
    pub(super) fn advance(&mut self) -> Step {
        if let Some(transitions) = (0..SLICE_STATES).find_map(|_| self.enumeration.expand_next()) {
            return self.replay(&transitions).map_or(Step::Continues, |run| Step::Reached(Box::new(run)));
        }
        self.enumeration
            .progress()
            .ended
            .map_or(Step::Continues, |ending| Step::Ended(self.gap(ending).map_or(Ok(()), Err)))
    }

    /// Plays each transition after its path, and returns the first run that reaches the condition.
    fn replay(&mut self, Transitions { path, moves }: &Transitions) -> Option<Recipe> {
        self.session.rewind(self.from);
        let mut evaluator = self.evaluator.clone();
        for own in path {
            if self.follow(own, &mut evaluator)? {
                return Some(self.session.recipe_here());
            }
        }
        let parent = self.session.present();
        for last in moves {
            if self.session.present() > parent {
                self.session.rewind(parent);
            }
            if self.follow(last, &mut evaluator.clone()) == Some(true) {
                return Some(self.session.recipe_here());
            }
            // The model checker does not go on after a violation, also that of another property.
            self.has_skipped_paths |= self.is_selective;
        }
        None
    }

    /// Makes a move, and returns whether the condition then holds; `None` if a run cannot make the move.
    fn follow(&mut self, own: &Move, evaluator: &mut Evaluator) -> Option<bool> {
        let is_possible = self.session.follow_without_time(std::slice::from_ref(own)).is_ok();
        self.has_skipped_paths |= !is_possible;
        let holds = is_possible.then(|| evaluator.observe(&self.session));
        // The model checker keeps one path to each state, and another path may satisfy the assumptions.
        self.has_skipped_paths |= evaluator.is_excluded();
        holds
    }

    /// Returns why even a complete search would be no proof, as far as that is known by now.
    pub(super) fn known_gap(&self) -> Option<NoProof> {
        self.gap.or_else(|| NoProof::of_omissions(self.enumeration.omissions()))
    }

    fn gap(&self, ending: Ending) -> Option<NoProof> {
        (self.known_gap())
            .or_else(|| (ending != Ending::Complete).then_some(NoProof::States))
            .or_else(|| (self.enumeration.progress().transitions == 0).then_some(NoProof::NoEvents))
            .or_else(|| self.has_skipped_paths.then_some(NoProof::SkippedPaths))
    }
}
