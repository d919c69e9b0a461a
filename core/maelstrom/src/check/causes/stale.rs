//! Finds and describes the stale answer of `seq-kv` or `lww-kv` that belongs to a finding.
//!
//! Most stale answers are harmless. An answer is named only if it was the node's last answer about the key, and missed the update that
//! the finding cites.

use super::Cause;
use super::calls::{Call, Key, Seen, is_equal};
use crate::check::operations::{is_read, result};
use playground_recording::{Operation, Recording, Workload, text};
use playground_workload::services::Service;
use std::collections::BTreeSet;

/// An answer from an old state of a key.
pub(in crate::check) struct Stale<'a> {
    key: &'a Key<'a>,
    pub(in crate::check) answer: &'a Call<'a>,
    /// A write that the answer missed.
    pub(in crate::check) missed: &'a Call<'a>,
    seen: Seen<'a>,
}

impl<'a> Stale<'a> {
    /// Returns the answer at `position` with the last write before it, if the answer contradicts that write.
    pub(in crate::check) fn at(key: &'a Key<'a>, position: usize) -> Option<Self> {
        let answer = &key.calls[position];
        let (seen, missed) = (answer.seen?, &key.calls[answer.previous_write?]);
        let stale = Self { key, answer, missed, seen };
        (may_be_stale(key.service) && !stale.may_show(missed)).then_some(stale)
    }

    /// Describes the answer. The messages are the missed write and the reply.
    pub(in crate::check) fn cause(&self, recording: &Recording) -> Cause {
        let Self { key, answer, missed, seen } = *self;
        let (service, name) = (key.service, text::excerpt(key.name));
        let what = match seen {
            Seen::Value(from) if answer.is_swap => {
                format!("accepted a compare-and-swap of {name} from {}", text::excerpt(from))
            }
            Seen::Value(value) => format!("returned {} for {name}", text::excerpt(value)),
            Seen::Missing => format!("said that the key {name} does not exist"),
            Seen::OtherThan(from) => {
                format!("refused a compare-and-swap of {name} from {}", text::excerpt(from))
            }
        };
        let model = if key.is_sequential() { "Sequential consistency" } else { service };
        let text = format!(
            "{service} gave {} a stale answer at {}: it {what}, although {} had stored {} at {}. \
             {model} allows this, so another run may pass by chance",
            recording.name(answer.node),
            text::time(answer.time_us),
            recording.name(missed.node),
            text::excerpt(missed.stored.unwrap_or_default()),
            text::time(missed.time_us)
        );
        Cause { text, time_us: answer.time_us, messages: vec![missed.request, answer.reply] }
    }

    /// Returns whether the answer fits the state that `write` left.
    fn may_show(&self, write: &Call<'_>) -> bool {
        write.stored.is_some_and(|stored| match self.seen {
            Seen::Value(value) => is_equal(value, stored),
            Seen::Missing => false,
            Seen::OtherThan(value) => !is_equal(value, stored),
        })
    }

    /// Returns whether the answer's value contains `number`.
    fn shows(&self, number: &str) -> bool {
        matches!(self.seen, Seen::Value(json) if contains(json, number))
    }

    /// Names the first write that `is_wanted` accepts as the missed write, if the answer's state is certainly older than that write.
    fn missing(&self, is_wanted: impl Fn(&Call<'_>) -> bool) -> Option<Self> {
        let earlier = &self.key.calls[..=self.answer.previous_write?];
        let first = earlier.iter().position(|call| call.stored.is_some() && is_wanted(call))?;
        let is_older = !earlier[first..].iter().any(|call| self.may_show(call));
        is_older.then_some(Self { missed: &earlier[first], ..*self })
    }
}

/// Returns whether the service with this name may answer from an old state.
pub(super) fn may_be_stale(service: &str) -> bool {
    matches!(Service::named(service), Some(Service::Sequential | Service::LastWriteWins))
}

/// Finds a stale answer that hid one of the `cited` updates from the node of `observer`.
pub(super) fn hiding_update<'a>(
    recording: &Recording,
    keys: &'a [Key<'a>],
    observer: &Operation,
    cited: &[&Operation],
) -> Option<Stale<'a>> {
    let is_update = |own: &Operation| own != observer && !is_read(own) && &*own.function != "poll";
    let updates = Vec::from_iter(cited.iter().copied().rev().filter(|own| is_update(own)));
    let is_register_read = recording.setup.workload == Workload::LinKv && is_read(observer);
    let returned = result(observer)
        .filter(|json| is_register_read && !json.contains("null"))
        .and_then(|json| numbers(json).last());
    keys.iter().find_map(|key| {
        let stale = Stale::at(key, key.last_answer(recording, observer)?)?;
        if returned.is_some_and(|number| !stale.shows(number)) {
            return None;
        }
        let mut updates = updates.iter().filter(|update| may_concern(key, update));
        updates.find_map(|update| stale.missing(|write| write.is_during(update)))
    })
}

/// Finds a stale answer that hid a set's `element`, either from the node of `read` or from a node that then overwrote the element.
pub(super) fn hiding_element<'a>(
    recording: &Recording,
    keys: &'a [Key<'a>],
    read: &Operation,
    element: &str,
) -> Option<Stale<'a>> {
    let has_element = |call: &Call<'_>| call.stored.is_some_and(|json| contains(json, element));
    keys.iter().find_map(|key| {
        let last_holder = key.calls.iter().rposition(has_element)?;
        let position = match key.calls[last_holder + 1..].iter().find(|call| call.stored.is_some()) {
            Some(overwrite) => overwrite.basis?,
            None => key.last_answer(recording, read)?,
        };
        // A bare number is more likely a counter or a version than the element.
        let is_collection = key.stored(Some(last_holder))? != element;
        Stale::at(key, position).filter(|stale| is_collection && !stale.shows(element))?.missing(has_element)
    })
}

/// Returns whether `update` may have used `key`. A key such as `"log-7"` belongs to a concurrent operation if `update` has no 7.
fn may_concern(key: &Key<'_>, update: &Operation) -> bool {
    let own = BTreeSet::from_iter(numbers(&update.input).chain(numbers(result(update).unwrap_or_default())));
    numbers(key.name).all(|number| own.contains(number))
}

fn contains(json: &str, number: &str) -> bool {
    numbers(json).any(|own| own == number)
}

/// Returns the words of `json` that consist of digits. A name such as `n1` has none.
fn numbers(json: &str) -> impl Iterator<Item = &str> {
    json.split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit()))
}
