//! Monotonic atomic view (Bailis et al., *Highly Available Transactions*, 2014).
//!
//! Once a transaction has read a write of another, its later reads must return that writer's version of each key, or a newer version.
//! Otherwise the observed transaction vanishes (OTV). A list shows directly whether it has an append. For a register, the rule orders
//! two writes, and these write-write dependencies must form no cycle with the write-read dependencies.

use super::Key;
use crate::findings::Findings;
use crate::graph::{Cause, Graph};
use crate::search::short_cycles;
use crate::transaction::{Access, Transactions};
use crate::words::past;
use crate::{Kind, TOLD_STEPS_MAX, Workload};
use std::collections::BTreeMap;
use std::ops::Range;

/// Records which writes each read saw, for checking monotonic atomic view. A key is identified by its first access in the history.
#[derive(Default)]
pub(crate) struct Views {
    /// The writes that reads can refer to, grouped by key. The appends to a list are in list order.
    writes: Vec<Access>,
    versions: Vec<Version>,
    reads: Vec<View>,
}

/// A transaction's last write to a key.
struct Version {
    at: Access,
    key: Access,
    /// The index of the write in [`Views::writes`]; `None` if the write is not listed there.
    position: Option<usize>,
}

/// A read of one key, with the writes that the read saw.
struct View {
    at: Access,
    key: Access,
    /// The indices in [`Views::writes`] of the writes that the read saw. Empty if the read saw the initial value.
    seen: Range<usize>,
}

/// A read that saw a write of another transaction.
#[derive(Clone, Copy)]
struct Observation {
    write: Access,
    read: Access,
}

/// A read that did not see a write of transaction T, although the reading transaction had already seen a write of T.
struct Miss {
    observation: Observation,
    version: Access,
    read: Access,
    /// The register write that the read returned instead, which must be newer than the missed write. `None` for a list or an initial value.
    newer: Option<Access>,
}

impl Views {
    /// Records the writes and reads of `key`.
    /// `order` lists the writes as indices into `key.writes`. Each read comes with the range of positions in `order` that it saw.
    pub(super) fn add(
        &mut self,
        key: &Key<'_>,
        order: impl Iterator<Item = usize>,
        reads: impl Iterator<Item = (Access, Range<usize>)>,
    ) {
        let (id, start) = (key.accesses[0], self.writes.len());
        let mut positions = vec![None; key.writes.len()];
        for write in order {
            positions[write] = Some(self.writes.len());
            self.writes.push(key.writes[write].at);
        }
        let versions = key.writes.iter().zip(positions).filter(|(write, _)| write.is_final);
        self.versions.extend(versions.map(|(write, position)| Version { at: write.at, key: id, position }));
        self.reads.extend(reads.map(|(at, seen)| View {
            at,
            key: id,
            seen: start + seen.start..start + seen.end,
        }));
    }

    /// Adds each OTV (observed transaction vanishes) anomaly to `findings`. The history must satisfy read committed.
    pub(crate) fn check(mut self, all: &Transactions, findings: &mut Findings) {
        self.versions.sort_unstable_by_key(|version| (version.at.transaction, version.key));
        self.reads.sort_unstable_by_key(|read| (read.at.transaction, read.key, read.at));
        let mut overwritten = vec![];
        for reads in self.reads.chunk_by(|a, b| a.at.transaction == b.at.transaction) {
            let misses = self.misses(all.workload, reads);
            if let Some(miss) = misses.iter().find(|miss| miss.newer.is_none()) {
                let members = [miss.version.transaction, miss.read.transaction];
                findings.add(Kind::VanishedTransaction, &members, || miss.sentence(all, "T1", "T2"));
            } else {
                overwritten.extend(misses);
            }
        }
        if !overwritten.is_empty() {
            self.check_write_order(all, &overwritten, findings);
        }
    }

    /// Returns the reads that missed a write of some transaction T after an earlier read had seen a write of T.
    /// `reads` must be one transaction's reads, sorted by key.
    ///
    /// Only the first read of each key after T was seen is checked against T. Later reads are checked against the previous read of their key.
    fn misses(&self, workload: Workload, reads: &[View]) -> Vec<Miss> {
        let mut misses = vec![];
        let mut compare = |observation: Observation, read: &View| {
            let versions = self.versions_of(observation.write.transaction);
            let Ok(index) = versions.binary_search_by_key(&read.key, |version| version.key) else { return };
            if !versions[index].position.is_some_and(|position| read.seen.contains(&position)) {
                let last = self.writes[read.seen.clone()].last().copied();
                let newer = last.filter(|_| workload == Workload::RwRegister);
                misses.push(Miss { observation, version: versions[index].at, read: read.at, newer });
            }
        };
        let mut keys: Vec<Access> = reads.iter().map(|read| read.key).collect();
        keys.dedup();
        for (writer, observation) in self.first_observations(reads) {
            // This walks the shorter list of keys, since one transaction may read or write every key.
            let versions = self.versions_of(writer);
            for index in 0..keys.len().min(versions.len()) {
                let key = if keys.len() < versions.len() { keys[index] } else { versions[index].key };
                let next = reads.partition_point(|read| (read.key, read.at) <= (key, observation.read));
                if let Some(read) = reads.get(next).filter(|read| read.key == key) {
                    compare(observation, read);
                }
            }
        }
        for pair in reads.windows(2).filter(|pair| pair[0].key == pair[1].key) {
            if let Some(observation) = self.observations(&pair[0]).next_back() {
                compare(observation, &pair[1]);
            }
        }
        misses
    }

