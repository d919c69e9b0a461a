//! Why a condition is refused, as data for a front end.

use super::Predicate;
use crate::language::{Aliases, ParseError};
use crate::run::session::Session;
use std::fmt;

/// An error from parsing or validating a condition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConditionError {
    /// Why the condition is refused.
    pub kind: ConditionErrorKind,
    /// The 1-based line number of the error.
    pub line: u32,
    /// The 1-based column of the error, in characters.
    pub column: u32,
    /// The error message, without a final full stop and without the suggestions.
    pub text: String,
    /// The conditions that the user may have meant, best first.
    pub suggestions: Vec<Correction>,
}

/// The reasons for refusing a condition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ConditionErrorKind {
    /// The text does not match the grammar of conditions.
    NotUnderstood,
    /// Some words have several interpretations. The error has a suggestion for each interpretation.
    Ambiguous,
    /// The condition names a node, role, node value or message kind that the system does not have.
    UnknownName,
    /// An ordering comparison, such as `is at least`, is applied to an unordered value, such as a list.
    NoOrder,
    /// A part of the condition can never be true in this system.
    NeverTrue,
    /// Any other mistake, such as an unclosed parenthesis.
    Invalid,
}

/// A suggested replacement for an invalid condition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Correction {
    /// The full text of the suggested condition, which is known to be valid.
    pub condition: String,
    /// The words of the user's input whose meaning `condition` omits or weakens. A front end should show them beside the suggestion.
    pub left_out: Vec<String>,
}

impl Predicate {
    /// Like [`Predicate::parse_with`], but returns a structured error, with a kind and a list of suggested corrections.
    ///
    /// # Errors
    /// See [`ConditionErrorKind`].
    pub fn read(session: &Session, text: &str, aliases: &Aliases) -> Result<Self, ConditionError> {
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

/// Returns `text` with the offending words, `error.typed`, replaced by the suggestion `meant`.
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
