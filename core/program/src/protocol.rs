//! The one [`Protocol`] that runs all programs.

use crate::call::{CLIENT, CLOCK};
use crate::catalogue::is_built_in_program;
use crate::definition::checks::LIVENESS;
use crate::description::wording;
use crate::error::ProgramError;
use crate::evaluation::Trigger;
use crate::ghost::Ghost;
use crate::listing::{GoalState, goal_state_of, undecided_goal};
use crate::program::Program;
use crate::properties::Tables;
use crate::recorder::Recorder;
use crate::services::{self, CONVERGE_US, Service, ServiceRules};
use crate::state::{Msg, State, Timer};
use crate::workload::{ClientEvent, MessageIds, Workload};
use crate::{coverage, display, example, figures, inspection, measures, topology, view, worded};
use playground_engine::entry::OpenError;
use playground_engine::history::History;
use playground_engine::internal::{
    Declarations, OtherModes, ProgramCoverage, ProgramHooks, ProgramWords, RunTimeDefinition,
};
use playground_engine::measure::{Disturbances, Evidence};
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::recipe::Recipe;
use playground_engine::rule::Wording;
use playground_engine::session::params_of;
use playground_engine::view::{MeasureView, PhaseTrack};
use std::sync::Arc;

static IGNORES: Wording = wording("ignore", "{me} has no handler for ", "the program");

/// A program with the parameters of a run.
#[derive(Clone)]
pub(crate) struct Interpreted {
    pub(crate) program: &'static Program,
    /// The program's nodes, and then its services.
    pub(crate) roster: Arc<[Member]>,
    /// The JSON of the runtime's `Setup`.
    pub(crate) setup: Arc<str>,
    /// Like `setup`, with all faulty variants off; `None` if no faulty variant is on.
    pub(crate) correct_setup: Option<Arc<str>>,
    /// Whether the network links deliver messages in FIFO order in this run.
    pub(crate) is_fifo: bool,
    /// The program's `settleMs` with the run's parameters.
    pub(crate) settle_ms: u64,
    /// The checks that apply with the run's parameters.
    pub(crate) tables: &'static Tables,
    pub(crate) ids: MessageIds,
    pub(crate) service_rules: ServiceRules,
    /// Records the calls of handlers, while the run is being traced.
    pub(crate) recorder: Recorder,
}

impl Interpreted {
    /// Returns the service with this id; `None` for a node of the program.
    pub(crate) fn service(&self, id: NodeId) -> Option<Service> {
        let services = &self.program.definition.services;
        (id.index() + services.len()).checked_sub(self.roster.len()).map(|index| services[index])
    }

    /// Returns the state with which a node starts from a disk.
    pub(crate) fn restored(&self, disk: Option<State>) -> State {
        let initial = self.program.definition.state.iter().map(|(_, json)| json.as_str());
        disk.unwrap_or_else(|| State {
            fields: Vec::from_iter(initial).join("\n").into(),
            ..State::default()
        })
    }

    /// Returns the JSON body of the client request that the node's most recent handler received, if any.
    pub(crate) fn request_of(&self, state: &State) -> Option<serde_json::Value> {
        let ClientEvent::Request(operation) = state.client_events.first()? else { return None };
        Some(self.program.definition.workload?.message(operation, self.ids))
    }

    /// Returns whether messages are shown in words. The author of a program needs the exact fields, so only built-in programs are worded.
    fn words_messages(&self) -> bool {
        is_built_in_program(self.program.entry.meta.slug)
    }

    pub(crate) fn message(&self, kind: &str, json: &str) -> Option<Msg> {
        let kind = self.program.entry.meta.messages.iter().position(|own| own.name == kind)?;
        Some(Msg { kind: kind as u8, json: json.into() })
    }
}

impl Protocol for Interpreted {
    /// A placeholder: each program's entry has its own `Meta`.
    const META: Meta = Meta::new("program", "Program");
    const CHECKS: Checks<Self> = Checks { sees_clocks: true, ..Checks::DEFAULT };
    const VIEWS: Views<Self> = Views {
        figures: figures::draw,
        figure_steps: Self::figure_steps,
        subject: topology::subject,
        annotate: topology::annotate,
        example: |_, step, source| example::details(step, source),
        message_label: |protocol, msg, _| Some(topology::label(protocol, msg)),
        message_look: topology::look,
        message_summary: Self::message_summary,
        message_fields: Self::message_fields,
        ..Views::DEFAULT
    };

