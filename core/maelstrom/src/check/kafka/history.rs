//! Parses the operations, and collects what they show of each key's log.

use crate::check::operations::{end_us, misfit};
use playground_recording::{Operation, Outcome, Recording, text};
use serde::de::IgnoredAny;
use serde_json::{Value, from_str};
use std::collections::BTreeMap;

/// The parsed operations of a recording.
pub(super) struct History<'a> {
    pub(super) recording: &'a Recording,
    /// What each operation did, with its index, in the order of completion.
    pub(super) actions: Vec<(u32, Action)>,
    /// The log of every key that an action names.
    pub(super) logs: BTreeMap<String, Log>,
}

/// What an operation did. A message is its JSON text.
pub(super) enum Action {
    /// The client sent `message` to the log `key`. `offset` is `None` unless the send was acknowledged.
    Send { key: String, message: String, offset: Option<i64> },
    /// The client polled successfully, and received these messages, grouped by key.
    Poll(BTreeMap<String, Vec<Sighting>>),
    /// The client polled, but the result was not recorded. For example, Maelstrom's `history.edn` omits the results of final polls.
    UnrecordedPoll,
    /// The client polled without success.
    FailedPoll,
    /// The client chose the keys that it polls from now on.
    Assign(Vec<String>),
    /// A client's crash, or an `assign` that failed.
    Nothing,
}

/// A node's statement, in reply to an operation, that a message has an offset.
#[derive(Clone)]
pub(super) struct Sighting {
    pub(super) operation: u32,
    pub(super) offset: i64,
    pub(super) message: String,
}

/// What is known of one key's log.
#[derive(Default)]
pub(super) struct Log {
    /// The operation that sent each message.
    pub(super) senders: BTreeMap<String, u32>,
    /// The acknowledgements.
    pub(super) acknowledged: Vec<Sighting>,
    /// The first poll that returned each message.
    pub(super) polled: BTreeMap<String, Sighting>,
    /// For each offset, the first sighting of each message there.
    pub(super) by_offset: BTreeMap<i64, Vec<Sighting>>,
    /// For each message, its first sighting at each offset.
    pub(super) by_message: BTreeMap<String, Vec<Sighting>>,
    /// The last successful poll that asked for this key.
    pub(super) last_poll: Option<u32>,
}

impl<'a> History<'a> {
    /// Parses a recording. The error is a sentence on the first operation that is not of this workload.
    pub(super) fn read(recording: &'a Recording) -> Result<Self, String> {
        let mut history = Self { recording, actions: vec![], logs: BTreeMap::new() };
        let mut indices: Vec<u32> = (0..recording.operations.len() as u32).collect();
        indices.sort_by_key(|index| history.end_us(*index));
        let mut assignments: BTreeMap<u32, Vec<String>> = BTreeMap::new();
        for index in indices {
            let operation = history.operation(index);
            let action = Action::parse(index, operation).ok_or_else(|| misfit(recording, operation))?;
            history.add(index, action, assignments.entry(operation.process).or_default());
        }
        Ok(history)
    }

