//! The state of a run at one step: all nodes and all pending events. A run changes it only through [`World::apply`].

mod any;
mod command;
mod disk;
mod in_flight;
mod recorder;
mod sandbox;
pub(crate) mod session;

pub(crate) use crate::base::action::{Action, Command};
use crate::base::fingerprint::Fingerprint;
use crate::base::id::NodeId;
use crate::base::link::LinkProfile;
use crate::base::member::Member;
use crate::base::regions::{RegionMap, Regions};
use crate::base::time::Time;
use crate::kernel::trace::Trigger;
use crate::kernel::{Due, Flight, Kernel, PendingLoss, StepLog, Timer as KernelTimer};
use crate::protocol::given::Given;
use crate::protocol::recovery::Recovery;
use crate::protocol::{Cell, Ctx, Nodes, Payloads, Protocol};
use crate::run::any_world::AnyWorld;
use crate::run::refusal::Refusal;
use crate::view::{DiskState, Loss, Status};
use disk::Disks;
#[doc(hidden)]
pub use in_flight::InFlight;
pub(crate) use sandbox::{Handled, Local, NodeEvent};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The state of a simulated cluster that runs protocol `P`.
///
/// A clone is a snapshot. Two worlds that start equal and apply the same actions have the same [`World::fingerprint`], on every
/// target.
pub struct World<P: Protocol> {
    protocol: Arc<P>,
    roster: Arc<[Member]>,
    kernel: Kernel,
    payloads: Payloads<P>,
    nodes: Nodes<P>,
    ghost: P::Ghost,
    disks: Disks<P::Durable>,
    /// The node whose state the last step may have changed.
    actor: Option<NodeId>,
}

impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        Self {
            protocol: Arc::clone(&self.protocol),
            roster: Arc::clone(&self.roster),
            kernel: self.kernel.clone(),
            payloads: self.payloads.clone(),
            nodes: self.nodes.clone(),
            ghost: self.ghost.clone(),
            disks: self.disks.clone(),
            actor: self.actor,
        }
    }
}

impl<P: Protocol> World<P> {
    /// Creates a world at step 0, in which every node has started with an empty disk.
    pub fn new(protocol: P, seed: u64) -> Self {
        Self::beginning(protocol, seed, Given::default(), &Regions::default(), &mut |_, _| ())
    }

    /// Like [`Self::new`], with a given state and valid regions. Calls `on_observed` after the ghost has first seen each node.
    fn beginning(
        protocol: P,
        seed: u64,
        Given { disks, ghost, .. }: Given<P>,
        regions: &Regions,
        on_observed: &mut dyn FnMut(&Self, NodeId),
    ) -> Self {
        let protocol = protocol.seeded(seed);
        let hooks = protocol.program_hooks();
        let roster = hooks.map_or_else(|| protocol.cast().roster().into(), |hooks| hooks.roster());
        // A program's properties are checked at step 0 too.
        let actor = hooks.map(|_| NodeId(0));
        let mut world = Self {
            protocol: Arc::new(protocol),
            kernel: Kernel::new(roster.len(), seed, LinkProfile::default()),
            payloads: Payloads::new(roster.len()),
            nodes: Nodes::of(Arc::clone(&roster)),
            roster,
            ghost,
            disks: Disks::default(),
            actor,
        };
        let is_fifo = world.protocol.program_hooks().is_some_and(|hooks| hooks.has_fifo_links());
        world.kernel.set_up_links(is_fifo, RegionMap::new(regions, &world.roster));
        for id in (0..world.roster.len()).map(NodeId::at) {
            let disk = disks.iter().find(|(own, _)| *own == id).map(|(_, disk)| disk.clone());
            let state = world.start(id, disk.unwrap_or_default());
            world.nodes.cells.push(Cell::Up(state));
        }
        if P::CHECKS.sees_clocks {
            world.nodes.set_clocks(world.kernel.clocks());
        }
        let protocol = Arc::clone(&world.protocol);
        for at in 0..world.roster.len() {
            protocol.observe(&mut world.ghost, &world.nodes, NodeId::at(at));
            on_observed(&world, NodeId::at(at));
        }
        world.kernel.settle();
        if world.is_program() {
            world.nodes.recovery = Recovery::beginning(&world.kernel);
        }
        world
    }

    /// Returns the number of steps taken.
    pub fn step(&self) -> u64 {
        self.kernel.step()
    }

    /// Returns the simulated time of the last step.
    pub fn now(&self) -> Time {
        self.kernel.now()
    }

