//! Which client operations have been answered. It is kept up to date step by step, for any number of operations.

use super::branch::OperationEntry;
use super::{MARKS_MAX, Session};
use crate::base::id::{NodeId, OperationId};
use crate::base::operation::Operation;
use crate::base::time::Time;
use crate::kernel::OperationEvent;
use crate::run::any_world::AnyWorld;
use crate::view::OperationView;
use std::collections::BTreeSet;

#[doc(hidden)]
impl Session {
    /// The word that stands before the text of [`Session::describe_unanswered`].
    pub const UNANSWERED: &'static str = "unanswered";

    /// Returns the requests that have neither an answer nor a refusal at the current step, the oldest first.
    pub fn unanswered_requests(&self) -> Vec<OperationView> {
        self.unanswered_among(&self.complete_operations())
    }

    /// Returns the [unanswered requests](Self::unanswered_requests) among the first [`MARKS_MAX`] requests, and whether the run
    /// may have later requests. Never replays the run.
    pub fn stored_unanswered_requests(&self) -> (Vec<OperationView>, bool) {
        let stored = self.stored_record().operations;
        (self.unanswered_among(&stored), stored.len() >= MARKS_MAX)
    }

    fn unanswered_among(&self, entries: &[OperationEntry]) -> Vec<OperationView> {
        let open = entries.iter().filter(|entry| entry.is_unanswered_at(self.world.step()));
        self.operation_views(&Vec::from_iter(open.cloned()))
    }

    /// Describes the [unanswered requests](Self::unanswered_requests), and the goals that are not reached. Returns `None` if every
    /// request has an answer. This is no failure, because the run may merely have ended early.
    pub fn describe_unanswered(&self) -> Option<String> {
        self.describe_unanswered_requests(&self.unanswered_requests())
    }

    /// Returns the text of [`Self::describe_unanswered`] for `requests`, which have the oldest first.
    pub fn describe_unanswered_requests(&self, requests: &[OperationView]) -> Option<String> {
        let (oldest, later) = requests.split_first()?;
        let mut text = format!(
            "“{}” at {}, since step {} ({} ago)",
            self.operation_phrase(oldest),
            self.names.roster[oldest.node.index()].name,
            oldest.invoked_step,
            Time(self.world.now().us() - oldest.invoked_at.us())
        );
        match later.len() {
            0 => {}
            1 => text += ", and 1 later request",
            count => text += &format!(", and {count} later requests"),
        }
        for goal in self.world.goals().iter().filter(|goal| !goal.reached) {
            text += &format!("; the goal {} is not reached", goal.id);
        }
        Some(text)
    }
}

impl OperationEntry {
    fn is_unanswered_at(&self, step: u64) -> bool {
        self.returned.as_ref().is_none_or(|(_, returned, _)| *returned > step)
    }
}

/// The operations of a run up to one step.
#[derive(Debug, Clone)]
pub(crate) struct Answers {
    /// The last read or write of each node.
    last: Vec<Option<OperationId>>,
    pending: BTreeSet<OperationId>,
}

impl Answers {
    /// Determines which client operations have been answered as of the current step of `session`.
    pub(crate) fn of(session: &Session) -> Self {
        let world = session.any_world();
        let mut answers = Self { last: vec![None; world.roster().len()], pending: BTreeSet::new() };
        for entry in session.complete_operations().iter() {
            answers.note_invoked(world, entry.node, &entry.operation, entry.is_unanswered_at(world.step()));
        }
        answers
    }

    /// Takes note of the next step.
    pub(crate) fn observe(&mut self, world: &dyn AnyWorld) {
        for event in &world.log().operations {
            match event {
                OperationEvent::Invoked { node, operation } => {
                    self.note_invoked(world, *node, operation, true)
                }
                OperationEvent::Returned { id, .. } => _ = self.pending.remove(id),
            }
        }
    }

    fn note_invoked(&mut self, world: &dyn AnyWorld, node: NodeId, operation: &Operation, is_pending: bool) {
        if world.meta().operations.get(usize::from(operation.operation)).is_some_and(|spec| spec.is_command())
        {
            self.last[node.index()] = Some(operation.id);
        }
        self.pending.extend(is_pending.then_some(operation.id));
    }

    /// Returns whether a node has invoked a read or a write, and the last one is answered.
    pub(crate) fn is_answered(&self, node: NodeId) -> bool {
        self.last[node.index()].is_some_and(|id| !self.pending.contains(&id))
    }

    pub(crate) fn is_waiting(&self, node: NodeId) -> bool {
        self.last[node.index()].is_some_and(|id| self.pending.contains(&id))
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.pending.is_empty()
    }
}
