//! The protocol-independent part of a world: time, messages in flight, timers and faults.
//!
//! Architecture invariant: the kernel never sees `Protocol`. A message or a timer is a *slot* here, and the world stores its
//! payload under the same index. The kernel is therefore compiled once for all protocols.

mod clock;
mod commands;
mod flight;
mod network;
mod node;
mod queue;
mod schedule;
pub mod trace;

pub use crate::base::link::{
    LATENCY_MAX_US, LATENCY_PARTS_MAX, Latency, LinkProfile, LinkProfileError, Shape,
};
pub(crate) use flight::{Flight, Hold, PendingLoss};
pub(crate) use network::Cut;
pub(crate) use schedule::Due;

use crate::base::fingerprint::Fingerprint;
use crate::base::id::{MessageId, NodeId, OperationId};
use crate::base::operation::{Operation, Outcome};
use crate::base::regions::RegionMap;
use crate::base::time::{LocalTime, Time};
use crate::spec::citation::Citation;
use crate::view::{CutLink, GuardView, MarkKind, Status};
use network::Network;
use node::Node;
use queue::{Entry, Queue};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use trace::{Effect, Effects, MilestoneKind, StepRecord, Trigger, Why, WhyText};

/// Maximum number of pending events in a run. Beyond it, sends are dropped, as with a full buffer.
pub const PENDING_MAX: usize = 1 << 20;

/// Number of message kinds that are counted separately. Any further kinds are counted with the last.
pub const KINDS_MAX: usize = 32;

/// The protocol-independent state of a run.
#[derive(Debug, Clone)]
pub(crate) struct Kernel {
    now: Time,
    step: u64,
    nodes: Vec<Node>,
    network: Network,
    queue: Queue,
    slots: Vec<Slot>,
    free: Vec<u32>,
    sequence_next: u64,
    message_next: u64,
    operation_next: u64,
    manual: bool,
    recording: bool,
    /// Number of messages sent, by kind. Not part of the fingerprint, because it does not affect the run.
    sent: [u32; KINDS_MAX],
    log: StepLog,
    /// Whether the user fired this step's timer before it was due.
    early: bool,
    /// In the model checker, the scripted answers that replace a handler's random choices.
    script: Option<Script>,
}

/// A pending event and its queue entry.
#[derive(Debug, Clone)]
struct Slot {
    /// Sequence number of the valid queue entry, or 0 if none is queued. Any other entry for this slot is stale.
    queued: u64,
    /// Time of that entry, in microseconds.
    queued_at: u64,
    event: Event,
}

/// The content of a slot.
#[derive(Debug, Clone)]
enum Event {
    Free,
    Message(Flight),
    Timer(Timer),
}

/// A running timer. The protocol's timer value is in the world's payloads.
#[derive(Debug, Clone, Hash)]
pub(crate) struct Timer {
    pub(crate) node: NodeId,
    pub(crate) set_at: Time,
    pub(crate) set_step: u64,
    pub(crate) due: Time,
    /// Sequence number that breaks ties: timers due at the same time fire in the order they were set.
    order: u64,
    /// Whether the timer is out of the queue because its node is paused or its clock is stopped.
    waits: bool,
}

/// The effects of the step just taken.
#[derive(Debug, Clone, Default)]
pub(crate) struct StepLog {
    pub(crate) record: Option<StepRecord>,
    /// Filled only while recording.
    pub(crate) effects: Vec<Effect>,
    pub(crate) whys: Vec<Why>,
    pub(crate) texts: Vec<WhyText>,
    pub(crate) marks: Vec<(MarkKind, Option<NodeId>, u64)>,
    pub(crate) operations: Vec<OperationEvent>,
    /// Kind, decision number and fingerprint of the value. Filled only while recording.
    pub(crate) milestones: Vec<(NodeId, MilestoneKind, u64, u64)>,
}

impl StepLog {
    /// Returns the step's effects and the rules that fired.
    pub(crate) fn effects_and_rules(&self) -> Effects<'_> {
        Effects { all: &self.effects, whys: &self.whys, texts: &self.texts }
    }
}

