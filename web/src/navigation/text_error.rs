//! An error in a run text or an address.

use playground_engine::script::ScriptError;
use serde::{Deserialize, Serialize};

/// Why a text cannot be played.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TextError {
    /// The whole message, for a reader.
    pub text: String,
    /// The position of the mistake, if it has one.
    pub place: Option<Place>,
}

/// A position in a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1.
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
