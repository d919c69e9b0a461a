//! The one [`Protocol`] that runs all programs.

use crate::call::{CLIENT, CLOCK, Handled, call};
use crate::coverage;
use crate::description::{Handler, wording};
use crate::error::ProgramError;
use crate::figures;
use crate::ghost::Ghost;
use crate::measures;
use crate::program::Program;
use crate::properties::{LATENCY, LIVENESS};
use crate::services::{self, CONVERGE_US, Service};
use crate::state::{Msg, Pending, State, Timer};
use crate::topology;
use crate::trace::{HandlerCall, Recorder};
use crate::view;
use crate::workload::{ClientEvent, MessageIds, Reply, Workload};
use playground_engine::entry::OpenError;
use playground_engine::history::History;
use playground_engine::internal::{Declarations, ProgramCoverage, RunTimeDefinition};
use playground_engine::measure::{Disturbances, Evidence};
use playground_engine::param::ParamKind;
use playground_engine::prelude::*;
use playground_engine::protocol::{Past, StateTest};
use playground_engine::recipe::Recipe;
use playground_engine::rule::Wording;
use playground_engine::timeline::params_of;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Annotations, MeasureView, StepSubject};
use serde_json::json;
use std::sync::Arc;

/// A node that sends while more events than this are scheduled has flooded the network.
const SCHEDULED_MAX: usize = 10_000;

static STOPS: Wording = wording("stop", "{me} has stopped: ", "the program");
static IGNORES: Wording = wording("ignore", "{me} has no handler for ", "the program");
static IGNORES_REPLY: Wording =
    wording("ignore", "{me} ignores a reply to a call that has ended: ", "the program");

/// A program with the parameters of a run.
#[derive(Clone)]
pub(crate) struct Interpreted {
    pub(crate) program: &'static Program,
    /// The program's nodes, and then its services.
    pub(crate) roster: Arc<[Member]>,
    /// The JSON of the runtime's `Setup`.
    pub(crate) setup: Arc<str>,
    /// Whether its links keep order.
    pub(crate) is_fifo: bool,
    pub(crate) ids: MessageIds,
    /// Notes the calls of handlers, while the run is being traced.
    pub(crate) recorder: Recorder,
}

/// What a handler is called for.
#[derive(Clone, Copy)]
pub(crate) enum Trigger<'a> {
    Start,
    /// A message, with its sender and its JSON.
    Message(&'a str, &'a str),
    /// A timer, with its [slot](Timer::slot).
    Timer(u16),
}

impl Interpreted {
    fn new(program: &'static Program, params: &Params) -> Result<Self, ProgramError> {
        let (definition, mut roster) = (program.definition, vec![]);
        for (index, (prefix, count)) in definition.nodes.iter().enumerate() {
            let count = if index + 1 == definition.nodes.len() { params.get("n") } else { *count };
            let member =
                if definition.clients.as_ref() == Some(prefix) { Member::client } else { Member::server };
            roster.extend((1..=count).map(|number| member(format!("{prefix}{number}"))));
        }
        let values = params.iter().filter(|(spec, _)| !MessageIds::is_param(spec)).map(|(spec, value)| {
            match spec.kind {
                ParamKind::Number { .. } => (spec.id, json!(value)),
                ParamKind::Flag { .. } => (spec.id, json!(value != 0)),
                ParamKind::Choice { .. } => (spec.id, json!(spec.show(value))),
            }
        });
        let nodes = Vec::from_iter(roster.iter().map(|member| &member.name));
        let services = Vec::from_iter(definition.services.iter().map(|service| service.name()));
        let setup = json!({
            "nodes": nodes, "services": services, "hasClients": definition.workload.is_some(),
            "params": serde_json::Value::from_iter(values),
        });
        // As clients, services get no operations and no random faults.
        roster.extend(services.into_iter().map(Member::client));
        let is_fifo =
            definition.has_fifo && *call(program, format!("fifo {setup}"), |output| Ok(output == "true"))?;
        Ok(Self {
            program,
            roster: roster.into(),
            setup: setup.to_string().into(),
            is_fifo,
            ids: MessageIds::of(params),
            recorder: Recorder::default(),
        })
    }

    /// Returns the service that a member is, if it is one.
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

    /// Returns the request that a node's last handler got, if it got one.
    pub(crate) fn request_of(&self, state: &State) -> Option<serde_json::Value> {
        let ClientEvent::Request(operation) = state.client_events.first()? else { return None };
        Some(self.program.definition.workload?.message(operation, self.ids))
    }

