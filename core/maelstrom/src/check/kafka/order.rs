//! Checks that each client's polls move from one message to the next, and that its sends get rising offsets.
//!
//! A client is one of Jepsen's processes. An `assign` makes it forget every key that the `assign` does not name.

use super::history::{Action, History, Log, Sighting, about_key};
use super::{Anomaly, Cases};
use std::collections::BTreeMap;

pub(super) fn check(history: &History, cases: &mut Cases) {
    let mut clients: BTreeMap<u32, BTreeMap<&str, Position>> = BTreeMap::new();
    for (index, action) in &history.actions {
        let positions = clients.entry(history.operation(*index).process).or_default();
        match action {
            Action::Assign(keys) => positions.retain(|key, _| keys.iter().any(|kept| kept == key)),
            Action::Poll(batches) => {
                for (key, batch) in batches {
                    positions.entry(key).or_default().on_poll(history, key, batch, cases);
                }
            }
            Action::UnrecordedPoll => positions.clear(),
            Action::FailedPoll => positions.values_mut().for_each(|position| position.has_failed_poll = true),
            Action::Send { key, message, .. } => {
                // A poll may show the offset of a send that was not acknowledged.
                let sightings = history.logs[key].by_message.get(message);
                if let Some([sighting]) = sightings.map(Vec::as_slice) {
                    let sent = Sighting { operation: *index, ..sighting.clone() };
                    positions.entry(key).or_default().on_send(history, key, sent, cases);
                }
            }
            Action::Nothing => {}
        }
    }
}

/// Where one client is in one log.
#[derive(Default)]
struct Position<'a> {
    /// The last message that the client sent.
    sent: Option<Sighting>,
    /// The last message that the client polled.
    polled: Option<&'a Sighting>,
    /// Whether a poll after `polled` returned an empty list for the key.
    has_empty_poll: bool,
    /// Whether a poll after `polled` failed.
    has_failed_poll: bool,
}

impl<'a> Position<'a> {
    fn on_send(&mut self, history: &History, key: &str, sent: Sighting, cases: &mut Cases) {
        if let Some(last) = self.sent.as_ref().filter(|last| sent.offset < last.offset) {
            let clause = format!(
                "a client's send to {} ended at {} and got offset {}, but its later send, which ended at {}, got the lower offset {}",
                history.node(last.operation),
                history.end(last.operation),
                last.offset,
                history.end(sent.operation),
                sent.offset
            );
            cases.add(Anomaly::SendReversal, &[last.operation, sent.operation], about_key(key, &clause));
        }
        self.sent = Some(sent);
    }

    fn on_poll(&mut self, history: &History, key: &str, batch: &'a [Sighting], cases: &mut Cases) {
        self.has_empty_poll |= batch.is_empty();
        for next in batch {
            self.check_next(history, key, next, cases);
            self.polled = Some(next);
            self.has_empty_poll = false;
            self.has_failed_poll = false;
        }
    }

    /// Checks that `next` directly follows the last message that the client polled.
    fn check_next(&self, history: &History, key: &str, next: &Sighting, cases: &mut Cases) {
        let Some(last) = self.polled else { return };
        let mut operations = vec![last.operation, next.operation];
        let (anomaly, detail) = if next.offset <= last.offset {
            (Anomaly::PollReversal, "Each offset must be higher than the one before".to_owned())
        } else if let Some(skipped) = first_between(&history.logs[key], last, next) {
            operations.insert(0, skipped.operation);
            let mut detail = format!("That skips a message: {}", history.describe(skipped));
            let is_from_store = history.recording.setup.seed.is_none();
            if self.has_failed_poll && is_from_store {
                detail += ". A poll between the two failed, and Maelstrom's client discards a poll's messages if their commit is refused";
            }
            (Anomaly::PollSkip, detail)
        } else {
            return;
        };
        operations.dedup();
        let sentence = about_key(key, &format!("{}. {detail}", describe_step(history, last, next)));
        cases.add(if self.has_empty_poll { Anomaly::AfterEmptyPoll } else { anomaly }, &operations, sentence);
    }
}

/// Returns the message in `log` with the lowest offset strictly between the offsets of `last` and `next`, if any.
fn first_between<'a>(log: &'a Log, last: &Sighting, next: &Sighting) -> Option<&'a Sighting> {
    log.by_offset.range(last.offset + 1..next.offset).next()?.1.first()
}

/// Returns a clause on two messages that a client polled one after the other.
fn describe_step(history: &History, last: &Sighting, next: &Sighting) -> String {
    let (node, end) = (history.node(next.operation), history.end(next.operation));
    if last.operation == next.operation {
        format!("{node} returned offset {} and then offset {} in one poll at {end}", last.offset, next.offset)
    } else {
        format!(
            "{node} gave a client the messages up to offset {} at {}, and continued with offset {} at {end}",
            last.offset,
            history.end(last.operation),
            next.offset
        )
    }
}
