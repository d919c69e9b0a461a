//! Implements the type-erased [`AnyWorld`] for the world of each protocol.

use super::World;
use super::recorder::Recorder;
use crate::base::action::{Action, Command};
use crate::base::fingerprint::Fingerprint;
use crate::base::id::{MessageId, NodeId};
use crate::base::member::Member;
use crate::base::quantity::Milli;
use crate::base::time::Time;
use crate::kernel::{Flight, Kernel};
use crate::protocol::declarations::{Declarations, declared};
use crate::protocol::{Observation, Protocol};
use crate::run::any_world::{AnyWorld, AssumptionSpec, FigureRecorder, GaugeSpec, Next};
use crate::run::coverage::ProgramCoverage;
use crate::run::measure::{Disturbances, Evidence};
use crate::run::meta::Meta;
use crate::run::refusal::Refusal;
use crate::run::so_far::SoFar;
use crate::run::vocabulary::Vocabulary;
use crate::view::{
    Annotations, AnomalySpec, DiskState, ExampleDetails, ExampleSource, Fact, GoalView, Lens, MeasureView,
    MessageLook, NodeView, Panel, PhaseTrack,
};
use std::any::Any;
use std::sync::Arc;

impl<P: Protocol> World<P> {
    fn observation<'a>(&'a self, command: Option<&'a Command>) -> Observation<'a, P> {
        let Self { protocol, ghost, nodes, kernel, actor, .. } = self;
        Observation { protocol, ghost, nodes, actor: *actor, command, kernel }
    }
}

