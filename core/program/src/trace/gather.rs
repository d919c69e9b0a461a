//! Chooses the [`Evidence`] for each kind of failure.

use super::excerpt::Focus;
use super::player::{Failure, Played};
use super::reads::{self, Reads};
use super::timers::Missed;
use super::{
    Event, Evidence, FieldValue, Row, Span, Trace, copies, events, exceeded_message_limit, holders, timers,
};
use crate::data;
use crate::definition::checks::{LIVENESS, NO_ERRORS};
use crate::workload::{Call, Conflict, Workload, conflict};
use playground_engine::id::NodeId;
use playground_engine::view::{OperationView, StepKind};
use std::sync::Arc;

/// Maximum number of calls, and of faults, that the evidence lists.
const ITEMS_MAX: usize = 8;
/// Maximum number of events besides faults. Background events are dropped first, and then the earliest events.
const EVENTS_MAX: usize = 10;
/// Maximum number of nodes whose state or timers are listed if the failure names no node.
const NODES_MAX: usize = 5;

/// Returns the evidence of `failure`. `messages_max` is a lab's limit on the messages for each request.
pub(super) fn evidence(
    played: &mut Played,
    trace: &Trace,
    failure: &Failure,
    messages_max: Option<u32>,
) -> Evidence {
    let reads = reads::of_failure(played, trace, failure);
    played.session.seek(failure.step);
    let clients = &played.world().ghost().clients;
    let mut gatherer = Gatherer {
        evidence: Evidence { step: failure.step, ..Evidence::default() },
        played,
        trace,
        calls: &clients.calls,
        operations: played.session.operations(),
        focus: Focus::of(&failure.witness),
    };
    let workload = played.protocol.program.definition.workload;
    let has_too_many =
        messages_max.and_then(|limit| exceeded_message_limit(&played.session, limit)).is_some();
    match (failure.property, reads, workload.zip(clients.blamed.0)) {
        (None, ..) if has_too_many => gatherer.add_message_counts(),
        (None, ..) => gatherer.add_final_state(),
        (Some(NO_ERRORS), ..) => gatherer.add_error(),
        (Some(property), Some(reads), _) => gatherer.add_reads(&reads, property == LIVENESS),
        (Some(property), None, Some((workload, blamed))) => {
            gatherer.add_conflict(workload, blamed, property == LIVENESS)
        }
        _ => {}
    }
    gatherer.finish()
}

struct Gatherer<'a> {
    evidence: Evidence,
    /// The run, at the step of the failure.
    played: &'a Played,
    trace: &'a Trace,
    calls: &'a [Arc<Call>],
    operations: Vec<OperationView>,
    focus: Focus<'a>,
}

