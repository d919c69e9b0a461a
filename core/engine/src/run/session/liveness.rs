//! Tells a liveness property that has been met from one that has merely not failed yet.

use super::{Answers, Session};
use crate::base::id::NodeId;
use crate::view::{PropertyView, Standing, Status};

#[doc(hidden)]
impl Session {
    /// Returns why `property` must not be shown as holding, although it has not failed.
    ///
    /// A program's liveness is checked only once the faults have ended, so a request can hang for ever without a failure.
    pub fn why_undecided(&self, property: &PropertyView) -> Option<String> {
        let world = self.any_world();
        if !world.meta().is_program() || property.id != "liveness" || property.standing() != Standing::Holds {
            return None;
        }
        if !self.current_branch().commands.iter().any(|(at, own)| *at < world.step() && own.injects_fault()) {
            return None;
        }
        let answers = Answers::of(self);
        let waiter = (0..world.roster().len())
            .map(NodeId::at)
            .find(|node| answers.is_waiting(*node) && world.kernel().status(*node) != Status::Crashed)?;
        Some(format!(
            "a request at {} is still open, and answers are due only after all faults have ended",
            self.names.roster[waiter.index()].name
        ))
    }
}
