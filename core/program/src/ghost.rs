//! Follows a run with a program's own properties and with its clients. `runtime/properties.js` has the other side.

use crate::anomalies::Detections;
use crate::call::DATA_BYTES_MAX;
use crate::definition::Definition;
use crate::error::{ProgramError, one_line};
use crate::example::Witness;
use crate::observers::{self, Observer};
use crate::protocol::Interpreted;
use crate::seen::Seen;
use crate::workload::{Clients, ObservedStep, Workload, milliseconds};
use crate::{data, isolation};
use playground_engine::prelude::*;
use playground_engine::time::MS;
use playground_engine::toolkit::shown::Shown;
use playground_engine::view::{ExampleDetails, MemberKind};
use serde_json::Value as Json;
use std::borrow::Cow;
use std::sync::Arc;

/// State that exists only for checking a run: the results of the program's properties, and the history of client requests.
#[derive(Debug, Clone, Default, Hash)]
pub(crate) struct Ghost {
    /// The JSON input of the last evaluation of the properties.
    /// The properties are evaluated again only when this input changes.
    /// It omits the order of requests and replies (`Clients::spans`), which changes only when the calls in it do.
    /// That order is part of the hash of `clients`, so the model checker still distinguishes states that differ only in it.
    seen: Arc<str>,
    /// The results of the last evaluation.
    results: Results,
    /// The first error of a property.
    error: Option<ProgramError>,
    /// What is wrong with the first “eventually” property that did not hold although the run had settled.
    pub(crate) unmet: Option<String>,
    /// Index, among all of the program's properties, of the failed `eventually` property that `unmet` describes.
    pub(crate) unmet_index: Shown<Option<usize>>,
    /// The nodes and the data that the failed `eventually` property has returned.
    pub(crate) unmet_details: Shown<Option<Arc<ExampleDetails>>>,
    pub(crate) clients: Clients,
    /// The results of the detectors of anomalies at this step.
    pub(crate) detections: Shown<Detections>,
}

/// The results of a program's `always` and `sometimes` properties.
#[derive(Debug, Clone, Default, Hash)]
struct Results {
    /// The results of the `always` properties, followed by those of the `sometimes` properties.
    all: Arc<[Arc<Evaluated>]>,
    /// The index of the first `sometimes` property.
    sometimes_start: usize,
}

/// The result of one call of a property.
#[derive(Debug, Hash)]
struct Evaluated {
    verdict: Verdict,
    /// The property's `memory` object after this evaluation, as JSON. A property uses it to keep data between evaluations.
    memory: String,
    /// The nodes and the data that a failed property has returned.
    details: Shown<Option<Arc<ExampleDetails>>>,
    /// Whether an `eventually` property has returned `null`, which is no failure.
    is_undecided: Shown<bool>,
}

impl Ghost {
    pub(crate) fn observe(&mut self, protocol: &Interpreted, nodes: &Nodes<Interpreted>, actor: NodeId) {
        let definition = protocol.program.definition;
        self.detections = Shown::default();
        let observed = observed_step(protocol, nodes, actor);
        if let Some(workload) = definition.workload {
            let events = nodes.state(actor).map(|state| &state.client_events[..]);
            if events.is_none() {
                self.clients.on_crash(actor);
            }
            self.clients.observe(workload, events.unwrap_or_default(), &observed);
        }
        let count = definition.always.len() + definition.sometimes.len();
        let is_due =
            !definition.eventually.is_empty() && self.unmet.is_none() && self.clients.has_settled(&observed);
        if count == 0 && !is_due {
            return;
        }
        let seen =
            self.without_spans(protocol, nodes, definition.spec_state.as_deref(), has_calls(definition));
        let (json, seen) = (seen.to_json(), self.with_spans(seen));
        if count > 0 && *self.seen != json {
            let memories = Vec::from_iter((0..count).map(|index| self.memory(index)));
            let (all, error) = evaluate(protocol, 0, &memories, &seen);
            self.results = Results { all, sometimes_start: definition.always.len() };
            self.error = error;
            self.seen = json.into();
        }
        if is_due {
            let (results, error) = evaluate(protocol, count, &vec!["{}"; definition.eventually.len()], &seen);
            let position = results.iter().position(|own| own.verdict.is_err());
            let failed = position.map(|index| &results[index]);
            let witness = failed.and_then(|own| own.verdict.as_ref().err());
            self.unmet_index = Shown(position.map(|index| count + index));
            self.unmet_details = Shown(failed.and_then(|own| own.details.0.clone()));
            self.unmet = witness.map(|text| format!("after the run has settled, {text}"));
            self.error = self.error.take().or(error);
        }
    }

    /// Returns the error of the first running node whose handler has failed, or else the error from evaluating a property, if any.
    pub(crate) fn error<'a>(&'a self, nodes: &'a Nodes<Interpreted>) -> Option<&'a ProgramError> {
        nodes.up().find_map(|(_, state)| state.error.as_ref()).or(self.error.as_ref())
    }

    /// Returns the JSON of the `memory` object, in which the property at `index` keeps data between evaluations. Initially `{}`.
    pub(crate) fn memory(&self, index: usize) -> &str {
        self.results.all.get(index).map_or("{}", |own| &own.memory)
    }

