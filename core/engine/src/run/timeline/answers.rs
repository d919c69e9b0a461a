//! Which client operations have been answered. It is kept up to date step by step, for any number of operations.

use super::Timeline;
use crate::base::id::{NodeId, OperationId};
use crate::base::operation::Operation;
use crate::kernel::OperationEvent;
use crate::run::any_world::AnyWorld;
use std::collections::BTreeSet;

/// The operations of a run up to one step.
#[derive(Debug, Clone)]
pub(crate) struct Answers {
    /// The last read or write of each node.
    last: Vec<Option<OperationId>>,
    pending: BTreeSet<OperationId>,
}

impl Answers {
    /// Determines which client operations have been answered as of the current step of `timeline`.
    pub(crate) fn of(timeline: &Timeline) -> Self {
        let world = timeline.any_world();
        let mut answers = Self { last: vec![None; world.roster().len()], pending: BTreeSet::new() };
        for entry in timeline.complete_operations().iter() {
            let is_pending = entry.returned.as_ref().is_none_or(|(_, step, _)| *step > world.step());
            answers.note_invoked(world, entry.node, &entry.operation, is_pending);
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
