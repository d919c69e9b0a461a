//! The result of opening a run.

use super::given::GivenError;
use super::meta::Origin;
use super::recipe::Recipe;
use super::session::Session;
use std::fmt;

/// A scenario or run text that has been played to its end.
pub struct Opened {
    /// The run, with `opens_at` as its current step.
    pub session: Session,
    /// The step to show first.
    pub opens_at: u64,
}

impl Opened {
    /// Moves a built-in scenario that opens before anything has happened to a step that has something to look at.
    ///
    /// That is the first step with a message in flight, once the scenario has given its first commands. The step lies in the first
    /// quarter of the run, so later commands are not waited for.
    /// Only pictures skip these steps: searches, lessons and measures begin where the scenario does.
    #[must_use]
    pub fn without_empty_start(self) -> Self {
        let Self { mut session, opens_at } = self;
        if opens_at > 0 || session.meta().origin == Origin::UserProgram {
            return Self { session, opens_at };
        }
        let Recipe { commands, length, .. } = session.recipe();
        let latest = length / 4;
        // A command is stored with the step that it follows.
        let first_commands = commands.chunk_by(|(earlier, _), (later, _)| earlier + 1 == *later).next();
        let last_command = first_commands.and_then(<[_]>::last).map(|(step, _)| step + 1);
        let start = last_command.filter(|step| *step <= latest).unwrap_or(0);
        let first_message = (start..=latest).find(|step| {
            session.seek(*step);
            !session.messages_in_flight().is_empty()
        });
        let opens_at = session.seek(first_message.unwrap_or(start.max(1)).min(length));
        Self { session, opens_at }
    }
}

/// Why a recipe cannot be opened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OpenError {
    /// No protocol has this slug.
    UnknownProtocol {
        /// The slug asked for.
        slug: String,
        /// The slugs that exist.
        known: Vec<&'static str>,
    },
    /// The protocol is a user's program, and its source is not at hand.
    MissingSource,
    /// The protocol is a program, and the interpreter or the built-in programs have not been loaded.
    MissingInterpreter {
        /// The program's slug.
        slug: String,
    },
    /// A parameter is unknown or out of its bounds.
    Param(crate::spec::param::ParamError),
    /// The given state cannot be read, or breaks a property.
    Given(GivenError),
    /// A command is refused at its step.
    Command {
        /// The command's position in the recipe's commands, counted from 1.
        position: usize,
        /// The step after which it was given.
        step: u64,
        /// The reason for the refusal.
        why: String,
    },
    /// The protocol has no scenario with this id.
    UnknownScenario {
        /// The id asked for.
        id: String,
    },
    /// A scenario can't be played.
    Unplayable {
        /// The scenario's id.
        id: String,
        /// The line, and what is wrong with it.
        why: String,
    },
    /// The run cannot be model-checked with the given bounds, its program cannot be loaded, or a node's name is invalid.
    Unexplorable {
        /// The reason.
        why: String,
    },
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownProtocol { slug, known } => {
                write!(f, "there is no protocol “{slug}”: wanted one of {}", known.join(", "))
            }
            Self::MissingSource => f.write_str(
                "this run needs its program: load its file first, or give it to quorum as “FILE.js#RUN”",
            ),
            Self::MissingInterpreter { slug } => write!(
                f,
                "“{slug}” needs the interpreter of programs, which is not loaded. With the npm package: await initPrograms() first"
            ),
            Self::Param(error) => error.fmt(f),
            Self::Given(GivenError { row: Some(row), why }) => {
                write!(f, "row {} of the given state: {why}", row + 1)
            }
            Self::Given(GivenError { row: None, why }) => f.write_str(why),
            Self::Command { position, step, why } => write!(f, "command {position}, at step {step}: {why}"),
            Self::UnknownScenario { id } => write!(f, "there is no scenario “{id}”"),
            Self::Unplayable { id, why } => write!(f, "scenario “{id}”, {why}"),
            Self::Unexplorable { why } => f.write_str(why),
        }
    }
}

impl std::error::Error for OpenError {}
