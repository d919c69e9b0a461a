//! A second session of the open run, in which story speed looks ahead.

use super::pacing::LookAhead;
use super::{Run, Seek};
use playground_engine::recipe::Recipe;
use std::rc::Rc;

/// A longer run is not opened a second time for looking ahead.
const LOOK_AHEAD_STEPS_MAX: u64 = 20_000;

/// The run's recipe, opened a second time so that the pacer can look ahead.
pub(super) struct SecondSession {
    recipe: Rc<Recipe>,
    /// The seek to the run's current step, until that has finished.
    seek: Option<Seek>,
    /// `None` if the run is too long.
    pub(super) look_ahead: Option<LookAhead>,
}

impl SecondSession {
    pub(super) fn open(run: &Run) -> Self {
        let session = (run.recipe.length <= LOOK_AHEAD_STEPS_MAX).then(|| run.entry.begin(&run.recipe).ok());
        let look_ahead = session.flatten().map(LookAhead::new);
        Self { recipe: run.recipe.clone(), seek: Some(Seek::to(run.frame.step)), look_ahead }
    }

    /// Returns whether this session plays `recipe`, whose length may have changed.
    pub(super) fn follows(&mut self, recipe: &Rc<Recipe>) -> bool {
        let is_same = Rc::ptr_eq(&self.recipe, recipe)
            || *self.recipe == Recipe { length: self.recipe.length, ..(**recipe).clone() };
        if is_same {
            self.recipe = recipe.clone();
        }
        is_same
    }

    /// Advances this session towards the displayed run's step for about `budget_ms`. Returns whether it has caught up.
    pub(super) fn catch_up(&mut self, budget_ms: f64) -> bool {
        let (Some(seek), Some(look_ahead)) = (&mut self.seek, &mut self.look_ahead) else { return true };
        // The run itself reports errors in the recipe.
        let is_done = seek.advance(look_ahead.session(), budget_ms).unwrap_or(true);
        if is_done {
            self.seek = None;
        }
        is_done
    }
}
