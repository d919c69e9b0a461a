//! The properties of anti-entropy, checked after every step.

use super::AntiEntropy;
use super::anomalies::Writes;
use super::state::{Entry, Key, Store, Version, Walk};
use playground_engine::prelude::*;
use playground_engine::toolkit::shown::Shown;
use std::sync::Arc;

properties! { AntiEntropy;
    "never-older" = "No replica replaces an entry with one with a lower version (Demers et al. 1987 §1.3).",
        |_, ghost, _, actor| ghost.older.filter(|(node, _)| *node == actor), "{node} has a lower version of {key} than before" (node, key);
    "stays-deleted" = "A key that a replica has deleted does not come back with a version lower than its tombstone’s (Cassandra, tombstones).",
        |_, ghost, _, actor| ghost.back.filter(|(node, _)| *node == actor), "the deleted key {key} is back on {node}" (node, key);
    "equal-after" = "When a comparison has ended, both replicas have every version that either had when it began, or a higher one (Dynamo 2007 §4.7).",
        |_, ghost, _, actor| ghost.missing.filter(|(node, ..)| *node == actor).map(|(_, lacks, key)| (lacks, key)),
        "{node} still lacks a version of {key}" (node, key);
    goal "all-equal" = "Once faults have ended, replicas that run comparisons converge, provided that writes pause long enough and no disk has lost data.",
        within 60 * S, |protocol, nodes| {
            let first = store(nodes, NodeId(0));
            protocol.compare_us == 0 || nodes.iter().all(|(id, _)| nodes.state(id).is_some() && store(nodes, id).entries == first.entries)
        };
}

pub(super) const ASSUMPTIONS: &[Assumption<AntiEntropy>] =
    &[Assumption::durable_disks(&["never-older", "stays-deleted", "equal-after"])];

pub(super) fn store(nodes: &Nodes<AntiEntropy>, id: NodeId) -> &Store {
    match nodes.cell(id) {
        Cell::Up(replica) => &replica.store,
        Cell::Down(store) => store,
    }
}

type Versions = [Option<Version>; 16];

/// The history of the replicas' stores, kept for property checks.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// For each replica and key, the entry with the highest version that the replica has ever stored.
    newest: Vec<[Option<Entry>; 16]>,
    /// For each replica, the number of the last comparison that it began, and each key's highest version on either side at that time.
    begun: Vec<Option<(u32, Versions)>>,
    older: Option<(NodeId, Key)>,
    back: Option<(NodeId, Key)>,
    missing: Option<(NodeId, NodeId, Key)>,
    pub(super) writes: Shown<Arc<Writes>>,
}

impl Ghost {
    /// Returns the entry with the highest version that a replica has had for a key.
    pub(super) fn newest(&self, id: NodeId, key: Key) -> Option<Entry> {
        self.newest.get(id.index())?[key as usize]
    }

    pub(super) fn observe(&mut self, protocol: &AntiEntropy, nodes: &Nodes<AntiEntropy>, actor: NodeId) {
        self.newest.resize(nodes.len(), [None; 16]);
        self.begun.resize(nodes.len(), None);
        if nodes.disk_loss().is_some() {
            self.forget(nodes, actor);
        }
        if nodes.now().is_some() {
            Arc::make_mut(&mut self.writes.0).observe(protocol, nodes, actor);
        }
        let newest = &mut self.newest[actor.index()];
        for (key, entry) in Key::ALL.iter().zip(store(nodes, actor).entries) {
            let (Some(entry), had) = (entry, &mut newest[*key as usize]) else { continue };
            match had {
                Some(had) if entry.version < had.version && had.value.is_none() && entry.value.is_some() => {
                    self.back = Some((actor, *key));
                }
                Some(had) if entry.version < had.version => self.older = Some((actor, *key)),
                _ => *had = Some(entry),
            }
        }
        if let Some(walk) = nodes.state(actor).and_then(|replica| replica.walk.as_ref()) {
            self.observe_walk(nodes, actor, walk);
        }
    }

    /// Forgets what the disk of a replica has lost, and what running comparisons expect of that replica.
    fn forget(&mut self, nodes: &Nodes<AntiEntropy>, node: NodeId) {
        self.newest[node.index()] = store(nodes, node).entries;
        self.begun[node.index()] = None;
        for (other, replica) in nodes.up() {
            if let Some(walk) = replica.walk.as_ref().filter(|walk| walk.peer == node) {
                self.begun[other.index()] = Some((walk.number, [None; 16]));
            }
        }
    }

    fn observe_walk(&mut self, nodes: &Nodes<AntiEntropy>, actor: NodeId, walk: &Walk) {
        let has = |id: NodeId, key: Key| store(nodes, id).get(key).map(|entry| entry.version);
        let begun = &mut self.begun[actor.index()];
        if begun.as_ref().is_none_or(|(number, _)| *number != walk.number) {
            let mut versions = [None; 16];
            Key::ALL
                .iter()
                .for_each(|key| versions[*key as usize] = has(actor, *key).max(has(walk.peer, *key)));
            *begun = Some((walk.number, versions));
        }
        let Some((_, versions)) = begun.as_ref().filter(|_| walk.open.is_empty()) else { return };
        let sides = [actor, walk.peer];
        let lacks = |key: &Key| {
            let wanted = versions[*key as usize];
            // A replica that has lost its disk can use a version again, for another value.
            let is_ambiguous = wanted.is_some()
                && sides.iter().all(|id| has(*id, *key) == wanted)
                && store(nodes, actor).get(*key) != store(nodes, walk.peer).get(*key);
            sides.into_iter().find(|id| is_ambiguous || has(*id, *key) < wanted)
        };
        self.missing = Key::ALL.iter().find_map(|key| Some((actor, lacks(key)?, *key)));
        self.begun[actor.index()] = Some((walk.number, [None; 16]));
    }
}