    /// Runs a handler, unless the node has stopped.
    fn run(
        &self,
        ctx: &mut Ctx<'_, Self>,
        state: &mut State,
        handler: &'static Handler,
        trigger: Trigger<'_>,
    ) {
        state.client_events.clear();
        if state.error.is_none() {
            let me = ctx.me();
            if self.program.definition.is_timed {
                // The model checker has no times to give to properties. Once a clock has been read, it proves nothing.
                ctx.clock();
            }
            let mut answer = |missing_input| {
                if missing_input == CLOCK { ctx.clock().0 } else { ctx.choose(missing_input).into() }
            };
            let result = self.evaluate(me, state, handler, trigger, &mut answer).and_then(|handled| {
                state.handled.0 = Some(Arc::clone(&handled));
                if handled.is_late_reply {
                    ctx.why_with_text(&IGNORES_REPLY, &handler.name.into());
                    return Ok(());
                }
                handled.reasons.iter().for_each(|(rule, text)| ctx.why_with_text(rule, text));
                // A reason or an error takes the place of the step's usual sentence.
                let is_minor = handled.is_routine || handled.thrown.is_some() || !handled.reasons.is_empty();
                ctx.why_with_text(
                    if is_minor { &handler.runs_routinely } else { &handler.runs },
                    &handled.summary,
                );
                handled.reports.iter().for_each(|text| ctx.why_with_text(&handler.reports, text));
                match handled.thrown.clone() {
                    Some(thrown) => Err(ProgramError::thrown(thrown, &self.program.source.text)),
                    None => self.apply(ctx, state, &handled).map_err(ProgramError::new),
                }
            });
            state.error = result.err().map(|error| error.within(handler.runs.id, Some(handler.line)));
        }
        if let Some(error) = &state.error {
            ctx.why_with_text(&STOPS, &error.to_string().into());
        }
    }

    /// Calls a handler again and again, with one more answer each time, until it has no [missing input](Handled::missing_input).
    pub(crate) fn evaluate(
        &self,
        node: NodeId,
        state: &State,
        handler: &'static Handler,
        trigger: Trigger<'_>,
        answer: &mut dyn FnMut(u32) -> u64,
    ) -> Result<Arc<Handled>, ProgramError> {
        let (message, slot) = match trigger {
            Trigger::Start => (None, 0),
            Trigger::Message(src, json) => (Some((src, json)), 0),
            Trigger::Timer(slot) => (None, slot),
        };
        let (Handler { group, name, .. }, (src, json)) = (handler, message.unwrap_or(("", "null")));
        let (setup, id, fields) =
            (&self.setup, &self.roster[node.index()].name, state.fields.replace('\n', ","));
        let Pending { entries, call_count } = &state.pending;
        let input = |answers: &[u64]| {
            format!(
                r#"handle [{setup},"{id}","{group}","{name}",[{fields}],{json},"{src}",{answers:?},[{entries}],{call_count},{slot}]"#
            )
        };
        let mut answers = vec![];
        loop {
            let read = |output: &str| {
                let mut handled = Handled::read(self.program, &state.fields, message, output)?;
                handled.input = input(&answers);
                Ok(handled)
            };
            let handled = call(self.program, input(&answers), read)?;
            let Some(missing_input) = handled.missing_input else {
                let message = || message.map(|(_, json)| json.into());
                self.recorder.note(|| HandlerCall {
                    node,
                    handler,
                    message: message(),
                    slot,
                    handled: handled.clone(),
                });
                return Ok(handled);
            };
            answers.push(answer(missing_input));
        }
    }

    fn apply(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, handled: &Handled) -> Result<(), String> {
        state.fields = handled.fields.clone();
        if let Some(pending) = &handled.pending {
            state.pending = pending.clone();
        }
        for (path, slot, delay) in &handled.timers {
            let handler = self.program.timers.iter().position(|own| own.runs.id == path);
            let timer = Timer { handler: handler.ok_or("it sets an unknown timer")? as u8, slot: *slot };
            match *delay {
                Some((min_us, max_us)) => ctx.set_timer(timer, min_us, max_us),
                None => ctx.cancel_timer(timer),
            }
        }
        for (to, kind, json) in &handled.sent {
            match self.roster.iter().position(|member| member.name == *to) {
                Some(_) if ctx.scheduled_count() > SCHEDULED_MAX => {
                    return Err(format!(
                        "more than {SCHEDULED_MAX} messages are in flight. Each message may be causing several more"
                    ));
                }
                Some(to) => ctx.send(
                    NodeId::at(to),
                    self.message(kind, json).ok_or("it sends an unknown type of message")?,
                ),
                None => {
                    let reply = Reply::read(json, self.ids)?;
                    reply.outcome().into_iter().for_each(|outcome| ctx.returned(reply.request, outcome));
                    state.client_events.push(ClientEvent::Reply(reply));
                }
            }
        }
        Ok(())
    }

    fn message(&self, kind: &str, json: &str) -> Option<Msg> {
        let kind = self.program.entry.meta.messages.iter().position(|own| own.name == kind)?;
        Some(Msg { kind: kind as u8, json: json.into() })
    }
}

