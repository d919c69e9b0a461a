//! Registers. A read shows one write, so only part of the version order is known:
//!
//! * The initial state precedes every write.
//! * A version that a transaction read precedes its own, or else there is a G1c.
//! * A version precedes those of its client's later transactions, or else there is a G0-process. Likewise in real time.
//! * [`sightings`] and [`ReadsFrom`] add what the times of reads and other keys show.
//!
//! Each rule yields only edges whose cycles are forbidden by models that also forbid the alternative.

use super::sightings::{self, Version};
use super::time::Schedule;
use super::{Key, Read, ReadsFrom, Views};
use crate::Kind;
use crate::findings::Findings;
use crate::graph::{Cause, Graph};
use crate::transaction::Outcome;
use crate::words::abridged;
use playground_engine::history::Value;
use std::collections::BTreeMap;

pub(super) fn infer(
    key: &Key<'_>,
    writes_follow_reads: bool,
    reads_from: &mut ReadsFrom,
    views: &mut Views,
    graph: &mut Graph,
    findings: &mut Findings,
) {
    check_internal(key, findings);
    let writers: Vec<u32> =
        key.writes.iter().filter(|write| write.is_final).map(|write| write.at.transaction).collect();
    let writers = Schedule::new(key.transactions, &writers, graph);
    let by_version = reads_by_version(key, findings);
    for (&version, reads) in &by_version {
        key.check_lost_update(reads, findings);
        let Some(version) = version else {
            reads.iter().for_each(|read| graph.add_edges(read.at, Cause::Missed, &writers.all, 0));
            reads.iter().for_each(|read| reads_from.add_initial(key.accesses[0], read.at.transaction));
            continue;
        };
        reads.iter().for_each(|read| key.observe(read, &[version], graph, findings));
        let write = &key.writes[version];
        let others = || reads.iter().filter(|read| read.at.transaction != write.at.transaction);
        let mut updaters: Vec<u32> =
            others().filter(|read| read.is_before_write).map(|read| read.at.transaction).collect();
        updaters.dedup();
        let updaters = graph.add_targets(&updaters);
        if writes_follow_reads && write.is_final {
            // Only final writes are versions. Like Elle, this trusts only a transaction's first access.
            for read in others().filter(|read| read.is_first && read.is_before_write) {
                graph.add_edge(write.at, Cause::Overwrote, read.at.transaction);
            }
        }
        if write.is_final && write.outcome != Outcome::Aborted {
            for read in others() {
                graph.add_edges(read.at, Cause::MissedUpdate, &updaters, 0);
                writers.add_edges_after(write.at.transaction, read.at, Cause::MissedLater, graph);
            }
        }
    }
    add_views(key, &by_version, views);
    let versions = final_versions(key, &by_version);
    sightings::infer(key.transactions, &versions, graph);
    versions.iter().for_each(|version| reads_from.add(key.accesses[0], version.writer, &version.reads));
}

/// Records in `views` which write each read of the register `key` returned.
/// Skips reads of the reader's own write, because that write is newer than any other write that the reader has seen.
fn add_views(key: &Key<'_>, by_version: &BTreeMap<Option<usize>, Vec<&Read<'_>>>, views: &mut Views) {
    let reads = by_version.iter().flat_map(|(&version, reads)| {
        let writer = version.map(|write| key.writes[write].at.transaction);
        let others = reads.iter().filter(move |read| Some(read.at.transaction) != writer);
        others.map(move |read| (read.at, version.map_or(0..0, |write| write..write + 1)))
    });
    views.add(key, 0..key.writes.len(), reads);
}

fn final_versions(key: &Key<'_>, by_version: &BTreeMap<Option<usize>, Vec<&Read<'_>>>) -> Vec<Version> {
    let writes =
        (0..).zip(&key.writes).filter(|(_, write)| write.is_final && write.outcome != Outcome::Aborted);
    let versions = writes.map(|(index, write)| {
        let writer = write.at.transaction;
        let reads = by_version.get(&Some(index)).into_iter().flatten().map(|read| read.at);
        Version { writer, reads: reads.filter(|read| read.transaction != writer).collect() }
    });
    versions.collect()
}

/// Groups the reads by the index of the write that they saw, or `None` for the initial state.
fn reads_by_version<'a>(
    key: &'a Key<'_>,
    findings: &mut Findings,
) -> BTreeMap<Option<usize>, Vec<&'a Read<'a>>> {
    let guessed = if key.transactions.begins_at_zero { Value::Int(0) } else { Value::Nil };
    let given = key.initial();
    let initial = given.unwrap_or(&guessed);
    let mut versions: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for read in &key.reads {
        let version = match (read.value, key.by_value.contains_key(read.value)) {
            (value, false) if value == given.unwrap_or(&Value::Nil) => None,
            (Value::Int(0), false) if given.is_none() => {
                findings.has_initial_zero = true;
                None
            }
            (value, true) if value == initial => {
                let clause = || format!("{initial}, the initial value, was also written to key {}", key.name);
                findings.ambiguity.get_or_insert_with(clause);
                continue;
            }
            (value, _) => {
                let Some(write) = key.trace(read, value, findings) else { continue };
                Some(write)
            }
        };
        versions.entry(version).or_default().push(read);
    }
    versions
}

/// Checks that each read returns what its transaction last read or wrote.
fn check_internal(key: &Key<'_>, findings: &mut Findings) {
    for pair in key.by_transaction().flat_map(|own| own.windows(2)) {
        let (before, step) = (key.transactions.step(pair[0]), key.transactions.step(pair[1]));
        if !step.is_write() && step.value != before.value {
            findings.add(Kind::Internal, &[pair[0].transaction], || {
                format!("T1 {}, but then read it as {}.", key.did(pair[0]), abridged(&step.value))
            });
        }
    }
}
