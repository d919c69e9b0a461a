//! Plays a run step by step, and keeps each step's handler, lines and state.

use super::{Change, Origin, STEPS_MAX, Sent, TracedStep};
use crate::Catalogue;
use crate::data;
use crate::definition::{line_of_key, names};
use crate::description::Handler;
use crate::display::phrase;
use crate::error::{one_line, truncated};
use crate::evaluation::TimerChange;
use crate::program::Program;
use crate::protocol::Interpreted;
use crate::recorder::{HandlerCall, Lines};
use crate::state::State;
use playground_engine::action::Command;
use playground_engine::prelude::*;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::{ExcerptMessage, StepKind, StepView, StrokeEnd};
use playground_engine::world::World;
use serde_json::Value as Json;
use std::sync::Arc;

/// Maximum length of a displayed value, in characters.
const VALUE_CHARS_MAX: usize = 2_000;
/// Number of failures to trace a handler call after which line tracing stops, because each failure requires a new interpreter.
const UNTRACED_CALLS_MAX: usize = 3;

/// A replayed run, with the per-step records from which a `Trace` is built.
pub(super) struct Played {
    pub(super) protocol: Interpreted,
    pub(super) session: Session,
    /// The step at which `records` begins.
    pub(super) since: u64,
    /// A record for each node at the step `since`, and then a record for each later step.
    pub(super) records: Vec<Record>,
    /// The engine's description of each step after `since`.
    pub(super) views: Vec<StepView>,
    pub(super) messages: Vec<ExcerptMessage>,
}

/// The handler call made in one step, if any, and the resulting node state.
pub(super) struct Record {
    pub(super) step: u64,
    /// The node, with its state and its running timers afterwards; `None` for a step of the network or of a service.
    pub(super) node: Option<(NodeId, State, Vec<String>)>,
    pub(super) call: Option<(HandlerCall, Arc<Lines>)>,
}

/// The first property violation in a run, or the step at which a test declared the run failed.
pub(super) struct Failure {
    pub(super) property: Option<&'static str>,
    /// The violated property's failure message; empty if no property is violated.
    pub(super) witness: String,
    pub(super) step: u64,
}

impl Played {
    pub(super) fn new(catalogue: Catalogue, recipe: &Recipe, until: u64) -> Result<Self, String> {
        let program = catalogue.program_of(recipe).ok_or("only a program can be traced")?;
        let mut session = program.entry.open(recipe).map_err(|error| error.to_string())?;
        let until = session.seek(until);
        let since = until.saturating_sub(STEPS_MAX);
        session.seek(since);
        let protocol = world_of(&session).protocol().clone();
        let mut played = Self { protocol, session, since, records: vec![], views: vec![], messages: vec![] };
        played.record(recipe.seed, until);
        played.views = played.session.steps(since + 1..until + 1);
        played.messages = played.session.excerpt(since, until).messages;
        Ok(played)
    }

    fn record(&mut self, seed: u64, until: u64) {
        let (protocol, mut untraced) = (self.protocol.clone(), 0);
        let mut traced = |call: HandlerCall| {
            let lines =
                (untraced < UNTRACED_CALLS_MAX).then(|| Lines::of(protocol.program, &call.handled)).flatten();
            untraced += usize::from(lines.is_none());
            (call, lines.unwrap_or_default())
        };
        // The session has started its nodes before anything was recorded.
        let mut starts =
            protocol.recorder.during(|| drop((self.since == 0).then(|| World::new(protocol.clone(), seed))));
        for node in self.node_ids() {
            let call =
                starts.iter().position(|call| call.node == node).map(|index| traced(starts.remove(index)));
            self.records.push(Record { step: self.since, node: self.state_of(node), call });
        }
        for step in self.since + 1..=until {
            let call = protocol.recorder.during(|| _ = self.session.step()).pop().map(&mut traced);
            let node = self.session.actor().and_then(|node| self.state_of(node));
            self.records.push(Record { step, node, call });
        }
    }

    pub(super) fn world(&self) -> &World<Interpreted> {
        world_of(&self.session)
    }

