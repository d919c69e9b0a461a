//! Orders two writers of a register by what was read of other registers:
//!
//! * A transaction that read another's write follows it on every key, or else there is a G1c.
//! * If two transactions both wrote two keys, a reader that saw one write of each has a G-single in either order.

use crate::graph::{Cause, Graph};
use crate::transaction::Access;
use std::collections::{BTreeMap, BTreeSet};

/// Entries in the order of their keys. A key is identified by its first access.
type ByKey<T> = Vec<(Access, T)>;

/// Who read from whom, by transaction.
#[derive(Default)]
pub(crate) struct ReadsFrom {
    /// For each transaction and each key that it wrote, the reads by other transactions that returned its last write to that key.
    writes: BTreeMap<u32, ByKey<Vec<Access>>>,
    /// One of its reads of each key, with the writer.
    reads: BTreeMap<u32, ByKey<(Access, u32)>>,
    /// For each transaction, the keys that it read in their initial state.
    initial_reads: BTreeMap<u32, Vec<Access>>,
}

impl ReadsFrom {
    /// Adds a final write and its reads. Keys must come in ascending order.
    pub(super) fn add(&mut self, key: Access, writer: u32, reads: &[Access]) {
        self.writes.entry(writer).or_default().push((key, reads.to_vec()));
        for &read in reads {
            let own = self.reads.entry(read.transaction).or_default();
            if find(own, key).is_none() {
                own.push((key, (read, writer)));
            }
        }
    }

    pub(super) fn add_initial(&mut self, key: Access, reader: u32) {
        self.initial_reads.entry(reader).or_default().push(key);
    }

    /// Returns the number of transactions that wrote a register and did not abort.
    pub(crate) fn writer_count(&self) -> usize {
        self.writes.len()
    }

    /// Returns the keys that the transaction `writer` wrote; empty if it aborted.
    pub(crate) fn written_keys(&self, writer: u32) -> impl Iterator<Item = Access> {
        self.writes.get(&writer).into_iter().flatten().map(|(key, _)| *key)
    }

    /// Returns each key that the transaction `reader` read, with the transaction that wrote the value, or `None` for the initial value.
    pub(crate) fn sources(&self, reader: u32) -> impl Iterator<Item = (Access, Option<u32>)> {
        let initial = self.initial_reads.get(&reader).into_iter().flatten().map(|&key| (key, None));
        let written = self.reads.get(&reader).into_iter().flatten();
        initial.chain(written.map(|&(key, (_, writer))| (key, Some(writer))))
    }

    pub(crate) fn infer(&self, graph: &mut Graph) {
        // The reads and later writers of each version, by its first read.
        let mut overwriters: BTreeMap<Access, (&[Access], Vec<u32>)> = BTreeMap::new();
        for (&reader, reads) in &self.reads {
            let sources: BTreeSet<u32> = reads.iter().map(|&(_, (_, writer))| writer).collect();
            self.add_fractured_reads(reads, &sources, graph);
            let Some(writes) = self.writes.get(&reader) else { continue };
            for source in sources {
                for (key, older_reads, _) in common(&self.writes[&source], writes) {
                    // An update of the very value that was read has its edges already.
                    let is_update = find(reads, key).is_some_and(|&(_, writer)| writer == source);
                    if let Some(&first) = older_reads.first().filter(|_| !is_update) {
                        overwriters.entry(first).or_insert((older_reads, vec![])).1.push(reader);
                    }
                }
            }
        }
        for (reads, writers) in overwriters.into_values() {
            let writers = graph.add_targets(&writers);
            reads.iter().for_each(|&read| graph.add_edges(read, Cause::MissedDependent, &writers, 0));
        }
    }

    fn add_fractured_reads(&self, reads: &ByKey<(Access, u32)>, sources: &BTreeSet<u32>, graph: &mut Graph) {
        // For two writers of a key, a read that saw the first and not the second.
        let mut choices = BTreeMap::new();
        for &unseen in sources {
            for (_, &(read, seen), _) in common(reads, &self.writes[&unseen]) {
                choices.insert((seen, unseen), read);
            }
        }
        for (&(seen, unseen), &read) in choices.iter().filter(|((seen, unseen), _)| seen < unseen) {
            if let Some(other) = choices.get(&(unseen, seen)) {
                graph.add_edge(read, Cause::MissedPart(other.step), unseen);
            }
        }
    }
}

fn find<T>(entries: &ByKey<T>, key: Access) -> Option<&T> {
    entries.binary_search_by_key(&key, |entry| entry.0).ok().map(|index| &entries[index].1)
}

/// Returns the keys that both have, with their entries. It walks the shorter list, since one transaction may write every key.
fn common<'a, A, B>(a: &'a ByKey<A>, b: &'a ByKey<B>) -> impl Iterator<Item = (Access, &'a A, &'a B)> {
    (0..a.len().min(b.len())).filter_map(|index| {
        let key = if a.len() < b.len() { a[index].0 } else { b[index].0 };
        Some((key, find(a, key)?, find(b, key)?))
    })
}
