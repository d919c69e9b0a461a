//! Finds the messages and operations that carry a value.
//!
//! Nodes choose the form of their own messages, so this is a heuristic. It looks for the value as a number, a string or a key. For a
//! value that a client added to a set it also uses what the run shows: when the value was added, who can have had it, and which fields
//! carry values.

mod fields;
mod keyed;
mod scan;
#[cfg(test)]
mod tests;

pub(crate) use keyed::OF_KEY;
pub use keyed::has_keyed_values;

use crate::{Delivery, EndpointId, EndpointKind, Message, Outcome, Recording, Workload};
use fields::{Fields, Meaning};
use keyed::KeyedValue;
use playground_workload::Object;
use scan::{Path, scan};

/// Where a value went.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Trail {
    /// The indices of the messages that carry the value, in ascending order.
    pub messages: Vec<u32>,
    /// The indices of other messages that contain the value in a field of unknown meaning, so that the match may be a coincidence.
    pub uncertain_messages: Vec<u32>,
    /// The indices of the operations that have the value in their input or result, in ascending order.
    pub operations: Vec<u32>,
    /// For each endpoint, the first time at which the recording shows it with the value.
    pub first_us: Vec<Option<u64>>,
    /// Whether the fields that carry values are known. If not, `messages` has the matches in any field.
    pub has_known_fields: bool,
}

/// Follows values through one recording. Creating it reads every message, so keep it for the next value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Follower {
    fields: Fields,
}

impl Follower {
    /// Learns how a recording's messages carry values.
    pub fn new(recording: &Recording) -> Self {
        Self { fields: Fields::learn(recording) }
    }

    /// Follows a value, which is written as JSON, as a string without quotes, or like `7 of key 9`.
    pub fn follow(&self, recording: &Recording, typed: &str) -> Trail {
        let pattern = Pattern::new(recording.setup.workload, typed);
        let added_us = self.fields.added_us(&pattern.text);
        let mut trail = Trail {
            first_us: vec![None; recording.endpoints.len()],
            has_known_fields: added_us.is_some() && self.fields.are_known(),
            ..Trail::default()
        };
        trail.add_operations(recording, &pattern);
        let unset_types = (trail.has_known_fields && pattern.text == "0")
            .then(|| self.fields.types_with_only_zero(recording))
            .filter(|types| !types.is_empty());
        let may_be_unset =
            |message| unset_types.as_ref().is_some_and(|types| types.contains(&message_type(message)));
        for (index, message) in (0..).zip(&recording.messages) {
            let is_between_servers = is_between_servers(recording, message);
            let meaning = if added_us.is_some_and(|added_us| message.sent_us < added_us) {
                Meaning::Unrelated
            } else if !is_between_servers || !trail.has_known_fields {
                pattern.find(&message.body, |_| Meaning::Carrier)
            } else if trail.has_value(message.from, message.sent_us) && !may_be_unset(message) {
                pattern.find(&message.body, |path| self.fields.meaning(path))
            } else {
                pattern.find(&message.body, |path| self.fields.meaning(path).min(Meaning::Uncertain))
            };
            match meaning {
                Meaning::Unrelated => {}
                Meaning::Uncertain => trail.uncertain_messages.push(index),
                Meaning::Carrier => trail.messages.push(index),
            }
            // Where a set's values are encoded, a match is probably a coincidence.
            let is_guess = is_between_servers && added_us.is_some() && !trail.has_known_fields;
            if meaning == Meaning::Carrier && !is_guess {
                trail.note(message.from, Some(message.sent_us));
                trail.note(message.to, delivered_us(message));
            }
        }
        trail
    }
}

impl Trail {
    /// Returns whether an endpoint has had the value by some time.
    pub fn has_value(&self, endpoint: EndpointId, time_us: u64) -> bool {
        self.first_us[endpoint.index()].is_some_and(|first_us| first_us <= time_us)
    }

    fn add_operations(&mut self, recording: &Recording, pattern: &Pattern) {
        for (index, operation) in (0..).zip(&recording.operations) {
            let time_us = if pattern.occurs_in(&operation.input) {
                // Only a reply shows that the request arrived.
                (operation.outcome != Outcome::NoReply).then_some(operation.invoked_us)
            } else if matches!(&operation.outcome, Outcome::Ok(result) if pattern.occurs_in(result)) {
                operation.completed_us
            } else {
                continue;
            };
            self.operations.push(index);
            self.note(operation.node, time_us);
        }
    }

    fn note(&mut self, endpoint: EndpointId, time_us: Option<u64>) {
        let first_us = &mut self.first_us[endpoint.index()];
        *first_us = first_us.iter().copied().chain(time_us).min();
    }
}

/// Follows one value. A [`Follower`] is faster for several.
pub fn follow(recording: &Recording, typed: &str) -> Trail {
    Follower::new(recording).follow(recording, typed)
}

/// Returns a note for the user on how reliably the value entered as `typed` can be traced through the messages of `workload`.
pub fn caveat(workload: Workload, typed: &str) -> &'static str {
    if KeyedValue::parse(workload, typed).is_some() {
        "A message counts only if it has the value beside its key, so a node may have had it earlier than shown."
    } else if has_keyed_values(workload) {
        "Every key has the same values, and other numbers match too. To follow one write, type it as “7 of key 9”."
    } else if matches!(workload, Workload::LinKv | Workload::GCounter | Workload::PnCounter) {
        "This workload repeats a few small numbers, so the matches need not come from one write."
    } else {
        "Messages are matched by their contents. An id or counter can equal the value, and an encoded value is not found."
    }
}

/// Returns whether neither end of a message is a client.
pub fn is_between_servers(recording: &Recording, message: &Message) -> bool {
    recording.kind(message.from) != EndpointKind::Client && recording.kind(message.to) != EndpointKind::Client
}

/// Returns when a message was delivered, if it was.
pub const fn delivered_us(message: &Message) -> Option<u64> {
    match message.delivery {
        Delivery::Delivered { time_us } => Some(time_us),
        Delivery::Lost { .. } | Delivery::Pending => None,
    }
}

fn message_type(message: &Message) -> Option<&str> {
    Object::parse(&message.body).ok()?.json("type")
}

/// A value to look for.
struct Pattern {
    /// A string without its quotes, an array or object without its spaces, or any other value as it is.
    text: String,
    is_compound: bool,
    keyed: Option<KeyedValue>,
}

impl Pattern {
    fn new(workload: Workload, typed: &str) -> Self {
        let typed = typed.trim();
        let unquoted = typed.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(typed);
        let is_compound = typed.starts_with(['[', '{']);
        Self {
            text: if is_compound { typed.replace(' ', "") } else { unquoted.into() },
            is_compound,
            keyed: KeyedValue::parse(workload, typed),
        }
    }

    fn occurs_in(&self, json: &str) -> bool {
        self.find(json, |_| Meaning::Carrier) == Meaning::Carrier
    }

    /// Returns the strongest meaning among the places of a text that hold the value.
    fn find(&self, json: &str, meaning: impl Fn(Path) -> Meaning) -> Meaning {
        let mut found = Meaning::Unrelated;
        if let Some(keyed) = &self.keyed {
            if keyed.occurs_in(json) {
                found = Meaning::Carrier;
            }
        } else if self.is_compound {
            if json.replace(' ', "").contains(&self.text) {
                found = Meaning::Carrier;
            }
        } else if !self.text.is_empty() && json.contains(&self.text) {
            scan(json, |path, token| {
                if token == self.text {
                    found = found.max(meaning(path));
                }
            });
        }
        found
    }
}
