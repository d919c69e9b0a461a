//! Computes a state's key under [symmetry reduction](super::symmetry): the least fingerprint that any renaming gives the state.

use super::bounds::NetworkKind;
use super::expand::Known;
use super::network;
use super::parts::{EnvelopeId, GhostId};
use super::state::{Spent, State, ghost_share};
use super::symmetry::{Renamed, RenamedHash};

/// The hashes of a state and of one successor under each renaming.
#[derive(Default)]
pub(super) struct Keys {
    /// The state's sums. They include the network only for a multiset, where they can be updated message by message.
    state: Vec<u64>,
    /// The successor's sums.
    next: Vec<u64>,
}

impl Keys {
    /// Returns a state's key in the set of seen states.
    pub(super) fn key_of(state: &State, known: &Known) -> u64 {
        let mut keys = Self::default();
        keys.begin(state, known);
        keys.begin_successor();
        if known.bounds.network != NetworkKind::Multiset {
            keys.add_network(&state.net, known);
        }
        keys.least(state.spent)
    }

    /// Computes the sums of a state.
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

    /// Resets the successor's sums to those of the state.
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

    /// Replaces the ghost's shares. `after` is the new ghost's id; if it has none yet, `hash` computes its shares.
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

    /// Adds a whole network.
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

    /// Returns the least sum plus the share of the budgets, which no renaming changes.
    pub(super) fn least(&self, spent: Spent) -> u64 {
        self.next.iter().copied().min().unwrap_or(0).wrapping_add(spent.share())
    }
}
