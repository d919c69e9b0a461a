//! Infers dependencies key by key, and finds the anomalies that need no cycle.
//!
//! An edge to the writer of a *later* version stands for an edge to the writer of the next one, followed by write-write edges. So a
//! cycle here implies one in Adya's graph with no more anti-dependencies, and no more adjacent ones.
//!
//! A transaction of unknown outcome gets an outgoing edge only if its write was read. Otherwise it is on no cycle.

mod across_keys;
mod list;
mod register;
mod sightings;
pub(crate) mod time;
mod views;

pub(crate) use across_keys::ReadsFrom;
pub(crate) use views::Views;

use crate::findings::Findings;
use crate::graph::{Cause, Graph};
use crate::transaction::{Access, Outcome, Transactions};
use crate::words::{abridged, past};
use crate::{Kind, Options, Workload};
use playground_engine::history::Value;
use std::collections::HashMap;

/// The reads and writes of one key.
pub(crate) struct Key<'a> {
    transactions: &'a Transactions,
    name: &'a Value,
    accesses: &'a [Access],
    reads: Vec<Read<'a>>,
    writes: Vec<Write<'a>>,
    /// The indices in `writes` of each value.
    by_value: HashMap<&'a Value, Vec<usize>>,
}

struct Read<'a> {
    at: Access,
    value: &'a Value,
    /// Whether the read is its transaction's first access to the key.
    is_first: bool,
    /// Whether the read's transaction writes the key afterwards.
    is_before_write: bool,
}

struct Write<'a> {
    at: Access,
    value: &'a Value,
    outcome: Outcome,
    /// Whether the write is its transaction's last write to the key.
    is_final: bool,
}

impl<'a> Key<'a> {
    pub(crate) fn new(transactions: &'a Transactions, accesses: &'a [Access]) -> Self {
        let name = &transactions.step(accesses[0]).key;
        let mut key =
            Self { transactions, name, accesses, reads: vec![], writes: vec![], by_value: HashMap::new() };
        for own in key.by_transaction() {
            let last_write = own.iter().copied().rfind(|&at| transactions.step(at).is_write());
            for &at in own {
                let (step, outcome) = (transactions.step(at), transactions.get(at.transaction).outcome);
                let value = &step.value;
                if step.is_write() {
                    key.by_value.entry(value).or_default().push(key.writes.len());
                    key.writes.push(Write { at, value, outcome, is_final: Some(at) == last_write });
                } else {
                    key.reads.push(Read {
                        at,
                        value,
                        is_first: at == own[0],
                        is_before_write: Some(at) < last_write,
                    });
                }
            }
        }
        key
    }

    /// Adds the key's dependencies and anomalies.
    pub(crate) fn infer(
        &self,
        options: &Options,
        reads_from: &mut ReadsFrom,
        views: &mut Views,
        graph: &mut Graph,
        findings: &mut Findings,
    ) {
        match self.transactions.workload {
            Workload::ListAppend => list::infer(self, views, graph, findings),
            Workload::RwRegister => {
                register::infer(self, options.writes_follow_reads, reads_from, views, graph, findings)
            }
        }
    }

    /// Returns the key's initial value, if the user has given initial values.
    fn initial(&self) -> Option<&'a Value> {
        self.transactions.initial.as_ref().map(|initial| initial.of(self.name))
    }

    fn by_transaction(&self) -> impl Iterator<Item = &'a [Access]> + use<'a> {
        self.accesses.chunk_by(|a, b| a.transaction == b.transaction)
    }

    /// Returns a micro-operation in words: `appended 3 to key 9`.
    fn did(&self, at: Access) -> String {
        past(self.transactions.step(at))
    }

    /// Returns the index of the write of a value that a read saw, or reports that there is none or several.
    fn trace(&self, read: &Read<'_>, value: &Value, findings: &mut Findings) -> Option<usize> {
        match self.by_value.get(value).map(Vec::as_slice) {
            Some(&[write]) => return Some(write),
            Some(_) => {
                let clause =
                    || format!("{} was written to key {} more than once", abridged(value), self.name);
                findings.ambiguity.get_or_insert_with(clause);
            }
            None => findings.add(Kind::GarbageRead, &[read.at.transaction], || {
                let initial =
                    self.initial().map(|initial| format!(", and its initial value is {}", abridged(initial)));
                format!(
                    "T1 {}, but no transaction wrote {} to that key{}.",
                    self.did(read.at),
                    abridged(value),
                    initial.unwrap_or_default()
                )
            }),
        }
        None
    }

    /// Checks the writes that a read saw, and adds the edge from the last of them.
    fn observe(&self, read: &Read<'_>, seen: &[usize], graph: &mut Graph, findings: &mut Findings) {
        let reader = read.at.transaction;
        let writes = || seen.iter().map(|&write| &self.writes[write]);
        if let Some(write) = writes().find(|write| write.outcome == Outcome::Aborted) {
            findings.add(Kind::AbortedRead, &[write.at.transaction, reader], || {
                format!("T1 {} and failed, but T2 {}.", self.did(write.at), self.did(read.at))
            });
        }
        if let Some(write) = writes().find(|write| write.at.transaction == reader && write.at > read.at) {
            findings.add(Kind::FutureRead, &[reader], || {
                format!("T1 {} before it {}.", self.did(read.at), self.did(write.at))
            });
        }
        let Some(&last) = seen.last() else { return };
        let write = &self.writes[last];
        if !write.is_final && write.at.transaction != reader {
            findings.add(Kind::IntermediateRead, &[write.at.transaction, reader], || {
                let (first, next) = (self.did(write.at), abridged(self.writes[last + 1].value));
                format!("T1 {first} and then {next}, but T2 {}, the state in between.", self.did(read.at))
            });
        }
        graph.add_edge(write.at, Cause::Observed(read.at.step), reader);
    }

    /// Reports if two of the reads of one version begin an update of it.
    fn check_lost_update(&self, reads: &[&Read<'_>], findings: &mut Findings) {
        let mut updates = reads.iter().filter(|read| read.is_first && read.is_before_write);
        if let (Some(first), Some(second)) = (updates.next(), updates.next()) {
            findings.add(Kind::LostUpdate, &[first.at.transaction, second.at.transaction], || {
                format!(
                    "T1 and T2 both {}, and then both changed that key and committed.",
                    self.did(first.at)
                )
            });
        }
    }
}
