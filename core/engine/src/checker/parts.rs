//! The interned parts of states: local states, envelopes and ghosts, each by id and hash. Their typed values are in the
//! [`Model`](super::model::Model), under the same ids.

use super::symmetry::Renamed;
use crate::base::id::NodeId;
use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasherDefault, Hasher};

/// A cheap hasher for keys that are fingerprints or small integers.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Mixed(u64);

impl Hasher for Mixed {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.write_u64(u64::from(*byte));
        }
    }
    fn write_u64(&mut self, value: u64) {
        let mixed = (self.0 ^ value).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 32);
    }
}

pub(super) type Keyed<V> = HashMap<u64, V, BuildHasherDefault<Mixed>>;

/// The set of fingerprints of the states that the search has discovered.
pub(super) type Seen = HashSet<u64, BuildHasherDefault<Mixed>>;

/// Id of an interned local state.
pub(super) type LocalId = u32;
/// Id of an interned envelope.
pub(super) type EnvelopeId = u32;
/// Id of an interned ghost.
pub(super) type GhostId = u32;

/// What the search needs to know of a node's local state.
pub(super) struct LocalSummary {
    /// Hash of the node's id and its local state.
    pub(super) hash: u64,
    pub(super) is_up: bool,
    /// Number of running timers.
    pub(super) timers: u32,
}

/// What the search needs to know of a message.
pub(super) struct Envelope {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// Hash of `from`, `to` and the message.
    pub(super) hash: u64,
}

/// Values that are numbered in the order in which their hashes first occur.
pub(super) struct Interner<T> {
    values: Vec<T>,
    ids: Keyed<u32>,
}

impl<T> Interner<T> {
    fn new() -> Self {
        Self { values: vec![], ids: Keyed::default() }
    }

    /// Returns the id of the value with this hash, and whether it is new.
    pub(super) fn intern(&mut self, hash: u64, value: T) -> (u32, bool) {
        let next = self.values.len() as u32;
        let id = *self.ids.entry(hash).or_insert(next);
        if id == next {
            self.values.push(value);
        }
        (id, id == next)
    }

    pub(super) fn id(&self, hash: u64) -> Option<u32> {
        self.ids.get(&hash).copied()
    }
}

/// All interned parts.
pub(super) struct Parts {
    pub(super) locals: Interner<LocalSummary>,
    pub(super) envelopes: Interner<Envelope>,
    /// The hash of each ghost.
    pub(super) ghosts: Interner<u64>,
    /// The share of each part under each renaming.
    pub(super) renamed: Renamed,
}

impl Parts {
    pub(super) fn new(renamed: Renamed) -> Self {
        Self { locals: Interner::new(), envelopes: Interner::new(), ghosts: Interner::new(), renamed }
    }

    pub(super) fn local(&self, id: LocalId) -> &LocalSummary {
        &self.locals.values[id as usize]
    }

    pub(super) fn envelope(&self, id: EnvelopeId) -> &Envelope {
        &self.envelopes.values[id as usize]
    }

    pub(super) fn ghost_hash(&self, id: GhostId) -> u64 {
        self.ghosts.values[id as usize]
    }
}
