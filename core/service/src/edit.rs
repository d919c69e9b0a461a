//! Plays a run again after its program has been edited.

use crate::check::{failure_sentence, first_violation};
use crate::text::{counted, grouped};
use playground_analysis::replay::{ByTime, Ties, by_time_on};
use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::param::{Params, node_numbers};
use playground_engine::recipe::Recipe;
use playground_engine::session::{Ran, Session};
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// Maximum number of steps by which the replay with the edited program may be longer than the original run.
const ADDED_STEPS_MAX: u64 = 20_000;
/// How far a run that no longer fails is continued, in time and in steps.
const LOOK_AHEAD_US: u64 = 60_000_000;
const LOOK_AHEAD_STEPS_MAX: u64 = 1_000;

/// A run of an edited program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replayed {
    /// The run.
    pub recipe: Recipe,
    /// The step to show: the first step at which a property fails, or else the step at the simulated time shown before the edit.
    pub step: u64,
    /// Whether a property fails.
    pub has_failed: bool,
    /// A message for the user that says whether a property fails, and which parts of the original run could not be replayed.
    pub sentence: String,
}

/// Plays the first scenario of the `edited` program.
///
/// # Errors
/// The scenario cannot be played. The error is a sentence fragment, to be embedded in a message.
pub fn first_run(edited: &Entry) -> Result<Replayed, String> {
    let mut opened = edited.scenario(edited.scenarios[0].id).map_err(|error| error.to_string())?;
    Ok(describe(&mut opened.session, opened.opens_at, ""))
}

/// Replays `run` with the `edited` program; `step` is the step that the user was viewing. If `run` is one of the program's scenarios,
/// plays the edited version of that scenario. Otherwise reissues each command at its original simulated time rather than its step number,
/// since the edited program may send different messages.
///
/// # Errors
/// The run cannot be opened, or the scenario cannot be played. The error is a sentence fragment, to be embedded in a message.
pub fn replay(catalogue: Catalogue, edited: &Entry, run: &Recipe, step: u64) -> Result<Replayed, String> {
    let earlier = catalogue.entry_of(run).map_err(|error| error.to_string())?;
    let mut original = earlier.open(run).map_err(|error| error.to_string())?;
    let is_run = |id: &&str| earlier.scenario(id).is_ok_and(|opened| opened.session.recipe() == *run);
    let (mut session, remarks) = match earlier.scenarios.iter().map(|own| own.id).find(is_run) {
        Some(id) if edited.scenarios.iter().any(|own| own.id == id) => {
            (edited.scenario(id).map_err(|error| error.to_string())?.session, String::new())
        }
        Some(_) => return first_run(edited),
        None => repeat_commands(edited, &mut original),
    };
    let has_failed_before = first_failure(&original).is_some();
    original.seek(step.min(run.length));
    session.seek(step.min(session.length()));
    let step = match original.now() {
        _ if step >= run.length => session.length(),
        time if time == session.now() => session.present(),
        time => session.step_at(time),
    };
    let replayed = describe(&mut session, step, &remarks);
    // A longer timeout may only put the failure off, beyond the run's end.
    if has_failed_before && !replayed.has_failed {
        let until = session.now().after(LOOK_AHEAD_US);
        // Properties are judged after a step, so a program that does nothing fails only after a wait.
        if session.run_until(until, LOOK_AHEAD_STEPS_MAX) == Ran::Idle
            && let Some((_, wait @ Command::Wait { .. })) = run.commands.last()
        {
            session.command(wait.clone()).ok();
        }
        if first_failure(&session).is_some() {
            return Ok(describe(&mut session, step, &remarks));
        }
    }
    Ok(replayed)
}

/// Replays the commands of `original` with the `edited` program. Returns the new run, and a message about anything that was skipped.
fn repeat_commands(edited: &Entry, original: &mut Session) -> (Session, String) {
    let Recipe { params, node_numbers: numbers, names, regions, seed, length, .. } = original.recipe();
    let (mut kept, mut remarks) = (Params::defaults(edited.meta.params), String::new());
    if node_numbers::text_of(&numbers).is_some_and(|list| kept.set_text(node_numbers::NAME, &list).is_err()) {
        remarks += " The node numbers no longer apply.";
    }
    for (id, value) in params {
        // The options of a choice may have moved.
        let spec = original.meta().params.iter().find(|own| own.id == id);
        if spec.is_none_or(|spec| kept.set_text(&id, &spec.show(value)).is_err()) {
            remarks += &format!(" The setting of “{id}” no longer applies.");
        }
    }
    let start = edited.open(&Recipe { names, regions, seed, ..Recipe::of(edited.meta) }.with_params(&kept));
    let start = start.or_else(|error| {
        remarks += &format!(" The parameters are back at their defaults: {error}.");
        edited.open(&Recipe { seed, ..Recipe::of(edited.meta) })
    });
    let start = start.expect("a loaded program accepts its defaults");
    let steps_max = length + ADDED_STEPS_MAX;
    let ByTime { session, left_out, .. } = by_time_on(original, start, Ties::Kept, steps_max);
    if session.present() >= steps_max {
        remarks += &format!(" It was stopped after {} steps.", grouped(steps_max));
    }
    if left_out > 0 {
        remarks += &format!(" {} could not be repeated.", counted(left_out, "action"));
    }
    (session, remarks)
}

/// Describes a whole run, and leaves the session at its end.
fn describe(session: &mut Session, step: u64, remarks: &str) -> Replayed {
    let recipe = session.recipe();
    session.seek(recipe.length);
    let failure = first_failure(session);
    let has_failed = failure.is_some();
    let (step, verdict) = failure
        .unwrap_or((step, format!("Nothing fails in this run of {}.", counted(recipe.length, "step"))));
    Replayed { recipe, step, has_failed, sentence: verdict + remarks }
}

/// Returns the step and the sentence of the first failure up to the current step.
pub fn first_failure(session: &Session) -> Option<(u64, String)> {
    let (property, step, witness) = first_violation(session)?;
    Some((step, failure_sentence(session.meta(), property, step, &witness)))
}

/// Replaces the word after `protocol` in a run text.
pub fn with_protocol(text: &str, slug: &str) -> Option<String> {
    let mut lines = Vec::from_iter(text.trim_start_matches('\u{feff}').lines().map(String::from));
    let header =
        lines.iter_mut().find(|line| line.trim_start().to_ascii_lowercase().starts_with("protocol"))?;
    *header =
        Vec::from_iter(["protocol", slug].into_iter().chain(header.split_whitespace().skip(2))).join(" ");
    Some(lines.join("\n") + "\n")
}