    type State = State;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Option<State>;
    type Ghost = Ghost;

    fn open(_: &Params) -> Self {
        unreachable!("only a recipe names a program")
    }

    fn open_for_recipe(recipe: &Recipe, definition: RunTimeDefinition) -> Result<(Self, Params), OpenError> {
        let program = Program::defined_by(definition).ok_or(OpenError::MissingSource)?;
        let params = params_of(recipe, program.entry.meta.params)?;
        let refusal = |error: ProgramError| OpenError::Unexplorable { why: error.to_string() };
        Ok((Self::new(program, &params).map_err(refusal)?, params))
    }

    fn program_hooks(&self) -> Option<&dyn ProgramHooks<Self>> {
        Some(self)
    }

    fn cast(&self) -> Cast {
        unreachable!("a program has its own roster")
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: Option<State>) -> State {
        let mut state = self.restored(disk);
        // A crash has cleared the timer at which the store would converge.
        state.store.converge();
        if let (Some(handler), None) = (&self.program.start, self.service(ctx.me())) {
            self.run(ctx, &mut state, handler, Trigger::Start, None);
        }
        state
    }

    fn durable(&self, state: &State) -> Option<State> {
        let definition = self.program.definition;
        let fields = definition.state.iter().zip(state.fields.lines());
        let kept = fields
            .map(|((name, initial), value)| if definition.durable.contains(name) { value } else { initial });
        Some(State {
            fields: Vec::from_iter(kept).join("\n").into(),
            store: state.store.clone(),
            pending: state.pending.after_crash(),
            ..State::default()
        })
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, from: NodeId, msg: Msg) {
        let kind = usize::from(msg.kind);
        if let Some(service) = self.service(ctx.me()) {
            let mut choose = |count| ctx.choose(count as u32) as usize;
            let (kind, json) =
                services::answer(&mut state.store, service, self.service_rules, from, &msg.json, &mut choose);
            ctx.send(from, self.message(kind, &json).expect("the kinds include those of services"));
            if service == Service::LastWriteWins
                && !state.store.has_converged()
                && !ctx.is_set(Timer::CONVERGE)
            {
                ctx.set_timer(Timer::CONVERGE, CONVERGE_US, CONVERGE_US);
            }
        } else if let Some(handler) = self.program.on.get(kind) {
            self.run(ctx, state, handler, Trigger::Message(&self.roster[from.index()].name, &msg.json), None);
        } else {
            ctx.why_with_text(&IGNORES, &self.program.entry.meta.messages[kind].name.into());
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, timer: Timer) {
        match timer {
            Timer::CONVERGE => state.store.converge(),
            Timer { handler, slot } => {
                self.run(ctx, state, &self.program.timers[usize::from(handler)], Trigger::Timer(slot), None)
            }
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, operation: &Operation) {
        let request = self
            .program
            .definition
            .workload
            .expect("only a workload has operations")
            .message(operation, self.ids);
        let handler = self
            .program
            .on
            .iter()
            .find(|own| request["type"] == own.name)
            .expect("each request has a handler");
        let reused = self.with_reused_id(ctx, state, handler, &request);
        let reusing = reused.is_some().then_some(operation.id);
        let request = reused.unwrap_or_else(|| request.to_string());
        self.run(ctx, state, handler, Trigger::Message(CLIENT, &request), reusing);
        state.client_events.insert(0, ClientEvent::Request(operation.clone()));
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        view::node(self, nodes, id, lens)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        if timer == Timer::CONVERGE {
            "converge"
        } else {
            self.program.timers[usize::from(timer.handler)].label
        }
    }

    fn heap_bytes(&self, state: &State) -> usize {
        state.fields.len() + state.pending.bytes()
    }
}

impl Interpreted {
    fn figure_steps(&self) -> u64 {
        let definition = self.program.definition;
        if definition.has_figure { definition.show.steps } else { definition.show.figure.steps() }
    }

    fn message_summary(&self, msg: &Msg, roster: &[Member]) -> String {
        if let Ok(Some(facts)) = worded::own_fields(self, msg) {
            worded::summary(&facts, roster)
        } else if self.words_messages() {
            worded::summary(&worded::message(&msg.json, roster), roster)
        } else {
            display::summary(&msg.json, roster)
        }
    }

    fn message_fields(&self, msg: &Msg) -> Vec<Fact> {
        match worded::own_fields(self, msg) {
            Ok(Some(facts)) => facts,
            Ok(None) if self.words_messages() => worded::message(&msg.json, &self.roster),
            Ok(None) => display::message(&msg.json, &self.roster),
            Err(error) => {
                let mut facts = display::message(&msg.json, &self.roster);
                facts.insert(0, Fact::new("error", error));
                facts
            }
        }
    }
}

impl ProgramHooks<Self> for Interpreted {
    fn declarations(&self) -> Declarations<Self> {
        let Tables { properties, checks, words, .. } = self.tables;
        Declarations { meta: self.program.entry.meta, properties, checks, words }
    }

    fn roster(&self) -> Arc<[Member]> {
        Arc::clone(&self.roster)
    }

    fn source_words(&self) -> ProgramWords {
        self.program.words
    }

    fn other_modes(&self) -> OtherModes {
        self.tables.other_modes
    }

    fn has_error(&self, ghost: &Ghost, nodes: &Nodes<Self>) -> bool {
        ghost.error(nodes).is_some()
    }

    fn starts_randomly(&self) -> bool {
        let (Some(start), mut draws) = (&self.program.start, false) else { return false };
        for node in (0..self.roster.len()).map(NodeId::at).filter(|node| self.service(*node).is_none()) {
            // An error is reported by the run itself.
            _ = self.evaluate(node, &self.restored(None), start, Trigger::Start, &mut |missing_input| {
                draws |= missing_input != CLOCK;
                0
            });
        }
        draws
    }

    fn pending_goal(&self, id: &str, ghost: &Ghost, nodes: &Nodes<Self>) -> Option<String> {
        let state = (id == LIVENESS).then(|| goal_state_of(self, ghost, nodes))?;
        match state {
            GoalState::Reached => None,
            GoalState::Undecided => {
                Some(format!("{}, because {}", state.label(), undecided_goal(self, ghost, nodes)?))
            }
            _ => Some(state.label().to_owned()),
        }
    }

    fn diagram_phases(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        topology::phase_tracks(self, nodes)
    }

    fn has_fifo_links(&self) -> bool {
        self.is_fifo
    }

    fn coverage(&self, nodes: &Nodes<Self>, actor: NodeId) -> Option<ProgramCoverage> {
        coverage::of(self.program, nodes, actor)
    }

    fn complete_measures(
        &self,
        readings: &mut [MeasureView],
        ghost: &Ghost,
        nodes: &Nodes<Self>,
        evidence: &Evidence<'_>,
        disturbances: &Disturbances,
    ) {
        measures::complete(self, readings, &ghost.what_properties_see(self, nodes), evidence, disturbances);
    }

    fn crash_effect(&self, node: NodeId) -> Option<&str> {
        let definition = self.program.definition;
        // A service keeps its store, whatever the program declares.
        let own_nodes = &self.roster[..self.roster.len() - definition.services.len()];
        let prefix = own_nodes.get(node.index())?.name.trim_end_matches(char::is_numeric);
        let declared = definition.show.crash.get(prefix).map(String::as_str);
        declared.or(definition.durable.is_empty().then_some("loses all its state"))
    }

    fn last_answer(&self, ghost: &Ghost, node: NodeId) -> Option<(Operation, String)> {
        ghost.clients.last_answer(self, node)
    }

    fn worded_answer(&self, ghost: &Ghost, id: OperationId) -> Option<String> {
        ghost.clients.worded_answer(self, id)
    }

    fn served_failures(&self, ghost: &Ghost) -> std::collections::BTreeSet<OperationId> {
        ghost.clients.served_failures().collect()
    }

    fn raw_summary(&self, msg: &Msg) -> String {
        display::summary(&msg.json, &self.roster)
    }

    fn history(&self, ghost: &Ghost) -> History {
        let is_linearizable = self.program.definition.workload.is_some_and(Workload::is_linearizable);
        if is_linearizable { ghost.clients.history() } else { History::default() }
    }

    fn inspect(&self, past: &Past<'_, Self>, node: NodeId, view: &mut NodeView) -> bool {
        inspection::apply(self, past, node, view)
    }
}
