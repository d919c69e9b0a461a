//! A world, its protocol's type forgotten: all that time travel needs of one.
//!
//! Architecture invariant: [`World`] is the only thing compiled anew for each protocol. The timeline, the session and
//! the sentences stand on this trait and are compiled once.

use super::{Next, World};
use crate::action::{Action, Command};
use crate::id::{MessageId, NodeId};
use crate::kernel::{Flight, Kernel, StepLog};
use crate::measure::{Disturbances, Milli};
use crate::protocol::{AnomalyKind, Member, Meta, Observation, Protocol, SoFar};
use crate::refusal::Refusal;
use crate::time::Time;
use crate::view::{CutLink, Fact, FlightFrame, GoalView, Idle, Lens, NodeFrame, Panel, PhaseTrack};
use std::any::Any;
use std::sync::Arc;

/// An [`Assumption`](crate::protocol::Assumption) without its check.
pub(crate) struct AssumptionSpec {
    pub(crate) id: &'static str,
    pub(crate) text: &'static str,
    pub(crate) properties: &'static [&'static str],
}

/// A world of some protocol.
pub(crate) trait AnyWorld: Send + Sync {
    fn meta(&self) -> &'static Meta;
    fn roster(&self) -> &[Member];
    fn kernel(&self) -> &Kernel;
    fn snapshot(&self) -> Box<dyn AnyWorld>;
    fn as_any(&self) -> &dyn Any;
    #[cfg(test)]
    fn as_any_mut(&mut self) -> &mut dyn Any;
    fn set_recording(&mut self, recording: bool);
    fn apply(&mut self, action: &Action, position: u32) -> Result<(), Refusal>;
    fn check(&self, command: &Command) -> Result<(), Refusal>;
    fn actor(&self) -> Option<NodeId>;
    /// Lets nodes share the memory of what they hold alike.
    fn share(&mut self);
    fn bytes(&self) -> usize;
    /// Stable name and prose of each property.
    fn properties(&self) -> Vec<(&'static str, &'static str)>;
    /// Whether a property, by its position, holds after `actor` acted.
    fn judge(&self, property: usize, actor: NodeId) -> Result<(), String>;
    fn assumptions(&self) -> Vec<AssumptionSpec>;
    /// How the step just taken violates an assumption, given by its position.
    fn check_assumption(&self, assumption: usize, command: Option<&Command>) -> Option<String>;
    /// Kind and note of each anomaly detector.
    fn anomalies(&self) -> Vec<(AnomalyKind, &'static str)>;
    /// What an anomaly detector, given by its position, sees in the step just taken.
    fn detect_anomaly(&self, anomaly: usize, command: Option<&Command>) -> Option<String>;
    fn goals(&self) -> Vec<GoalView>;
    fn node_frames(&self, lens: &Lens) -> Vec<NodeFrame>;
    fn node_frame(&self, id: NodeId, lens: &Lens) -> NodeFrame;
    fn flight_frames(&self) -> Vec<FlightFrame>;
    fn phases(&self) -> Vec<PhaseTrack>;
    /// Panels of the whole run.
    fn overview(&self, so_far: SoFar<'_>) -> Vec<Panel>;
    fn level(&self) -> u64;
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool;
    /// The present value of each gauge at each node that has one.
    fn gauges(&self) -> Vec<(&'static str, NodeId, Milli)>;
    /// The operation that means here what one means under other parameters.
    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)>;
    /// A message in flight, with its fields.
    fn flight(&self, id: MessageId) -> Option<(&Flight, Vec<Fact>)>;
    fn next(&self) -> Option<Next>;
    fn fingerprint(&self) -> u64;
    /// The message in flight between two nodes that has this fingerprint.
    fn message_like(&self, from: NodeId, to: NodeId, fingerprint: u64) -> Option<MessageId>;
    /// The position, among a node's running timers, of the one that has this fingerprint.
    fn timer_like(&self, node: NodeId, fingerprint: u64) -> Option<u8>;
}

impl dyn AnyWorld + '_ {
    /// Steps taken so far.
    pub(crate) fn step(&self) -> u64 {
        self.kernel().step()
    }

    /// Simulated time of the last step.
    pub(crate) fn now(&self) -> Time {
        self.kernel().now()
    }

    /// When the next event happens by itself.
    pub(crate) fn next_at(&self) -> Option<Time> {
        self.kernel().next_at()
    }

    /// The effects of the step just taken.
    pub(crate) fn log(&self) -> &StepLog {
        self.kernel().log()
    }

    /// Takes the next event. `false` if nothing can happen by itself.
    pub(crate) fn advance(&mut self) -> bool {
        self.apply(&Action::Next, 0).is_ok()
    }

    /// Why nothing will happen by itself, when nothing will.
    pub(crate) fn idle(&self) -> Option<Idle> {
        if self.next_at().is_some() {
            return None;
        }
        let messages = self.kernel().flights().count();
        Some(if messages == 0 { Idle::NothingPending } else { Idle::Held { messages } })
    }

    /// Directed links that are cut.
    pub(crate) fn cut_links(&self) -> Arc<[CutLink]> {
        self.kernel().cuts()
    }
}

impl<P: Protocol> World<P> {
    fn observation<'a>(&'a self, command: Option<&'a Command>) -> Observation<'a, P> {
        let Self { protocol, ghost, nodes, kernel, actor, .. } = self;
        Observation { protocol, ghost, nodes, actor: *actor, command, kernel }
    }
}

impl<P: Protocol> AnyWorld for World<P> {
    fn meta(&self) -> &'static Meta {
        const { &P::META }
    }

