//! The subject of a step: the request, round or operation that its sentence is about.

use crate::base::member::Member;
use crate::base::value::{Say, Value};
use std::borrow::Cow;

/// Identifies the request, round or operation that a step concerns, by labelled values such as `view 0, sequence number 2`.
///
/// Each label is the word that precedes the value in the protocol's explanations. The default has no values, and means that the step
/// concerns the whole system.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StepSubject {
    parts: Vec<(Cow<'static, str>, Value)>,
}

impl StepSubject {
    /// Creates a `StepSubject` with one labelled value, as in `StepSubject::new("term", 3_u64)`.
    pub fn new(label: &'static str, value: impl Into<Value>) -> Self {
        Self::default().and(label, value)
    }

    /// Appends another labelled value, and returns `self` for chaining.
    #[must_use]
    pub fn and(mut self, label: impl Into<Cow<'static, str>>, value: impl Into<Value>) -> Self {
        self.parts.push((label.into(), value.into()));
        self
    }

    /// Returns the `(label, value)` pairs, in the order in which they were added.
    pub fn parts(&self) -> &[(Cow<'static, str>, Value)] {
        &self.parts
    }

    /// Returns whether there are no labelled values, which means that the step concerns the whole system.
    pub fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    /// Returns the value with this label.
    pub fn value(&self, label: &str) -> Option<Value> {
        self.parts.iter().find(|(own, _)| *own == label).map(|(_, value)| *value)
    }

    /// Returns the value with this label, if it is a natural number.
    pub fn number(&self, label: &str) -> Option<u64> {
        self.value(label)?.natural()
    }

    /// Returns the labelled values of `self` for which `other` has a different value. Labels that `other` lacks are ignored.
    #[must_use]
    pub fn differences(&self, other: &Self) -> Self {
        let differs =
            |(label, value): &&(Cow<'_, str>, Value)| other.value(label).is_some_and(|other| other != *value);
        Self { parts: self.parts.iter().filter(differs).cloned().collect() }
    }

    /// Formats the labelled values as in `view 0, sequence number 2`, replacing node ids with their names from `roster`.
    pub fn say(&self, roster: &[Member]) -> String {
        let parts = self.parts.iter().map(|(label, value)| format!("{label} {}", value.say(roster)));
        parts.collect::<Vec<_>>().join(", ")
    }
}
