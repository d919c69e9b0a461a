//! Converts the client operations of a run to a history, for checking and export.

use super::Session;
use super::sentence::answer_spec;
use crate::base::operation::{Operation, Outcome};
use crate::history::{History, MISMATCH, RECORDED, Value};
use crate::spec::operation::{AT, ArgSpec, OperationSpec};

impl Session {
    /// Returns the client history up to the current step, for checking or export. It contains only operations on objects, each
    /// with its [`crate::view::OperationView::id`] as source.
    pub fn history(&self) -> History {
        if let Some(history) = self.world.own_history() {
            return history;
        }
        let present = self.world.step();
        let (specs, roster) = (self.world.meta().operations, &self.names.roster);
        // The step, whether it is a response, and the operation's index.
        let mut events: Vec<(u64, bool, usize)> = vec![];
        let entries = self.complete_operations();
        for (at, entry) in entries.iter().enumerate() {
            let spec = specs.get(usize::from(entry.operation.operation));
            if spec.is_some_and(|spec| RECORDED.contains(&spec.id)) {
                events.push((entry.step, false, at));
                let returned = entry.returned.as_ref().filter(|(_, step, _)| *step <= present);
                events.extend(returned.map(|(_, step, _)| (*step, true, at)));
            }
        }
        events.sort_unstable();
        let mut history = History::default();
        let mut places = vec![0; entries.len()];
        for (_, is_return, at) in events {
            let entry = &entries[at];
            let spec = &specs[usize::from(entry.operation.operation)];
            if !is_return {
                let name = roster.get(entry.node.index()).map_or("", |member| &member.name);
                let input = input_of(&entry.operation, spec);
                places[at] = history.invoke(Value::text(name), spec.id, input, entry.operation.id.0);
                continue;
            }
            match entry.returned.as_ref().map(|(_, _, outcome)| outcome) {
                Some(Outcome::Ok(values)) if spec.id == "cas" && *values == [0] => {
                    history.fail(places[at], Value::Keyword(MISMATCH.into()));
                }
                Some(Outcome::Ok(values)) => {
                    history.ok(places[at], output_of(&entry.operation, spec, specs, values));
                }
                Some(Outcome::Fail) => history.fail(places[at], Value::Nil),
                None => {}
            }
        }
        history
    }
}

fn number(value: u64) -> Value {
    i64::try_from(value).map_or_else(|_| Value::Number(value.to_string().into()), Value::Int)
}

/// Converts a value to the argument's word for it, or else to a number.
fn value_of(arg: &ArgSpec, value: u64) -> Value {
    arg.word_for(value).map_or_else(|| number(value), Value::text)
}

/// Combines values into nil, the single value, or a list.
fn together(mut values: Vec<Value>) -> Value {
    match values.len() {
        0 => Value::Nil,
        1 => values.remove(0),
        _ => Value::list(values),
    }
}

/// Returns the formatted key, if there is one, and the other arguments.
fn key_and_rest(operation: &Operation, spec: &OperationSpec) -> (Option<Value>, Vec<Value>) {
    let mut key = None;
    let mut rest = vec![];
    for (arg, value) in spec.args.iter().zip(&operation.args) {
        match arg.id {
            "key" => key = Some(Value::text(&arg.show_plain(*value))),
            // The server that a client asks is no part of the operation's input.
            AT => {}
            _ => rest.push(value_of(arg, *value)),
        }
    }
    (key, rest)
}

fn keyed(key: Option<Value>, value: Value) -> Value {
    match key {
        Some(key) => Value::list([key, value]),
        None => value,
    }
}

fn input_of(operation: &Operation, spec: &OperationSpec) -> Value {
    let (key, rest) = key_and_rest(operation, spec);
    keyed(key, together(rest))
}

/// Returns an operation's output: the response for a query, the amount and the sum for `add`, and otherwise the input.
fn output_of(
    operation: &Operation,
    spec: &OperationSpec,
    specs: &'static [OperationSpec],
    values: &[u64],
) -> Value {
    let (key, rest) = key_and_rest(operation, spec);
    let as_value = answer_spec(spec, specs);
    let convert = |value: &u64| as_value.map_or_else(|| number(*value), |arg| value_of(arg, *value));
    let answer: Vec<Value> = values.iter().map(convert).collect();
    let is_query = matches!(spec.id, "read" | "get" | "dequeue" | "propose");
    keyed(
        key,
        match spec.id {
            _ if is_query => together(answer),
            "add" if !answer.is_empty() => Value::list([together(rest), together(answer)]),
            _ => together(rest),
        },
    )
}
