//! Orders the versions of a register by when they were seen, which means read or written.
//!
//! A version precedes any other that is seen after it, or else there is a G-single or a graver cycle in real time. Likewise for one client.

use crate::Order;
use crate::graph::{Cause, Graph};
use crate::transaction::{Access, Outcome, Transactions};
use std::collections::BTreeMap;

/// Maximum number of later versions whose writers get a dependency edge from every read of a given register version.
/// The limit keeps the graph's size linear in the history's length.
const SUCCESSORS_MAX: usize = 16;

/// A final write that did not abort, with its reads by other transactions.
pub(super) struct Version {
    pub writer: u32,
    pub reads: Vec<Access>,
}

/// The committed transactions that saw one version.
struct Sightings {
    /// The index of the register version in the `versions` passed to `infer`.
    version: usize,
    writer: u32,
    reads: Vec<Access>,
    first_end: u32,
    last_begin: u32,
}

pub(super) fn infer(all: &Transactions, versions: &[Version], graph: &mut Graph) {
    // The sightings by each process, and under `None` those by all.
    let mut by_process: BTreeMap<Option<u32>, Vec<Sightings>> = BTreeMap::new();
    for (version, &Version { writer, ref reads }) in versions.iter().enumerate() {
        for read in reads.iter().copied().map(Some).chain([None]) {
            let own = all.get(read.map_or(writer, |read| read.transaction));
            let Outcome::Committed(end) = own.outcome else { continue };
            for process in [None, Some(own.process)] {
                let seen = by_process.entry(process).or_default();
                let first =
                    Sightings { version, writer, reads: vec![], first_end: end, last_begin: own.invoked };
                let mut sightings = seen.pop_if(|last| last.writer == writer).unwrap_or(first);
                sightings.reads.extend(read);
                sightings.first_end = sightings.first_end.min(end);
                sightings.last_begin = sightings.last_begin.max(own.invoked);
                seen.push(sightings);
            }
        }
    }
    let mut successors = vec![0; versions.len()];
    for (process, seen) in by_process {
        let order = if process.is_some() { Order::Process } else { Order::RealTime };
        visit_replacements(all, seen, order, |old, writer| {
            // The order of versions that one client saw also holds for the reads of other clients.
            successors[old.version] += 1;
            let reads = if successors[old.version] <= SUCCESSORS_MAX {
                &versions[old.version].reads
            } else {
                &old.reads
            };
            reads.iter().for_each(|&read| graph.add_edge(read, Cause::MissedSeen(order), writer));
        });
    }
}

/// Calls `visit` with each register version in `seen` and the writer of the earliest version known to have overwritten it.
/// Skips later overwrites, which follow by transitivity, and pairs whose writers are already ordered by `order`.
fn visit_replacements(
    all: &Transactions,
    mut seen: Vec<Sightings>,
    order: Order,
    mut visit: impl FnMut(&Sightings, u32),
) {
    seen.sort_by_key(|sightings| sightings.first_end);
    let mut later = seen.iter().peekable();
    for old in &seen {
        while later.next_if(|new| new.first_end <= old.first_end || new.last_begin < old.first_end).is_some()
        {
        }
        let Some(new) = later.peek() else { return };
        // Writers that ran one after the other have an edge with a simpler reason.
        let (first, second) = (all.get(old.writer), all.get(new.writer));
        let is_known = matches!(first.outcome, Outcome::Committed(end) if end < second.invoked)
            && (order == Order::RealTime || first.process == second.process);
        if !is_known {
            visit(old, new.writer);
        }
    }
}