/// Scripted answers to a handler's choices, and the number of options in each choice it made.
#[derive(Debug, Clone, Default)]
struct Script {
    answers: Vec<u32>,
    asked: Vec<u32>,
    /// Whether the handler has read its clock, which it does through a shared reference.
    has_read_clock: Arc<AtomicBool>,
}

impl Script {
    fn answer(&mut self, count: u32) -> u32 {
        let answer = self.answers.get(self.asked.len()).copied().unwrap_or(0);
        self.asked.push(count);
        answer.min(count.saturating_sub(1))
    }
}

/// The beginning or the end of a client operation.
#[derive(Debug, Clone)]
pub(crate) enum OperationEvent {
    Invoked { node: NodeId, operation: Operation },
    Returned { id: OperationId, outcome: Outcome },
}

/// The slots of a message just sent.
pub(crate) struct Sent {
    /// `None` if too many events are pending.
    pub(crate) slot: Option<u32>,
    /// Slot of the duplicate, if the network made one.
    pub(crate) copy: Option<u32>,
}

impl Kernel {
    pub(crate) fn new(node_count: usize, seed: u64, profile: LinkProfile) -> Self {
        Self {
            now: Time(0),
            step: 0,
            nodes: (0..node_count).map(|at| Node::new(seed, at)).collect(),
            network: Network::new(node_count, profile),
            queue: Queue::default(),
            // Enough for a short run, of which a sweep makes thousands.
            slots: Vec::with_capacity(node_count * 2),
            free: Vec::with_capacity(node_count * 2),
            sequence_next: 1,
            message_next: 1,
            operation_next: 1,
            manual: false,
            recording: false,
            sent: [0; KINDS_MAX],
            log: StepLog::default(),
            early: false,
            script: None,
        }
    }

    /// Sets what stays the same for all links throughout a run: whether they keep order whatever their profiles, and the regions.
    pub(crate) fn set_up_links(&mut self, is_fifo: bool, regions: Option<RegionMap>) {
        self.network.is_fifo.0 = is_fifo;
        self.network.regions.0 = regions.map(Arc::new);
    }

    /// Returns the regions, if the run has any.
    pub(crate) fn regions(&self) -> Option<&Arc<RegionMap>> {
        self.network.regions.0.as_ref()
    }

    /// Returns whether the link from `from` to `to` delivers messages in the order they were sent (FIFO).
    pub(crate) fn keeps_order(&self, from: NodeId, to: NodeId) -> bool {
        self.network.is_ordered(from, to)
    }

    /// Returns `(sender, receiver)` if the message delivered in this step overtook an earlier one that is still in flight on that link.
    pub(crate) fn overtaken_link(&self) -> Option<(NodeId, NodeId)> {
        let record = self.log().record.as_ref()?;
        let trace::Trigger::Delivered { message, from, .. } = record.trigger else { return None };
        let link = (from, record.node?);
        let mut earlier = self.flights().filter(|(_, own)| own.id < message && own.copy_of == 0);
        earlier.any(|(_, own)| (own.from, own.to) == link && own.pending_loss.is_none()).then_some(link)
    }

    pub(crate) fn now(&self) -> Time {
        self.now
    }

    pub(crate) fn step(&self) -> u64 {
        self.step
    }

    pub(crate) fn node_count(&self) -> usize {
        self.nodes.len()
    }

    pub(crate) fn is_manual(&self) -> bool {
        self.manual
    }

    pub(crate) fn is_recording(&self) -> bool {
        self.recording
    }

    /// Sets whether effects and fired rules are recorded. This does not affect the run.
    pub(crate) fn set_recording(&mut self, recording: bool) {
        self.recording = recording;
    }

    /// Returns the number of messages sent, by kind. Excludes messages from a node to itself, and duplicates.
    pub(crate) fn sent(&self) -> &[u32] {
        &self.sent
    }

    pub(crate) fn log(&self) -> &StepLog {
        &self.log
    }

    pub(crate) fn status(&self, node: NodeId) -> Status {
        self.nodes[node.index()].status
    }