    /// Returns the time of the next event, or `None` if nothing is pending or everything pending is held.
    pub fn next_at(&self) -> Option<Time> {
        self.kernel.next_at()
    }

    /// Returns the protocol with its parameters.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    pub(crate) fn shared_protocol(&self) -> Arc<P> {
        Arc::clone(&self.protocol)
    }

    /// Returns the members, ordered by id.
    pub fn roster(&self) -> &[Member] {
        &self.roster
    }

    /// Returns the state of all nodes.
    pub fn nodes(&self) -> &Nodes<P> {
        &self.nodes
    }

    /// Returns the ghost state: the history that properties need.
    pub fn ghost(&self) -> &P::Ghost {
        &self.ghost
    }

    /// Returns the number of messages that have been sent.
    pub fn messages_sent(&self) -> u64 {
        self.kernel.sent().iter().map(|sent| u64::from(*sent)).sum()
    }

    /// Sets whether each step's effects and fired rules are recorded. This does not affect the run.
    pub fn set_recording(&mut self, recording: bool) {
        self.kernel.set_recording(recording);
    }

    pub(crate) fn log(&self) -> &StepLog {
        self.kernel.log()
    }

    pub(crate) fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    /// Checks whether a command can be applied now.
    ///
    /// # Errors
    /// Returns the reason why the command would be refused.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        <dyn AnyWorld>::check(self, command)
    }

    /// Takes one step: the next event, or a command. `position` is the command's index in its recipe.
    ///
    /// # Errors
    /// The command is refused, or no event is pending. The world is then unchanged.
    pub fn apply(&mut self, action: &Action, position: u32) -> Result<(), Refusal> {
        (self.actor, self.nodes.disk_loss) = match action {
            Action::Next => (self.apply_next().ok_or(Refusal::Full("steps: nothing is pending"))?, None),
            Action::Command(command) => {
                self.check(command)?;
                let disk_loss = self.disk_loss_by(command);
                (self.apply_command(command, position), disk_loss)
            }
        };
        self.copy_time_to_nodes();
        if self.is_program() {
            self.kernel.settle();
            self.nodes.recovery = self.recovery_after(action);
        }
        if let Some(actor) = self.checked_node() {
            self.protocol.observe(&mut self.ghost, &self.nodes, actor);
        }
        self.kernel.settle();
        Ok(())
    }

    /// Lets properties and views read the kernel's time and clocks.
    fn copy_time_to_nodes(&mut self) {
        self.nodes.now = Some(self.kernel.now());
        if P::CHECKS.sees_clocks {
            self.nodes.set_clocks(self.kernel.clocks());
        }
    }

    /// Returns whether the protocol is a program. Its properties can read [`Nodes::recovery`], which any step may change.
    fn is_program(&self) -> bool {
        self.protocol.program_hooks().is_some()
    }

    /// Returns the node for which the ghost and the properties see the step. A deadline can also pass while no node acts.
    fn checked_node(&self) -> Option<NodeId> {
        self.actor.or(self.is_program().then_some(NodeId(0)))
    }

    fn recovery_after(&self, action: &Action) -> Option<Recovery> {
        if let Action::Next | Action::Command(Command::Operate { .. } | Command::Wait { .. }) = action {
            let before = self.nodes.recovery?;
            return Some(Recovery { was_idle: before.is_idle, is_idle: self.next_at().is_none(), ..before });
        }
        let disks_work = self.nodes.iter().all(|(node, _)| self.disks.state(node) == DiskState::Works);
        Recovery::beginning(&self.kernel).filter(|_| disks_work)
    }

    /// Changes a node's state outside any handler, and lets the ghost observe it.
    #[cfg(feature = "testing")]
    pub(crate) fn mutate(&mut self, node: NodeId, change: impl FnOnce(&mut P::State)) {
        let Cell::Up(state) = &mut self.nodes.cells[node.index()] else { panic!("{node} is crashed") };
        change(state);
        (self.actor, self.nodes.disk_loss) = (Some(node), None);
        self.protocol.observe(&mut self.ghost, &self.nodes, node);
    }

    /// Applies the next event. Returns `false` if there is none.
    pub fn advance(&mut self) -> bool {
        self.apply(&Action::Next, 0).is_ok()
    }

    /// Returns a fingerprint of the ghost and of everything that affects the rest of the run.
    pub fn fingerprint(&self) -> u64 {
        let mut hasher = Fingerprint::default();
        self.kernel.hash_into(&mut hasher);
        self.nodes.cells.hash(&mut hasher);
        if !self.nodes.byzantine.is_empty() {
            self.nodes.byzantine.hash(&mut hasher);
        }
        if !self.disks.is_empty() {
            self.disks.hash(&mut hasher);
        }
        self.ghost.hash(&mut hasher);
        for slot in self.kernel.slots_by_message() {
            if let Some(flight) = self.kernel.flight(slot) {
                (flight, self.payloads.message(slot)).hash(&mut hasher);
            }
        }
        for (node, _) in self.nodes.iter() {
            for (timer, slot) in self.payloads.timers(node) {
                (timer, self.kernel.timer(*slot).map(|timer| timer.due)).hash(&mut hasher);
            }
        }
        hasher.finish()
    }

    /// Lets neighbouring nodes share the memory of equal data: see [`Protocol::share`].
    pub(crate) fn share(&mut self) {
        for at in 1..self.nodes.cells.len() {
            let (before, rest) = self.nodes.cells.split_at_mut(at);
            if let (Cell::Up(other), Cell::Up(state)) = (&before[at - 1], &mut rest[0]) {
                self.protocol.share(other, state);
            }
        }
    }

    /// Returns the approximate size of a snapshot, in bytes.
    pub fn bytes(&self) -> usize {
        let heap = self.nodes.up().map(|(_, state)| self.protocol.heap_bytes(state)).sum::<usize>();
        let cells = self.nodes.len() * size_of::<Cell<P::State, P::Durable>>();
        self.kernel.bytes() + self.payloads.bytes() + cells + heap
    }

    fn start(&mut self, me: NodeId, durable: P::Durable) -> P::State {
        let protocol = Arc::clone(&self.protocol);
        let mut ctx =
            Ctx { kernel: &mut self.kernel, payloads: &mut self.payloads, protocol: &*protocol, me };
        protocol.on_start(&mut ctx, durable)
    }

    /// Runs a handler of a node that is up.
    fn handle(&mut self, me: NodeId, handler: impl FnOnce(&P, &mut Ctx<'_, P>, &mut P::State)) {
        let protocol = &*self.protocol;
        let mut ctx = Ctx { kernel: &mut self.kernel, payloads: &mut self.payloads, protocol, me };
        if let Cell::Up(state) = &mut self.nodes.cells[me.index()] {
            handler(protocol, &mut ctx, state);
        }
        if !self.disks.is_empty() {
            self.after_write(me);
        }
    }

    /// Applies the next event and returns the node whose state may have changed. The outer `None` means that no event is pending.
    fn apply_next(&mut self) -> Option<Option<NodeId>> {
        let at = self.kernel.next_at()?;
        match self.kernel.take_next()? {
            Due::Message { slot, flight } => Some(self.arrive(at, slot, &flight, false)),
            Due::Timer { slot, timer } => {
                self.fire(at, slot, timer.node, &timer);
                Some(Some(timer.node))
            }
        }
    }

    /// Delivers or loses a message and returns the receiver if it was delivered. A `Deliver` command overrides a pending loss.
    fn arrive(&mut self, at: Time, slot: u32, flight: &Flight, is_commanded: bool) -> Option<NodeId> {
        let Flight { id, from, to, kind, .. } = *flight;
        let lost = if is_commanded { None } else { flight.pending_loss.map(PendingLoss::loss) };
        let lost = lost.or_else(|| self.obstacle(from, to));
        let msg = self.payloads.take_message(slot);
        if let Some(how) = lost {
            self.kernel.begin_step(
                at,
                flight.sent_step,
                Trigger::Dropped { message: id, from, kind, how },
                Some(to),
            );
            return None;
        }
        self.kernel.begin_step(
            at,
            flight.sent_step,
            Trigger::Delivered { message: id, from, kind },
            Some(to),
        );
        let msg = msg?;
        self.handle(to, |protocol, ctx, state| protocol.on_message(ctx, state, from, msg));
        Some(to)
    }

    fn obstacle(&self, from: NodeId, to: NodeId) -> Option<Loss> {
        if self.kernel.cut(from, to).is_some() {
            Some(Loss::Cut)
        } else if self.kernel.status(to) == Status::Crashed {
            Some(Loss::Down)
        } else {
            None
        }
    }

    fn fire(&mut self, at: Time, slot: u32, node: NodeId, due: &KernelTimer) {
        let Some(timer) = self.payloads.forget_timer(node, slot) else { return };
        let label = self.protocol.timer_label(timer);
        self.kernel.begin_step(at, due.set_step, Trigger::Fired { label }, Some(node));
        self.kernel.set_early(at < due.due);
        self.handle(node, |protocol, ctx, state| protocol.on_timer(ctx, state, timer));
    }
}