    pub(super) fn operation(&self, index: u32) -> &'a Operation {
        &self.recording.operations[index as usize]
    }

    pub(super) fn has_unrecorded_polls(&self) -> bool {
        self.actions.iter().any(|(_, action)| matches!(action, Action::UnrecordedPoll))
    }

    /// Returns the name of the node that an operation asked.
    pub(super) fn node(&self, index: u32) -> &'a str {
        self.recording.name(self.operation(index).node)
    }

    /// Returns when an operation ended.
    pub(super) fn end_us(&self, index: u32) -> u64 {
        end_us(self.operation(index))
    }

    /// Returns when an operation ended, in words.
    pub(super) fn end(&self, index: u32) -> String {
        text::time(self.end_us(index))
    }

    /// Returns a sighting as a clause, such as `n0 acknowledged message 3 with offset 2 at 1.5 s`.
    pub(super) fn describe(&self, sighting: &Sighting) -> String {
        let is_send = &*self.operation(sighting.operation).function == "send";
        format!(
            "{} {} message {} with offset {} at {}",
            self.node(sighting.operation),
            if is_send { "acknowledged" } else { "returned" },
            text::excerpt(&sighting.message),
            sighting.offset,
            self.end(sighting.operation)
        )
    }

    /// Adds the action of a process that polls the keys `assigned`.
    fn add(&mut self, index: u32, action: Action, assigned: &mut Vec<String>) {
        match &action {
            Action::Send { key, message, offset } => {
                let log = self.log(key);
                log.senders.insert(message.clone(), index);
                if let Some(offset) = *offset {
                    let sighting = Sighting { operation: index, offset, message: message.clone() };
                    log.add(&sighting);
                    log.acknowledged.push(sighting);
                }
            }
            Action::Poll(batches) => {
                for (key, batch) in batches {
                    let log = self.log(key);
                    for sighting in batch {
                        log.add(sighting);
                        log.polled.entry(sighting.message.clone()).or_insert_with(|| sighting.clone());
                    }
                }
                for key in assigned {
                    self.log(key).last_poll = Some(index);
                }
            }
            Action::Assign(keys) => assigned.clone_from(keys),
            Action::UnrecordedPoll | Action::FailedPoll | Action::Nothing => {}
        }
        self.actions.push((index, action));
    }

    fn log(&mut self, key: &str) -> &mut Log {
        self.logs.entry(key.to_owned()).or_default()
    }
}

/// Returns a sentence about one key.
pub(super) fn about_key(key: &str, clause: &str) -> String {
    format!("For key {}, {clause}.", text::excerpt(&Value::from(key).to_string()))
}

/// The offsets and messages of each key in a reply. Maelstrom takes `null` for an empty list.
type Batches = BTreeMap<String, Option<Vec<(i64, Value)>>>;

impl Action {
    fn parse(index: u32, operation: &Operation) -> Option<Self> {
        Some(match (&*operation.function, &operation.outcome) {
            ("send", Outcome::Ok(value)) => {
                let [(_, key, (offset, message))]: [(IgnoredAny, _, (_, Value)); 1] = from_str(value).ok()?;
                Self::Send { key, message: message.to_string(), offset: Some(offset) }
            }
            ("send", _) => {
                let [(_, key, message)]: [(IgnoredAny, _, Value); 1] = from_str(&operation.input).ok()?;
                Self::Send { key, message: message.to_string(), offset: None }
            }
            ("poll", Outcome::Ok(value)) if *value == operation.input => Self::UnrecordedPoll,
            ("poll", Outcome::Ok(value)) => {
                let [(_, batches)]: [(IgnoredAny, Batches); 1] = from_str(value).ok()?;
                let sighting = |(offset, message): (i64, Value)| Sighting {
                    operation: index,
                    offset,
                    message: message.to_string(),
                };
                let batches = batches
                    .into_iter()
                    .map(|(key, batch)| (key, batch.into_iter().flatten().map(sighting).collect()));
                Self::Poll(batches.collect())
            }
            ("poll", _) => Self::FailedPoll,
            ("assign", Outcome::Ok(_)) => {
                // The final assignments in `history.edn` have numbers as keys.
                let keys: Vec<Value> = from_str(&operation.input).ok()?;
                Self::Assign(
                    keys.iter()
                        .map(|key| key.as_str().map_or_else(|| key.to_string(), String::from))
                        .collect(),
                )
            }
            ("assign" | "crash", _) => Self::Nothing,
            _ => return None,
        })
    }
}

impl Log {
    fn add(&mut self, sighting: &Sighting) {
        let at_offset = self.by_offset.entry(sighting.offset).or_default();
        if at_offset.iter().all(|known| known.message != sighting.message) {
            at_offset.push(sighting.clone());
            self.by_message.entry(sighting.message.clone()).or_default().push(sighting.clone());
        }
    }
}
