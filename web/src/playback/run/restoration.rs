//! Replays the saved branches of a run in slices of time, in a session that the page does not show yet.

use crate::playback::Seek;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::session::{Graft, Session};

/// The most steps that are replayed to restore the branches of a run.
const STEPS_MAX: u64 = 100_000;

/// The branches of a run, while they are being replayed.
pub(super) struct Restoration {
    /// The session that gets the branches.
    pub(super) session: Session,
    /// The recipe of the first branch.
    pub(super) first: Recipe,
    /// The seek to the end of the branch that is being replayed.
    seek: Seek,
    later: std::vec::IntoIter<Graft>,
    /// The index of the branch to show in the end.
    current: usize,
}

impl Restoration {
    /// Starts to restore `branches`. Returns `None` if they have too many steps, or if the first cannot be opened.
    pub(super) fn begin(entry: &Entry, branches: Vec<Graft>, current: usize) -> Option<Self> {
        let steps = branches.iter().map(|branch| branch.recipe.length.saturating_sub(branch.forked_at));
        if steps.sum::<u64>() > STEPS_MAX {
            return None;
        }
        let mut later = branches.into_iter();
        let first = later.next()?.recipe;
        Some(Self { session: entry.begin(&first).ok()?, seek: Seek::to(first.length), first, later, current })
    }

    /// Works for about `budget_ms` of `clock_ms`. Returns whether the session has all branches and is on the current branch, or
    /// `None` if the branches are not those of one run.
    pub(super) fn advance(&mut self, budget_ms: f64, clock_ms: &dyn Fn() -> f64) -> Option<bool> {
        let end_ms = clock_ms() + budget_ms;
        while self.seek.advance_by_clock(&mut self.session, end_ms - clock_ms(), clock_ms).ok()? {
            let Some(branch) = self.later.next() else {
                return self.session.switch(self.current).then_some(true);
            };
            self.seek = Seek::to(branch.recipe.length);
            self.session.regrow(branch).ok()?;
        }
        Some(false)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::find;
    use playground_engine::action::Command;
    use playground_engine::id::NodeId;
    use std::cell::Cell;

    fn saved_branches() -> Vec<Graft> {
        let mut session = find("raft").unwrap().open(&Recipe { length: 60, ..Recipe::new("raft") }).unwrap();
        for (step, node) in [(10, 0), (30, 1)] {
            session.seek(step);
            session.command(Command::Crash(NodeId(node))).unwrap();
            session.seek(60);
        }
        session.grafts()
    }

    /// Restores `branches` with a clock on which every batch of steps is slow. Returns the number of slices, and the session.
    fn restore(branches: Vec<Graft>) -> Option<(u32, Session)> {
        let now_ms = Cell::new(0.0);
        let clock_ms = || now_ms.replace(now_ms.get() + 10.0);
        let mut restoration = Restoration::begin(find("raft").unwrap(), branches, 1)?;
        let mut slices = 1;
        while !restoration.advance(15.0, &clock_ms)? {
            slices += 1;
        }
        Some((slices, restoration.session))
    }

    #[test]
    fn slow_branches_are_restored_whole_and_one_step_at_a_time() {
        let (slices, session) = restore(saved_branches()).unwrap();
        assert_eq!((session.grafts(), session.branch()), (saved_branches(), 1));
        // A fork's own command is applied in the slice that has finished the branch before it.
        assert_eq!(slices, 60 + 49 + 29);
    }

    #[test]
    fn a_branch_without_its_parent_is_refused() {
        let mut branches = saved_branches();
        branches[1].parent = 7;
        assert!(restore(branches).is_none());
    }
}
