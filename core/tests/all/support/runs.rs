//! Opens and explores runs. Each function panics if the run is invalid.

use all_systems::{explore, find, open};
use playground_core::chaos::{self, Plan, Report};
use playground_core::explore::{Bounds, Counterexample, Exploration, Job, Progress};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::view::{Lens, MeasureView};

/// Returns a recipe for the protocol `slug` with `params`, and no steps or commands.
pub(crate) fn recipe_with(slug: &str, params: &[(&str, u64)]) -> Recipe {
    let params = params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    Recipe { params, ..Recipe::new(slug) }
}

/// Opens a new run of the protocol `slug` with `params` and seed 1.
pub(crate) fn open_with(slug: &str, params: &[(&str, u64)]) -> Session {
    open(&recipe_with(slug, params)).unwrap()
}

/// Plays the run-language script `text`, and returns the run's recipe.
pub(crate) fn recipe_of(text: &str) -> Recipe {
    open_text(text).recipe()
}

/// Plays the run-language script `text`, and returns the session positioned at the step that a user would see first.
pub(crate) fn open_text(text: &str) -> Session {
    all_systems::parse(text).unwrap().play().unwrap().session
}

/// Plays the run-language script `text`, and returns the session positioned at its last step.
pub(crate) fn play_to_end(text: &str) -> Session {
    let mut session = open_text(text);
    session.seek(session.length());
    session
}

/// Returns a scenario's session, positioned at the step that a user sees first.
pub(crate) fn open_scenario(slug: &str, id: &str) -> Session {
    find(slug).unwrap().scenario(id).unwrap().session
}

/// Opens the first scenario of the protocol `slug`, as [`open_scenario`] does.
pub(crate) fn first_scenario(slug: &str) -> Session {
    open_scenario(slug, find(slug).unwrap().scenarios[0].id)
}

/// Returns a scenario's session at its last step.
pub(crate) fn scenario_at_end(slug: &str, id: &str) -> Session {
    let mut session = open_scenario(slug, id);
    session.seek(session.length());
    session
}

/// Returns a measure at the session's current step.
pub(crate) fn measure_of(session: &Session, id: &str) -> MeasureView {
    let values = session.measures().values;
    values.into_iter().find(|value| value.id == id).unwrap_or_else(|| panic!("there is no measure {id}"))
}

/// Plays a run with random faults. Asserts that no property breaks, every goal is reached, and the history is linearizable.
pub(crate) fn run_clean(slug: &str, params: &[(&str, u64)], seed: u64, plan: &Plan) -> Report {
    let report = chaos::run(find(slug).unwrap(), params, seed, plan).unwrap();
    assert!(
        report.is_clean(),
        "{slug} {params:?} seed {seed}: broken {:?}, missed {:?}, unexplained {:?}, unjudged {}\n#{}",
        report.broken,
        report.missed,
        report.unexplained,
        report.is_unjudged,
        report.recipe.to_link(),
    );
    report
}

/// Runs the model checker from the end of a session's run, until the search ends.
pub(crate) fn explored(session: &Session, bounds: Bounds) -> Box<dyn Exploration> {
    let mut exploration = explore(&session.recipe(), bounds).unwrap();
    exploration.run(u64::MAX);
    exploration
}

/// Runs the model checker from the last step of `recipe`.
/// Returns the search's statistics and, if it finds a counterexample, the violated property and the number of moves.
///
/// Also checks the counterexample with [`assert_replays`].
pub(crate) fn search(recipe: &Recipe, bounds: Bounds) -> (Progress, Option<(&'static str, usize)>) {
    let mut exploration = explore(recipe, bounds).unwrap();
    let progress = exploration.run(u64::MAX);
    let found = exploration.counterexample();
    if let Some(found) = found {
        let mut session = open(recipe).unwrap();
        session.seek(recipe.length);
        assert_replays(&mut session, found);
    }
    (progress, found.map(|found| (found.property, found.moves.len())))
}

/// Plays a counterexample in a session. Asserts that the last move breaks the property, also when the run is reopened.
pub(crate) fn assert_replays(session: &mut Session, found: &Counterexample) {
    let step = session.follow(found).unwrap();
    let reopened = open(&session.recipe()).unwrap();
    for frame in [session.frame(&Lens::default()), reopened.frame(&Lens::default())] {
        let verdict = frame.verdicts.iter().find(|verdict| verdict.id == found.property).unwrap();
        assert_eq!((verdict.holds, verdict.broken_at), (false, Some(step)), "{found:?}");
    }
}

/// Runs the model checker's jobs in reverse order, which must not change the result.
pub(crate) fn backwards(mut jobs: Vec<Job<'_>>) {
    while let Some(job) = jobs.pop() {
        job();
    }
}

/// Continues a run, whose faults must have ended, to the deadline of goal `id`. Returns whether the goal is missed there, or `None` if
/// `id` names no goal.
pub(crate) fn misses_goal(entry: &Entry, recipe: &Recipe, id: &str) -> Option<bool> {
    let mut session = entry.open(recipe).unwrap();
    let goal = session.goals().into_iter().find(|goal| goal.id == id)?;
    session.seek(session.length());
    session.run_until(Time(session.now().0 + goal.within_us), 100_000);
    Some(session.goals().iter().any(|goal| goal.id == id && !goal.reached))
}

/// Returns the value of a measure in whole thousandths, for exact comparisons.
pub(crate) fn thousandths(value: f64) -> u64 {
    (value * 1e3).round() as u64
}
