//! Explains why a node's final read lacks a value.
//!
//! An explanation states only what was observed. It says that the value was *not* sent or received only if all messages are readable,
//! and none may hold the value in another field. If a later message may hold the value, the claim covers only the time until the read.

mod late;

use crate::check::faults::{crashes, cut_of};
use crate::check::operations::{clause, end_us, evidence, is_ok, is_read, result};
use playground_recording::follow::{Trail, delivered_us, follow, is_between_servers};
use playground_recording::{
    Delivery, EndpointId, EndpointKind, Evidence, Message, Nemesis, Operation, Recording, text,
};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of messages cited as evidence for a lost value.
const EVIDENCE_MESSAGES_MAX: usize = 20;

/// Explains one of the final reads that lack a value. `witness` is the first operation that acknowledged or returned it.
pub(super) fn explain(recording: &Recording, value: &str, witness: u32, reads: &[u32]) -> (String, Evidence) {
    let trail = follow(recording, value);
    let operation = |index: u32| &recording.operations[index as usize];
    let add = trail.operations.iter().copied().find(|index| !is_read(operation(*index))).unwrap_or(witness);
    let witness = if is_ok(operation(add)) { add } else { witness };
    let case =
        |read: u32| Case { recording, trail: &trail, value, add: operation(add), read: operation(read) };
    // A node that had the value, or was sent it, is nearer to the cause than those behind it.
    let receivers = BTreeSet::from_iter(case(reads[0]).carriers().map(|(_, message)| message.to));
    let distance = |read: &u32| {
        let node = operation(*read).node;
        (trail.first_us[node.index()].unwrap_or(u64::MAX), !receivers.contains(&node))
    };
    let read = reads.iter().copied().min_by_key(distance).unwrap_or(reads[0]);
    let explanation = case(read).explanation();

    let verb = if witness == add { "acknowledged" } else { "returned" };
    let mut sentence = format!(
        "{}; {}.",
        clause(recording, operation(witness), &format!("{verb} {value}")),
        explanation.text
    );
    let mut others = BTreeSet::from_iter(reads.iter().map(|index| operation(*index).node));
    others.remove(&operation(read).node);
    if !others.is_empty() {
        sentence += &format!(" It is also missing on {}.", text::names(recording, others));
    }
    if case(read).may_be_spreading() {
        sentence += " It may still have been spreading: try a longer --recovery-time.";
    }
    let evidence = Evidence {
        time_us: explanation.time_us,
        messages: explanation.messages.into_iter().take(EVIDENCE_MESSAGES_MAX).collect(),
        value: Some(value.into()),
        ..evidence(recording, &[witness, read])
    };
    (sentence, evidence)
}

/// A value, and one final read that lacks it.
struct Case<'a> {
    recording: &'a Recording,
    trail: &'a Trail,
    value: &'a str,
    add: &'a Operation,
    read: &'a Operation,
}

/// What happened to the lost value, with the time and the messages that show it.
struct Explanation {
    text: String,
    time_us: u64,
    messages: Vec<u32>,
}

/// A message with its index.
type Indexed<'a> = (u32, &'a Message);

impl<'a> Case<'a> {
    fn explanation(&self) -> Explanation {
        if let Some(explanation) = self.forgotten() {
            explanation
        } else if self.recording.messages.is_empty() {
            self.unexplained("no messages were recorded")
        } else if self.traffic().any(|(_, message)| message.is_truncated) {
            self.isolated()
                .unwrap_or_else(|| self.unexplained("some messages were recorded without their contents"))
        } else if !self.trail.has_known_fields {
            self.isolated()
                .unwrap_or_else(|| self.unexplained("the value cannot be followed through the messages"))
        } else {
            self.undelivered()
        }
    }

