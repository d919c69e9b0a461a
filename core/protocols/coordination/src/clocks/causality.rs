//! The true happened-before relation among the most recent events.

use super::state::Event;
use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use std::hash::{Hash, Hasher};

/// Maximum number of events remembered. The properties do not compare an event with older events.
const EVENTS_MAX: usize = 64;

/// The most recent events with their causes.
#[derive(Debug, Clone, Default, Hash)]
pub(super) struct Causality {
    /// A ring buffer of events. Each entry holds the process, the event, and a bit set of the buffer indices of the events that
    /// happened before it.
    events: Vec<(NodeId, Event, u64)>,
    /// The number of events recorded so far.
    next: u32,
    /// The latest time that any process has read on its own clock.
    latest: LocalTime,
    forgotten: Forgotten,
}

/// Records which events have been lost or evicted. An empty record adds nothing to the hash.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Forgotten {
    /// A bit set of the buffer indices of events that a disk has lost.
    places: u64,
    /// Processes that use event numbers again, so that the number in a message no longer identifies an event.
    renumbered: Vec<NodeId>,
    /// Processes whose last event has left the ring buffer, with its number.
    idle: Vec<(NodeId, u32)>,
}

impl Hash for Forgotten {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if *self != Self::default() {
            (self.places, &self.renumbered, &self.idle).hash(hasher);
        }
    }
}

/// A remembered event.
#[derive(Debug, Clone, Copy)]
pub(super) struct Recorded<'a> {
    pub(super) node: NodeId,
    pub(super) event: &'a Event,
    place: usize,
    past: u64,
}

impl Recorded<'_> {
    /// Returns whether a known chain of events leads from this event to `other`.
    pub(super) fn happened_before(self, other: Self) -> bool {
        other.past >> self.place & 1 == 1
    }
}

impl Causality {
    fn at(&self, place: usize) -> Option<Recorded<'_>> {
        let (node, event, past) =
            self.events.get(place).filter(|_| self.forgotten.places >> place & 1 == 0)?;
        Some(Recorded { node: *node, event, place, past: *past })
    }

    /// The remembered events.
    pub(super) fn events(&self) -> impl Iterator<Item = Recorded<'_>> {
        (0..self.events.len()).filter_map(|place| self.at(place))
    }

    /// Returns an event by its process and number.
    pub(super) fn find(&self, node: NodeId, number: u32) -> Option<Recorded<'_>> {
        let is_it =
            |(_, (of, event, _)): &(usize, &(NodeId, Event, u64))| *of == node && event.number == number;
        self.events.iter().enumerate().filter(is_it).find_map(|(place, _)| self.at(place))
    }

    /// Returns the newest event of all, if it belongs to this process.
    pub(super) fn newest_of(&self, node: NodeId) -> Option<Recorded<'_>> {
        self.at(self.next.wrapping_sub(1) as usize % EVENTS_MAX).filter(|newest| newest.node == node)
    }

    /// Returns the event that sent the message which an event receives, if it is known.
    pub(super) fn cause_of(&self, event: &Event) -> Option<Recorded<'_>> {
        let (sender, number) = event.cause.filter(|(sender, _)| !self.is_renumbered(*sender))?;
        self.find(sender, number)
    }

    /// Whether a process has lost events that others may have heard of.
    pub(super) fn is_renumbered(&self, node: NodeId) -> bool {
        self.forgotten.renumbered.contains(&node)
    }

    /// Whether every chain between remembered events is known.
    pub(super) fn is_complete(&self) -> bool {
        self.forgotten.renumbered.is_empty()
    }

    /// Returns the latest physical time that an event can have heard of. The hybrid times of its direct causes cover all earlier
    /// events, because those causes have passed the same check. A cause that is not remembered may have heard of any clock.
    pub(super) fn latest_heard(&self, node: NodeId, event: &Event) -> LocalTime {
        let previous = (event.number > 1).then(|| self.find(node, event.number - 1));
        let causes = previous.into_iter().chain(event.cause.map(|_| self.cause_of(event)));
        causes
            .map(|cause| cause.map_or(self.latest, |cause| cause.event.hybrid.time))
            .fold(event.wall, LocalTime::max)
    }

    /// Records the last event of a process, unless it was recorded before.
    pub(super) fn observe(&mut self, node: NodeId, event: &Event) {
        if self.find(node, event.number).is_some() || self.forgotten.idle.contains(&(node, event.number)) {
            return;
        }
        self.forgotten.idle.retain(|(idle, _)| *idle != node);
        self.latest = self.latest.max(event.wall);
        // A cause that has left the ring buffer is older than every buffered event, so ignoring it loses no relation between
        // buffered events.
        let causes = self.find(node, event.number - 1).into_iter().chain(self.cause_of(event));
        let past = causes.fold(0, |past, cause| past | cause.past | 1 << cause.place);
        let place = self.next as usize % EVENTS_MAX;
        self.next = self.next.wrapping_add(1);
        if place == self.events.len() {
            return self.events.push((node, event.clone(), past));
        }
        let evicted = self.at(place).map(|old| (old.node, old.event.number));
        self.events[place] = (node, event.clone(), past);
        self.events.iter_mut().for_each(|(.., past)| *past &= !(1 << place));
        self.forgotten.places &= !(1 << place);
        let last_of_its_process = evicted.filter(|(of, number)| self.find(*of, number + 1).is_none());
        self.forgotten.idle.extend(last_of_its_process);
    }

    /// Forgets the events of a process after the first `kept`.
    pub(super) fn forget_after(&mut self, node: NodeId, kept: u32) {
        let lost = self.events().filter(|old| old.node == node && old.event.number > kept);
        self.forgotten.places |= lost.fold(0, |places, old| places | 1 << old.place);
        self.forgotten.idle.retain(|(idle, _)| *idle != node);
    }

    /// Forgets all events of a process whose disk has lost confirmed writes.
    pub(super) fn renumber(&mut self, node: NodeId) {
        self.forget_after(node, 0);
        if !self.is_renumbered(node) {
            self.forgotten.renumbered.push(node);
        }
    }
}
