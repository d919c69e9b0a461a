//! A world with its protocol's type erased: the interface that the session uses.
//!
//! Architecture invariant: `World<P>` is the only part of a run that is compiled again for each protocol. The session and the
//! session use this trait, and are compiled once.

mod check;
mod frame;

use super::coverage::ProgramCoverage;
use super::measure::{Disturbances, Evidence};
use super::meta::Meta;
use super::refusal::Refusal;
use super::so_far::SoFar;
use super::vocabulary::Vocabulary;
use crate::base::action::{Action, Command};
use crate::base::id::{MessageId, NodeId};
use crate::base::member::Member;
use crate::base::quantity::{Milli, Unit};
use crate::base::time::Time;
use crate::kernel::{Flight, Kernel, StepLog};
use crate::view::figure::Figure;
use crate::view::{
    AnomalySpec, CutLink, DiskState, ExampleDetails, ExampleSource, Fact, Findings, Frame, GoalView, Idle,
    Lens, MeasureView, MessageLook, NodeFrame, NodeView, Panel, PhaseTrack,
};
use std::any::Any;
use std::sync::Arc;

/// A world of some protocol.
pub(crate) trait AnyWorld: Send + Sync {
    fn meta(&self) -> &'static Meta;
    fn roster(&self) -> &[Member];
    fn shared_roster(&self) -> Arc<[Member]>;
    fn kernel(&self) -> &Kernel;
    fn snapshot(&self) -> Box<dyn AnyWorld>;
    /// Returns a copy for drawing, in which `time` has come without a step. `time` must not lie beyond the next event.
    fn snapshot_at(&self, time: Time) -> Box<dyn AnyWorld>;
    fn as_any(&self) -> &dyn Any;
    #[cfg(feature = "testing")]
    fn as_any_mut(&mut self) -> &mut dyn Any;
    fn set_recording(&mut self, recording: bool);
    fn apply(&mut self, action: &Action, position: u32) -> Result<(), Refusal>;
    fn actor(&self) -> Option<NodeId>;
    /// Returns the node for which properties are checked after this step; `None` if none can have changed.
    fn checked_node(&self) -> Option<NodeId>;
    /// Makes nodes share the memory of equal data.
    fn share(&mut self);
    fn bytes(&self) -> usize;
    /// Returns the id and description of each property.
    fn properties(&self) -> Vec<(&'static str, &'static str)>;
    /// Checks the property with this index after `actor` has acted. The error describes the violation.
    fn check_property(&self, property: usize, actor: NodeId) -> Result<(), String>;
    fn assumptions(&self) -> Vec<AssumptionSpec>;
    /// Describes how the last step violates the assumption with this index, if it does.
    fn check_assumption(&self, assumption: usize, command: Option<&Command>) -> Option<String>;
    /// Returns the kind and note of each anomaly detector.
    fn anomalies(&self) -> Vec<(AnomalySpec, &'static str)>;
    /// Describes the anomaly that the detector with this index finds in the last step, if any.
    fn detect_anomaly(&self, anomaly: usize, command: Option<&Command>) -> Option<String>;
    /// Returns what the protocol declares about the finding that `source` has reported in the last step.
    fn example(&self, source: ExampleSource, command: Option<&Command>) -> Option<ExampleDetails>;
    fn goals(&self) -> Vec<GoalView>;
    fn vocabulary(&self) -> Vocabulary;
    /// Returns whether the state passes the test of the situation with this index.
    fn is_in_situation(&self, situation: usize) -> bool;
    /// Returns the protocol's view of a node, with what the ghost adds.
    fn node_view(&self, node: NodeId, lens: &Lens) -> NodeView;
    /// Returns the label and the slot of each running timer of a node.
    fn timers(&self, node: NodeId) -> Vec<(&'static str, u32)>;
    fn disk_state(&self, node: NodeId) -> DiskState;
    fn has_disk_copy(&self, node: NodeId) -> bool;
    /// Returns whether the summary of the message in a slot contains `text`, either as displayed or as a program wrote its fields.
    fn message_says(&self, slot: u32, text: &str) -> bool;
    /// Returns the summary of the message in a slot; empty if there is none.
    fn message_summary(&self, slot: u32) -> String;
    /// Returns the diagram label of the in-flight message stored at index `slot`; empty if that slot is vacant.
    fn message_label(&self, slot: u32) -> String;
    fn message_look(&self, slot: u32) -> Option<MessageLook>;
    fn phases(&self) -> Vec<PhaseTrack>;
    /// See `ProgramHooks::pending_goal`.
    fn pending_goal(&self, id: &str) -> Option<String>;
    /// See `ProgramHooks::diagram_phases`. For a system in Rust, the same as [`Self::phases`].
    fn diagram_phases(&self) -> Vec<PhaseTrack>;
    /// Returns the panels about the whole run.
    fn overview(&self, so_far: SoFar<'_>) -> Vec<Panel>;
    fn level(&self) -> u64;
    /// Returns how many of the last steps the protocol's figures need.
    fn figure_steps(&self) -> u64;
    /// Returns a recorder whose first step is the one after the current step.
    fn figure_recorder(&self) -> Box<dyn FigureRecorder>;
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool;
    fn gauge_specs(&self) -> Vec<GaugeSpec>;
    /// Returns the current value of the gauge with this index at a node, if the node has it.
    fn gauge(&self, gauge: usize, node: NodeId) -> Option<Milli>;
    /// See `Views::expected_gauge`.
    fn expected(&self, gauge: &str, after_us: u64) -> Option<Milli>;
    /// Returns this world's equivalent of an operation that was given under other parameters.
    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)>;
    /// See `ProgramHooks::complete_measures`.
    fn complete_measures(
        &self,
        readings: &mut [MeasureView],
        evidence: &Evidence<'_>,
        disturbances: &Disturbances,
    );
    /// See `ProgramHooks::worded_answer`.
    fn worded_answer(&self, id: crate::base::id::OperationId) -> Option<String>;
    /// See `ProgramHooks::served_failures`.
    fn served_failures(&self) -> std::collections::BTreeSet<crate::base::id::OperationId>;
    /// See `ProgramHooks::crash_effect`.
    fn crash_effect(&self, node: NodeId) -> Option<&str>;
    /// See `ProgramHooks::last_answer`.
    fn last_answer(&self, node: NodeId) -> Option<(crate::base::operation::Operation, String)>;
    /// See `ProgramHooks::history`.
    fn own_history(&self) -> Option<crate::history::History>;
    /// Returns a message in flight, with its fields.
    fn flight(&self, id: MessageId) -> Option<(&Flight, Vec<Fact>)>;
    fn next(&self) -> Option<Next>;
    /// Returns the groups of interchangeable nodes.
    fn symmetric(&self) -> Vec<Vec<NodeId>>;
    fn fingerprint(&self) -> u64;
    /// Returns the fingerprint of a node's state, or of its disk if it is crashed.
    fn node_fingerprint(&self, node: NodeId) -> u64;
    fn program_coverage(&self, node: NodeId) -> Option<ProgramCoverage>;
    /// Finds the message with this fingerprint among those in flight between two nodes.
    fn message_like(&self, from: NodeId, to: NodeId, fingerprint: u64) -> Option<MessageId>;
    /// Returns the index, among a node's running timers, of the one with this fingerprint.
    fn timer_like(&self, node: NodeId, fingerprint: u64) -> Option<u8>;
}

impl dyn AnyWorld + '_ {
    /// Returns the number of steps taken.
    pub(crate) fn step(&self) -> u64 {
        self.kernel().step()
    }

    /// Returns the simulated time of the last step.
    pub(crate) fn now(&self) -> Time {
        self.kernel().now()
    }

    /// Returns the time of the next scheduled event.
    pub(crate) fn next_at(&self) -> Option<Time> {
        self.kernel().next_at()
    }

    /// Returns the effects of the last step.
    pub(crate) fn log(&self) -> &StepLog {
        self.kernel().log()
    }

    /// Applies the next scheduled event. Returns `false` if there is none.
    pub(crate) fn advance(&mut self) -> bool {
        self.apply(&Action::Next, 0).is_ok()
    }

    /// Returns why no event is scheduled, or `None` if one is.
    pub(crate) fn idle(&self) -> Option<Idle> {
        if self.next_at().is_some() {
            return None;
        }
        let messages = self.kernel().flights().count();
        Some(if messages == 0 { Idle::NothingPending } else { Idle::Held { messages } })
    }

    /// Returns the indices of the operations that a search may invoke. One that means another under these parameters, as `counts`
    /// does for a set, is left out, and so is one that changes a setting unless `with_settings` is true.
    pub(crate) fn search_operations(&self, with_settings: bool) -> Vec<u8> {
        let usable = (0..).zip(self.meta().operations).filter(|(index, spec)| {
            let defaults: Vec<u64> = spec.args.iter().map(|arg| arg.default).collect();
            (with_settings || !(spec.is_setting || spec.is_manual))
                && self.translate(*index, &defaults).is_some_and(|(meant, _)| meant == *index)
        });
        usable.map(|(index, _)| index).collect()
    }

    /// Returns the directed links that are cut.
    pub(crate) fn cut_links(&self) -> Arc<[CutLink]> {
        self.kernel().cuts()
    }
}

impl dyn AnyWorld + '_ {
    /// Returns the current value of each gauge at each node that has it.
    pub(crate) fn gauges(&self) -> Vec<(&'static str, NodeId, Milli)> {
        let mut values = vec![];
        for (at, spec) in self.gauge_specs().into_iter().enumerate() {
            let nodes = (0..self.roster().len()).map(NodeId::at);
            values.extend(nodes.filter_map(|node| Some((spec.id, node, self.gauge(at, node)?))));
        }
        values
    }
}