    /// Explains why the final read lacks the value, if the reading node had the value earlier and then lost it, for example in a crash.
    fn forgotten(&self) -> Option<Explanation> {
        let mut sightings = self.sightings();
        sightings.retain(|sighting| sighting.time_us < end_us(self.read));
        let crash_after = |time_us: u64| {
            crashes(self.recording, self.read.node)
                .find(|crash_us| (time_us..end_us(self.read)).contains(crash_us))
        };
        // A crash explains nothing if the node had the value again afterwards.
        let since_crashes = sightings.iter().position(|sighting| crash_after(sighting.time_us).is_none());
        let sighting = match since_crashes {
            Some(position) => sightings.swap_remove(position),
            None => sightings.into_iter().max_by_key(|sighting| sighting.time_us)?,
        };
        let (had, lacks) = (format!("{} {}", self.name(), sighting.text), self.lacks());
        Some(match crash_after(sighting.time_us) {
            Some(time_us) => {
                let text = format!("{had}, crashed at {}, and its {lacks}", text::time(time_us));
                Explanation { text, time_us, ..sighting }
            }
            None if sighting.time_us > self.read.invoked_us => {
                let start = text::time(self.read.invoked_us);
                Explanation {
                    text: format!("{had}, but its final read had begun at {start}, and lacks it"),
                    ..sighting
                }
            }
            None => Explanation { text: format!("{had}, but its {lacks}"), ..sighting },
        })
    }

    /// Returns the observations which show that the reading node once had the value, most convincing first.
    /// Each `text` is meant to follow the node's name, as in `received it from n1 at …`.
    fn sightings(&self) -> Vec<Explanation> {
        let operations =
            self.trail.operations.iter().rev().map(|index| &self.recording.operations[*index as usize]);
        // A read that has it as a string does not return the value.
        let quoted = format!("\"{}\"", self.value);
        let shows_value = |own: &Operation| result(own).is_some_and(|json| !json.contains(&quoted));
        let replies = operations.filter(|own| own.node == self.read.node && shows_value(own)).map(|own| {
            let time_us = end_us(own);
            let text = if is_read(own) {
                format!("returned it at {}", text::time(time_us))
            } else {
                "had it then".into()
            };
            Explanation { text, time_us, messages: vec![] }
        });
        let receipts =
            self.carriers().filter(|(_, own)| own.to == self.read.node).filter_map(|(index, own)| {
                let time_us = delivered_us(own)?;
                let text =
                    format!("received it from {} at {}", self.recording.name(own.from), text::time(time_us));
                Some(Explanation { text, time_us, messages: vec![index] })
            });
        let is_unacknowledged = self.add.node == self.read.node && !is_ok(self.add);
        let request = is_unacknowledged.then(|| {
            let time_us = self.add.invoked_us;
            Explanation {
                text: format!("was asked to add it at {}", text::time(time_us)),
                time_us,
                messages: vec![],
            }
        });
        replies.chain(receipts).chain(request).collect()
    }

    /// Explains the missing value if no server message got through from the node where it was added, or none reached the reading node.
    /// This works without inspecting message bodies.
    fn isolated(&self) -> Option<Explanation> {
        let sides = [
            (
                "from",
                self.add.node,
                Vec::from_iter(self.traffic().filter(|(_, own)| own.from == self.add.node)),
            ),
            (
                "to",
                self.read.node,
                Vec::from_iter(self.traffic().filter(|(_, own)| own.to == self.read.node)),
            ),
        ];
        let (direction, node, messages) = sides
            .into_iter()
            .find(|(.., messages)| !messages.iter().any(|(_, own)| self.has_arrived(own)))?;
        let is_resumed = self.later_traffic().any(|(_, own)| own.from == node || own.to == node);
        let period = if is_resumed { "between those times" } else { "after that" };
        let route = format!("{direction} {} {period}", self.recording.name(node));
        let cause = match messages[..] {
            [] => format!("there was no server message {route}"),
            _ => self.fates(&messages, &route),
        };
        self.is_new_to_node().then(|| {
            if is_resumed {
                self.shown_by(format!("{}'s {}; {cause}", self.name(), self.lacks()), &messages)
            } else {
                self.never_got(&cause, &messages)
            }
        })
    }

