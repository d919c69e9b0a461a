//! The client operations of a run.

use super::branch::OperationEntry;
use super::{Session, sentence};
use crate::base::operation::Outcome;
use crate::view::OperationView;

impl Session {
    /// Returns the client operations invoked up to the current step, but only the first [`crate::session::MARKS_MAX`]. Measures
    /// and the history cover all of them.
    pub fn operations(&self) -> Vec<OperationView> {
        self.operation_views(&self.current_branch().operations)
    }

    /// Returns every client operation invoked up to the current step. Unlike [`Session::operations`] it has no limit, and may
    /// replay the whole run.
    #[doc(hidden)]
    pub fn all_operations(&self) -> Vec<OperationView> {
        self.operation_views(&self.complete_operations())
    }

    pub(super) fn operation_views(&self, entries: &[OperationEntry]) -> Vec<OperationView> {
        let present = self.world.step();
        let seen = entries.iter().filter(|entry| entry.step <= present);
        seen.map(|entry| OperationView {
            id: entry.operation.id,
            node: entry.node,
            call: self.with_story_names(sentence::plain_call(
                entry.operation.operation,
                &entry.operation.args,
                self.world.meta().operations,
            )),
            invoked_at: entry.at,
            invoked_step: entry.step,
            is_refused: matches!(entry.returned, Some((_, step, Outcome::Fail)) if step <= present),
            returned: (entry.returned.as_ref()).filter(|(_, step, _)| *step <= present).map(
                |(at, step, outcome)| {
                    let operations = self.world.meta().operations;
                    (
                        *at,
                        *step,
                        self.with_story_names(sentence::outcome(
                            outcome,
                            entry.operation.operation,
                            operations,
                        )),
                    )
                },
            ),
        })
        .collect()
    }
}
