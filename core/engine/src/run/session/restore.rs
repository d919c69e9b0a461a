//! Saving and restoring branches. A link holds only one branch, but a reloaded page needs all of them.

use super::Session;
use crate::run::recipe::Recipe;
use crate::run::refusal::Refusal;

/// A saved branch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Graft {
    /// Index of the branch that it was forked from.
    pub parent: usize,
    /// The last step that it shares with its parent.
    pub forked_at: u64,
    /// A description of the command that forked it.
    pub title: String,
    /// The branch's whole recipe, from step 0.
    pub recipe: Recipe,
}

impl Session {
    /// Returns the recipe of a branch, up to its head or to the length that is still being opened.
    pub(super) fn recipe_of(&self, at: usize) -> Recipe {
        let branch = &self.branches[at];
        let opening_length = if at == self.branch { self.opening_length } else { 0 };
        Recipe {
            params: self.params.changed().map(|(spec, value)| (spec.id.into(), value)).collect(),
            node_numbers: self.params.node_numbers().into(),
            names: self.names.for_recipe(),
            given: self.given.clone(),
            regions: self.regions().map(|map| map.regions.clone()).unwrap_or_default(),
            other_side: self.other_side.clone(),
            revision: self.revision,
            seed: self.seed,
            commands: branch.commands.clone(),
            length: branch.head.max(opening_length),
            ..Recipe::of(self.world.meta())
        }
    }

    /// Returns all branches in order, for saving. The first has no parent, so its `parent` and `forked_at` are 0.
    pub fn grafts(&self) -> Vec<Graft> {
        let graft = |(at, branch): (usize, &super::Branch)| {
            let (parent, forked_at) = (branch.parent.unwrap_or(0), branch.forked_at);
            Graft { parent, forked_at, title: branch.title.clone(), recipe: self.recipe_of(at) }
        };
        self.branches.iter().enumerate().map(graft).collect()
    }

    /// Restores a saved branch by repeating its fork, and switches to it.
    ///
    /// The rest of its recipe is not run yet: use [`crate::session::Session::approach`], as when opening a run. Restore branches
    /// in the order of [`Session::grafts`].
    ///
    /// # Errors
    /// The parent does not exist, or the fork cannot be repeated.
    pub fn regrow(&mut self, graft: Graft) -> Result<(), Refusal> {
        let (count, step) = (self.branches.len(), graft.forked_at);
        if !self.switch(graft.parent) || self.seek(step) != step {
            return Err(Refusal::Elsewhere);
        }
        let mut later = graft.recipe.commands.into_iter().skip_while(|(at, _)| *at < step).peekable();
        match later.next_if(|(at, _)| *at == step) {
            Some((_, command)) => self.command(command)?,
            None => self.leave_alone()?,
        }
        if self.branches.len() == count {
            return Err(Refusal::Elsewhere);
        }
        let branch = self.current_branch_mut();
        branch.commands.extend(later);
        branch.title = graft.title;
        if graft.recipe.length > branch.head {
            self.opening_length = graft.recipe.length;
        }
        Ok(())
    }

    /// Returns the recipe of the current branch up to its head, which reproduces the run. While the run is still being opened,
    /// returns the whole recipe that it is opened from.
    pub fn recipe(&self) -> Recipe {
        self.recipe_of(self.branch)
    }

    /// Returns the recipe up to the current step, for example as the starting point of the model checker.
    pub fn recipe_here(&self) -> Recipe {
        let present = self.world.step();
        let mut recipe = self.recipe();
        recipe.commands.retain(|(step, _)| *step < present);
        Recipe { length: present, ..recipe }
    }

    /// Returns the length of that recipe, in steps. It exceeds the head while the run is still being opened.
    pub fn length(&self) -> u64 {
        self.current_branch().head.max(self.opening_length)
    }
}
