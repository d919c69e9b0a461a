//! Scheduling: the next event is the earliest message or timer that is not held.

use super::{Cut, Entry, Event, Flight, Hold, Kernel, PendingLoss, Timer};
use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::view::Status;

/// An event that is due.
pub(crate) enum Due {
    /// A message arrives or is lost.
    Message { slot: u32, flight: Flight },
    /// A timer fires.
    Timer { slot: u32, timer: Timer },
}

impl Kernel {
    /// Returns the time of the next event.
    pub(crate) fn next_at(&self) -> Option<Time> {
        // A resumed node may have overdue messages. They arrive now, never in the past.
        self.queue.first().map(|entry| Time(entry.at()).max(self.now))
    }

    /// Makes the head of the queue the next event: drops stale entries, moves restarted timers to their new time, and dequeues
    /// held events until they are released. Called after every step.
    pub(crate) fn settle(&mut self) {
        while let Some(entry) = self.queue.first() {
            let slot = &mut self.slots[entry.slot() as usize];
            if slot.queued != entry.sequence() {
                self.queue.pop();
                continue;
            }
            match &mut slot.event {
                Event::Timer(timer) if timer.due.us() > entry.at() => {
                    (slot.queued, slot.queued_at) = (timer.order, timer.due.us());
                    let later = Entry::new(timer.due.us(), timer.order, entry.slot());
                    self.queue.replace_first(later);
                    continue;
                }
                Event::Timer(timer)
                    if timer.due >= Time::NEVER
                        || self.nodes[timer.node.index()].status == Status::Paused =>
                {
                    timer.waits = true
                }
                Event::Message(flight) => {
                    let unsaved = self.nodes[flight.from.index()].unsaved.0;
                    let hold = if unsaved > 0 && flight.sent_step >= unsaved {
                        Some(Hold::Disk)
                    } else if flight.pending_loss.is_some() {
                        None
                    } else if self.manual {
                        Some(Hold::Manual)
                    } else if self.network.cut(flight.from, flight.to) == Some(Cut::Holds) {
                        Some(Hold::Cut)
                    } else if self.nodes[flight.to.index()].status == Status::Paused {
                        Some(Hold::Paused)
                    } else {
                        None
                    };
                    if hold.is_none() {
                        return;
                    }
                    flight.hold = hold;
                }
                _ => return,
            }
            slot.queued = 0;
            self.queue.pop();
        }
    }

    /// Returns the slot of the next event.
    pub(crate) fn next_slot(&self) -> Option<u32> {
        self.queue.first().map(Entry::slot)
    }

    /// Removes the next event and returns it.
    pub(crate) fn take_next(&mut self) -> Option<Due> {
        let slot = self.queue.pop()?.slot();
        match self.take_slot(slot) {
            Event::Message(flight) => Some(Due::Message { slot, flight }),
            Event::Timer(timer) => Some(Due::Timer { slot, timer }),
            Event::Free => None,
        }
    }

    /// Requeues all held events after a change of mode, cut or node status, at their own time or now if that has passed.
    /// [`Kernel::settle`] dequeues those that are still held.
    pub(crate) fn release_held(&mut self) {
        for slot in 0..self.slots.len() as u32 {
            let due = match &mut self.slots[slot as usize].event {
                Event::Message(flight) => flight.hold.take().map(|_| flight.due()),
                Event::Timer(timer) => std::mem::take(&mut timer.waits).then_some(timer.due),
                Event::Free => None,
            };
            let Some(due) = due else { continue };
            self.enqueue(slot, due.max(self.now));
        }
        self.restore_link_order();
    }

    /// Requeues each message of an ordered link that would overtake the one before it. Released messages tie with each other, and
    /// with later messages that were never held. The order is that of the due times, so a message that was delayed on purpose
    /// blocks no other.
    fn restore_link_order(&mut self) {
        let mut ordered: Vec<_> = self
            .flights()
            .filter(|(_, flight)| self.network.is_ordered(flight.from, flight.to))
            .map(|(slot, flight)| ((flight.from, flight.to), flight.due(), flight.id, slot))
            .collect();
        ordered.sort_unstable();
        for pair in ordered.windows(2) {
            let ((link, _, _, first), (next_link, _, _, second)) = (pair[0], pair[1]);
            let [before, after] = [first, second].map(|slot| {
                let slot = &self.slots[slot as usize];
                (slot.queued_at, slot.queued)
            });
            if link == next_link && after < before {
                self.enqueue(second, Time(before.0));
            }
        }
    }

    /// Starts a timer and returns its slot, under which the caller stores the payload. Durations are in the node's local time.
    pub(crate) fn start_timer(&mut self, node: NodeId, min_us: u64, max_us: u64) -> u32 {
        let due = self.timer_due(node, min_us, max_us);
        let order = self.sequence_next;
        let timer = Timer { node, set_at: self.now, set_step: self.step, due, order, waits: false };
        let slot = self.new_slot(Event::Timer(timer));
        self.enqueue(slot, due);
        slot
    }

    /// Restarts a running timer. Most timers are restarted long before they fire, so a later deadline is only recorded: the queue
    /// entry moves when it reaches the head.
    pub(crate) fn restart_timer(&mut self, slot: u32, node: NodeId, min_us: u64, max_us: u64) {
        let due = self.timer_due(node, min_us, max_us);
        let (now, step, order) = (self.now, self.step, self.sequence_next);
        let held = &mut self.slots[slot as usize];
        let Event::Timer(timer) = &mut held.event else { return };
        (timer.set_at, timer.set_step, timer.due, timer.order, timer.waits) = (now, step, due, order, false);
        if held.queued != 0 && due.us() >= held.queued_at {
            self.sequence_next += 1;
        } else {
            self.enqueue(slot, due);
        }
    }

    fn timer_due(&mut self, node: NodeId, min_us: u64, max_us: u64) -> Time {
        let node = &mut self.nodes[node.index()];
        let local_us = node.choices.between(min_us, max_us);
        node.clock.due(self.now, local_us)
    }

    /// Sets the speed of a node's clock. Each of its timers keeps its remaining local time.
    pub(crate) fn set_clock_speed(&mut self, node: NodeId, percent: u8) {
        let (now, before) = (self.now, self.nodes[node.index()].clock);
        self.nodes[node.index()].clock.set_speed(now, percent);
        let after = self.nodes[node.index()].clock;
        for slot in 0..self.slots.len() as u32 {
            if let Event::Timer(timer) = &mut self.slots[slot as usize].event
                && timer.node == node
            {
                let due = after.due(now, before.left_us(now, timer.due));
                (timer.due, timer.order, timer.waits) = (due, self.sequence_next, false);
                self.enqueue(slot, due);
            }
        }
    }

    pub(crate) fn timer(&self, slot: u32) -> Option<&Timer> {
        match &self.slots[slot as usize].event {
            Event::Timer(timer) => Some(timer),
            _ => None,
        }
    }

    /// Removes a running timer and returns it.
    pub(crate) fn take_timer(&mut self, slot: u32) -> Option<Timer> {
        self.timer(slot)?;
        match self.take_slot(slot) {
            Event::Timer(timer) => Some(timer),
            Event::Free | Event::Message(_) => None,
        }
    }
}

impl PendingLoss {
    /// Converts to the cause of loss that a front end displays.
    pub(crate) fn loss(self) -> crate::view::Loss {
        match self {
            Self::Chance => crate::view::Loss::Chance,
            Self::Cut => crate::view::Loss::Cut,
        }
    }
}
