//! The complete record of a run's marks, milestones and operations.
//!
//! A branch stores at most [`MARKS_MAX`] of each. Measures and histories need them all, so a run that has more is replayed from
//! its start. That record is not kept, and the limit on a run's steps bounds its size.

use super::branch::OperationEntry;
use super::{MARKS_MAX, Session, marks};
use crate::kernel::OperationEvent;
use crate::kernel::trace::Milestone;
use crate::run::any_world::AnyWorld;
use crate::view::{Mark, MarkKind};
use std::borrow::Cow;

/// What happened up to the current step, in step order.
pub(super) struct Record<'a> {
    pub(super) marks: Cow<'a, [Mark]>,
    pub(super) milestones: Cow<'a, [Milestone]>,
    /// An operation's return may be later than the current step.
    pub(super) operations: Cow<'a, [OperationEntry]>,
}

impl Session {
    /// Returns every mark, milestone and operation up to the current step. Replays the run if the branch may lack any.
    pub(super) fn complete_record(&self) -> Record<'_> {
        let (branch, stored) = (self.current_branch(), self.stored_record());
        let is_thinned = MarkKind::ALL.into_iter().any(|kind| branch.mark_every(kind) > 1);
        if is_thinned || stored.milestones.len() >= MARKS_MAX || stored.operations.len() >= MARKS_MAX {
            self.replayed_record()
        } else {
            stored
        }
    }

    /// Returns every operation up to the current step. Replays the run if the branch may lack any.
    pub(super) fn complete_operations(&self) -> Cow<'_, [OperationEntry]> {
        let stored = self.stored_record().operations;
        if stored.len() >= MARKS_MAX { self.replayed_record().operations } else { stored }
    }

    pub(super) fn stored_record(&self) -> Record<'_> {
        let (branch, present) = (self.current_branch(), self.world.step());
        let marks = branch.marks.partition_point(|mark| mark.step <= present);
        let milestones = branch.milestones.partition_point(|passed| passed.step <= present);
        let operations = branch.operations.partition_point(|entry| entry.step <= present);
        Record {
            marks: Cow::Borrowed(&branch.marks[..marks]),
            milestones: Cow::Borrowed(&branch.milestones[..milestones]),
            operations: Cow::Borrowed(&branch.operations[..operations]),
        }
    }

    fn replayed_record(&self) -> Record<'_> {
        let (mut all_marks, mut milestones, mut operations) = (Vec::new(), Vec::new(), Vec::new());
        // A replay checks no properties. Their marks are too rare to be thinned, so the branch has them all.
        let stored = self.current_branch().marks.iter().cloned();
        let mut violations = stored.filter(|mark| mark.kind == MarkKind::Violation).peekable();
        let mut world = self.before(0).snapshot();
        world.set_recording(true);
        while world.step() < self.world.step() && self.replay_step(&mut *world) {
            all_marks.extend(marks::marks_here(&*world));
            all_marks.extend(std::iter::from_fn(|| violations.next_if(|mark| mark.step <= world.step())));
            note_milestones(&mut milestones, &*world, usize::MAX);
            note_operations(&mut operations, &*world, usize::MAX);
        }
        Record {
            marks: Cow::Owned(all_marks),
            milestones: Cow::Owned(milestones),
            operations: Cow::Owned(operations),
        }
    }
}

/// Appends the milestones of the last step, until the list has `count_max`.
pub(super) fn note_milestones(milestones: &mut Vec<Milestone>, world: &dyn AnyWorld, count_max: usize) {
    for (node, kind, number, what) in world.log().milestones.iter().copied() {
        if milestones.len() < count_max {
            milestones.push(Milestone { step: world.step(), at: world.now(), node, kind, number, what });
        }
    }
}

/// Appends the operations that the last step invoked, until the list has `count_max`, and completes those that it returned.
pub(super) fn note_operations(operations: &mut Vec<OperationEntry>, world: &dyn AnyWorld, count_max: usize) {
    let (at, step) = (world.now(), world.step());
    for event in &world.log().operations {
        match event {
            OperationEvent::Invoked { node, operation } if operations.len() < count_max => {
                let (node, operation) = (*node, operation.clone());
                operations.push(OperationEntry { node, operation, at, step, returned: None });
            }
            OperationEvent::Invoked { .. } => {}
            OperationEvent::Returned { id, outcome } => {
                // Operations are numbered in the order of invocation.
                if let Ok(index) = operations.binary_search_by_key(id, |entry| entry.operation.id)
                    && operations[index].returned.is_none()
                {
                    operations[index].returned = Some((at, step, outcome.clone()));
                }
            }
        }
    }
}