    /// Returns whether no request is open and every `eventually` property is true now, even if the run has not settled.
    /// If no property is false, but one has returned `null`, the error is the name of that property.
    pub(crate) fn meets_goals(
        &self,
        protocol: &Interpreted,
        nodes: &Nodes<Interpreted>,
    ) -> Result<bool, &'static str> {
        let Definition { always, sometimes, eventually, .. } = protocol.program.definition;
        if self.clients.calls.iter().any(|call| call.is_open()) {
            return Ok(false);
        }
        if eventually.is_empty() {
            return Ok(true);
        }
        let seen = self.properties_input(protocol, nodes);
        let memories = vec!["{}"; eventually.len()];
        let (results, _) = evaluate(protocol, always.len() + sometimes.len(), &memories, &seen);
        let has_no_failure = results.iter().all(|own| own.verdict.is_ok());
        let undecided = results.iter().position(|own| has_no_failure && own.is_undecided.0);
        undecided.map_or(Ok(has_no_failure), |index| Err(&eventually[index].0))
    }

    pub(crate) fn has_reached(&self, index: usize) -> bool {
        self.results.all.get(self.results.sometimes_start + index).is_some_and(|own| own.verdict.is_ok())
    }

    /// Returns the nodes and the data that the `always` property at `index` has last returned.
    pub(crate) fn details(&self, index: usize) -> Option<ExampleDetails> {
        self.results.all.get(index)?.details.0.as_deref().cloned()
    }

    pub(crate) fn verdict(&self, index: usize) -> Verdict {
        self.results.all.get(index).map_or(Ok(()), |own| own.verdict.clone())
    }

    /// Returns the input of the program's properties: the run's configuration, the state field names, the nodes and, where
    /// enabled, the client calls, the times, and the order of requests and replies.
    pub(crate) fn properties_input(&self, protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> Seen {
        let definition = protocol.program.definition;
        self.with_spans(self.without_spans(
            protocol,
            nodes,
            definition.spec_state.as_deref(),
            has_calls(definition),
        ))
    }

    /// Returns the input of the program's detectors, which has the client calls even if that of its properties does not.
    pub(crate) fn detectors_input(&self, protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> Seen {
        let spec_state = protocol.program.definition.spec_state.as_deref();
        self.with_spans(self.without_spans(protocol, nodes, spec_state, true))
    }

    /// Returns the JSON of [`Self::properties_input`].
    pub(crate) fn what_properties_see(&self, protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> String {
        self.properties_input(protocol, nodes).to_json()
    }

    /// Serialises the input of the program's drawing functions as JSON. Unlike [`Self::what_properties_see`], it omits the order of
    /// requests and replies, and includes all state fields, even those that a lab does not declare.
    pub(crate) fn what_pictures_see(&self, protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> String {
        self.without_spans(protocol, nodes, None, has_calls(protocol.program.definition)).to_json()
    }

    /// Adds the order of client requests and replies to `seen`, if it has client calls.
    fn with_spans(&self, seen: Seen) -> Seen {
        Seen { spans: seen.calls.is_some().then(|| self.clients.spans()), ..seen }
    }

    fn without_spans(
        &self,
        protocol: &Interpreted,
        nodes: &Nodes<Interpreted>,
        spec_state: Option<&[(String, String)]>,
        with_calls: bool,
    ) -> Seen {
        let is_timed = protocol.program.definition.is_timed;
        Seen {
            calls: with_calls.then(|| self.clients.to_json(is_timed, nodes.roster())),
            times: is_timed.then(|| times(nodes)),
            ..Self::setup_and_states(protocol, nodes, spec_state)
        }
    }

    /// Returns the setup, the field names and the nodes' states, without calls or times.
    pub(crate) fn setup_and_states(
        protocol: &Interpreted,
        nodes: &Nodes<Interpreted>,
        spec_state: Option<&[(String, String)]>,
    ) -> Seen {
        let program = protocol.program;
        let seen_part = |fields: &Arc<str>| match spec_state {
            Some(spec_state) => in_specs_form(program.definition, spec_state, fields),
            None => fields.clone(),
        };
        let states =
            nodes.iter().filter(|(id, _)| protocol.service(*id).is_none()).map(|(_, cell)| match cell {
                Cell::Up(state) => (true, seen_part(&state.fields)),
                Cell::Down(Some(disk)) => (false, seen_part(&disk.fields)),
                Cell::Down(None) => (false, seen_part(&protocol.restored(None).fields)),
            });
        Seen {
            setup: protocol.setup.clone(),
            fields: if spec_state.is_some() { &program.spec_field_names } else { &program.field_names },
            nodes: states.collect(),
            ..Seen::default()
        }
    }
}

/// Returns the lines of a state's `fields` that a spec declares. Where it declares an array or an object, a set or a map becomes one.
fn in_specs_form(definition: &Definition, spec_state: &[(String, String)], fields: &str) -> Arc<str> {
    let declared = definition.state.iter().zip(fields.lines()).filter_map(|((name, _), json)| {
        let (_, initial) = spec_state.iter().find(|(own, _)| own == name)?;
        let converted = (data::has_tags(json) && !data::has_tags(initial)).then(|| data::parse(json));
        Some(converted.flatten().map_or(Cow::Borrowed(json), |value| value.to_string().into()))
    });
    Vec::from_iter(declared).join("\n").into()
}

/// Returns whether the program's properties have access to the history of client requests and replies.
pub(crate) const fn has_calls(definition: &Definition) -> bool {
    definition.sees_calls || matches!(definition.workload, Some(Workload::Own(_)))
}

/// Returns a JSON object with the simulator's current time, and the offset of each node's clock from it, in milliseconds.
fn times(nodes: &Nodes<Interpreted>) -> String {
    let errors = nodes.iter().map(|(id, _)| (nodes.say(id), nodes.clock_error_us(id) as f64 / 1e3));
    let (now, errors) = (milliseconds(nodes.now().unwrap_or(Time(0))), Json::from_iter(errors));
    format!(r#"{{"nowMs":{now},"clockErrorsMs":{errors}}}"#)
}

fn observed_step<'a>(
    protocol: &Interpreted,
    nodes: &'a Nodes<Interpreted>,
    node: NodeId,
) -> ObservedStep<'a> {
    let Definition { services, clients, tolerates, reply_ms, .. } = protocol.program.definition;
    let up_count = nodes.up().filter(|(id, _)| protocol.service(*id).is_none()).count();
    let node_count = nodes.roster().len() - services.len();
    let up_clients = nodes.up().filter(|(id, _)| nodes.roster()[id.index()].kind == MemberKind::Client);
    let can_recover = up_count >= node_count.saturating_sub(*tolerates as usize).max(1)
        && nodes.up().count() == up_count + services.len()
        && nodes.up().all(|(_, own)| own.error.is_none());
    ObservedStep {
        node,
        roster: nodes.roster(),
        ids: protocol.ids,
        now: nodes.now().unwrap_or(Time(0)),
        recovery: nodes.recovery().filter(|_| can_recover),
        settle_us: protocol.settle_ms * MS,
        reply_us: reply_ms.map(|own| u64::from(own) * MS),
        up_count: if clients.is_some() { up_clients.count() } else { up_count },
    }
}

/// Evaluates `memories.len()` consecutive properties from index `first` on the input `seen`, giving each its saved `memory` object.
/// Returns their results and the first error. A property that throws counts as failed.
fn evaluate(
    protocol: &Interpreted,
    first: usize,
    memories: &[&str],
    seen: &Seen,
) -> (Arc<[Arc<Evaluated>]>, Option<ProgramError>) {
    let program = protocol.program;
    let properties = Vec::from_iter(
        (first..).zip(memories).map(|(index, argument)| Observer { key: index.to_string(), argument }),
    );
    let read = |offset, output: &str| read_result(protocol, first + offset, output);
    let mut first_error = None;
    let results = observers::call_each(program, "check", &properties, seen, read).into_iter().enumerate();
    let results = results.map(|(offset, result)| {
        result.unwrap_or_else(|error| {
            let (name, line) = property_at(program.definition, first + offset);
            first_error.get_or_insert(error.within("a property", line));
            Arc::new(Evaluated {
                verdict: Err(format!("{name} has an error")),
                memory: memories[offset].into(),
                details: Shown(None),
                is_undecided: Shown(false),
            })
        })
    });
    (results.collect(), first_error)
}

/// Reads the output of the property at `index`.
fn read_result(protocol: &Interpreted, index: usize, output: &str) -> Result<Evaluated, String> {
    let (result, memory): (Json, String) = serde_json::from_str(output).map_err(|error| error.to_string())?;
    let (mut details, is_undecided) = (None, Shown(result.is_null()));
    let verdict = match result {
        _ if memory.len() > DATA_BYTES_MAX => {
            return Err(format!("its memory is larger than {} KiB", DATA_BYTES_MAX >> 10));
        }
        Json::Bool(true) | Json::Null => Ok(()),
        Json::String(text) => Err(one_line(&text)),
        Json::Object(_) => {
            let witness = if result.get("isolation").is_some() {
                isolation::judge(&result, &protocol.roster)?
            } else {
                Some(Witness::read(&result, &protocol.roster)?)
            };
            details = witness.as_ref().map(|own| Arc::new(own.details.clone()));
            witness.map_or(Ok(()), |own| Err(own.text))
        }
        _ => Err(format!("{} returns false", property_at(protocol.program.definition, index).0)),
    };
    Ok(Evaluated { verdict, memory, details: Shown(details), is_undecided })
}

/// Returns what a sentence calls a property, and its line unless it is in a spec.
fn property_at(definition: &Definition, index: usize) -> (String, Option<u32>) {
    let Definition { always, sometimes, eventually, spec_state, .. } = definition;
    match always.iter().chain(sometimes).chain(eventually).nth(index) {
        Some((_, line)) if spec_state.is_none() => (format!("the function at line {line}"), Some(*line)),
        Some((name, _)) => (format!("the check “{name}”"), None),
        None => ("a property".into(), None),
    }
}
