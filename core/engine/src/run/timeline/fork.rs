//! Forks a branch without the later user commands.

use super::{BRANCHES_MAX, Refusal, Timeline};

impl Timeline {
    /// Forks a branch at the current step that omits all later commands, and switches to it. The old branch is kept. Does not
    /// fork if there are no later commands.
    ///
    /// # Errors
    /// The run already has [`BRANCHES_MAX`] branches.
    pub fn leave_alone(&mut self) -> Result<(), Refusal> {
        let step = self.world.step();
        self.end_recipe();
        if self.current_branch().commands.last().is_none_or(|(at, _)| *at < step) {
            return Ok(());
        }
        if self.branches.len() >= BRANCHES_MAX {
            return Err(Refusal::Full("branches"));
        }
        let fork = self.current_branch().fork(self.branch, &*self.world, "later commands discarded".into());
        self.branch = self.branches.len();
        self.branches.push(fork);
        self.store.cut_after(step);
        self.near.cut_after(step);
        Ok(())
    }
}