    /// Explains the missing value when the messages that carry it are known, and none of them reached the reading node in time.
    fn undelivered(&self) -> Explanation {
        let name = self.name();
        let direct = Vec::from_iter(self.carriers().filter(|(_, own)| own.to == self.read.node));
        let cause = (!direct.is_empty()).then(|| self.fates(&direct, &format!("to {name}")));
        let doubt = self
            .select(&self.trail.uncertain_messages)
            .find(|(_, own)| own.to == self.read.node && (direct.is_empty() || self.has_arrived(own)));
        match (doubt, cause) {
            (Some(doubt), cause) => {
                let text = format!(
                    "{name}'s {}; {}a message that {} sent to {name} at {} has {} in a field that may mean something else",
                    self.lacks(),
                    cause.map(|cause| format!("{}{cause}; ", self.until_then())).unwrap_or_default(),
                    self.recording.name(doubt.1.from),
                    text::time(doubt.1.sent_us),
                    self.value
                );
                self.shown_by(text, &[direct, vec![doubt]].concat())
            }
            (None, Some(cause)) => self.sent_late(&direct).unwrap_or_else(|| self.never_got(&cause, &direct)),
            (None, None) => self.sent_late(&[]).unwrap_or_else(|| self.unsent()),
        }
    }

    /// Explains the missing value when no message that carries it was sent to the reading node.
    fn unsent(&self) -> Explanation {
        let Self { recording, trail, .. } = *self;
        let has_value = |id: &EndpointId| trail.has_value(*id, end_us(self.read));
        let nobody = format!("nobody sent it to {}", self.name());
        let stopped = Vec::from_iter(self.carriers().filter(|(_, own)| !has_value(&own.to)));
        if !stopped.is_empty() {
            let receivers = BTreeSet::from_iter(stopped.iter().map(|(_, own)| own.to));
            let fates = self.fates(&stopped, &format!("to {}", text::names(recording, receivers)));
            return self.never_got(&format!("{nobody}, and {fates}"), &stopped);
        }
        let is_to_service = |(_, own): &Indexed<'_>| recording.kind(own.to) == EndpointKind::Service;
        if let Some(request @ (_, message)) = self.carriers().find(is_to_service)
            && self.traffic().any(|(_, own)| (own.from, own.to) == (message.to, self.read.node))
        {
            let (sender, service) = (recording.name(message.from), recording.name(message.to));
            let (time, name) = (text::time(message.sent_us), self.name());
            let cause = format!(
                "{sender} sent it to {service} at {time}, but no reply of {service} to {name} had it"
            );
            return self.never_got(&cause, &[request]);
        }
        let neighbours = recording.setup.topology.get(self.read.node.index()).into_iter().flatten().copied();
        let neighbours = BTreeSet::from_iter(neighbours.filter(has_value));
        let (label, holders) = match neighbours.len() {
            0 => ("", recording.nodes().filter(has_value).collect()),
            1 => ("its neighbour ", neighbours),
            _ => ("its neighbours ", neighbours),
        };
        let crash = holders.iter().find_map(|holder| {
            let crash_us =
                crashes(recording, *holder).find(|crash_us| trail.has_value(*holder, *crash_us))?;
            Some(format!("; {} crashed at {}", recording.name(*holder), text::time(crash_us)))
        });
        let first_us = holders.iter().filter_map(|holder| trail.first_us[holder.index()]).min();
        let since = first_us.filter(|_| !holders.contains(&self.add.node)).map_or(String::new(), |time_us| {
            format!("{} from {}", if holders.len() > 1 { ", the first" } else { "" }, text::time(time_us))
        });
        let holders = text::names(recording, holders);
        self.never_got(
            &format!("{nobody}, although {label}{holders} had it{since}{}", crash.unwrap_or_default()),
            &[],
        )
    }

    fn never_got(&self, cause: &str, messages: &[Indexed<'_>]) -> Explanation {
        let is_late = messages
            .iter()
            .any(|(_, own)| own.to == self.read.node && !matches!(own.delivery, Delivery::Lost { .. }));
        let text = if self.is_new_to_node() && !is_late && !self.may_be_sent_later() {
            format!("{} never got it; {cause}", self.name())
        } else {
            format!("{}'s {}; {}{cause}", self.name(), self.lacks(), self.until_then())
        };
        self.shown_by(text, messages)
    }

    fn until_then(&self) -> &'static str {
        if self.may_be_sent_later() { "until then, " } else { "" }
    }