    fn roster(&self) -> &[Member] {
        &self.roster
    }

    fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    fn snapshot(&self) -> Box<dyn AnyWorld> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    #[cfg(test)]
    fn as_any_mut(&mut self) -> &mut dyn Any {
        self
    }

    fn set_recording(&mut self, recording: bool) {
        self.kernel.set_recording(recording);
    }

    fn apply(&mut self, action: &Action, position: u32) -> Result<(), Refusal> {
        Self::apply(self, action, position)
    }

    fn check(&self, command: &Command) -> Result<(), Refusal> {
        Self::check(self, command)
    }

    fn actor(&self) -> Option<NodeId> {
        self.actor
    }

    fn share(&mut self) {
        Self::share(self);
    }

    fn bytes(&self) -> usize {
        Self::bytes(self)
    }

    fn properties(&self) -> Vec<(&'static str, &'static str)> {
        self.protocol.properties().iter().map(|property| (property.id, property.text)).collect()
    }

    fn judge(&self, property: usize, actor: NodeId) -> Result<(), String> {
        (self.protocol.properties()[property].check)(&self.protocol, &self.ghost, &self.nodes, actor)
    }

    fn assumptions(&self) -> Vec<AssumptionSpec> {
        let all = P::ASSUMPTIONS.iter();
        all.map(|own| AssumptionSpec { id: own.id, text: own.text, properties: own.properties }).collect()
    }

    fn check_assumption(&self, assumption: usize, command: Option<&Command>) -> Option<String> {
        (P::ASSUMPTIONS[assumption].violated)(&self.observation(command))
    }

    fn anomalies(&self) -> Vec<(AnomalyKind, &'static str)> {
        P::ANOMALIES.iter().map(|anomaly| (anomaly.kind, anomaly.note)).collect()
    }

    fn detect_anomaly(&self, anomaly: usize, command: Option<&Command>) -> Option<String> {
        (P::ANOMALIES[anomaly].detect)(&self.observation(command))
    }

    fn goals(&self) -> Vec<GoalView> {
        let goals = self.protocol.goals().iter();
        goals
            .map(|goal| GoalView {
                id: goal.id,
                text: goal.text,
                within_us: goal.within_us,
                reached: (goal.is_reached)(&self.protocol, &self.nodes),
            })
            .collect()
    }

    fn node_frames(&self, lens: &Lens) -> Vec<NodeFrame> {
        Self::node_frames(self, lens)
    }

    fn node_frame(&self, id: NodeId, lens: &Lens) -> NodeFrame {
        Self::node_frame(self, id, self.kernel.waiting()[id.index()], lens)
    }

    fn flight_frames(&self) -> Vec<FlightFrame> {
        Self::flight_frames(self)
    }

    fn phases(&self) -> Vec<PhaseTrack> {
        self.protocol.phases(&self.nodes)
    }

    fn overview(&self, so_far: SoFar<'_>) -> Vec<Panel> {
        let mut panels = self.protocol.overview(&self.nodes, so_far);
        panels.extend(self.protocol.witness_run(&self.ghost));
        panels
    }

    fn gauges(&self) -> Vec<(&'static str, NodeId, Milli)> {
        let mut values = vec![];
        for gauge in P::GAUGES {
            for (id, _) in self.nodes.iter() {
                values.extend(
                    (gauge.value)(&self.protocol, &self.nodes, id).map(|value| (gauge.id, id, value)),
                );
            }
        }
        values
    }

    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        self.protocol.theory_applies(id, disturbances)
    }

    fn level(&self) -> u64 {
        self.protocol.level(&self.nodes)
    }

    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        self.protocol.translate(operation, args)
    }

    fn flight(&self, id: MessageId) -> Option<(&Flight, Vec<Fact>)> {
        let (slot, flight) = self.kernel.find_flight(id)?;
        Some((flight, self.protocol.fields(self.payloads.message(slot)?)))
    }

    fn next(&self) -> Option<Next> {
        Self::next(self)
    }

    fn fingerprint(&self) -> u64 {
        Self::fingerprint(self)
    }

    fn message_like(&self, from: NodeId, to: NodeId, fingerprint: u64) -> Option<MessageId> {
        Self::message_like(self, from, to, fingerprint)
    }

    fn timer_like(&self, node: NodeId, fingerprint: u64) -> Option<u8> {
        Self::timer_like(self, node, fingerprint)
    }
}