impl Gatherer<'_> {
    fn add_error(&mut self) {
        let error = self.played.protocol.program.error(&self.played.session);
        self.evidence.title = "An error".into();
        self.evidence.explanation = error.map(|error| format!("At {error}.")).unwrap_or_default();
        self.add_last_steps();
    }

    /// Adds the number of messages of each type, for a run that has sent too many.
    fn add_message_counts(&mut self) {
        let session = &self.played.session;
        let counts = session.meta().messages.iter().zip(session.sent_by_kind());
        let counts =
            counts.filter(|(_, count)| *count > 0).map(|(kind, count)| format!("{count} “{}”", kind.name));
        self.evidence.title = "The step that exceeds the limit".into();
        self.evidence.explanation =
            format!("The messages so far, by type: {}.", Vec::from_iter(counts).join(", "));
        self.evidence.is_partial = true;
        self.add_last_steps();
    }

    /// Adds the final state as evidence, for a run that fails a lab stage without violating a property.
    fn add_final_state(&mut self) {
        self.evidence.title = "How the run ends".into();
        self.evidence.is_partial = true;
        self.add_calls(self.described_calls(Call::is_open), None);
        self.add_visible_fields();
        self.add_waiting(self.calls.iter().rfind(|call| call.is_open()));
    }

    fn add_reads(&mut self, reads: &Reads, is_liveness: bool) {
        self.evidence.title = "What the property read".into();
        self.evidence.is_partial = reads.has_memory;
        for &(node, field) in &reads.fields {
            self.evidence.fields.extend(self.field(node, field));
            self.evidence.events.extend(events::additions(
                self.played,
                (node, field),
                self.evidence.step,
                &self.focus,
            ));
        }
        if reads.has_calls {
            let has_just_ended =
                |call: &Arc<Call>| self.steps_of(call).is_some_and(|(_, to)| to == Some(self.evidence.step));
            let blamed = self.calls.iter().position(has_just_ended).filter(|_| !is_liveness);
            self.add_calls(self.described_calls(|_| true), blamed);
        }
        if is_liveness {
            self.add_waiting(self.calls.iter().find(|call| reads.has_calls && call.is_open()));
        } else {
            self.add_last_steps();
        }
    }

    fn add_conflict(&mut self, workload: Workload, blamed: usize, is_liveness: bool) {
        let Conflict { title, calls, explanation, missing } = conflict(workload, self.calls, blamed);
        (self.evidence.title, self.evidence.explanation) = (title, explanation);
        self.add_calls(calls, Some(blamed));
        let call = &self.calls[blamed];
        if call.reply.is_none() {
            self.add_waiting(Some(call));
        } else if call.name == "read"
            && (missing.is_some() || matches!(workload, Workload::GCounter | Workload::PnCounter))
        {
            let holders = holders::add(&mut self.evidence, self.played, workload, call, missing);
            if is_liveness {
                let missed = Missed { nodes: &[call.node], focus: Some(&self.focus), request: None };
                self.evidence.timers = timers::of_holders(self.played, &holders, &missed);
            }
            if missing.is_none() {
                self.evidence.events =
                    events::messages_to(self.played, call.node, self.evidence.step, &self.focus);
                self.add_visible_fields();
            }
        } else {
            if matches!(workload, Workload::LinKv | Workload::Register) {
                self.add_store(call.operation.args[0]);
            }
            self.add_last_steps();
        }
    }

    /// Adds each replica's value for `key`. If no field looks like a key-value store, or the program shows a log, adds its state fields too.
    fn add_store(&mut self, key: u64) {
        copies::add(&mut self.evidence, self.played, self.trace, key);
        if self.evidence.fields.is_empty() || self.played.protocol.program.definition.show.log.is_some() {
            self.add_visible_fields();
        }
    }

    /// Adds the state fields that the lab requires, or all fields if it requires none, for the first `NODES_MAX` nodes.
    fn add_visible_fields(&mut self) {
        let prescribed = self.played.protocol.program.definition.spec_state.as_deref().unwrap_or_default();
        for node in 0..self.trace.nodes.len().min(NODES_MAX) {
            for (field, (name, _)) in self.trace.fields.iter().enumerate() {
                if prescribed.is_empty() || prescribed.iter().any(|(other, _)| other == name) {
                    self.evidence.fields.extend(self.field(node, field));
                }
            }
        }
    }

    /// Adds the steps at which the unanswered `call` stalled, and its node's timers and state.
    /// If `call` is `None`, adds the messages about a value that has not spread and the timers that have stopped.
    /// Without such messages, adds all timers and the last steps.
    fn add_waiting(&mut self, call: Option<&Arc<Call>>) {
        let Some((node, (request, _))) = call.and_then(|call| Some((call.node, self.steps_of(call)?))) else {
            let messages = events::messages_in_focus(self.played, self.evidence.step, &self.focus);
            if !messages.is_empty() {
                let (holders, others): (Vec<_>, Vec<_>) =
                    self.played.node_ids().partition(|node| self.has_value(*node));
                let missed = Missed { nodes: &others, focus: Some(&self.focus), request: None };
                self.evidence.timers = timers::of_holders(self.played, &holders, &missed);
                return self.evidence.events.extend(messages);
            }
            let nodes = self.played.node_ids().take(NODES_MAX);
            self.evidence.timers =
                nodes.flat_map(|node| timers::describe(self.played, node, &Missed::default())).collect();
            return self.add_last_steps();
        };
        self.evidence.waiting_node = Some(node.index());
        self.evidence.events.extend(events::last_effects(
            self.played,
            (node, request),
            self.evidence.step,
            &self.focus,
        ));
        let numbers = call.map(|call| Focus::of(&call.request.0));
        let missed = Missed { nodes: &[], focus: numbers.as_ref(), request: Some(request) };
        self.evidence.timers = timers::describe(self.played, node, &missed);
        self.add_other_fields(node);
    }

    /// Returns whether a list in the state of `node` has a number that the failure is about.
    fn has_value(&self, node: NodeId) -> bool {
        self.played.state_of(node).is_some_and(|(_, state, _)| {
            state.fields.lines().filter_map(data::parse).any(|value| self.focus.is_listed_in(&value))
        })
    }

    /// Adds the steps just before the failure, and the state of the node that takes the last step.
    fn add_last_steps(&mut self) {
        self.evidence.events.extend(events::leading_to(self.played, self.evidence.step, &self.focus));
        if let Some(node) = self.played.view(self.evidence.step).and_then(|view| view.node) {
            self.add_other_fields(node);
        }
    }

    fn add_other_fields(&mut self, node: NodeId) {
        let is_shown = |value: &FieldValue| {
            let mut shown = self.evidence.fields.iter().filter(|other| other.node == value.node);
            shown.any(|other| other.field.split('[').next() == Some(&value.field))
        };
        let all = (0..self.trace.fields.len()).filter_map(|field| {
            let whole = self.field(node.index(), field)?;
            Some(FieldValue { value: self.dated_entries(node, field).unwrap_or(whole.value), ..whole })
        });
        self.evidence.other_fields = all.filter(|value| !is_shown(value)).collect();
    }

    /// Formats a map from peers to numbers, such as `matchIndex`, as `{n2: 3 since step 40, …}`. Returns `None` for other kinds of field.
    fn dated_entries(&self, node: NodeId, field: usize) -> Option<String> {
        let history = Vec::from_iter(self.played.values_of(node, field, self.evidence.step));
        let table = history.last()?.1.as_object().filter(|table| (2..=NODES_MAX).contains(&table.len()))?;
        let entries = table.iter().map(|(peer, number)| {
            let (since, _) =
                history.iter().rev().take_while(|(_, earlier)| earlier[peer] == *number).last()?;
            (self.trace.nodes.contains(peer) && number.is_number())
                .then(|| format!("{peer}: {number} since step {since}"))
        });
        Some(format!("{{{}}}", entries.collect::<Option<Vec<_>>>()?.join(", ")))
    }

    /// Returns the value and last change of a node's state field as of the failing step.
    fn field(&self, node: usize, field: usize) -> Option<FieldValue> {
        let (origin, change) = self.trace.last_change(node, field, self.evidence.step)?;
        let (_, state, _) = self.played.state_of(NodeId::at(node))?;
        let value = match data::parse(state.fields.lines().nth(field)?) {
            Some(value) if !value.is_string() => self.focus.excerpt(&value),
            _ => crate::error::one_line(&change.value),
        };
        Some(FieldValue {
            node: self.trace.nodes[node].clone(),
            field: self.trace.fields[field].0.clone(),
            value,
            origin,
        })
    }

    /// Returns the index and description of each client call that satisfies `is_wanted`.
    fn described_calls(&self, is_wanted: impl Fn(&Call) -> bool) -> Vec<(usize, String)> {
        let workload = self.played.protocol.program.definition.workload;
        let wanted = self.calls.iter().enumerate().filter(|(_, call)| is_wanted(call));
        wanted.filter_map(|(index, call)| Some((index, workload?.describe(call)))).collect()
    }

    /// Returns the step at which `call` was invoked and the step at which it was answered, if it was.
    fn steps_of(&self, call: &Call) -> Option<(u64, Option<u64>)> {
        let operation = self.operations.iter().find(|operation| operation.id == call.operation.id)?;
        Some((operation.invoked_step, operation.returned.as_ref().map(|(_, step, _)| *step)))
    }

    /// Adds `calls`, given as (index, description), to the timeline chart. Calls to the same node share a row unless they overlap.
    fn add_calls(&mut self, mut calls: Vec<(usize, String)>, blamed: Option<usize>) {
        if calls.len() > ITEMS_MAX {
            self.evidence.is_partial = true;
            let count = calls.len();
            let is_named =
                |index: usize| self.calls[index].operation.args.iter().all(|arg| self.focus.has(*arg));
            // Beside the fields that a property read, only the calls that its sentence names are needed.
            if !self.evidence.fields.is_empty() && calls.iter().any(|(index, _)| is_named(*index)) {
                calls.retain(|(index, _)| blamed == Some(*index) || is_named(*index));
            }
            calls.sort_by_key(|(index, _)| (blamed == Some(*index), is_named(*index)));
            calls = latest(calls);
            calls.sort();
            self.evidence.title += &format!(" ({} of {count} requests)", calls.len());
        }
        for (index, text) in calls {
            let call = &self.calls[index];
            let Some((from, to)) = self.steps_of(call) else { continue };
            let span =
                Span { from, to, text, is_call: true, has_value: false, is_wrong: blamed == Some(index) };
            let name = format!("at {}", self.played.protocol.roster[call.node.index()].name);
            let has_room = |row: &&mut Row| {
                row.name == name && row.spans.iter().all(|other| other.to.is_some_and(|to| to < from))
            };
            match self.evidence.rows.iter_mut().find(has_room) {
                Some(row) => row.spans.push(span),
                None => self.evidence.rows.push(Row { name, spans: vec![span] }),
            }
        }
    }

    /// Adds the faults, sorts the fields and events, and returns the finished evidence.
    fn finish(self) -> Evidence {
        let Self { mut evidence, played, .. } = self;
        let faults =
            played.views.iter().filter(|view| view.kind == StepKind::Fault && view.step <= evidence.step);
        let faults = latest(faults.collect()).into_iter().map(|view| events::fault(played, view));
        let mut events = sorted(evidence.events);
        events.sort_by_key(|event| !event.is_background);
        events.drain(..events.len().saturating_sub(EVENTS_MAX));
        evidence.events = sorted([events, faults.collect()].concat());
        evidence.fields.sort_by_key(|field| field.origin.node);
        for field in evidence.fields.iter_mut().chain(&mut evidence.other_fields) {
            if field.origin.node.is_some_and(|node| played.world().nodes().state(NodeId::at(node)).is_none())
            {
                field.node += " (crashed)";
            }
        }
        evidence
    }
}

/// Sorts events by their steps. If a step has several events, only the first is kept.
fn sorted(mut events: Vec<Event>) -> Vec<Event> {
    events.sort_by_key(|event| event.step);
    events.dedup_by_key(|event| event.step);
    events
}

fn latest<T>(mut items: Vec<T>) -> Vec<T> {
    items.split_off(items.len().saturating_sub(ITEMS_MAX))
}
