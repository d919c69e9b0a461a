//! Faults and other user commands on nodes, links and messages. The world validates each command first.

use super::trace::About;
use super::{Event, Flight, Hold, Kernel, LinkProfile};
use crate::base::action::{Command, CutFate, Ways};
use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::view::Status;

impl Kernel {
    pub(crate) fn set_status(&mut self, node: NodeId, status: Status) {
        self.nodes[node.index()].status = status;
        self.release_held();
    }

    pub(crate) fn set_behaviour(&mut self, node: NodeId, behaviour: u8) {
        self.nodes[node.index()].behaviour = behaviour;
    }

    pub(crate) fn set_manual(&mut self, manual: bool) {
        self.manual = manual;
        self.release_held();
    }

    pub(crate) fn cut_links(&mut self, from: &[NodeId], to: &[NodeId], ways: Ways, fate: CutFate) {
        self.network.set_cuts(from, to, ways, Some(fate.into()));
        self.release_held();
    }

    pub(crate) fn heal_links(&mut self, from: &[NodeId], to: &[NodeId], ways: Ways) {
        self.network.set_cuts(from, to, ways, None);
        self.release_held();
    }

    pub(crate) fn heal_all(&mut self) {
        self.network.heal_all();
        self.release_held();
    }

    pub(crate) fn has_room_for_profile(&self) -> bool {
        self.network.has_room()
    }

    pub(crate) fn set_profile(&mut self, from: Option<NodeId>, to: Option<NodeId>, profile: LinkProfile) {
        self.network.set_profile(from, to, profile);
    }

    pub(crate) fn set_answers(&mut self, node: NodeId, answers: &[u32]) {
        self.nodes[node.index()].answers = answers.iter().rev().copied().collect();
    }

    /// Replaces every random stream by that of another seed.
    pub(crate) fn reseed(&mut self, seed: u64) {
        self.nodes.iter_mut().enumerate().for_each(|(at, node)| node.reseed(seed, at));
    }

    pub(crate) fn jump_clock(&mut self, node: NodeId, by_us: i64) {
        let now = self.now;
        self.nodes[node.index()].clock.jump(now, by_us);
    }

    pub(crate) fn set_drift(&mut self, node: NodeId, ppm: i32) {
        if self.nodes[node.index()].clock.is_stopped() {
            self.set_clock_speed(node, 100);
        }
        let now = self.now;
        self.nodes[node.index()].clock.set_drift(now, ppm);
    }

    /// Starts or stops holding a node's outgoing messages until its disk write completes. Released messages leave now, with their
    /// original latency, or on an ordered link as much more as keeps their order.
    pub(crate) fn wait_for_disk(&mut self, node: NodeId, waits: bool) {
        let (now, step) = (self.now, self.step);
        let unsaved = &mut self.nodes[node.index()].unsaved;
        match (waits, unsaved.0) {
            (true, 0) => unsaved.0 = step,
            (true, _) | (false, 0) => {}
            (false, since) => {
                unsaved.0 = 0;
                for slot in &mut self.slots {
                    if let Event::Message(flight) = &mut slot.event
                        && flight.from == node
                        && flight.sent_step >= since
                    {
                        flight.arrives_at = now.after(flight.arrives_at.since(flight.sent_at));
                        flight.sent_at = now;
                        flight.hold = Some(Hold::Disk);
                    }
                }
                self.order_arrivals(node, since);
                self.release_held();
            }
        }
    }

    /// Postpones the messages that a node has sent over ordered links from step `since` on, until each follows the one before it.
    fn order_arrivals(&mut self, from: NodeId, since: u64) {
        // For each receiver, the earliest time at which its next message may arrive.
        let mut earliest = vec![Time(0); self.nodes.len()];
        for slot in self.slots_by_message() {
            if let Event::Message(flight) = &mut self.slots[slot as usize].event
                && flight.from == from
                && flight.sent_step >= since
                && self.network.is_ordered(from, flight.to)
            {
                let spacing_us = self.network.profile(from, flight.to).spacing_us;
                flight.arrives_at = flight.arrives_at.max(earliest[flight.to.index()]);
                earliest[flight.to.index()] = flight.arrives_at.after(u64::from(spacing_us));
                self.network.note_arrival(from, flight.to, flight.arrives_at.us());
            }
        }
    }

    /// Returns whether a message is waiting for its sender's disk write.
    pub(crate) fn is_unsaved(&self, flight: &Flight) -> bool {
        let unsaved = self.nodes[flight.from.index()].unsaved.0;
        unsaved > 0 && flight.sent_step >= unsaved
    }

    /// Drops the messages that wait for a crashing node's disk, and returns their slots.
    pub(crate) fn drop_unsaved(&mut self, node: NodeId) -> Vec<u32> {
        let waits =
            |(slot, flight): (u32, &Flight)| (flight.from == node && self.is_unsaved(flight)).then_some(slot);
        let slots: Vec<u32> = self.flights().filter_map(waits).collect();
        for slot in &slots {
            self.take_flight(*slot);
        }
        self.nodes[node.index()].unsaved.0 = 0;
        slots
    }

    /// Steps a node's clock at its own request and cancels any slew. Does nothing in the model checker, where clocks are frozen.
    pub(crate) fn step_clock(&mut self, node: NodeId, by_us: i64) {
        self.slew_clock(node, 0, 0);
        if self.script.is_none() {
            self.jump_clock(node, by_us);
        }
    }

    /// Slews a node's clock by `by_us` at its own request. Does nothing in the model checker.
    pub(crate) fn slew_clock(&mut self, node: NodeId, by_us: i64, ppm: u32) {
        if self.script.is_none() {
            let now = self.now;
            self.nodes[node.index()].clock.slew(now, by_us, ppm);
        }
    }

    /// Returns the sender, receiver and kind of the in-flight message that a command targets, if any.
    pub(crate) fn about(&self, command: &Command) -> Option<About> {
        match command {
            Command::Deliver(id)
            | Command::Drop(id)
            | Command::Duplicate(id)
            | Command::Delay { message: id, .. } => {
                self.find_flight(*id).map(|(_, &Flight { from, to, kind, .. })| About { from, to, kind })
            }
            _ => None,
        }
    }

    /// Sends a copy of an in-flight message now, with the original's latency. Returns its slot, or `None` if too many events are
    /// pending.
    pub(crate) fn duplicate(&mut self, slot: u32) -> Option<u32> {
        if self.pending() >= super::PENDING_MAX {
            return None;
        }
        let flight = self.flight(slot)?;
        let takes_us = flight.arrives_at.since(flight.sent_at);
        let copy = Flight {
            pending_loss: None,
            hold: None,
            sent_at: self.now,
            arrives_at: self.now.after(takes_us),
            sent_step: self.step,
            copy_of: flight.id.0,
            ..flight.clone()
        };
        Some(self.launch(copy))
    }

    /// Delays a message by `by_us` past its arrival time, or past now if that is later.
    pub(crate) fn delay(&mut self, slot: u32, by_us: u64) {
        let now = self.now;
        let Some(flight) = self.flight_mut(slot) else { return };
        flight.arrives_at = flight.arrives_at.max(now).after(by_us.min(u64::from(super::LATENCY_MAX_US)));
        flight.hold = None;
        let due: Time = flight.due().max(now);
        self.enqueue(slot, due);
    }
}
