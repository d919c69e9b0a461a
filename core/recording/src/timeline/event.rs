//! The events of messages, operations and faults.

use crate::{Delivery, EndpointId, EndpointKind, Evidence, Recording};

/// The beginning or the end of an item. Events are ordered by time, and at equal times causes come before their effects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    /// When the event happened.
    pub time_us: u64,
    /// The message, operation, fault or other item whose start or end this event represents.
    pub item: Item,
    /// Whether a message arrives or is lost, an operation ends, or a fault is repaired.
    pub is_end: bool,
}

/// A part of a recording that has events.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    /// The start of the run.
    Start,
    /// An index in [`Recording::faults`].
    Fault(u32),
    /// An index in [`Recording::messages`].
    Message(u32),
    /// An index in [`Recording::operations`].
    Operation(u32),
    /// The end of the run.
    End,
}

impl Event {
    /// Returns the last event of each message and operation of some evidence, in order.
    pub fn of_evidence(recording: &Recording, evidence: &Evidence) -> Vec<Self> {
        let mut events = Self::of_items(recording, &Item::all(&evidence.messages, &evidence.operations));
        events.retain(|event| event.is_end || event.item.events(recording)[1].is_none());
        events
    }

    pub(super) fn of_items(recording: &Recording, items: &[Item]) -> Vec<Self> {
        let mut events: Vec<Self> = items.iter().flat_map(|item| item.events(recording)).flatten().collect();
        events.sort();
        events.dedup();
        events
    }

    /// Returns the sender or the receiver of a message, or the node that an operation asks.
    pub fn place(self, recording: &Recording) -> Option<EndpointId> {
        match self.item {
            Item::Message(index) => {
                let message = &recording.messages[index as usize];
                Some(if self.is_end { message.to } else { message.from })
            }
            Item::Operation(index) => Some(recording.operations[index as usize].node),
            _ => None,
        }
    }
}

impl Item {
    /// Returns the item's `[start, end]` events, with `None` for an event that is not a step of the timeline.
    ///
    /// A message delivered to or from a client is instantaneous, so it has only the event at the node. If the recording has messages,
    /// an operation has no start event, because its request message marks the start.
    pub fn events(self, recording: &Recording) -> [Option<Event>; 2] {
        let (start_us, end_us) = match self {
            Self::Start => (Some(0), None),
            Self::End => (None, Some(recording.duration_us)),
            Self::Fault(index) => {
                let fault = &recording.faults[index as usize];
                (Some(fault.start_us), fault.end_us)
            }
            Self::Operation(index) => {
                let operation = &recording.operations[index as usize];
                let end_us = operation.completed_us.unwrap_or(recording.duration_us);
                (recording.messages.is_empty().then_some(operation.invoked_us), Some(end_us))
            }
            Self::Message(index) => {
                let message = &recording.messages[index as usize];
                let end_us = message.delivery.end_us().map(|end_us| end_us.max(message.sent_us));
                match recording.kind(message.from) {
                    _ if !is_immediate(recording, index) => (Some(message.sent_us), end_us),
                    EndpointKind::Client => (None, end_us),
                    _ => (Some(message.sent_us), None),
                }
            }
        };
        [(start_us, false), (end_us, true)]
            .map(|(time_us, is_end)| Some(Event { time_us: time_us?, item: self, is_end }))
    }

    pub(super) fn all(messages: &[u32], operations: &[u32]) -> Vec<Self> {
        messages
            .iter()
            .copied()
            .map(Self::Message)
            .chain(operations.iter().copied().map(Self::Operation))
            .collect()
    }
}

/// Returns whether a message was delivered from or to a client.
pub(super) fn is_immediate(recording: &Recording, index: u32) -> bool {
    let message = &recording.messages[index as usize];
    matches!(message.delivery, Delivery::Delivered { .. })
        && [message.from, message.to].iter().any(|id| recording.kind(*id) == EndpointKind::Client)
}