/// A [`Gauge`](crate::protocol::Gauge) without its function.
pub(crate) struct GaugeSpec {
    pub(crate) id: &'static str,
    pub(crate) title: &'static str,
    pub(crate) unit: Unit,
}

/// An [`Assumption`](crate::protocol::Assumption) without its check.
pub(crate) struct AssumptionSpec {
    pub(crate) id: &'static str,
    pub(crate) text: &'static str,
    pub(crate) properties: &'static [&'static str],
    /// Whether the assumption applies with the run's parameter values.
    pub(crate) is_needed: bool,
    /// Whether only the user's settings or operations can violate the assumption.
    pub(crate) is_of_settings: bool,
    /// See `Assumption::is_of_fault_model`.
    pub(crate) is_of_fault_model: bool,
}

/// The next scheduled event, if it is a successful delivery or a timer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Next {
    /// This message is delivered.
    Message(MessageId),
    /// The timer at this index of the node's list fires.
    Timer(NodeId, u8),
}

/// Records consecutive steps of one protocol's run, and draws its figures from them.
pub(crate) trait FigureRecorder: Send {
    /// Records the step that `world` has just taken.
    fn record(&mut self, world: &dyn AnyWorld, command: Option<&Command>);
    /// Forgets the steps up to and including `step`.
    fn forget_until(&mut self, step: u64);
    /// Builds the figures for the current step of `world`, using the steps recorded after step `since`. Also annotates `frame`, if given.
    ///
    /// `reason` is the index, among the rules fired in the current step, of the one that the narration gives as the main reason.
    fn figures(
        &self,
        world: &dyn AnyWorld,
        since: u64,
        reason: Option<usize>,
        findings: &Findings,
        frame: Option<&mut Frame>,
    ) -> Vec<Figure>;
    /// Calls `ProgramHooks::inspect` at the current step of `world`, with the steps recorded after step `since`.
    fn inspect(&self, world: &dyn AnyWorld, since: u64, findings: &Findings, node: &mut NodeFrame) -> bool;
}