    pub(crate) fn behaviour(&self, node: NodeId) -> u8 {
        self.nodes[node.index()].behaviour
    }

    pub(crate) fn local_time(&self, node: NodeId) -> LocalTime {
        self.nodes[node.index()].clock.read(self.now)
    }

    pub(crate) fn clock_error_us(&self, node: NodeId) -> i64 {
        self.nodes[node.index()].clock.error_us(self.now)
    }

    pub(crate) fn clock_drift_ppm(&self, node: NodeId) -> i32 {
        self.nodes[node.index()].clock.drift_ppm()
    }

    /// Returns each node's clock error and remaining slew, in microseconds.
    pub(crate) fn clocks(&self) -> impl Iterator<Item = (i64, i64)> {
        let now = self.now;
        self.nodes.iter().map(move |node| {
            let read = node.clock.read(now).0;
            (read.wrapping_sub(now.us()).cast_signed(), node.clock.slew_left_us(now))
        })
    }

    /// Returns, for each node, the number of messages that have arrived and are held because the node is paused.
    pub(crate) fn waiting(&self) -> Vec<usize> {
        let mut waiting = vec![0; self.nodes.len()];
        for (_, flight) in self.flights().filter(|(_, flight)| flight.hold == Some(Hold::Paused)) {
            waiting[flight.to.index()] += usize::from(flight.arrives_at <= self.now);
        }
        waiting
    }

    pub(crate) fn cuts(&self) -> Arc<[CutLink]> {
        self.network.all_cuts()
    }

    pub(crate) fn cut(&self, from: NodeId, to: NodeId) -> Option<Cut> {
        self.network.cut(from, to)
    }

    /// Returns the latency that all links share, or `None` if individual links have been given a profile.
    pub(crate) fn latency(&self) -> Option<&Latency> {
        self.network.latency()
    }

    /// Returns the profile of a link.
    pub(crate) fn link(&self, from: NodeId, to: NodeId) -> &LinkProfile {
        self.network.profile(from, to)
    }

    /// Returns the id that the next message will get.
    pub(crate) fn message_next(&self) -> MessageId {
        MessageId(self.message_next)
    }

