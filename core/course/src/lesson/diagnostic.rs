//! A mistake in a lesson, with its position.

use playground_engine::script::{Doubts, ScriptError};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum number of warnings about a lesson's prose. Applies separately to warnings about mistyped blocks and exposed answers.
pub(super) const WARNINGS_MAX: usize = 20;

/// Whether a mistake keeps a lesson from opening.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Severity {
    /// The lesson does not open.
    Error,
    /// The lesson opens, but probably not as its author meant.
    Warning,
}

/// A mistake in a lesson.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostic {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1, in characters.
    pub column: u32,
    /// Whether this is an error, which prevents the lesson from opening, or only a warning.
    pub severity: Severity,
    /// What is wrong and what was expected: a sentence without its full stop.
    pub text: String,
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.text)
    }
}

impl std::error::Error for Diagnostic {}

/// A position in a lesson's file. Both numbers count from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Position {
    pub(super) line: u32,
    pub(super) column: u32,
}

impl Position {
    pub(super) const START: Self = Self { line: 1, column: 1 };

    pub(super) fn error(self, text: impl Into<String>) -> Diagnostic {
        Diagnostic { line: self.line, column: self.column, severity: Severity::Error, text: text.into() }
    }

    pub(super) fn warning(self, text: impl Into<String>) -> Diagnostic {
        Diagnostic { severity: Severity::Warning, ..self.error(text) }
    }

    /// Converts an error in a run text or condition that begins at this position.
    pub(super) fn script_error(self, error: ScriptError) -> Diagnostic {
        let column = if error.line == 1 { self.column + error.column - 1 } else { error.column };
        Self { line: self.line + error.line - 1, column }.error(error.text)
    }

    /// Appends `doubts`, the problems found in conditions at this position, to `warnings`.
    /// If a condition was rejected, its warning is prefixed with `consequence` and is also returned.
    pub(super) fn warn_of(
        self,
        doubts: Doubts,
        consequence: &str,
        warnings: &mut Vec<Diagnostic>,
    ) -> Option<Diagnostic> {
        let warning = |error| Diagnostic { severity: Severity::Warning, ..self.script_error(error) };
        let refusal = doubts
            .refusal
            .map(|own| warning(ScriptError { text: format!("{consequence}: {}", own.text), ..own }));
        warnings.extend(doubts.warnings.into_iter().map(warning));
        warnings.extend_from_slice(refusal.as_slice());
        refusal
    }
}

/// Returns a user's text in quotes, cut to a length that fits a message.
pub(super) fn quoted(text: &str) -> String {
    const CHARS_MAX: usize = 60;
    let ellipsis = if text.chars().nth(CHARS_MAX).is_some() { "…" } else { "" };
    format!("“{}{ellipsis}”", text.chars().take(CHARS_MAX).collect::<String>())
}
