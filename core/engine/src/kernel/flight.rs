//! Messages in flight, and the slots that hold pending events.

use super::{Effect, Entry, Event, KINDS_MAX, Kernel, PENDING_MAX, Sent, Slot};
use crate::base::id::{MessageId, NodeId};
use crate::base::time::Time;
use std::hash::{Hash, Hasher};

/// A message sent and not yet delivered or lost.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Flight {
    pub(crate) id: MessageId,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) kind: u8,
    pub(crate) pending_loss: Option<PendingLoss>,
    pub(crate) hold: Option<Hold>,
    pub(crate) sent_at: Time,
    /// Arrival time, if the message is neither lost nor held.
    pub(crate) arrives_at: Time,
    pub(crate) sent_step: u64,
    /// Id of the message that this one duplicates, or 0.
    pub(crate) copy_of: u64,
    pub(crate) forged: Forged,
}

/// Whether a Byzantine node sent the message in place of the correct one. Used only for display, so it is not hashed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Forged(pub(crate) bool);

impl Hash for Forged {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// The reason why the network will drop a message halfway to its receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum PendingLoss {
    Chance,
    Cut,
}

/// The reason why a message is held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Hold {
    /// Manual mode is on: the user delivers messages.
    Manual,
    /// The link is cut and holds its messages.
    Cut,
    /// The receiver is paused.
    Paused,
    /// The sender's disk write has not completed.
    Disk,
}

impl Flight {
    /// Returns the time of the message's event: its arrival, or its loss halfway.
    pub(crate) fn due(&self) -> Time {
        match self.pending_loss {
            None => self.arrives_at,
            Some(_) => self.sent_at.after(self.arrives_at.since(self.sent_at) / 2),
        }
    }
}

impl Kernel {
    /// Sends a message and draws its latency, loss and duplication. `late_us` is an extra delay that the sender adds.
    pub(crate) fn send(&mut self, from: NodeId, to: NodeId, kind: u8, late_us: u64) -> Sent {
        if from != to {
            self.sent[usize::from(kind).min(KINDS_MAX - 1)] += 1;
        }
        if self.pending() + 2 > PENDING_MAX {
            return Sent { slot: None, copy: None };
        }
        let travel =
            self.network.travel(from, to, self.now.us(), &mut self.nodes[from.index()].network_stream);
        let cut = self.network.cut(from, to) == Some(super::Cut::Loses);
        let pending_loss =
            if cut { Some(PendingLoss::Cut) } else { travel.lost.then_some(PendingLoss::Chance) };
        let flight = Flight {
            id: MessageId(0),
            from,
            to,
            kind,
            pending_loss,
            hold: None,
            sent_at: self.now,
            arrives_at: Time(travel.arrives).after(late_us),
            sent_step: self.step,
            copy_of: 0,
            forged: Forged(false),
        };
        let original = self.message_next;
        let slot = self.launch(flight.clone());
        let copy = travel.twice.then(|| {
            let again =
                self.network.travel(from, to, self.now.us(), &mut self.nodes[from.index()].network_stream);
            self.launch(Flight {
                arrives_at: Time(again.arrives).after(late_us),
                copy_of: original,
                ..flight
            })
        });
        Sent { slot: Some(slot), copy }
    }

    /// Marks a message that was just sent, and its duplicate, as forged by a Byzantine node.
    pub(crate) fn mark_forged(&mut self, sent: &Sent) {
        for slot in sent.slot.into_iter().chain(sent.copy) {
            if let Some(flight) = self.flight_mut(slot) {
                flight.forged = Forged(true);
            }
        }
    }

    /// Assigns the message an id, queues it and returns its slot.
    // Inlined, with `new_slot`, so that the flight is built in its slot. Copying it there right after writing it stalls the CPU.
    #[inline(always)]
    pub(super) fn launch(&mut self, mut flight: Flight) -> u32 {
        flight.id = MessageId(self.message_next);
        self.message_next += 1;
        if self.recording {
            self.log.effects.push(Effect::Sent {
                message: flight.id,
                to: flight.to,
                kind: flight.kind,
                arrives_at: flight.arrives_at,
            });
        }
        let due = flight.due();
        let slot = self.new_slot(Event::Message(flight));
        self.enqueue(slot, due);
        slot
    }

    /// Returns the number of messages in flight plus running timers.
    pub(super) fn pending(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Stores an event in a free or new slot and returns the slot.
    #[inline(always)]
    pub(super) fn new_slot(&mut self, event: Event) -> u32 {
        if let Some(slot) = self.free.pop() {
            self.slots[slot as usize].event = event;
            return slot;
        }
        self.slots.push(Slot { queued: 0, queued_at: 0, event });
        (self.slots.len() - 1) as u32
    }

    #[inline]
    pub(super) fn enqueue(&mut self, slot: u32, at: Time) {
        let sequence = self.sequence_next;
        self.sequence_next += 1;
        let held = &mut self.slots[slot as usize];
        (held.queued, held.queued_at) = (sequence, at.us());
        self.queue.push(Entry::new(at.us(), sequence, slot));
        if self.queue.len() > 64 + 2 * self.pending() {
            self.forget_stale_entries();
        }
    }

    #[cold]
    fn forget_stale_entries(&mut self) {
        let slots = &self.slots;
        self.queue.retain(|entry| slots[entry.slot() as usize].queued == entry.sequence());
    }

    /// Empties a slot; its queue entry, if any, becomes stale.
    pub(super) fn take_slot(&mut self, slot: u32) -> Event {
        let held = &mut self.slots[slot as usize];
        held.queued = 0;
        self.free.push(slot);
        std::mem::replace(&mut held.event, Event::Free)
    }

    /// Returns the messages in flight with their slots, in slot order.
    pub(crate) fn flights(&self) -> impl Iterator<Item = (u32, &Flight)> {
        self.slots.iter().enumerate().filter_map(|(at, slot)| match &slot.event {
            Event::Message(flight) => Some((at as u32, flight)),
            _ => None,
        })
    }

    /// Returns the slots of the messages in flight, ordered by message id.
    pub(crate) fn slots_by_message(&self) -> Vec<u32> {
        let mut slots: Vec<_> = self.flights().map(|(slot, flight)| (flight.id, slot)).collect();
        slots.sort_unstable();
        slots.into_iter().map(|(_, slot)| slot).collect()
    }

    pub(crate) fn find_flight(&self, id: MessageId) -> Option<(u32, &Flight)> {
        self.flights().find(|(_, flight)| flight.id == id)
    }

    pub(crate) fn flight(&self, slot: u32) -> Option<&Flight> {
        match &self.slots[slot as usize].event {
            Event::Message(flight) => Some(flight),
            _ => None,
        }
    }

    pub(super) fn flight_mut(&mut self, slot: u32) -> Option<&mut Flight> {
        match &mut self.slots[slot as usize].event {
            Event::Message(flight) => Some(flight),
            _ => None,
        }
    }

    /// Removes a message from flight and returns it.
    pub(crate) fn take_flight(&mut self, slot: u32) -> Option<Flight> {
        self.flight(slot)?;
        match self.take_slot(slot) {
            Event::Message(flight) => Some(flight),
            Event::Free | Event::Timer(_) => None,
        }
    }
}
