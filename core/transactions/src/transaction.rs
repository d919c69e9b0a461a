//! Reads a history's operations as transactions.

use crate::findings::Findings;
use crate::initial::Initial;
use crate::words::abridged;
use crate::{Kind, Order, Workload};
use playground_engine::history::{End, History, Operation, Value};
use playground_engine::linearizability::Misfit;
use std::collections::HashMap;

/// The transactions of a history. A transaction's id is the index of its operation.
pub(crate) struct Transactions {
    pub all: Vec<Transaction>,
    pub processes: Vec<Value>,
    pub workload: Workload,
    /// Whether the reads show that registers begin at 0, and not at nil.
    pub begins_at_zero: bool,
    /// The initial values, if the user has given any. They take precedence over `begins_at_zero`.
    pub initial: Option<Initial>,
    /// The strongest order that the history records: real-time order, per-client order, or only data dependencies.
    pub known_order: Order,
}

pub(crate) struct Transaction {
    pub process: u32,
    pub line: u64,
    /// The event index of the invocation.
    pub invoked: u32,
    pub outcome: Outcome,
    pub steps: Vec<Step>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// With the event index of the return.
    Committed(u32),
    Aborted,
    Unknown,
}

/// A micro-operation.
#[derive(PartialEq, Eq)]
pub(crate) struct Step {
    pub action: Action,
    pub key: Value,
    pub value: Value,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    Read,
    /// A read whose result is unknown.
    UnansweredRead,
    Write,
    Append,
}

/// The place of a micro-operation in the history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Access {
    pub transaction: u32,
    pub step: u32,
}

impl Transactions {
    /// Reads a history, and adds its mismatched replies to `findings`.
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

    pub(crate) fn get(&self, id: u32) -> &Transaction {
        &self.all[id as usize]
    }

    pub(crate) fn step(&self, access: Access) -> &Step {
        &self.get(access.transaction).steps[access.step as usize]
    }

    /// Returns each key's writes and answered reads, in order.
    pub(crate) fn accesses_by_key(&self) -> Vec<Vec<Access>> {
        let mut by_key: HashMap<&Value, Vec<Access>> = HashMap::new();
        for (transaction, Transaction { steps, .. }) in (0..).zip(&self.all) {
            for (step, own) in (0..).zip(steps).filter(|(_, own)| own.action != Action::UnansweredRead) {
                by_key.entry(&own.key).or_default().push(Access { transaction, step });
            }
        }
        let mut keys: Vec<_> = by_key.into_values().collect();
        keys.sort_unstable_by_key(|accesses| accesses[0]);
        keys
    }

    /// Returns whether any read has a result.
    pub(crate) fn has_reads(&self) -> bool {
        self.all.iter().flat_map(|own| &own.steps).any(|step| step.action == Action::Read)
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

impl Step {
    pub(crate) fn is_write(&self) -> bool {
        matches!(self.action, Action::Write | Action::Append)
    }

    fn is_answered_by(&self, answer: &Self) -> bool {
        if self.is_write() { self == answer } else { !answer.is_write() && self.key == answer.key }
    }
}

/// Returns whether an operation of the history is a transaction of several micro-operations.
pub fn is_transactional(history: &History) -> bool {
    let has_several = |value| steps(value, Action::UnansweredRead).is_some_and(|steps| steps.len() > 1);
    history.operations().iter().any(|operation| has_several(&operation.input))
}

/// Returns the indices of the operations between transactions that have no argument and return no micro-operations, such as `:init`.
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

/// Returns whether a value is a list of at least one micro-operation.
pub(crate) fn has_steps(value: &Value) -> bool {
    steps(value, Action::UnansweredRead).is_some_and(|steps| !steps.is_empty())
}

/// Returns what an operation asked for. A final read of all keys may name them only in its reply.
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

/// Returns the micro-operations of a request or a reply. Its reads get the action `read`.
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

/// Tells the workload from the writes, or from the reads if there are none.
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

/// Returns whether no read returned nil, and one returned 0 before anybody began to write that to its key.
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
