//! Finds timed-out writes that no result reflects. A valid order stays valid without them, so leaving them out changes no
//! verdict and saves the search from trying every subset of them.

use super::model::{Answer, ModelKind};
use super::objects::Part;
use crate::history::Value;
use std::collections::BTreeSet;

/// The values that the results of one object's operations reveal.
pub(super) struct Observed<'a> {
    /// The values that were returned or compared, and the elements of those that are lists.
    values: BTreeSet<&'a Value>,
    /// If the history appends: the strings that were returned or compared, except those that are a prefix of another.
    texts: Vec<&'a str>,
    has_appends: bool,
}

impl<'a> Observed<'a> {
    /// Returns `None` if a write can matter without its value being seen: it may cause a mismatch, or be added to.
    pub(super) fn of(model: ModelKind, initial: Option<&Value>, parts: &[Part<'a>]) -> Option<Self> {
        if !model.may_have_keys() && !matches!(model, ModelKind::Set | ModelKind::Queue) {
            return None;
        }
        let (mut values, mut texts) = (BTreeSet::new(), BTreeSet::new());
        let has_appends = parts.iter().any(|part| part.f == "append");
        if has_appends && !appends_always_fit(parts, initial) {
            return None;
        }
        for part in parts {
            let seen = match (part.f, part.answer) {
                (_, Answer::Mismatch) => return None,
                ("add", _) if model == ModelKind::Kv => return None,
                ("cas", _) => part.input.pair()?.0,
                (f, Answer::Ok(value)) if !is_write(f) => value,
                _ => continue,
            };
            values.insert(seen);
            match seen {
                Value::List(elements) => values.extend(elements.iter()),
                Value::Text(text) if has_appends => drop(texts.insert(&**text)),
                _ => {}
            }
        }
        let mut texts: Vec<&str> = texts.into_iter().rev().collect();
        texts.dedup_by(|shorter, longer| longer.starts_with(*shorter));
        Some(Self { values, texts, has_appends })
    }

    /// Returns whether `part` is a timed-out write that no result reflects.
    pub(super) fn excludes(&self, part: &Part<'_>) -> bool {
        if !matches!(part.answer, Answer::Unknown) || !is_write(part.f) || self.values.contains(part.input) {
            return false;
        }
        match part.input {
            Value::Text(text) if self.has_appends => !self.texts.iter().any(|seen| seen.contains(&**text)),
            // Nil may be read as an empty string.
            Value::Nil => false,
            _ => true,
        }
    }
}

/// Returns whether every append fits every state: all values are strings, or a list is only ever appended to. Otherwise a
/// write may matter by giving the register the type that an append needs.
fn appends_always_fit(parts: &[Part<'_>], initial: Option<&Value>) -> bool {
    let is_text = |value: &Value| matches!(value, Value::Text(_));
    let mut writes = parts.iter().filter(|part| is_write(part.f) || part.f == "cas");
    let reads_lists =
        parts.iter().any(|part| !is_write(part.f) && matches!(part.answer, Answer::Ok(Value::List(_))));
    let has_texts =
        !reads_lists && initial.is_none_or(is_text) && writes.clone().all(|part| is_text(part.input));
    has_texts
        || (initial.is_none()
            && writes.all(|part| part.f == "append" && (reads_lists || !is_text(part.input))))
}

fn is_write(f: &str) -> bool {
    matches!(f, "write" | "put" | "w" | "append" | "add" | "enqueue" | "push" | "offer")
}
