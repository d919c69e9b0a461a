//! The transactions of a history, and their micro-operations.

use crate::{Order, Workload};
use playground_engine::history::Value;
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

/// The initial values that the user has given.
pub(crate) struct Initial {
    pub by_key: HashMap<Value, Value>,
    /// The initial value of every key that is not in `by_key`.
    pub default: Value,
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

impl Step {
    pub(crate) fn is_write(&self) -> bool {
        matches!(self.action, Action::Write | Action::Append)
    }

    pub(crate) fn is_answered_by(&self, answer: &Self) -> bool {
        if self.is_write() { self == answer } else { !answer.is_write() && self.key == answer.key }
    }
}