    /// Returns the approximate size in bytes, without payloads.
    pub(crate) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.nodes.len() * size_of::<Node>()
            + self.slots.capacity() * size_of::<Slot>()
            + self.queue.len() * size_of::<Entry>()
            + self.network.bytes()
    }

    /// Starts a step at `at`, which must not be in the past, and clears the step log.
    pub(crate) fn begin_step(&mut self, at: Time, cause: u64, trigger: Trigger, node: Option<NodeId>) {
        self_check!(at >= self.now, "time does not run backwards");
        self.now = at;
        self.step += 1;
        self.early = false;
        self.log.effects.clear();
        self.log.whys.clear();
        self.log.texts.clear();
        self.log.marks.clear();
        self.log.operations.clear();
        self.log.milestones.clear();
        self.log.record = Some(StepRecord { at, cause, trigger, node });
    }

    /// Sets the time without taking a step. Only a copy that is drawn may do this, and not beyond the next event.
    pub(crate) fn pass_time(&mut self, until: Time) {
        self.now = until;
    }

    /// Prepares a node for the model checker: sets its status and scripts the answers to its next choices.
    pub(crate) fn assume(&mut self, node: NodeId, status: Status, answers: &[u32]) {
        self.nodes[node.index()].status = status;
        self.script = Some(Script { answers: answers.to_vec(), ..Script::default() });
        self.log.marks.clear();
        self.log.operations.clear();
    }

    /// Returns the number of options in each choice made since [`Kernel::assume`].
    pub(crate) fn asked(&self) -> Vec<u32> {
        self.script.as_ref().map_or_else(Vec::new, |script| script.asked.clone())
    }

    /// Returns a node's time to its handler.
    pub(crate) fn read_clock(&self, node: NodeId) -> LocalTime {
        if let Some(script) = &self.script {
            script.has_read_clock.store(true, Ordering::Relaxed);
        }
        self.local_time(node)
    }

    /// Returns whether a handler has read its clock since [`Kernel::assume`].
    pub(crate) fn has_read_clock(&self) -> bool {
        self.script.as_ref().is_some_and(|script| script.has_read_clock.load(Ordering::Relaxed))
    }

    /// Records whether this step's timer fires before it is due.
    pub(crate) fn set_early(&mut self, early: bool) {
        self.early = early;
    }

    /// Returns whether the user fired this step's timer before it was due.
    pub(crate) fn is_early(&self) -> bool {
        self.early
    }

    /// Returns an upper bound on the pending events that are not held. The model checker schedules nothing.
    pub(crate) fn scheduled_count(&self) -> usize {
        if self.script.is_some() { 0 } else { self.queue.len().min(self.slots.len() - self.free.len()) }
    }

    pub(crate) fn because_with_text(
        &mut self,
        why: Why,
        text: Arc<str>,
        guards: Arc<[GuardView]>,
        citation: Option<Arc<Citation>>,
    ) {
        self.log.texts.push(WhyText { index: self.log.whys.len(), text, guards, citation });
        self.because(why);
    }

    pub(crate) fn because(&mut self, why: Why) {
        self.log.effects.push(Effect::Because);
        self.log.whys.push(why);
    }

    /// Records a mark. `number` distinguishes marks of the same kind. A Byzantine node is never marked as elected, whatever its
    /// state says.
    pub(crate) fn mark(&mut self, kind: MarkKind, node: Option<NodeId>, number: u64) {
        if kind == MarkKind::Elected && node.is_some_and(|node| self.behaviour(node) > 0) {
            return;
        }
        if !self.log.marks.contains(&(kind, node, number)) {
            self.log.marks.push((kind, node, number));
        }
        if self.recording {
            self.log.effects.push(Effect::Marked(kind));
        }
    }

    /// Records a milestone. For a Byzantine node, only proposals are recorded: its decisions do not count.
    pub(crate) fn note_milestone(
        &mut self,
        node: NodeId,
        kind: MilestoneKind,
        number: u64,
        what: &impl Hash,
    ) {
        if self.recording && (kind == MilestoneKind::Proposed || self.behaviour(node) == 0) {
            self.log.milestones.push((node, kind, number, Fingerprint::of(what)));
        }
    }

    /// Returns the id that the next operation will get.
    pub(crate) fn operation_next(&self) -> u64 {
        self.operation_next
    }

    /// Sets the next operation id, so that the model checker can repeat a handler with the same ids.
    pub(crate) fn count_operations_from(&mut self, next: u64) {
        self.operation_next = next;
    }

    pub(crate) fn invoked(&mut self, node: NodeId, operation: u8, args: Vec<u64>) -> Operation {
        let id = OperationId(self.operation_next);
        self.operation_next += 1;
        let operation = Operation { id, operation, args };
        self.log.operations.push(OperationEvent::Invoked { node, operation: operation.clone() });
        if self.recording {
            self.log.effects.push(Effect::Invoked(id));
        }
        self.mark(MarkKind::Operation, Some(node), 0);
        operation
    }

    pub(crate) fn returned(&mut self, id: OperationId, outcome: Outcome) {
        self.log.operations.push(OperationEvent::Returned { id, outcome });
        if self.recording {
            self.log.effects.push(Effect::Returned(id));
        }
        self.mark(MarkKind::Operation, None, 0);
    }

    pub(crate) fn choose(&mut self, node: NodeId, count: u32) -> u32 {
        if let Some(script) = &mut self.script {
            return script.answer(count);
        }
        let node = &mut self.nodes[node.index()];
        match node.answers.pop() {
            Some(answer) => answer.min(count.saturating_sub(1)),
            None => node.choices.below(count),
        }
    }

    /// Hashes everything that affects the rest of the run, except the contents of the slots, which the world hashes.
    pub(crate) fn hash_into(&self, hasher: &mut impl Hasher) {
        (self.now, self.step, self.message_next, self.operation_next, self.manual).hash(hasher);
        self.nodes.hash(hasher);
        self.network.hash(hasher);
    }
}