impl Protocol for Interpreted {
    /// Each program's entry has its own in the place of this one.
    const META: Meta = Meta::new("program", "Program");
    const SEES_RECOVERY: bool = true;
    const CHECKS_START: bool = true;
    const HAS_ERROR: Option<StateTest<Self>> = Some(|_, ghost, nodes| ghost.error(nodes).is_some());
    const ROLE_READS: Reads = Reads::OwnNode;
    const UNUSED_MARKS: &'static [MarkKind] =
        &[MarkKind::Elected, MarkKind::Decided, MarkKind::NewTerm, MarkKind::Lost];
    const UNPROVABLE_PROPERTIES: &'static [&'static str] = &[LIVENESS, LATENCY];

    type State = State;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Option<State>;
    type Ghost = Ghost;

    fn open(_: &Params) -> Self {
        unreachable!("only a recipe names a program")
    }

    fn open_for_recipe(recipe: &Recipe, definition: RunTimeDefinition) -> Result<(Self, Params), OpenError> {
        let program = Program::defined_by(definition)
            .ok_or_else(|| OpenError::UnknownProtocol { slug: recipe.protocol.clone() })?;
        let params = params_of(recipe, program.entry.meta.params)?;
        let refusal =
            |error: ProgramError| OpenError::Unexplorable { why: error.within("fifo", None).to_string() };
        Ok((Self::new(program, &params).map_err(refusal)?, params))
    }

    fn declarations(&self) -> Declarations<Self> {
        let Program { entry, values, checks, words, .. } = self.program;
        Declarations {
            meta: entry.meta,
            values,
            situations: checks.situations,
            assumptions: checks.assumptions,
            anomalies: checks.anomalies,
            program: *words,
        }
    }

    fn has_fifo_links(&self) -> bool {
        self.is_fifo
    }

    fn program_coverage(&self, nodes: &Nodes<Self>, actor: NodeId) -> Option<ProgramCoverage> {
        coverage::of(self.program, nodes, actor)
    }

    fn complete_measures(
        &self,
        views: &mut [MeasureView],
        ghost: &Ghost,
        nodes: &Nodes<Self>,
        evidence: &Evidence<'_>,
        disturbances: &Disturbances,
    ) {
        measures::complete(self, views, &ghost.what_properties_see(self, nodes), evidence, disturbances);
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

    fn properties(&self) -> &'static [Property<Self>] {
        self.program.checks.properties
    }

    fn cast(&self) -> Cast {
        unreachable!("only the default roster needs a cast")
    }

    fn roster(&self) -> Vec<Member> {
        self.roster.to_vec()
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: Option<State>) -> State {
        let mut state = self.restored(disk);
        // A crash has cleared the timer for this.
        state.store.converge();
        if let (Some(handler), None) = (&self.program.start, self.service(ctx.me())) {
            self.run(ctx, &mut state, handler, Trigger::Start);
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
            pending: Pending { call_count: state.pending.call_count, ..Pending::default() },
            ..State::default()
        })
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, from: NodeId, msg: Msg) {
        let kind = usize::from(msg.kind);
        if let Some(service) = self.service(ctx.me()) {
            let mut choose = |count| ctx.choose(count as u32) as usize;
            let (kind, json) = services::answer(&mut state.store, service, from, &msg.json, &mut choose);
            ctx.send(from, self.message(kind, &json).expect("the kinds include those of services"));
            if service == Service::LastWriteWins
                && !state.store.has_converged()
                && !ctx.is_set(Timer::CONVERGE)
            {
                ctx.set_timer(Timer::CONVERGE, CONVERGE_US, CONVERGE_US);
            }
        } else if let Some(handler) = self.program.on.get(kind) {
            self.run(ctx, state, handler, Trigger::Message(&self.roster[from.index()].name, &msg.json));
        } else {
            ctx.why_with_text(&IGNORES, &self.program.entry.meta.messages[kind].name.into());
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, timer: Timer) {
        match timer {
            Timer::CONVERGE => state.store.converge(),
            Timer { handler, slot } => {
                self.run(ctx, state, &self.program.timers[usize::from(handler)], Trigger::Timer(slot))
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
        self.run(ctx, state, handler, Trigger::Message(CLIENT, &request.to_string()));
        state.client_events.insert(0, ClientEvent::Request(operation.clone()));
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        view::node(self, nodes, id, lens)
    }

    fn own_history(&self, ghost: &Ghost) -> Option<History> {
        let is_linearizable = self.program.definition.workload.is_some_and(Workload::is_linearizable);
        Some(if is_linearizable { ghost.clients.history() } else { History::default() })
    }

    fn subject(&self, past: &Past<'_, Self>) -> StepSubject {
        topology::subject(self, past)
    }

    fn annotate(&self, past: &Past<'_, Self>, annotations: &mut Annotations) {
        topology::annotate(self, past, annotations);
    }

    fn message_label(&self, msg: &Msg, _: &[Member]) -> Option<String> {
        Some(topology::label(self, msg))
    }

    fn figures(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        Vec::from_iter(figures::draw(self, past))
    }

    fn figure_steps(&self) -> u64 {
        let definition = self.program.definition;
        if definition.has_figure { definition.show.steps } else { definition.show.figure.steps() }
    }

    fn summary(&self, msg: &Msg, roster: &[Member]) -> String {
        view::summary(&msg.json, roster)
    }

    fn fields(&self, msg: &Msg) -> Vec<Fact> {
        view::message(&msg.json, &self.roster)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        if timer == Timer::CONVERGE {
            "converge"
        } else {
            self.program.timers[usize::from(timer.handler)].label
        }
    }

    fn heap_bytes(&self, state: &State) -> usize {
        state.fields.len() + state.pending.entries.len()
    }
}
