//! Support for the model checker: runs single handlers in a sandbox world, and finds a counterexample's events in a real run.

use super::World;
use crate::base::fingerprint::Fingerprint;
use crate::base::id::{MessageId, NodeId};
use crate::base::operation::Operation;
use crate::protocol::{Cell, Protocol};
use crate::run::any_world::Next;
use crate::view::Status;
use std::hash::{Hash, Hasher};

/// An event at one node.
pub(crate) enum NodeEvent<'a, P: Protocol> {
    /// A message arrives.
    Message(NodeId, &'a P::Msg),
    /// The timer at this index of [`Local::timers`] fires.
    Timer(usize),
    /// The node crashes.
    Crash,
    /// The node restarts.
    Restart,
    /// A client operation is invoked on the node.
    Invoked(&'a Operation),
}

/// The local state of one node: its state or, if crashed, its disk, and its running timers in a canonical order.
pub(crate) struct Local<P: Protocol> {
    pub(crate) cell: Cell<P::State, P::Durable>,
    pub(crate) timers: Vec<P::Timer>,
}

impl<P: Protocol> Local<P> {
    const fn status(&self) -> Status {
        if matches!(self.cell, Cell::Up(_)) { Status::Up } else { Status::Crashed }
    }
}

impl<P: Protocol> Clone for Local<P> {
    fn clone(&self) -> Self {
        Self { cell: self.cell.clone(), timers: self.timers.clone() }
    }
}

impl<P: Protocol> Hash for Local<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.cell.hash(hasher);
        self.timers.hash(hasher);
    }
}

/// The outcome of a handler.
pub(crate) struct Handled<P: Protocol> {
    pub(crate) local: Local<P>,
    /// Receiver and message, in the order they were sent.
    pub(crate) sent: Vec<(NodeId, P::Msg)>,
    /// The number of options in each choice that the handler made.
    pub(crate) asked: Vec<u32>,
    pub(crate) has_read_clock: bool,
}

impl<P: Protocol> World<P> {
    /// Returns a node's current local state.
    pub(crate) fn local(&self, node: NodeId) -> Local<P> {
        let mut timers: Vec<P::Timer> = self.payloads.timers(node).iter().map(|(timer, _)| *timer).collect();
        timers.sort_by_cached_key(Fingerprint::of);
        Local { cell: self.nodes.cells[node.index()].clone(), timers }
    }

    /// Runs one handler from the state `local` and collects the messages that it sent. `answers` scripts its choices; further
    /// choices get 0. This overwrites the node, so use it only on a sandbox world.
    pub(crate) fn attempt(
        &mut self,
        node: NodeId,
        local: &Local<P>,
        node_event: &NodeEvent<'_, P>,
        answers: &[u32],
    ) -> Handled<P> {
        self.payloads.clear_timers(&mut self.kernel, node);
        for timer in &local.timers {
            self.payloads.set_timer(&mut self.kernel, node, *timer, 0, 0);
        }
        self.kernel.assume(node, local.status(), answers);
        self.nodes.cells[node.index()] = local.cell.clone();
        match node_event {
            NodeEvent::Message(from, msg) => {
                let msg = (*msg).clone();
                self.handle(node, |protocol, ctx, state| protocol.on_message(ctx, state, *from, msg));
            }
            NodeEvent::Timer(at) => {
                let slot = self.payloads.timer_slot(node, local.timers[*at]);
                if let Some(slot) = slot {
                    self.kernel.take_timer(slot);
                    let timer = self.payloads.forget_timer(node, slot);
                    let timer = timer.unwrap_or(local.timers[*at]);
                    self.handle(node, |protocol, ctx, state| protocol.on_timer(ctx, state, timer));
                }
            }
            NodeEvent::Crash => self.crash(node),
            NodeEvent::Restart => self.restart(node),
            NodeEvent::Invoked(operation) => {
                self.handle(node, |protocol, ctx, state| protocol.on_operation(ctx, state, operation));
            }
        }
        let local = self.local(node);
        let sent = self.drain_flights().into_iter().map(|(_, to, msg)| (to, msg)).collect();
        Handled { local, sent, asked: self.kernel.asked(), has_read_clock: self.kernel.has_read_clock() }
    }

    /// Overwrites the state of all nodes, without their timers, and the ghost.
    pub(crate) fn assume<'a>(&mut self, locals: impl Iterator<Item = &'a Local<P>>, ghost: &P::Ghost) {
        for (at, local) in locals.enumerate() {
            self.kernel.assume(NodeId::at(at), local.status(), &[]);
            self.nodes.cells[at] = local.cell.clone();
        }
        self.ghost = ghost.clone();
        (P::CHECKS.refresh)(&self.protocol, &mut self.ghost, &self.nodes);
    }

    /// Returns the id that the next operation will get.
    pub(crate) fn operation_next(&self) -> u64 {
        self.kernel.operation_next()
    }

    /// Sets the next operation id, so that a handler that is run again in the sandbox gets the same ids.
    pub(crate) fn count_operations_from(&mut self, next: u64) {
        self.kernel.count_operations_from(next);
    }

    /// Removes all messages in flight and returns them in the order they were sent.
    pub(crate) fn drain_flights(&mut self) -> Vec<(NodeId, NodeId, P::Msg)> {
        let mut taken = Vec::new();
        for slot in self.kernel.slots_by_message() {
            if let (Some(flight), Some(msg)) =
                (self.kernel.take_flight(slot), self.payloads.take_message(slot))
            {
                taken.push((flight.from, flight.to, msg));
            }
        }
        taken
    }
}

impl<P: Protocol> World<P> {
    /// Returns the next event, unless it is the loss of a message.
    pub(super) fn next(&self) -> Option<Next> {
        let slot = self.kernel.next_slot()?;
        if let Some(flight) = self.kernel.flight(slot) {
            let arrives = flight.pending_loss.is_none() && self.obstacle(flight.from, flight.to).is_none();
            return arrives.then_some(Next::Message(flight.id));
        }
        let node = self.kernel.timer(slot)?.node;
        let position = self.payloads.timers(node).iter().position(|(_, running)| *running == slot)?;
        Some(Next::Timer(node, position as u8))
    }

    /// Returns the oldest message in flight from `from` to `to` with this fingerprint, or else the oldest on that link.
    pub(super) fn message_like(&self, from: NodeId, to: NodeId, fingerprint: u64) -> Option<MessageId> {
        let between = self.kernel.flights().filter(|(_, flight)| (flight.from, flight.to) == (from, to));
        let is =
            |slot: u32| self.payloads.message(slot).is_some_and(|msg| Fingerprint::of(msg) == fingerprint);
        // A message that carries a timestamp has another fingerprint in a real run, where time passes. Hence the fallback.
        let all: Vec<_> = between.map(|(slot, flight)| (!is(slot), flight.id)).collect();
        all.into_iter().min().map(|(_, id)| id)
    }

    /// Returns the index of the node's running timer with this fingerprint.
    pub(super) fn timer_like(&self, node: NodeId, fingerprint: u64) -> Option<u8> {
        let mut timers = self.payloads.timers(node).iter();
        let is = |(timer, _): &(P::Timer, u32)| Fingerprint::of(timer) == fingerprint;
        timers.position(is).map(|at| at as u8)
    }
}
