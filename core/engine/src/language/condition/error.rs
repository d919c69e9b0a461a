//! Why a condition is refused, as data for a front end.

use super::Predicate;
use crate::language::{Aliases, ParseError};
use crate::run::session::Session;
use std::fmt;

/// A refused condition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConditionError {
    /// Why the condition is refused.
    pub kind: ConditionErrorKind,
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1, in characters.
    pub column: u32,
    /// The reason: a sentence without its full stop, and without the suggestions.
    pub text: String,
    /// The conditions that the user may have meant, best first.
    pub suggestions: Vec<Correction>,
}

/// The reasons for refusing a condition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ConditionErrorKind {
    /// The words are not a sentence of the language.
    NotUnderstood,
    /// Some words have several interpretations. The error has a suggestion for each interpretation.
    Ambiguous,
    /// The system has no such node, role, label or message.
    UnknownName,
    /// A value that has no order is compared by size.
    NoOrder,
    /// A part of the condition can never be true in this system.
    NeverTrue,
    /// Any other mistake, such as an unclosed parenthesis.
    Invalid,
}

/// A condition that is offered in place of a refused condition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Correction {
    /// A whole, valid condition.
    pub condition: String,
    /// The user's words that `condition` drops or weakens. Show these words with the correction.
    pub left_out: Vec<String>,
}

impl Predicate {
    /// Like [`Predicate::parse_with`], but an error has a kind, and its suggestions are data.
    ///
    /// # Errors
    /// See [`ConditionErrorKind`].
    pub fn read(session: &dyn Session, text: &str, aliases: &Aliases) -> Result<Self, ConditionError> {
        Self::parse_text(session, text, aliases).map_err(|error| {
            let corrections = error.suggestions.iter().filter_map(|own| {
                let condition = corrected(text, &error, &own.meant)?;
                Self::parse_text(session, &condition, aliases).ok()?;
                Some(Correction { condition, left_out: own.left_out.clone() })
            });
            ConditionError {
                suggestions: corrections.collect(),
                kind: error.kind,
                line: error.place.line,
                column: error.place.column,
                text: error.text,
            }
        })
    }
}

/// Returns `text` with `meant` in place of the words that the error is about.
fn corrected(text: &str, error: &ParseError, meant: &str) -> Option<String> {
    if error.typed.is_empty() {
        return Some(meant.into());
    }
    let (lower, typed) = (text.to_ascii_lowercase(), error.typed.to_ascii_lowercase());
    let distance = |at: &usize| (text[..*at].chars().count() + 1).abs_diff(error.place.column as usize);
    let at = lower.match_indices(&typed).map(|(at, _)| at).min_by_key(distance)?;
    Some([&text[..at], meant, &text[at + typed.len()..]].concat())
}

impl fmt::Display for ConditionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.text)
    }
}

impl std::error::Error for ConditionError {}