impl<P: Protocol> AnyWorld for World<P> {
    fn meta(&self) -> &'static Meta {
        declared(&*self.protocol).meta
    }

    fn roster(&self) -> &[Member] {
        &self.roster
    }

    fn shared_roster(&self) -> Arc<[Member]> {
        Arc::clone(&self.roster)
    }

    fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    fn snapshot(&self) -> Box<dyn AnyWorld> {
        Box::new(self.clone())
    }

    fn snapshot_at(&self, time: Time) -> Box<dyn AnyWorld> {
        let mut later = self.clone();
        later.kernel.pass_time(time);
        later.copy_time_to_nodes();
        Box::new(later)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    #[cfg(feature = "testing")]
    fn as_any_mut(&mut self) -> &mut dyn Any {
        self
    }

    fn set_recording(&mut self, recording: bool) {
        self.kernel.set_recording(recording);
    }

    fn apply(&mut self, action: &Action, position: u32) -> Result<(), Refusal> {
        Self::apply(self, action, position)
    }

    fn checked_node(&self) -> Option<NodeId> {
        Self::checked_node(self)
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
        declared(&*self.protocol).properties.iter().map(|property| (property.id, property.text)).collect()
    }

    fn check_property(&self, property: usize, actor: NodeId) -> Result<(), String> {
        (declared(&*self.protocol).properties[property].check)(
            &self.protocol,
            &self.ghost,
            &self.nodes,
            actor,
        )
    }

    fn assumptions(&self) -> Vec<AssumptionSpec> {
        let all = declared(&*self.protocol).checks.assumptions.iter();
        all.map(|own| AssumptionSpec {
            id: own.id,
            text: own.text,
            properties: own.properties,
            is_needed: (own.applies)(&self.protocol),
            is_of_settings: own.is_of_settings,
            is_of_fault_model: own.is_of_fault_model,
        })
        .collect()
    }

    fn check_assumption(&self, assumption: usize, command: Option<&Command>) -> Option<String> {
        (declared(&*self.protocol).checks.assumptions[assumption].violated)(&self.observation(command))
    }

    fn anomalies(&self) -> Vec<(AnomalySpec, &'static str)> {
        declared(&*self.protocol)
            .checks
            .anomalies
            .iter()
            .map(|anomaly| (anomaly.spec(), anomaly.note))
            .collect()
    }

    fn detect_anomaly(&self, anomaly: usize, command: Option<&Command>) -> Option<String> {
        (declared(&*self.protocol).checks.anomalies[anomaly].detect)(&self.observation(command))
    }

    fn example(&self, source: ExampleSource, command: Option<&Command>) -> Option<ExampleDetails> {
        (P::VIEWS.example)(&self.protocol, &self.observation(command), source)
    }

    fn goals(&self) -> Vec<GoalView> {
        let goals = P::CHECKS.goals.iter();
        goals
            .map(|goal| GoalView {
                id: goal.id,
                text: goal.text,
                within_us: goal.within_us,
                reached: (goal.is_reached)(&self.protocol, &self.nodes),
            })
            .collect()
    }

    fn vocabulary(&self) -> Vocabulary {
        let Declarations { checks, words, .. } = declared(&*self.protocol);
        let hooks = self.protocol.program_hooks();
        Vocabulary {
            values: words.values,
            situations: words.situations.iter().map(|situation| situation.spec).collect(),
            has_leader: words.has_leader,
            unused_marks: words.unused_marks,
            nouns: words.nouns,
            actions: words.actions,
            condition_caveat: words.condition_caveat,
            role_reads: words.role_reads,
            algorithm_assumptions: checks
                .assumptions
                .iter()
                .filter(|own| own.is_of_algorithm)
                .map(|own| own.id)
                .collect(),
            state_anomalies: checks
                .anomalies
                .iter()
                .filter(|own| own.is_of_state)
                .map(|own| own.kind)
                .collect(),
            unprovable_properties: checks.unprovable,
            program: hooks.map(|hooks| hooks.source_words()).unwrap_or_default(),
            other_modes: hooks.map(|hooks| hooks.other_modes()).unwrap_or_default(),
        }
    }

    fn is_in_situation(&self, situation: usize) -> bool {
        declared(&*self.protocol).words.situations[situation]
            .test
            .is_some_and(|test| test(&self.protocol, &self.ghost, &self.nodes))
    }

    fn node_view(&self, node: NodeId, lens: &Lens) -> NodeView {
        let mut view = self.protocol.view(&self.nodes, node, lens);
        (P::VIEWS.ghost_view)(&self.protocol, &self.ghost, &mut view);
        view
    }

    fn timers(&self, node: NodeId) -> Vec<(&'static str, u32)> {
        self.payloads
            .timers(node)
            .iter()
            .map(|(timer, slot)| (self.protocol.timer_label(*timer), *slot))
            .collect()
    }

    fn disk_state(&self, node: NodeId) -> DiskState {
        self.disks.state(node)
    }

    fn has_disk_copy(&self, node: NodeId) -> bool {
        self.disks.has_copy(node)
    }

    fn message_says(&self, slot: u32, text: &str) -> bool {
        let in_program = self.protocol.program_hooks().zip(self.payloads.message(slot));
        self.message_summary(slot).contains(text)
            || in_program.is_some_and(|(hooks, msg)| hooks.raw_summary(msg).contains(text))
    }

    fn message_summary(&self, slot: u32) -> String {
        self.payloads
            .message(slot)
            .map(|msg| (P::VIEWS.message_summary)(&self.protocol, msg, &self.roster))
            .unwrap_or_default()
    }

    fn message_look(&self, slot: u32) -> Option<MessageLook> {
        (P::VIEWS.message_look)(&self.protocol, self.payloads.message(slot)?)
    }

    fn message_label(&self, slot: u32) -> String {
        self.payloads.message(slot).map(|msg| self.label(msg)).unwrap_or_default()
    }

    fn pending_goal(&self, id: &str) -> Option<String> {
        self.protocol.program_hooks()?.pending_goal(id, &self.ghost, &self.nodes)
    }

    fn diagram_phases(&self) -> Vec<PhaseTrack> {
        self.protocol.program_hooks().map_or_else(
            || (P::VIEWS.phases)(&self.protocol, &self.nodes),
            |hooks| hooks.diagram_phases(&self.nodes),
        )
    }

    fn phases(&self) -> Vec<PhaseTrack> {
        (P::VIEWS.phases)(&self.protocol, &self.nodes)
    }

    fn figure_steps(&self) -> u64 {
        (P::VIEWS.figure_steps)(&self.protocol).max((self.roster.len() <= Annotations::NODES_MAX).into())
    }

    fn figure_recorder(&self) -> Box<dyn FigureRecorder> {
        Box::new(Recorder::new(self))
    }

    fn overview(&self, so_far: SoFar<'_>) -> Vec<Panel> {
        let mut panels = (P::VIEWS.overview)(&self.protocol, &self.nodes, so_far);
        panels.extend((P::VIEWS.ghost_panel)(&self.protocol, &self.ghost));
        panels
    }

    fn gauge_specs(&self) -> Vec<GaugeSpec> {
        P::VIEWS
            .gauges
            .iter()
            .map(|gauge| GaugeSpec { id: gauge.id, title: gauge.title, unit: gauge.unit })
            .collect()
    }

    fn gauge(&self, gauge: usize, node: NodeId) -> Option<Milli> {
        (P::VIEWS.gauges[gauge].value)(&self.protocol, &self.nodes, node)
    }

    fn expected(&self, gauge: &str, after_us: u64) -> Option<Milli> {
        (P::VIEWS.expected_gauge)(&self.protocol, gauge, after_us)
    }

    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        (P::VIEWS.theory_applies)(&self.protocol, id, disturbances)
    }

    fn complete_measures(
        &self,
        readings: &mut [MeasureView],
        evidence: &Evidence<'_>,
        disturbances: &Disturbances,
    ) {
        if let Some(hooks) = self.protocol.program_hooks() {
            hooks.complete_measures(readings, &self.ghost, &self.nodes, evidence, disturbances);
        }
    }

    fn level(&self) -> u64 {
        (P::VIEWS.level)(&self.protocol, &self.nodes)
    }

    fn crash_effect(&self, node: NodeId) -> Option<&str> {
        self.protocol.program_hooks()?.crash_effect(node)
    }

    fn last_answer(&self, node: NodeId) -> Option<(crate::base::operation::Operation, String)> {
        self.protocol.program_hooks()?.last_answer(self.ghost(), node)
    }

    fn worded_answer(&self, id: crate::base::id::OperationId) -> Option<String> {
        self.protocol.program_hooks()?.worded_answer(self.ghost(), id)
    }

    fn served_failures(&self) -> std::collections::BTreeSet<crate::base::id::OperationId> {
        self.protocol.program_hooks().map(|hooks| hooks.served_failures(self.ghost())).unwrap_or_default()
    }

    fn own_history(&self) -> Option<crate::history::History> {
        Some(self.protocol.program_hooks()?.history(self.ghost()))
    }

    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        self.protocol.translate(operation, args)
    }

    fn flight(&self, id: MessageId) -> Option<(&Flight, Vec<Fact>)> {
        let (slot, flight) = self.kernel.find_flight(id)?;
        Some((flight, (P::VIEWS.message_fields)(&self.protocol, self.payloads.message(slot)?)))
    }

    fn next(&self) -> Option<Next> {
        Self::next(self)
    }

    fn symmetric(&self) -> Vec<Vec<NodeId>> {
        (P::CHECKS.symmetric)(&self.protocol)
    }

    fn fingerprint(&self) -> u64 {
        Self::fingerprint(self)
    }

    fn node_fingerprint(&self, node: NodeId) -> u64 {
        Fingerprint::of(self.nodes.cell(node))
    }

    fn program_coverage(&self, node: NodeId) -> Option<ProgramCoverage> {
        self.protocol.program_hooks()?.coverage(&self.nodes, node)
    }

    fn message_like(&self, from: NodeId, to: NodeId, fingerprint: u64) -> Option<MessageId> {
        Self::message_like(self, from, to, fingerprint)
    }

    fn timer_like(&self, node: NodeId, fingerprint: u64) -> Option<u8> {
        Self::timer_like(self, node, fingerprint)
    }
}
