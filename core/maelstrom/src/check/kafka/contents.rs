//! Checks that each log holds the messages that were sent, each at one offset of its own.

use super::history::{History, Log, Sighting, about_key};
use super::{Anomaly, Cases};
use crate::check::faults::crashes;
use crate::check::operations::{answer, is_ok, is_refused};
use playground_recording::{Ending, text};

pub(super) fn check(history: &History, cases: &mut Cases) {
    let recording = history.recording;
    let failed_poll =
        recording.operations.iter().find(|own| own.is_final && &*own.function == "poll" && !is_ok(own));
    let failure = failed_poll
        .map_or_else(String::new, |poll| format!(". In the final polls, {}", answer(recording, poll)));
    for (key, log) in &history.logs {
        check_senders(history, key, log, cases);
        check_offsets(history, key, log, cases);
        check_acknowledged(history, key, log, &failure, cases);
    }
}

/// A polled message must have been sent, and not refused.
fn check_senders(history: &History, key: &str, log: &Log, cases: &mut Cases) {
    for (message, polled) in &log.polled {
        let poll = polled.operation;
        let sender = log.senders.get(message).copied();
        match sender.filter(|send| history.operation(*send).invoked_us < history.end_us(poll)) {
            None => {
                let clause = format!("{}, but no client had sent it to that key", history.describe(polled));
                cases.add(Anomaly::Invented, &[poll], about_key(key, &clause));
            }
            Some(send) if is_refused(history.operation(send)) => {
                let clause = format!(
                    "{}, although {} refused it at {} with an error that means it was not appended",
                    history.describe(polled),
                    history.node(send),
                    history.end(send)
                );
                cases.add(Anomaly::Aborted, &[send, poll], about_key(key, &clause));
            }
            Some(_) => {}
        }
    }
}

/// Checks that each offset has only one message, and each message only one offset.
fn check_offsets(history: &History, key: &str, log: &Log, cases: &mut Cases) {
    let mut require_one = |sightings: &[Sighting], anomaly, summary| {
        if let [first, second, ..] = sightings {
            let clause = format!("{summary}: {}, and {}", history.describe(first), history.describe(second));
            let sentence =
                about_key(key, &clause) + &crash_after(history, first, history.end_us(second.operation));
            let mut operations = vec![first.operation, second.operation];
            operations.dedup();
            cases.add(anomaly, &operations, sentence);
        }
    };
    for sightings in log.by_offset.values() {
        require_one(sightings, Anomaly::ConflictingOffset, "two messages have the same offset");
    }
    for sightings in log.by_message.values() {
        require_one(sightings, Anomaly::Duplicate, "one message has two offsets");
    }
}

/// Reports each acknowledged message that no poll returned: as `Lost` if a poll returned a higher offset, and otherwise as `Unseen`.
/// `failure` describes a failed final poll for the explanation, or is empty.
fn check_acknowledged(history: &History, key: &str, log: &Log, failure: &str, cases: &mut Cases) {
    let mut polled: Vec<_> = log.polled.values().collect();
    polled.sort_by_key(|sighting| sighting.offset);
    for missing in log.acknowledged.iter().filter(|sighting| !log.polled.contains_key(&sighting.message)) {
        let send = missing.operation;
        let higher = polled.get(polled.partition_point(|sighting| sighting.offset <= missing.offset));
        let last_poll = log.last_poll.filter(|poll| history.end_us(send) < history.end_us(*poll));
        let (anomaly, poll, detail) = match (higher, last_poll) {
            (Some(higher), _) => {
                (Anomaly::Lost, Some(higher.operation), format!(", although {}", history.describe(higher)))
            }
            // The final polls might still have returned it.
            _ if history.recording.ending != Ending::Completed => continue,
            (None, Some(poll)) => {
                let (node, end) = (history.node(poll), history.end(poll));
                (
                    Anomaly::Unseen,
                    Some(poll),
                    format!("; {node} answered that key's last poll at {end}{failure}"),
                )
            }
            (None, None) => {
                (Anomaly::Unseen, None, format!("; no later poll of that key succeeded{failure}"))
            }
        };
        let clause = format!("{}. No successful poll returned it{detail}", history.describe(missing));
        let until_us = poll.map_or(u64::MAX, |poll| history.end_us(poll));
        let operations: Vec<_> = [send].into_iter().chain(poll).collect();
        cases.add(anomaly, &operations, about_key(key, &clause) + &crash_after(history, missing, until_us));
    }
}

/// Returns a sentence such as “n1 crashed at …” if the node that served the operation of `sighting` crashed between the end of that
/// operation and `until_us`. Otherwise returns an empty string.
fn crash_after(history: &History, sighting: &Sighting, until_us: u64) -> String {
    let index = sighting.operation;
    let period = history.end_us(index)..until_us;
    let crash = crashes(history.recording, history.operation(index).node).find(|own| period.contains(own));
    crash.map_or_else(String::new, |crash_us| {
        format!(" {} crashed at {}.", history.node(index), text::time(crash_us))
    })
}
