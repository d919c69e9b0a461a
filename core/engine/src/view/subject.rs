//! The subject of a step: the request, round or operation that its sentence is about.

use crate::base::member::Member;
use crate::base::value::{Say, Value};

/// A request, round or operation, identified by labelled values: `view 0, sequence number 2`.
///
/// A label is the word that the protocol's sentences put before the value. The default subject is empty, and stands for the
/// whole system.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StepSubject {
    parts: Vec<(&'static str, Value)>,
}

impl StepSubject {
    /// Creates a subject with one value: `StepSubject::new("term", 3_u64)`.
    pub fn new(label: &'static str, value: impl Into<Value>) -> Self {
        Self::default().and(label, value)
    }

    /// Adds a value.
    #[must_use]
    pub fn and(mut self, label: &'static str, value: impl Into<Value>) -> Self {
        self.parts.push((label, value.into()));
        self
    }

    /// Returns the labels and values.
    pub fn parts(&self) -> &[(&'static str, Value)] {
        &self.parts
    }

    /// Returns whether the subject has no values.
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

    /// Returns the values for which `other` has the same label and another value. The result is empty if the two subjects agree.
    #[must_use]
    pub fn differences(&self, other: &Self) -> Self {
        let differs =
            |(label, value): &(&str, Value)| other.value(label).is_some_and(|other| other != *value);
        Self { parts: self.parts.iter().copied().filter(differs).collect() }
    }

    /// Formats the subject, with node ids as names.
    pub fn say(&self, roster: &[Member]) -> String {
        let parts = self.parts.iter().map(|(label, value)| format!("{label} {}", value.say(roster)));
        parts.collect::<Vec<_>>().join(", ")
    }
}
