//! The context of a handler: its only access to the rest of the simulation.

use super::{Lie, Payloads, Protocol, Told};
use crate::base::fingerprint::Fingerprint;
use crate::base::id::{NodeId, OperationId};
use crate::base::operation::Outcome;
use crate::base::time::LocalTime;
use crate::kernel::Kernel;
use crate::kernel::trace::{MilestoneKind, Why};
use crate::spec::citation::Citation;
use crate::spec::message::Message as _;
use crate::spec::rule::{Rule, Values, Wording};
use crate::view::{GuardView, MarkKind, Weight};
use std::hash::Hash;
use std::sync::Arc;

/// What a node can do in a handler: send messages, set timers, read its clock and record explanations.
pub struct Ctx<'a, P: Protocol> {
    pub(crate) kernel: &'a mut Kernel,
    pub(crate) payloads: &'a mut Payloads<P>,
    pub(crate) protocol: &'a P,
    pub(crate) me: NodeId,
}

impl<P: Protocol> Ctx<'_, P> {
    /// Returns this node's id.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns the number of nodes, including clients.
    pub fn node_count(&self) -> usize {
        self.kernel.node_count()
    }

    /// Returns the time on this node's clock, which may be wrong. The model checker proves nothing once a handler has called this.
    pub fn clock(&self) -> LocalTime {
        self.kernel.read_clock(self.me)
    }

    /// Steps this node's clock forward by `by_us` microseconds, or back if negative. Ends any slew. Running timers are
    /// unaffected.
    pub fn step_clock(&mut self, by_us: i64) {
        self.kernel.step_clock(self.me, by_us);
    }

    /// Slews this node's clock until it has gained `by_us` microseconds, or lost them if negative. Until then it runs `ppm`
    /// parts per million faster or slower, at most 400,000, so it never runs backwards. Replaces any slew in progress.
    pub fn slew_clock(&mut self, by_us: i64, ppm: u32) {
        self.kernel.slew_clock(self.me, by_us, ppm);
    }

    /// Sends a message through the simulated network, even if `to` is this node.
    pub fn send(&mut self, to: NodeId, msg: P::Msg) {
        let behaviour = self.kernel.behaviour(self.me);
        if behaviour == 0 {
            return self.transmit(to, msg, 0, false);
        }
        let honest = Fingerprint::of(&msg);
        let mut output = Told::default();
        self.protocol.tamper(Lie { behaviour, from: self.me, to }, msg, &mut output);
        if output.whys.iter().any(|why| why.rule.weight == Weight::TurningPoint) {
            self.mark(MarkKind::Fault);
        }
        if self.kernel.is_recording() {
            output.whys.into_iter().for_each(|why| self.kernel.because(why));
        }
        for (msg, late_us) in output.messages {
            let is_forged = Fingerprint::of(&msg) != honest;
            self.transmit(to, msg, late_us, is_forged);
        }
    }

    fn transmit(&mut self, to: NodeId, msg: P::Msg, late_us: u64, is_forged: bool) {
        let kind = msg.kind();
        let flight = self.kernel.send(self.me, to, kind, late_us);
        if is_forged {
            self.kernel.mark_forged(&flight);
        }
        if let Some(copy) = flight.copy {
            self.payloads.put_message(copy, msg.clone());
        }
        if let Some(slot) = flight.slot {
            self.payloads.put_message(slot, msg);
        }
    }

    /// Starts or restarts a timer. It fires after a random delay of `min_us..=max_us` microseconds on this node's clock.
    pub fn set_timer(&mut self, timer: P::Timer, min_us: u64, max_us: u64) {
        self.payloads.set_timer(self.kernel, self.me, timer, min_us, max_us);
    }

    /// Sets a timer for spontaneous activity, with a delay of 0.5 to 1.5 times `mean_us`. Does nothing if `mean_us` is 0.
    pub fn pace(&mut self, timer: P::Timer, mean_us: u64) {
        if mean_us > 0 {
            self.set_timer(timer, mean_us / 2, mean_us * 3 / 2);
        }
    }

    /// Cancels a timer, if it is running.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.payloads.cancel_timer(self.kernel, self.me, timer);
    }

    /// Returns whether a timer is running.
    pub fn is_set(&self, timer: P::Timer) -> bool {
        self.payloads.timer_slot(self.me, timer).is_some()
    }

    /// Returns whether a user command fired the current timer before it was due. Use this only to choose an explanation: the
    /// protocol's behaviour must not depend on it.
    pub fn is_early(&self) -> bool {
        self.kernel.is_early()
    }

    /// Returns a number in `0..count`, or 0 if `count` is 0. A run draws it from the seed; the model checker tries every
    /// value.
    pub fn choose(&mut self, count: u32) -> u32 {
        self.kernel.choose(self.me, count)
    }

    /// Explains this step: records the rule that fired, whether each guard held (`holds[i]` for guard `i`), and the rule's
    /// values (`()`, one value or a tuple). Does nothing unless the run is being recorded.
    pub fn why<const GUARDS: usize, V: Values>(
        &mut self,
        rule: &'static Rule<GUARDS, V>,
        holds: [bool; GUARDS],
        values: V,
    ) {
        if self.kernel.is_recording() {
            self.kernel.because(Why::new(rule, holds, values));
        }
    }

    /// Like [`Ctx::why`], for a rule without guards or values whose sentences go on with a text.
    #[doc(hidden)]
    pub fn why_with_text(&mut self, rule: &'static Wording, text: &Arc<str>) {
        if self.kernel.is_recording() {
            self.why_with_guards(rule, text, &Arc::default(), None);
        }
    }

    /// Like [`Ctx::why_with_text`], with guards and perhaps a citation that are worded at run time.
    #[doc(hidden)]
    pub fn why_with_guards(
        &mut self,
        rule: &'static Wording,
        text: &Arc<str>,
        guards: &Arc<[GuardView]>,
        citation: Option<&Arc<Citation>>,
    ) {
        if self.kernel.is_recording() {
            self.kernel.because_with_text(
                Why { rule, values: ().told(), holds: 0 },
                text.clone(),
                guards.clone(),
                citation.cloned(),
            );
        }
    }

    /// Returns about how many events are scheduled. No node could know that: use it only to stop a runaway protocol.
    #[doc(hidden)]
    pub fn scheduled_count(&self) -> usize {
        self.kernel.scheduled_count()
    }

    /// Marks this step as notable, so that the session shows it.
    pub fn mark(&mut self, kind: MarkKind) {
        self.mark_of(kind, 0);
    }

    /// Marks this step, with a number such as the term that began or the slot that was chosen. Measures use it to
    /// distinguish marks.
    pub fn mark_of(&mut self, kind: MarkKind, number: u64) {
        self.kernel.mark(kind, Some(self.me), number);
    }

    /// Records that this node proposes, or proposes again, a client's command, so that measures can time it until it is
    /// [decided](Self::decided). `number` is the index, slot or sequence number, and `what` distinguishes proposals for the
    /// same number. Sets no mark, and does nothing unless the run is being recorded.
    pub fn proposed(&mut self, number: u64, what: &impl Hash) {
        self.kernel.note_milestone(self.me, MilestoneKind::Proposed, number, what);
    }

    /// Records that this node has learned a decision. Measures count it if it was [proposed](Self::proposed) before and no
    /// correct node learned it earlier. Does nothing unless the run is being recorded.
    pub fn decided(&mut self, number: u64, what: &impl Hash) {
        self.kernel.note_milestone(self.me, MilestoneKind::Decided, number, what);
    }

    /// Records the size of the message just sent, in the protocol's own units, such as elements or keys. Simulated messages
    /// have no size in bytes, so measures count this instead. Does nothing unless the run is being recorded.
    pub fn carried(&mut self, parts: usize) {
        self.kernel.note_milestone(self.me, MilestoneKind::Carried, parts as u64, &());
    }

    /// Starts an operation on this node's own initiative, and returns its id. It appears in the history like any other.
    /// `operation` is an index into `Meta::operations`.
    pub fn invoke(&mut self, operation: u8, args: Vec<u64>) -> OperationId {
        self.kernel.invoked(self.me, operation, args).id
    }

    /// Completes an operation that was invoked on this node or another. Does nothing if `operation` is `None`.
    pub fn returned(&mut self, operation: impl Into<Option<OperationId>>, outcome: Outcome) {
        if let Some(operation) = operation.into() {
            self.kernel.returned(operation, outcome);
        }
    }
}
