//! Opens and explores runs. Each function panics if the run is invalid.

use playground_core::explore::{Bounds, Exploration, Job, explore};
use playground_core::recipe::Recipe;
use playground_core::registry::find;
use playground_core::script::Script;
use playground_core::session::Session;

/// Returns the recipe of an empty run with these parameters.
pub(crate) fn recipe_with(slug: &str, params: &[(&str, u64)]) -> Recipe {
    let params = params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    Recipe { params, ..Recipe::new(slug) }
}

/// Plays a run text, and returns its recipe.
pub(crate) fn recipe_of(text: &str) -> Recipe {
    open_text(text).recipe()
}

/// Plays a run text, and returns the session at the step where the run opens.
pub(crate) fn open_text(text: &str) -> Box<dyn Session> {
    Script::parse(text).unwrap().play().unwrap().session
}

/// Plays a run text, and returns the session at its last step.
pub(crate) fn play_to_end(text: &str) -> Box<dyn Session> {
    let mut session = open_text(text);
    session.seek(session.length());
    session
}

/// Returns a scenario's session at the step where the scenario opens.
pub(crate) fn open_scenario(slug: &str, id: &str) -> Box<dyn Session> {
    find(slug).unwrap().scenario(id).unwrap().session
}

/// Returns a scenario's session at its last step.
pub(crate) fn scenario_at_end(slug: &str, id: &str) -> Box<dyn Session> {
    let mut session = open_scenario(slug, id);
    session.seek(session.length());
    session
}

/// Runs the model checker from the end of a session's run, until the search ends.
pub(crate) fn explored(session: &dyn Session, bounds: Bounds) -> Box<dyn Exploration> {
    let mut exploration = explore(&session.recipe(), bounds).unwrap();
    exploration.run(u64::MAX);
    exploration
}

/// Runs the model checker's jobs in reverse order, which must not change the result.
pub(crate) fn backwards(mut jobs: Vec<Job<'_>>) {
    while let Some(job) = jobs.pop() {
        job();
    }
}
