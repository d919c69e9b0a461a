//! Why a question cannot be listed or asked.

use playground_engine::entry::OpenError;
use playground_engine::script::ScriptError;
use std::fmt;

/// An error in loading, looking up or preparing a predefined question about a system.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QuestionError {
    /// The `questions` field of a JavaScript program is not an array.
    NotAList,
    /// A question has a missing, unknown or mistyped field.
    Malformed {
        /// The question's index in the `questions` array.
        index: usize,
        /// What is wrong with the question.
        why: String,
    },
    /// A question's `with`, `start` or `condition` field contains invalid run language.
    Invalid {
        /// The question's id.
        id: String,
        /// The field's name.
        field: &'static str,
        /// The error, with its line and column within the field's text.
        error: ScriptError,
    },
    /// The system cannot be started with the question's parameters.
    Open(OpenError),
    /// No question has the requested id or text.
    Unknown {
        /// The id or text that was asked for.
        name: String,
        /// The ids of the system's questions.
        ids: Vec<String>,
    },
}

impl fmt::Display for QuestionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotAList => write!(f, "questions: wanted an array"),
            Self::Malformed { index, why } => write!(f, "questions[{index}]: {why}"),
            Self::Invalid { id, field, error } => write!(f, "“{field}” of the question “{id}”, {error}"),
            Self::Open(error) => write!(f, "{error}"),
            Self::Unknown { ids, .. } if ids.is_empty() => write!(f, "this system declares no questions"),
            Self::Unknown { name, ids } => {
                write!(f, "there is no question “{name}”: wanted one of {}", ids.join(", "))
            }
        }
    }
}

impl std::error::Error for QuestionError {}