    fn unexplained(&self, reason: &str) -> Explanation {
        let text = format!("{}'s {}; the cause is unknown, because {reason}", self.name(), self.lacks());
        Explanation { text, time_us: end_us(self.read), messages: vec![] }
    }

    fn shown_by(&self, text: String, messages: &[Indexed<'_>]) -> Explanation {
        let time_us = messages.first().map_or(end_us(self.add), |(_, first)| match first.delivery {
            Delivery::Lost { time_us, .. } => time_us,
            _ => first.sent_us,
        });
        Explanation { text, time_us, messages: messages.iter().map(|(index, _)| *index).collect() }
    }

    /// Says what became of some messages that had not arrived by the read: `both messages to n4 were lost at random`.
    fn fates(&self, messages: &[Indexed<'_>], route: &str) -> String {
        let cuts = messages.iter().filter_map(|(_, own)| cut_of(self.recording, own));
        let is_one_cut = BTreeSet::from_iter(cuts.map(|cut| cut.start_us)).len() == 1;
        let mut counts = BTreeMap::<String, u64>::new();
        for (_, message) in messages {
            let fate = match (message.delivery, cut_of(self.recording, message)) {
                (_, Some(cut)) if cut.kind.nemesis() == Nemesis::OneWay => "lost in a one-way cut".into(),
                (_, Some(_)) if is_one_cut => "lost in the partition".into(),
                (Delivery::Lost { cause, .. }, _) => format!("lost {}", text::loss(cause)),
                _ => "still in flight".into(),
            };
            *counts.entry(fate).or_default() += 1;
        }
        let total = text::counted(messages.len(), "message");
        match Vec::from_iter(counts).as_slice() {
            [(fate, 1)] => format!("the only message {route} was {fate}"),
            [(fate, 2)] => format!("both messages {route} were {fate}"),
            [(fate, _)] => format!("all {total} {route} were {fate}"),
            several => {
                let parts = several.iter().map(|(fate, count)| {
                    format!("{} {} {fate}", text::grouped(*count), if *count == 1 { "was" } else { "were" })
                });
                format!("of {total} {route}, {}", text::list(parts))
            }
        }
    }

    /// Returns the server messages from the value's request until the read.
    fn traffic(&self) -> impl Iterator<Item = Indexed<'a>> {
        // In a store, the request's message can seem to precede its operation.
        let start_us =
            self.trail.first_us[self.add.node.index()].unwrap_or(u64::MAX).min(self.add.invoked_us);
        (0..)
            .zip(&self.recording.messages)
            .filter(move |(_, own)| start_us <= own.sent_us && self.is_relevant(own))
    }

    /// Returns the server messages that are known to carry the value.
    fn carriers(&self) -> impl Iterator<Item = Indexed<'a>> {
        self.select(if self.trail.has_known_fields { &self.trail.messages } else { &[] })
    }

    fn select(&self, indices: &'a [u32]) -> impl Iterator<Item = Indexed<'a>> {
        let messages = indices.iter().map(|index| (*index, &self.recording.messages[*index as usize]));
        messages.filter(|(_, message)| self.is_relevant(message))
    }

    fn is_relevant(&self, message: &Message) -> bool {
        message.sent_us <= end_us(self.read) && is_between_servers(self.recording, message)
    }

    fn has_arrived(&self, message: &Message) -> bool {
        delivered_us(message).is_some_and(|time_us| time_us < end_us(self.read))
    }

    /// Returns whether nothing in the whole run shows the node with the value.
    fn is_new_to_node(&self) -> bool {
        self.trail.first_us[self.read.node.index()].is_none()
    }

    fn name(&self) -> &str {
        self.recording.name(self.read.node)
    }

    fn lacks(&self) -> String {
        format!("final read at {} lacks it", text::time(end_us(self.read)))
    }
}
