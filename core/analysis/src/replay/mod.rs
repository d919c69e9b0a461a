//! Repeats a run's commands in a run that takes another course, [by step](by_step) or [by time](by_time).
//!
//! Under other parameters, a node is identified by its name, and an operation becomes the protocol's equivalent of it. Shortening
//! and likelihood repeat commands by time as well.

mod actions;
mod renaming;
mod translation;
mod trial;

#[doc(hidden)]
pub use actions::{TimedAction, visit_actions};
pub(super) use actions::{actions_of, message_of};
pub(super) use renaming::repeat_renamed;
pub(super) use trial::{Trial, TrialEnd};

use playground_engine::action::Command;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use translation::{Missing, Translation};

/// The result of [`by_step`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ByStep {
    /// The new run. It has not been played, so one of its commands may be refused.
    pub recipe: Recipe,
    /// The number of operations that were left out because they have no equivalent.
    pub left_out: u64,
    /// If a command names a node that no longer exists: that name. The recipe then ends before the command.
    pub missing_node: Option<String>,
}

/// The result of [`by_time`].
#[non_exhaustive]
pub struct ByTime {
    /// The new run, at its last step.
    pub session: Session,
    /// The number of commands that were left out because they have no equivalent or are not possible.
    pub left_out: u64,
}

/// Where a command goes among the events of its own time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ties {
    /// Replays a command after all events with the same timestamp, unless it originally came directly after another command.
    /// Suitable for replaying on a protocol variant whose events differ from the original's.
    After,
    /// Replays a command after as many events with the same timestamp as in the original, so that an unchanged protocol gives an identical run.
    Kept,
}

/// Returns a session's run under the parameters and node numbers of `settings`, with each command at its step.
///
/// # Errors
/// The parameters are invalid.
pub fn by_step(entry: &Entry, original: &Session, settings: &Recipe) -> Result<ByStep, OpenError> {
    let run = original.recipe();
    let mut recipe = run.start().with_params_of(settings);
    let other = entry.open(&recipe)?;
    let translation = Translation { original, other: &other };
    let (mut end, mut left_out, mut missing_node) = (run.length, 0, None);
    for (step, command) in run.commands {
        match translation.command(command) {
            // A command is a step, so leaving one out moves all later ones a step forward.
            Ok(command) => recipe.commands.push((step - left_out, command)),
            Err(Missing::Kind) => left_out += 1,
            Err(Missing::Node(node)) => {
                (end, missing_node) = (step, Some(original.name(node)));
                break;
            }
        }
    }
    Ok(ByStep { recipe: Recipe { length: end - left_out, ..recipe }, left_out, missing_node })
}

/// Plays a run under the parameters and node numbers of `settings`, with each command at its simulated time. Another design
/// sends other messages, so equal step numbers are not equal moments.
///
/// Returns `None` if the run or the parameters are invalid, or if either run takes `steps_max` steps or more.
pub fn by_time(entry: &Entry, run: &Recipe, settings: &Recipe, ties: Ties, steps_max: u64) -> Option<ByTime> {
    let mut original = entry.open(Some(run).filter(|run| run.length < steps_max)?).ok()?;
    let session = entry.open(&run.start().with_params_of(settings)).ok()?;
    if session.recipe().has_params_of(run) {
        return Some(ByTime { session: original, left_out: 0 });
    }
    Some(by_time_on(&mut original, session, ties, steps_max)).filter(|own| own.session.present() < steps_max)
}

/// Like [`by_time`], but replays onto the fresh `session`, which may run a different version of the program. Stops at step `steps_max`.
#[doc(hidden)]
pub fn by_time_on(original: &mut Session, mut session: Session, ties: Ties, steps_max: u64) -> ByTime {
    let mut actions = actions_of(original, 0);
    let wanted = actions.len();
    let translation = Translation { original: &*original, other: &session };
    actions = actions.into_iter().filter_map(|action| translation.action(action).ok()).collect();
    let trial = Trial { ties, ..Trial::new(original.now(), steps_max) };
    trial.play(&mut session, None, &actions);
    let commands = session.recipe().commands;
    let given = commands.iter().filter(|(_, command)| !matches!(command, Command::Wait { .. })).count();
    ByTime { session, left_out: (wanted - given) as u64 }
}