    fn versions_of(&self, writer: u32) -> &[Version] {
        let start = self.versions.partition_point(|version| version.at.transaction < writer);
        let end = self.versions.partition_point(|version| version.at.transaction <= writer);
        &self.versions[start..end]
    }

    fn observations(&self, read: &View) -> impl DoubleEndedIterator<Item = Observation> {
        let all = self.writes[read.seen.clone()].iter().map(|&write| Observation { write, read: read.at });
        all.filter(|own| own.write.transaction != own.read.transaction)
    }

    /// Maps each writing transaction to the earliest of `reads` that saw one of its writes.
    fn first_observations(&self, reads: &[View]) -> BTreeMap<u32, Observation> {
        let mut by_writer = BTreeMap::new();
        for observation in reads.iter().flat_map(|read| self.observations(read)) {
            let first = by_writer.entry(observation.write.transaction).or_insert(observation);
            if observation.read < first.read {
                *first = observation;
            }
        }
        by_writer
    }

    /// Reports an OTV (observed transaction vanishes) anomaly unless the register writes can be ordered so that,
    /// for each of `misses`, the missed write precedes the write that was read instead.
    fn check_write_order(&self, all: &Transactions, misses: &[Miss], findings: &mut Findings) {
        let mut graph = Graph::new(all);
        for Observation { write, read } in self.reads.iter().flat_map(|read| self.observations(read)) {
            graph.add_edge(write, Cause::Observed(read.step), read.transaction);
        }
        for miss in misses {
            if let Some(newer) = miss.newer {
                graph.add_edge(miss.version, Cause::Overwrote, newer.transaction);
            }
        }
        let cycles = short_cycles(&graph);
        let Some(shortest) = cycles.iter().min_by_key(|cycle| cycle.len()) else { return };
        let (members, sentence) = self.explain(all, misses, shortest);
        for _ in &cycles {
            findings.add(Kind::VanishedTransaction, &members, || sentence.clone());
        }
    }

    /// Returns the transactions involved in `cycle` and an explanation of it.
    /// The cycle's members come first, followed by the transactions whose reads imply its edges.
    fn explain(&self, all: &Transactions, misses: &[Miss], cycle: &[u32]) -> (Vec<u32>, String) {
        let (mut members, mut sentence) = (cycle.to_vec(), String::new());
        let mut name = |id: u32| {
            let index = members.iter().position(|&member| member == id).unwrap_or(members.len());
            if index == members.len() {
                members.push(id);
            }
            format!("T{}", index + 1)
        };
        for (&from, &to) in cycle.iter().zip(cycle.iter().cycle().skip(1)).take(TOLD_STEPS_MAX) {
            let (first, second) = (name(from), name(to));
            let reads = self.reads.iter().filter(|read| read.at.transaction == to);
            let mut observations = reads.flat_map(|read| self.observations(read));
            let is_edge = |miss: &&Miss| {
                miss.version.transaction == from && miss.newer.is_some_and(|newer| newer.transaction == to)
            };
            if let Some(Observation { write, read }) = observations.find(|own| own.write.transaction == from)
            {
                let (wrote, read) = (past(all.step(write)), past(all.step(read)));
                sentence +=
                    &format!("{first} precedes {second}, because {first} {wrote}, and {second} {read}. ");
            } else if let Some(miss) = misses.iter().find(is_edge) {
                sentence += &miss.sentence(all, &first, &name(miss.read.transaction));
                sentence +=
                    &format!(" That read returned {second}'s write, so {first} must precede {second}. ");
            }
        }
        if cycle.len() > TOLD_STEPS_MAX {
            sentence += &format!("This goes on to T{}, which precedes T1. ", cycle.len());
        }
        (members, sentence + "So T1 would have to precede itself.")
    }
}

impl Miss {
    fn sentence(&self, all: &Transactions, writer: &str, reader: &str) -> String {
        let [first, then, wrote] =
            [self.observation.read, self.read, self.version].map(|at| past(all.step(at)));
        format!(
            "{reader} {first}, and so observed {writer}. Then {reader} {then}, although {writer} {wrote}."
        )
    }
}
