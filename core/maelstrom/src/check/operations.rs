//! Questions about operations that several checks ask.

use playground_engine::history::Value;
use playground_engine::internal::read_json;
use playground_recording::{EndpointId, Evidence, Fault, FaultKind, Operation, Outcome, Recording, text};
use playground_workload::error::is_definite;
use std::collections::BTreeSet;

/// Returns the operations with their indices.
pub(super) fn indexed(recording: &Recording) -> impl Iterator<Item = (u32, &Operation)> {
    (0..).zip(&recording.operations)
}

/// Returns the value of an operation that succeeded.
pub(super) fn result(operation: &Operation) -> Option<&str> {
    match &operation.outcome {
        Outcome::Ok(value) => Some(value),
        _ => None,
    }
}

pub(super) fn is_ok(operation: &Operation) -> bool {
    result(operation).is_some()
}

/// Returns whether the node said that an operation has no effect.
pub(super) fn is_refused(operation: &Operation) -> bool {
    matches!(operation.outcome, Outcome::Error { code, .. } if is_definite(code))
}

pub(super) fn is_read(operation: &Operation) -> bool {
    &*operation.function == "read"
}

/// Returns when an operation ended, or when it began if it never ended.
pub(super) fn end_us(operation: &Operation) -> u64 {
    operation.completed_us.unwrap_or(operation.invoked_us)
}

/// Returns whether a fault was in effect at some moment of an operation.
pub(super) fn overlaps(operation: &Operation, fault: &Fault) -> bool {
    fault.is_active(operation.invoked_us)
        || (operation.invoked_us..=end_us(operation)).contains(&fault.start_us)
}

/// Parses `json` into a comparable value. Falls back to the raw text if parsing fails, as it does for very deep or large values.
pub(super) fn value(json: &str) -> Value {
    read_json(json).unwrap_or_else(|_| Value::Keyword(json.into()))
}

/// An operation's start or end, by its index.
#[derive(Clone, Copy)]
pub(super) enum Event {
    Invocation(usize),
    Completion(usize),
}

/// Returns all invocations and completions, in their order.
pub(super) fn events(recording: &Recording) -> impl Iterator<Item = Event> {
    let mut events = vec![];
    for (index, operation) in recording.operations.iter().enumerate() {
        events.push((operation.invoked_us, Event::Invocation(index)));
        events.extend(operation.completed_us.map(|time_us| (time_us, Event::Completion(index))));
    }
    events.sort_by_key(|(time_us, _)| *time_us);
    events.into_iter().map(|(_, event)| event)
}

/// Returns evidence made of the operations at `indices`, their nodes, and the time when the last operation ended.
pub(super) fn evidence(recording: &Recording, indices: &[u32]) -> Evidence {
    let operations = || indices.iter().map(|index| &recording.operations[*index as usize]);
    let nodes = BTreeSet::from_iter(operations().map(|operation| operation.node));
    Evidence {
        time_us: operations().map(end_us).max().unwrap_or_default(),
        nodes: Vec::from_iter(nodes),
        operations: indices.to_vec(),
        ..Evidence::default()
    }
}

/// Returns `n1 did something at 3 s`, for an operation's node and end.
pub(super) fn clause(recording: &Recording, operation: &Operation, predicate: &str) -> String {
    format!("{} {predicate} at {}", recording.name(operation.node), text::time(end_us(operation)))
}

/// Says how a node answered a request, or that it did not.
pub(super) fn answer(recording: &Recording, operation: &Operation) -> String {
    let (node, request) = (recording.name(operation.node), text::request(operation));
    match operation.outcome {
        Outcome::NoReply => {
            let stop = recording.faults.iter().filter(|fault| overlaps(operation, fault)).find_map(|fault| {
                let verb = match fault.kind {
                    FaultKind::Crash(id) if id == operation.node => "crashed",
                    FaultKind::Pause(id) if id == operation.node => "paused",
                    _ => return None,
                };
                Some(format!("; the test {verb} it at {}", text::time(fault.start_us)))
            });
            format!(
                "{node} did not answer “{request}”, sent at {}, in time{}",
                text::time(operation.invoked_us),
                stop.unwrap_or_default()
            )
        }
        _ => {
            let answered = clause(recording, operation, &format!("answered “{request}”"));
            format!("{answered} with {}", text::outcome(operation))
        }
    }
}

/// Returns an error message which says that `operation` is not valid for the recording's workload.
pub(super) fn misfit(recording: &Recording, operation: &Operation) -> String {
    format!(
        "The operation “{}” at {} does not fit the workload {}.",
        text::operation(operation),
        text::time(operation.invoked_us),
        recording.setup.workload.name()
    )
}

/// Says which nodes have no successful final read, if there are any.
pub(super) fn missing_final_reads(recording: &Recording) -> Option<String> {
    let reads = || recording.operations.iter().filter(|operation| operation.is_final);
    let mut missing = BTreeSet::<EndpointId>::from_iter(recording.nodes());
    for read in reads().filter(|read| is_ok(read)) {
        missing.remove(&read.node);
    }
    let first = *missing.first()?;
    let reason = match reads().rfind(|read| read.node == first) {
        Some(read) => answer(recording, read),
        None => format!("no client asked {} for one", recording.name(first)),
    };
    Some(format!(
        "The final state is unknown without a final read of {}: {reason}.",
        text::names(recording, missing)
    ))
}