    /// Returns the program's nodes, without the services.
    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.protocol.roster.len() - self.protocol.program.definition.services.len()).map(NodeId::at)
    }

    pub(super) fn state_of(&self, node: NodeId) -> Option<(NodeId, State, Vec<String>)> {
        let frame = self.session.node(node, &Lens::BARE).filter(|_| self.protocol.service(node).is_none())?;
        let state = match self.world().nodes().cell(node) {
            Cell::Up(state) => state.clone(),
            Cell::Down(disk) => self.protocol.restored(disk.clone()),
        };
        Some((node, state, frame.timers.iter().map(|timer| timer.label.into()).collect()))
    }

    pub(super) fn state_before(&self, step: u64, node: NodeId) -> Option<&State> {
        let earlier = self.records.iter().rev().filter(|record| record.step < step);
        earlier
            .filter_map(|record| record.node.as_ref())
            .find(|(own, ..)| *own == node)
            .map(|(_, state, _)| state)
    }

    pub(super) fn crashes_at(&self, step: u64, node: NodeId) -> bool {
        self.session.recipe().commands.contains(&(step - 1, Command::Crash(node)))
    }

    /// Returns (step, value of `field` after that step) for each step of `node` up to `until`.
    pub(super) fn values_of(
        &self,
        node: NodeId,
        field: usize,
        until: u64,
    ) -> impl Iterator<Item = (u64, Json)> {
        self.records.iter().take_while(move |record| record.step <= until).filter_map(move |record| {
            let (_, state, _) = record.node.as_ref().filter(|(own, ..)| *own == node)?;
            Some((record.step, data::parse(state.fields.lines().nth(field)?)?))
        })
    }

    /// Returns the run's first failure, if it lies within the recorded steps. `failed_at` is the step at which a test failed, if any.
    pub(super) fn failure(&self, failed_at: Option<u64>) -> Option<Failure> {
        let properties = self.session.findings().properties.into_iter();
        let failures = properties.filter_map(|property| {
            let failure = property.failure?;
            Some(Failure { property: Some(property.id), witness: failure.text, step: failure.step })
        });
        let end = failed_at.filter(|step| *step <= self.session.present());
        failures
            .chain(end.map(|step| Failure { property: None, witness: String::new(), step }))
            .min_by_key(|own| own.step)
            .filter(|own| own.step > self.since || self.since == 0)
    }

    pub(super) fn view(&self, step: u64) -> Option<&StepView> {
        self.views.get(step.checked_sub(self.since + 1)? as usize)
    }

    /// Returns the message that a step has delivered or lost.
    pub(super) fn message_of(&self, step: &StepView) -> Option<&ExcerptMessage> {
        let index = self.messages.binary_search_by_key(&step.message?, |own| own.id).ok()?;
        matches!(step.kind, StepKind::Delivered | StepKind::Dropped).then_some(&self.messages[index])
    }

    pub(super) fn call_at(&self, step: u64, node: NodeId) -> Option<&(HandlerCall, Arc<Lines>)> {
        let records = &self.records[self.records.partition_point(|own| own.step < step)..];
        let mut calls = records.iter().take_while(|own| own.step == step).filter_map(|own| own.call.as_ref());
        calls.find(|(call, _)| call.node == node)
    }

    /// Returns the JSON body of `message` and the source line that sent it.
    pub(super) fn content(&self, message: &ExcerptMessage) -> Option<(&str, Option<u32>)> {
        let (call, lines) = self.call_at(message.sent_step, message.from)?;
        let route = |own: &ExcerptMessage| (own.sent_step, own.from, own.to, own.kind);
        let earlier = &self.messages[..self.messages.partition_point(|own| own.id < message.id)];
        let alike = earlier.iter().filter(|own| route(own) == route(message) && !own.is_duplicate).count();
        let (to, kind) = (&self.protocol.roster[message.to.index()].name, self.kind_of(message));
        let sent = call.sent.iter().enumerate().filter(|(_, own)| own.0 == *to && own.1 == kind);
        // A duplicate comes after its original.
        let (index, (.., json)) = sent.take(alike + usize::from(!message.is_duplicate)).last()?;
        Some((json, known(lines.sent.get(index))))
    }

    pub(super) fn kind_of(&self, message: &ExcerptMessage) -> &'static str {
        self.protocol.program.entry.meta.messages[usize::from(message.kind)].name
    }

    pub(super) fn traced_steps(&self) -> Vec<TracedStep> {
        let mut latest = vec![""; self.protocol.roster.len()];
        let steps = self.records.iter().map(|record| {
            let mut step = self.traced_step(record);
            if let Some((node, state, timers)) = &record.node {
                step.timers.clone_from(timers);
                let before = std::mem::replace(&mut latest[node.index()], &state.fields);
                step.changes = self.changes(record, before, &state.fields);
            }
            step
        });
        let mut steps = Vec::from_iter(steps);
        self.add_ends(&mut steps);
        steps
    }

    fn traced_step(&self, record: &Record) -> TracedStep {
        let (view, node) = (self.view(record.step), record.node.as_ref().map(|(node, ..)| *node));
        let name = node.map_or("", |node| &self.protocol.roster[node.index()].name);
        let first_title =
            || format!("{name} {}", if self.since == 0 { "starts" } else { "after the earlier steps" });
        let mut step = TracedStep {
            step: record.step,
            node: node.map(NodeId::index),
            title: view.map_or_else(first_title, |view| view.title.plain()),
            cause: view.and_then(|view| self.cause(view, record)),
            is_relevant: true,
            ..TracedStep::default()
        };
        if view.and_then(|view| self.message_of(view)).is_some_and(|message| message.is_duplicate) {
            step.title += ", a duplicate";
        }
        let Some((call, lines)) = &record.call else { return step };
        if call.handled.is_late_reply {
            step.title += ", and ignores it because its call has ended";
            return step;
        }
        step.handler = Some((call.handler.runs.id.into(), call.handler.line));
        step.input =
            call.message.as_ref().or(call.handled.given.as_ref()).map(|json| self.display_message(json));
        step.context = call.handled.context.as_ref().map(|json| self.display(data::parse(json), json));
        for change in &call.timers {
            let verb = if change.delay_us.is_some() { "sets" } else { "clears" };
            let change =
                (format!("{verb} {}", self.handler_of(change).runs.id), lines.of_timer(change.request));
            if !step.timer_changes.contains(&change) {
                step.timer_changes.push(change);
            }
        }
        step.lines.clone_from(&lines.lines);
        step.logs = call.handled.logs.iter().map(|line| one_line(line)).collect();
        let sent = call.sent.iter().enumerate().map(|(index, (to, _, json))| {
            let (text, line) = (self.display_message(json), known(lines.sent.get(index)));
            Sent { to: to.clone(), text, line, end: None, is_lost: false }
        });
        step.sent = sent.collect();
        step
    }

    /// Fills in when each message sent in `steps` was delivered or lost.
    /// Relies on the messages from one step to one receiver having their ids in sending order.
    fn add_ends(&self, steps: &mut [TracedStep]) {
        let mut originals = Vec::from_iter(self.messages.iter().filter(|own| !own.is_duplicate));
        originals.sort_by_key(|own| own.sent_step);
        for step in steps {
            let later = &originals[originals.partition_point(|own| own.sent_step < step.step)..];
            let of_step = later.iter().take_while(|own| own.sent_step == step.step);
            let mut own = Vec::from_iter(of_step.filter(|own| Some(own.from.index()) == step.node));
            for sent in &mut step.sent {
                let index = own.iter().position(|own| self.protocol.roster[own.to.index()].name == sent.to);
                (sent.end, sent.is_lost) = match index.map(|index| own.remove(index).end) {
                    Some(StrokeEnd::Delivered { step, .. }) => (Some(step), false),
                    Some(StrokeEnd::Lost { step, .. }) => (Some(step), true),
                    _ => (None, false),
                };
            }
        }
    }

    fn cause(&self, view: &StepView, record: &Record) -> Option<Origin> {
        let index = |node: NodeId| self.protocol.service(node).is_none().then(|| node.index());
        if let Some(message) = self.message_of(view) {
            let line = self.content(message).and_then(|(_, line)| line);
            return Some(Origin { step: message.sent_step, node: index(message.from), line });
        }
        let (fired, _) = record.call.as_ref().filter(|_| view.kind == StepKind::Fired)?;
        let step = view.cause.unwrap_or(0);
        let line = self.call_at(step, fired.node).and_then(|(call, lines)| {
            let is_fired = |change: &&TimerChange| {
                self.handler_of(change).runs.id == fired.handler.runs.id && change.timer.slot == fired.slot
            };
            lines.of_timer(call.timers.iter().rfind(is_fired)?.request)
        });
        Some(Origin { step, node: index(fired.node), line })
    }

    pub(super) fn handler_of(&self, change: &TimerChange) -> &'static Handler {
        &self.protocol.program.timers[usize::from(change.timer.handler)]
    }

    /// Returns the fields that differ between two states. If the earlier state is empty, returns all fields.
    fn changes(&self, record: &Record, before: &str, after: &str) -> Vec<Change> {
        let Program { definition, source, .. } = self.protocol.program;
        let (names, mut old) = (names(&definition.state), before.lines());
        let changed = after.lines().enumerate().filter(|(_, new)| old.next() != Some(new));
        let changes = changed.map(|(field, json)| {
            let is_durable = definition.durable.iter().any(|own| own == names[field]);
            let is_lost = record.call.is_none() && !before.is_empty() && !is_durable;
            let line = match &record.call {
                Some((_, lines)) => known(lines.writes.get(names[field])),
                None if is_lost => {
                    ["durable", "state"].iter().find_map(|key| line_of_key(source.text(), key))
                }
                None => None,
            };
            Change { field, value: self.display(data::parse(json), json), line, is_lost }
        });
        changes.collect()
    }

    /// Formats a JSON message for display: its `type`, followed by its other fields.
    fn display_message(&self, json: &str) -> String {
        let Some(Json::Object(mut fields)) = data::parse(json) else { return one_line(json) };
        let Some(kind) = fields.get("type").and_then(Json::as_str).map(one_line) else {
            return self.display(Some(fields.into()), json);
        };
        fields.remove("type");
        if fields.is_empty() { kind } else { format!("{kind} {}", self.display(Some(fields.into()), json)) }
    }

    fn display(&self, value: Option<Json>, json: &str) -> String {
        let text = match value {
            Some(Json::String(_)) | None => data::readable(json).into_owned(),
            Some(value) => phrase(&value, &[]).say(&[]),
        };
        truncated(&text, VALUE_CHARS_MAX)
    }
}

fn world_of(session: &Session) -> &World<Interpreted> {
    session.world().expect("the session is that of a program")
}

fn known(line: Option<&u32>) -> Option<u32> {
    line.copied().filter(|line| *line > 0)
}
