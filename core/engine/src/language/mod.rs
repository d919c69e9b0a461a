//! The run language: parses lines, plays them on a session, and writes a recipe back as lines.

mod aliases;
mod condition;
mod describe;
mod director;
mod error;
mod faults;
mod links;
mod messages;
mod naming;
mod nodes;
mod notes;
mod operations;
mod parse;
mod player;
mod regions;
mod resolve;
mod running;
mod schedule;
mod selector;
mod source;
mod statement;
mod times;
mod views;
mod words;
mod write;

use crate::base::id::NodeId;
use crate::run::meta::Meta;
use crate::run::recipe::LENGTH_MAX;
use crate::run::session::Session;
use crate::spec::operation::ArgSpec;
use parse::Parser;
use statement::Arg;
use std::fmt;

pub use aliases::Aliases;
pub use condition::{
    Completer, Completion, ConditionError, ConditionErrorKind, Correction, Dependence, Doubts, Evaluator,
    Predicate, stem,
};
pub use director::Director;
pub(crate) use error::ParseError;
pub(crate) use naming::named;
pub use notes::Note;
#[doc(hidden)]
pub use operations::is_reserved_verb;
pub(crate) use player::Player;
pub use player::Watch;
pub(crate) use regions::is_region_line;
pub(crate) use schedule::is_named_schedule;
#[doc(hidden)]
pub use schedule::{clients_param, schedule_operations};
pub(crate) use selector::Cast;
pub(crate) use source::{Source, cleaned, is_output, lines_of};
pub(crate) use statement::{Line, Shown, Statement};
pub use words::without_comment;
pub(crate) use words::{Place, Words, is_among, quoted};
pub(crate) use write::{write_recipe, write_timed_commands};

/// Maximum size of a script, in bytes.
pub const TEXT_BYTES_MAX: usize = 1 << 20;
/// Maximum number of lines in a script.
pub const LINES_MAX: usize = 20_000;
/// Maximum number of steps in a run.
pub const STEPS_MAX: u64 = LENGTH_MAX;
/// Maximum number of steps that one line waits for a condition.
pub const WAIT_STEPS_MAX: u64 = 20_000;

/// An error in a script, with its location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScriptError {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1, in characters.
    pub column: u32,
    /// What was expected, or why the line cannot be played: a sentence without its full stop.
    pub text: String,
}

impl ScriptError {
    /// Extracts the “did you mean” suggestion from the error message, if any. For conditions, [`Predicate::read`] returns structured suggestions.
    pub fn suggestion(&self) -> Option<&str> {
        Some(self.text.rsplit_once(" (did you mean “")?.1.rsplit_once("”?")?.0)
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.text)
    }
}

impl std::error::Error for ScriptError {}

/// Plays lines without a header on a session, from its current step. Returns the step of `open here`, if there is one.
///
/// # Errors
/// A line is invalid, a command is refused, or a condition does not come true within [`WAIT_STEPS_MAX`] steps.
pub fn play_on(session: &mut Session, text: &str) -> Result<Option<u64>, ScriptError> {
    play_within(session, text, WAIT_STEPS_MAX)
}

/// Like [`play_on`], but a wait fails after `wait_steps_max` steps.
pub fn play_within(
    session: &mut Session,
    text: &str,
    wait_steps_max: u64,
) -> Result<Option<u64>, ScriptError> {
    let lines = read(session.meta(), Cast::new(session), lines_of(&cleaned(text)?))?;
    let mut player = Player::new(session);
    player.wait_steps_max = wait_steps_max;
    lines.iter().try_for_each(|line| player.play(line))?;
    Ok(player.opens_at)
}

/// Like [`play_on`], but substitutes nodes and values: the name of node `i` refers to `name_owners[i]`, and operation arguments are
/// mapped through `value_of`. Error messages use the names as written in `text`.
pub fn play_renamed(
    session: &mut Session,
    text: &str,
    name_owners: &[NodeId],
    value_of: &dyn Fn(&ArgSpec, u64) -> u64,
) -> Result<(), ScriptError> {
    let mut lines = read(session.meta(), Cast::new(session), lines_of(&cleaned(text)?))?;
    for line in &mut lines {
        let Statement::Invoke { operation, args, .. } = &mut line.statement else { continue };
        for (spec, arg) in session.meta().operations[usize::from(*operation)].args.iter().zip(args) {
            if let Arg::Value(value) = arg {
                *value = value_of(spec, *value);
            }
        }
    }
    let mut player = Player::new(session);
    player.aliases.name_owners = name_owners.into();
    Ok(lines.iter().try_for_each(|line| player.play(line))?)
}

/// Plays lines on a session and skips those that fail, for example when the output of
/// [`write_for_any_seed`](crate::script::write_for_any_seed) is played under another seed. Returns the number skipped, not
/// counting `call` lines that parse.
///
/// # Errors
/// The text is too large or looks binary, or the run takes more than [`STEPS_MAX`] steps.
pub fn play_what_fits(session: &mut Session, text: &str) -> Result<u64, ScriptError> {
    let mut parser = Parser::new(session.meta(), Cast::new(session));
    let mut player = Player::new(session);
    let mut left_out = 0;
    for words in lines_of(&cleaned(text)?) {
        let Ok(line) = words.and_then(|mut words| parser.line(&mut words)) else {
            left_out += 1;
            continue;
        };
        match player.play(&line) {
            Err(error) if player.session.present() >= STEPS_MAX => return Err(error.into()),
            Err(_) if !matches!(line.statement, Statement::Rename { .. } | Statement::Call { .. }) => {
                left_out += 1;
            }
            _ => {}
        }
    }
    Ok(left_out)
}

/// Returns the first step from `since` to the current step at which an `until` condition holds, or `None`. The session is
/// left at the step found, or else where it was.
///
/// # Errors
/// The condition is invalid, or it names an anomaly that the protocol does not have.
pub fn first_at_which(
    session: &mut Session,
    condition: &str,
    since: u64,
) -> Result<Option<u64>, ScriptError> {
    let predicate = Predicate::parse(session, condition)?;
    let end = session.present();
    let since = session.seek(since.min(end));
    Ok(predicate.first_step(session, since, end))
}

/// Parses the lines that follow the header.
pub(crate) fn read<'a>(
    meta: &'static Meta,
    cast: Cast,
    lines: impl Iterator<Item = Source<'a>>,
) -> Result<Vec<Line>, ParseError> {
    let mut parser = Parser::new(meta, cast);
    lines.map(|words| parser.line(&mut words?)).collect()
}
