//! Reads a history's operations as transactions.

use crate::findings::Findings;
use crate::transaction::{Action, Initial, Outcome, Step, Transaction, Transactions};
use crate::words::abridged;
use crate::{Kind, Order, Workload};
use playground_engine::history::{End, History, Operation, Value};
use playground_engine::linearizability::Misfit;
use std::collections::HashMap;

impl Transactions {
    /// Parses the operations of `history` as transactions. Adds an anomaly to `findings` for each reply that does not match its request.
    pub(crate) fn read(
        history: &History,
        initial: Option<&str>,
        known_order: Order,
        findings: &mut Findings,
    ) -> Result<Self, Misfit> {
        let skipped = skipped_operations(history);
        let all = (0..).zip(history.operations()).map(|(id, operation)| {
            if skipped.binary_search(&(id as usize)).is_ok() {
                Ok(Transaction::new(operation, Outcome::Aborted, vec![]))
            } else {
                transaction(id, operation, findings)
            }
        });
        let all = all.collect::<Result<Vec<_>, _>>()?;
        let workload = workload(&all)?;
        Ok(Self {
            workload,
            initial: initial.map(|text| Initial::read(text, &all, workload)).transpose()?,
            known_order,
            begins_at_zero: begins_at_zero(&all),
            all,
            processes: history.processes().to_vec(),
        })
    }
}

impl Transaction {
    fn new(operation: &Operation, outcome: Outcome, steps: Vec<Step>) -> Self {
        Self {
            process: operation.process,
            line: operation.source,
            invoked: operation.invoked,
            outcome,
            steps,
        }
    }
}

/// Returns whether any operation in `history` is a transaction with more than one read or write.
pub fn is_transactional(history: &History) -> bool {
    let has_several = |value| steps(value, Action::UnansweredRead).is_some_and(|steps| steps.len() > 1);
    history.operations().iter().any(|operation| has_several(&operation.input))
}

/// Returns the indices of non-transaction operations, such as `:init`, which have no argument and return no reads or writes.
/// The result is empty if `history` contains no transactions.
pub fn skipped_operations(history: &History) -> Vec<usize> {
    let operations = history.operations();
    if !operations.iter().any(|own| has_steps(&own.input)) {
        return vec![];
    }
    let others = (0..).zip(operations).filter(|(_, own)| {
        own.input == Value::Nil && &*own.f != "txn" && !own.output().is_some_and(has_steps)
    });
    others.map(|(index, _)| index).collect()
}

/// Returns whether `value` is a non-empty list of reads and writes, such as `[[:r :x nil] [:w :y 1]]`.
pub(crate) fn has_steps(value: &Value) -> bool {
    steps(value, Action::UnansweredRead).is_some_and(|steps| !steps.is_empty())
}

/// Returns the operation's input, or its reply if the input is nil and the reply contains only reads.
/// A final read of all keys may list the keys only in its reply.
fn request(operation: &Operation) -> &Value {
    let is_read_only = |reply: &&Value| {
        steps(reply, Action::Read).is_some_and(|steps| !steps.is_empty() && !steps.iter().any(Step::is_write))
    };
    operation
        .output()
        .filter(|reply| operation.input == Value::Nil && is_read_only(reply))
        .unwrap_or(&operation.input)
}

fn transaction(id: u32, operation: &Operation, findings: &mut Findings) -> Result<Transaction, Misfit> {
    let request = request(operation);
    let mut own = steps(request, Action::UnansweredRead).ok_or_else(|| Misfit {
        operation: Some(id as usize),
        source: operation.source,
        wanted: format!(
            "wanted a transaction, such as [[:r x nil] [:append y 1]] or [[:w x 1]], found {} {}",
            operation.f,
            abridged(request)
        ),
    })?;
    if let Some(reply) = operation.output() {
        let matches = |answers: &Vec<Step>| {
            own.len() == answers.len()
                && own.iter().zip(answers).all(|(step, answer)| step.is_answered_by(answer))
        };
        match steps(reply, Action::Read).filter(matches) {
            Some(answers) => own = answers,
            None => findings.add(Kind::MismatchedReply, &[id], || {
                format!("T1 asked for {}, but the reply was {}.", abridged(request), abridged(reply))
            }),
        }
    }
    let outcome = match operation.end {
        End::Ok { at, .. } => Outcome::Committed(at),
        End::Fail { .. } => Outcome::Aborted,
        End::Unknown { .. } => Outcome::Unknown,
    };
    Ok(Transaction::new(operation, outcome, own))
}

/// Parses a list of reads and writes, or returns `None` if `value` is not one. `read` is the `Action` to assign to each read.
fn steps(value: &Value, read: Action) -> Option<Vec<Step>> {
    let step = |step: &Value| {
        let Value::List(parts) = step else { return None };
        let (name, key, value) = match &**parts {
            [name, key, value] => (name, key, Some(value)),
            [name, key] => (name, key, None),
            _ => return None,
        };
        let (Value::Keyword(name) | Value::Text(name)) = name else { return None };
        let action = match name.trim_start_matches(':').to_ascii_lowercase().as_str() {
            "r" | "read" => read,
            "w" | "write" => Action::Write,
            "append" => Action::Append,
            _ => return None,
        };
        let value = if action == Action::UnansweredRead { Value::Nil } else { value?.clone() };
        Some(Step { action, key: key.clone(), value })
    };
    let Value::List(steps) = value else { return None };
    steps.iter().map(step).collect()
}

/// Infers whether the keys hold lists or registers from the writes, or from the reads if nothing is written. Fails if appends and writes are mixed.
fn workload(all: &[Transaction]) -> Result<Workload, Misfit> {
    let first = |test: fn(&Step) -> bool| all.iter().position(|own| own.steps.iter().any(test));
    match (first(|step| step.action == Action::Append), first(|step| step.action == Action::Write)) {
        (Some(append), Some(write)) => Err(Misfit {
            operation: Some(append.max(write)),
            source: all[append.max(write)].line,
            wanted: format!(
                "wanted only appends or only writes, found an append at line {} and a write at line {}",
                all[append].line, all[write].line
            ),
        }),
        (Some(_), None) => Ok(Workload::ListAppend),
        (None, None) if first(|step| matches!(step.value, Value::List(_))).is_some() => {
            Ok(Workload::ListAppend)
        }
        (None, _) => Ok(Workload::RwRegister),
    }
}

/// Returns whether registers appear to start at 0: no read returned nil, and some read returned 0 before any write of 0 to its key began.
fn begins_at_zero(all: &[Transaction]) -> bool {
    let steps = |action: Action, value: Value| {
        let steps = all.iter().flat_map(|own| own.steps.iter().map(move |step| (own, step)));
        steps.filter(move |(_, step)| step.action == action && step.value == value)
    };
    let mut first_writes = HashMap::new();
    for (writer, write) in steps(Action::Write, Value::Int(0)) {
        first_writes.entry(&write.key).or_insert(writer.invoked);
    }
    let is_before_write = |(reader, read): (&Transaction, &Step)| {
        let begin = first_writes.get(&read.key);
        begin.is_none_or(|&begin| matches!(reader.outcome, Outcome::Committed(end) if end < begin))
    };
    steps(Action::Read, Value::Nil).next().is_none()
        && steps(Action::Read, Value::Int(0)).any(is_before_write)
}
