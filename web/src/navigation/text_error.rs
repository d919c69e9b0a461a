//! An error in a run text or an address.

use playground_engine::script::ScriptError;
use serde::{Deserialize, Serialize};

/// An error that prevents a source text, such as one in the run language, from being played.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TextError {
    /// The complete, human-readable error message.
    pub text: String,
    /// The position of the error in the source text, if known.
    pub place: Option<Place>,
}

/// A position in a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column number, starting at 1.
    pub column: u32,
}

impl From<String> for TextError {
    fn from(text: String) -> Self {
        Self { text, place: None }
    }
}

impl From<ScriptError> for TextError {
    fn from(error: ScriptError) -> Self {
        Self { text: error.to_string(), place: Some(Place { line: error.line, column: error.column }) }
    }
}
