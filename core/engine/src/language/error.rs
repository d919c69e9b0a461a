//! The error that the parser and the player pass around. It becomes a [`ScriptError`] where it leaves the engine.

use super::words::{Place, quoted};
use super::{ConditionErrorKind, ScriptError};

#[derive(Debug, Clone)]
pub(crate) struct ParseError {
    pub(super) kind: ConditionErrorKind,
    pub(super) place: Place,
    /// The message: a sentence without its full stop, and without the suggestions.
    pub(super) text: String,
    /// The words that a suggestion replaces; empty for the whole condition.
    pub(super) typed: String,
    /// The suggested replacements for `typed`, best first.
    pub(super) suggestions: Vec<Suggestion>,
}

/// Words that the user may have meant.
#[derive(Debug, Clone)]
pub(super) struct Suggestion {
    pub(super) meant: String,
    /// The user's words that the suggestion drops or weakens.
    pub(super) left_out: Vec<String>,
}

impl ParseError {
    pub(super) const fn new(place: Place, text: String) -> Self {
        Self { kind: ConditionErrorKind::Invalid, place, text, typed: String::new(), suggestions: vec![] }
    }

    pub(super) fn of_kind(self, kind: ConditionErrorKind) -> Self {
        Self { kind, ..self }
    }

    /// Returns whether the words have several interpretations. The parser must not go on to try one of them.
    pub(super) fn is_ambiguous(&self) -> bool {
        self.kind == ConditionErrorKind::Ambiguous
    }

    /// Appends a hint, which must start with its own punctuation.
    pub(crate) fn with_hint(mut self, hint: &str) -> Self {
        self.text += hint;
        self
    }

    /// Suggests `meant` in place of the words `typed`, or of the whole condition if that is empty.
    pub(super) fn suggesting(mut self, typed: &str, meant: Option<&str>) -> Self {
        self.typed = typed.into();
        self.suggestions.extend(meant.map(|meant| Suggestion { meant: meant.into(), left_out: vec![] }));
        self
    }
}

/// The text ends with the best suggestion, or with every reading of an ambiguous word.
impl From<ParseError> for ScriptError {
    fn from(ParseError { kind, place, mut text, mut suggestions, .. }: ParseError) -> Self {
        if kind != ConditionErrorKind::Ambiguous {
            suggestions.truncate(1);
        }
        if let Some(best) = suggestions.first() {
            let meant = Vec::from_iter(suggestions.iter().map(|own| own.meant.as_str())).join("” or “");
            let left_out = Vec::from_iter(best.left_out.iter().map(|word| quoted(word))).join(", ");
            let warning = if left_out.is_empty() { "" } else { " That drops or weakens " };
            text = format!("{text} (did you mean “{meant}”?{warning}{left_out})");
        }
        Self { line: place.line, column: place.column, text }
    }
}
