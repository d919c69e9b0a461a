//! Computes a state's key under [symmetry reduction](super::symmetry): the least fingerprint that any renaming gives the state.

use super::bounds::NetworkKind;
use super::expand::Known;
use super::network;
use super::parts::{EnvelopeId, GhostId};
use super::state::{Spent, State, ghost_share};
use super::symmetry::{Renamed, RenamedHash};

/// The hashes of a state and of one of its successors, under each permutation of node ids that symmetry reduction tries.
#[derive(Default)]
pub(super) struct Keys {
    /// The state's hash under each node permutation, as the sum of its parts' hashes. In-flight messages are included only if the
    /// network is a multiset, because only then can the sum be updated one message at a time.
    state: Vec<u64>,
    /// The successor state's hash under each node permutation.
    next: Vec<u64>,
}

impl Keys {
    /// Returns the hash that identifies `state` in the set of visited states. Symmetric states get the same hash.
    pub(super) fn key_of(state: &State, known: &Known) -> u64 {
        let mut keys = Self::default();
        keys.begin(state, known);
        keys.begin_successor();
        if known.bounds.network != NetworkKind::Multiset {
            keys.add_network(&state.net, known);
        }
        keys.least(state.spent)
    }

    /// Computes and stores the hash of `state` under each node permutation, as the starting point for hashing its successors.
    pub(super) fn begin(&mut self, state: &State, known: &Known) {
        let renamed = &known.table.parts.renamed;
        self.next.clear();
        self.next.resize(renamed.count(), 0);
        state.locals.iter().for_each(|id| self.add(renamed.local(*id)));
        self.add(renamed.ghost(state.ghost));
        if known.bounds.network == NetworkKind::Multiset {
            state.net.iter().for_each(|id| self.add(renamed.envelope(*id)));
        }
        std::mem::swap(&mut self.state, &mut self.next);
    }

    /// Starts hashing a new successor by copying the hashes of its parent state.
    pub(super) fn begin_successor(&mut self) {
        self.next.clone_from(&self.state);
    }

    pub(super) fn add(&mut self, shares: &[u64]) {
        self.next.iter_mut().zip(shares).for_each(|(sum, share)| *sum = sum.wrapping_add(*share));
    }

    pub(super) fn subtract(&mut self, shares: &[u64]) {
        self.next.iter_mut().zip(shares).for_each(|(sum, share)| *sum = sum.wrapping_sub(*share));
    }

    pub(super) fn exchange(&mut self, before: &[u64], after: &[u64]) {
        self.subtract(before);
        self.add(after);
    }

    /// Updates the successor's hashes for a change of ghost state from `before` to `after`.
    /// If the new ghost has no id yet, `after` is `None` and `hash` is called to hash it.
    pub(super) fn exchange_ghost(
        &mut self,
        renamed: &Renamed,
        before: GhostId,
        after: Option<GhostId>,
        hash: RenamedHash<'_>,
    ) {
        if let Some(after) = after {
            return self.exchange(renamed.ghost(before), renamed.ghost(after));
        }
        self.subtract(renamed.ghost(before));
        for (sum, names) in self.next.iter_mut().zip(&renamed.renamings) {
            *sum = sum.wrapping_add(ghost_share(hash(names)));
        }
    }

    /// Adds the hashes of all in-flight messages in `net` to the successor's hashes.
    pub(super) fn add_network(&mut self, net: &[EnvelopeId], known: &Known) {
        let (kind, parts) = (known.bounds.network, &known.table.parts);
        if kind != NetworkKind::Fifo {
            return net.iter().for_each(|id| self.add(parts.renamed.envelope(*id)));
        }
        for (at, sum) in self.next.iter_mut().enumerate() {
            let hash = network::hash_by(net, kind, parts, |id| parts.renamed.envelope(id)[at]);
            *sum = sum.wrapping_add(hash);
        }
    }

    /// Returns the successor's key: its smallest hash over all node permutations, plus the hash of `spent`, which no permutation changes.
    pub(super) fn least(&self, spent: Spent) -> u64 {
        self.next.iter().copied().min().unwrap_or(0).wrapping_add(spent.share())
    }
}
