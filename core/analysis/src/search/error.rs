//! Why a search cannot begin.

use playground_engine::entry::OpenError;
use playground_engine::script::ScriptError;
use std::fmt;

/// Why a search cannot begin.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum SearchError {
    /// The run cannot be opened.
    Open(OpenError),
    /// The condition is invalid.
    Condition(ScriptError),
    /// The condition holds at this step, where the search would begin.
    AlreadyTrue(u64),
    /// No condition was given, and the run has neither a failed property nor an anomaly.
    NothingBad,
    /// The run does not reach the condition.
    NotReached {
        /// Whether the condition had to hold at the run's last step, rather than at any step.
        at_end: bool,
    },
    /// The run does not reach the condition, and at its end no node has a value with this label.
    UnknownLabel(String),
    /// A number exceeds its limit.
    TooMany {
        /// What is counted.
        what: &'static str,
        /// The limit.
        max: u64,
    },
}

impl fmt::Display for SearchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Open(error) => write!(f, "{error}"),
            Self::Condition(error) => write!(f, "the condition, column {}: {}", error.column, error.text),
            Self::AlreadyTrue(step) => {
                write!(
                    f,
                    "the condition is true already at step {step}, where the search begins; add “again” for a later time"
                )
            }
            Self::NothingBad => {
                write!(f, "no property fails in this run, and it has no anomaly: give a condition")
            }
            Self::NotReached { at_end: false } => write!(f, "the condition is true at no step of this run"),
            Self::NotReached { at_end: true } => {
                write!(f, "the condition is not true at the end of this run")
            }
            Self::UnknownLabel(label) => write!(
                f,
                "the condition is not reached: no node shows a value “{label}” at the end of this run"
            ),
            Self::TooMany { what, max } => write!(f, "a search takes at most {max} {what}"),
        }
    }
}

impl std::error::Error for SearchError {}

impl From<OpenError> for SearchError {
    fn from(error: OpenError) -> Self {
        Self::Open(error)
    }
}

impl From<ScriptError> for SearchError {
    fn from(error: ScriptError) -> Self {
        Self::Condition(error)
    }
}

/// Refuses a number above its limit.
pub(super) fn at_most(given: u64, max: u64, what: &'static str) -> Result<(), SearchError> {
    if given > max { Err(SearchError::TooMany { what, max }) } else { Ok(()) }
}
