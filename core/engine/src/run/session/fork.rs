//! The branches of a run, and their memory use.

use super::{BRANCHES_MAX, Refusal, Session};

impl Session {
    /// Forks a branch at the current step that omits all later commands, and switches to it. The old branch is kept. Does not
    /// fork if there are no later commands.
    ///
    /// # Errors
    /// The run already has [`BRANCHES_MAX`] branches.
    pub fn leave_alone(&mut self) -> Result<(), Refusal> {
        let step = self.world.step();
        self.end_here();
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

    /// Returns all branches. The first is the one that was opened.
    pub fn branches(&self) -> Vec<BranchView> {
        let view = |branch: &super::Branch| BranchView {
            parent: branch.parent,
            forked_at: branch.forked_at,
            head: branch.head,
            title: branch.title.clone(),
        };
        self.branches.iter().map(view).collect()
    }

    /// Returns the index of the current branch.
    pub fn branch(&self) -> usize {
        self.branch
    }

    /// Returns the run's memory use.
    pub fn stats(&self) -> Stats {
        let branch = self.current_branch();
        Stats {
            checkpoints: branch.checkpoint_count(),
            checkpoint_every: branch.spacing(),
            checkpoint_bytes: branch.checkpoint_bytes() + self.near.bytes(),
            traced_steps: self.store.len(),
            trace_bytes: self.store.bytes(),
            replayed_steps: self.replayed.get(),
        }
    }
}

/// A branch of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BranchView {
    /// Index of the branch that it was forked from; `None` for the first.
    pub parent: Option<usize>,
    /// The last step the branch shares with its parent.
    pub forked_at: u64,
    /// The furthest step the branch was run to.
    pub head: u64,
    /// A description of the command that forked it: `crash n2`.
    pub title: String,
}

/// The memory use of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Stats {
    /// The number of checkpoints of the current branch.
    pub checkpoints: usize,
    /// Steps between two checkpoints.
    pub checkpoint_every: u64,
    /// Approximate size of the checkpoints, in bytes.
    pub checkpoint_bytes: usize,
    /// The number of steps whose records are cached.
    pub traced_steps: usize,
    /// Approximate size of those records, in bytes.
    pub trace_bytes: usize,
    /// The number of steps replayed so far, to seek or to rebuild records.
    pub replayed_steps: u64,
}
