//! Reruns a run under other parameters, with the same seed and, as far as possible, the same commands.
//!
//! After a change of a protocol's switch, commands keep their times: another policy sends other messages, so the same step number
//! would be another moment.

use super::params::{describe_value, value_of};
use super::{Run, fits_link};
use playground_analysis::replay::{self, ByStep, ByTime, Ties};
use playground_engine::entry::OpenError;
use playground_engine::param::{ParamSpec, node_numbers};
use playground_engine::recipe::Recipe;
use playground_engine::time::Time;

/// The most steps that are replayed by time: about what one or two animation frames allow.
const STEPS_MAX: u64 = 20_000;

/// A run under other parameters.
pub struct Rerun {
    /// The new run.
    pub run: Run,
    /// A message that says how the rerun differs from the original.
    pub message: String,
    /// Whether the commands kept their times. Otherwise they kept their step numbers.
    pub is_by_time: bool,
}

/// Why a run cannot be rerun.
#[derive(Debug)]
pub enum RerunError {
    /// The new recipe is too long for a link.
    LinkFull,
    /// The parameters are invalid.
    Open(OpenError),
}

impl From<OpenError> for RerunError {
    fn from(error: OpenError) -> Self {
        Self::Open(error)
    }
}

/// Reruns a paused run with other parameter overrides.
///
/// If the regions or one of the protocol's switches change, commands keep their times; for any other parameter they keep their step numbers.
///
/// # Errors
/// The parameters are invalid, or the new run is too long for a link.
pub fn rerun(run: &Run, settings: &Recipe) -> Result<Rerun, RerunError> {
    let (meta, frame) = (run.entry.meta, &run.frame);
    let is_changed = |spec: &ParamSpec| value_of(spec, settings) != value_of(spec, &run.recipe);
    let changes_extra = meta.params.iter().any(|spec| spec.kind == node_numbers::EXTRA && is_changed(spec));
    if changes_extra || settings.node_numbers != run.recipe.node_numbers {
        let start = run.recipe.start().with_params_of(settings);
        let message = "Started a new run, because the nodes have changed.".into();
        return Ok(Rerun { run: Run::open(&start, Some(0))?, message, is_by_time: false });
    }
    let changes_regions = settings.regions != run.recipe.regions;
    let changes_switch = changes_regions
        || meta.params.iter().any(|spec| meta.switches.contains(&spec.id) && is_changed(spec));
    let changes = meta.params.iter().filter(|spec| is_changed(spec));
    let mut changes: Vec<_> = changes.map(|spec| describe_value(spec, value_of(spec, settings))).collect();
    changes.extend(
        changes_regions
            .then(|| if settings.regions.0.is_empty() { "one data centre" } else { "these regions" }.into()),
    );
    let changes = if changes.is_empty() { "the same settings".into() } else { changes.join(" and ") };
    let original = original_recipe(run);
    let timed =
        changes_switch.then(|| replay::by_time(run.entry, &original, settings, Ties::After, STEPS_MAX));
    let Some(ByTime { mut session, left_out, .. }) = timed.flatten() else {
        return rerun_by_steps(run, settings, &changes);
    };
    let recipe = session.recipe();
    if !fits_link(&recipe) {
        return Err(RerunError::LinkFull);
    }
    let step = match frame.now {
        // A user who is at the end of one run is shown the end of the other.
        _ if frame.step == frame.head => recipe.length,
        Time(0) => 0,
        now => session.step_at(now),
    };
    let mut new_run = Run::open(&recipe, Some(step))?;
    new_run.switched_from = Some(Box::new((original, recipe)));
    Ok(Rerun { run: new_run, message: describe(&changes, left_out), is_by_time: true })
}

/// Returns the recipe from before any switch was changed, unless the run has changed since.
///
/// A command that one value of a switch leaves out thus comes back under the next.
fn original_recipe(run: &Run) -> Recipe {
    let current = run.session.borrow().recipe();
    match run.switched_from.as_deref() {
        Some((original, made)) if *made == current => original.clone(),
        _ => current,
    }
}

fn rerun_by_steps(run: &Run, settings: &Recipe, changes: &str) -> Result<Rerun, RerunError> {
    let ByStep { mut recipe, left_out, missing_node, .. } =
        replay::by_step(run.entry, &run.session.borrow(), settings)?;
    let mut cut_short = missing_node.map(|name| (recipe.length, format!("there is no {name}")));
    if !fits_link(&recipe) {
        return Err(RerunError::LinkFull);
    }
    // A run with fewer events may end before the step of a command. A very long run is not played to find that out.
    let played = Some(&recipe).filter(|own| own.length < STEPS_MAX).and_then(|own| run.entry.open(own).ok());
    if let Some(shorter) =
        played.map(|own| own.recipe()).filter(|own| own.commands.len() < recipe.commands.len())
    {
        cut_short = Some((shorter.length, "the run ends before its step".into()));
        recipe = shorter;
    }
    let new_run = match Run::open(&recipe, Some(run.frame.step)) {
        Err(OpenError::Command { position, step: failed_at, why }) => {
            recipe.commands.truncate(position - 1);
            recipe.length = failed_at;
            cut_short = Some((failed_at, why));
            Run::open(&recipe, Some(run.frame.step))?
        }
        opened => opened?,
    };
    let message = match cut_short {
        None => describe(changes, left_out),
        Some((at, why)) => format!(
            "Replayed with {changes}, but only up to step {at}: the next command is impossible, since {why}."
        ),
    };
    Ok(Rerun { run: new_run, message, is_by_time: false })
}

/// Returns the message for a rerun with these changes that left out this many commands.
fn describe(changes: &str, left_out: u64) -> String {
    let difference = match left_out {
        0 => "The seed and the commands are the same".into(),
        1 => "One request does not apply under this setting and was skipped".into(),
        _ => format!("{left_out} requests do not apply under this setting and were skipped"),
    };
    format!("Replayed with {changes}. {difference}.")
}
