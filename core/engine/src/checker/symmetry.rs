//! Symmetry reduction: merges states that differ only in the names of interchangeable nodes.
//!
//! A renaming of the nodes is an *automorphism* if it maps every transition to a transition. A state's key is the least
//! fingerprint that any such renaming gives it. Fingerprints are sums of shares, so each part's share is stored for every
//! renaming, and a successor's sums are updated only for the few parts that a transition changes.

use super::network;
use super::parts::{EnvelopeId, GhostId, LocalId};
use super::state::{ghost_share, share_of_local};
use crate::base::id::NodeId;
use crate::kernel::Kernel;
use crate::protocol::Renaming;
use crate::view::Status;
use std::fmt;

/// Maximum number of renamings compared for each state: the permutations of seven nodes.
const RENAMINGS_MAX: u64 = 5_040;

/// The reason why symmetry reduction is not available.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoSymmetry {
    /// The protocol names no two nodes that are interchangeable under these parameters.
    NoneOffered {
        /// The protocol's slug.
        slug: &'static str,
    },
    /// There are more renamings than the limit of 5,040.
    TooMany {
        /// The number of renamings, saturating at `u64::MAX`.
        renamings: u64,
    },
}

impl fmt::Display for NoSymmetry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoneOffered { slug } => {
                write!(
                    f,
                    "“{slug}” names no interchangeable nodes under these parameters: it can't be explored by symmetry"
                )
            }
            Self::TooMany { renamings } => write!(
                f,
                "too many nodes are interchangeable: they can be named in {renamings} ways, and at most {RENAMINGS_MAX} are compared"
            ),
        }
    }
}

impl std::error::Error for NoSymmetry {}

/// The renamings of a world, and the share of each interned part under each of them.
#[derive(Default)]
pub(super) struct Renamed {
    /// The first is the identity. Empty without symmetry.
    pub(super) renamings: Vec<Renaming>,
    locals: Vec<u64>,
    envelopes: Vec<u64>,
    ghosts: Vec<u64>,
}

/// Returns the hash of a part after a renaming.
pub(super) type RenamedHash<'a> = &'a dyn Fn(&Renaming) -> u64;

impl Renamed {
    /// Collects the renamings within `groups` that preserve the fixed parts of a world: cut links, paused nodes, clocks and
    /// Byzantine nodes. `byzantine` are the nodes that are or have been Byzantine.
    pub(super) fn of(
        slug: &'static str,
        mut groups: Vec<Vec<NodeId>>,
        kernel: &Kernel,
        byzantine: &[NodeId],
    ) -> Result<Self, NoSymmetry> {
        let n = kernel.node_count();
        groups.iter_mut().for_each(|group| group.retain(|node| node.index() < n));
        groups.retain(|group| group.len() > 1);
        let ways = |group: &Vec<NodeId>| (1..=group.len() as u64).fold(1, u64::saturating_mul);
        let renamings = groups.iter().map(ways).fold(1, u64::saturating_mul);
        if groups.is_empty() {
            return Err(NoSymmetry::NoneOffered { slug });
        }
        if renamings > RENAMINGS_MAX {
            return Err(NoSymmetry::TooMany { renamings });
        }
        let mut all = vec![Renaming::identity(n)];
        groups.iter().for_each(|group| all = with_group(&all, group));
        all.retain(|names| keeps(kernel, byzantine, names));
        Ok(Self { renamings: all, ..Self::default() })
    }

    pub(super) fn is_enabled(&self) -> bool {
        !self.renamings.is_empty()
    }

    pub(super) fn count(&self) -> usize {
        self.renamings.len()
    }

    pub(super) fn local(&self, id: LocalId) -> &[u64] {
        nth(&self.locals, id, self.count())
    }

    pub(super) fn envelope(&self, id: EnvelopeId) -> &[u64] {
        nth(&self.envelopes, id, self.count())
    }

    pub(super) fn ghost(&self, id: GhostId) -> &[u64] {
        nth(&self.ghosts, id, self.count())
    }

    /// Stores the shares of the local state that was interned last.
    pub(super) fn add_local(&mut self, hash: RenamedHash<'_>) {
        self.locals.extend(self.renamings.iter().map(|names| share_of_local(hash(names))));
    }

    /// Stores the shares of the envelope that was interned last.
    pub(super) fn add_envelope(&mut self, hash: RenamedHash<'_>) {
        self.envelopes.extend(self.renamings.iter().map(|names| network::share_of(hash(names))));
    }

    /// Stores the shares of the ghost that was interned last.
    pub(super) fn add_ghost(&mut self, hash: RenamedHash<'_>) {
        self.ghosts.extend(self.renamings.iter().map(|names| ghost_share(hash(names))));
    }
}

fn nth(shares: &[u64], id: u32, count: usize) -> &[u64] {
    &shares[id as usize * count..][..count]
}

/// Returns every renaming composed with every permutation of `group`.
fn with_group(renamings: &[Renaming], group: &[NodeId]) -> Vec<Renaming> {
    let mut all = renamings.to_vec();
    for (at, node) in group.iter().enumerate() {
        // This node swaps its name with an earlier one, or keeps it.
        let ways = |names: &Renaming| {
            let mut ways = vec![names.clone()];
            ways.extend(group[..at].iter().map(|other| names.exchanged(*node, *other)));
            ways
        };
        all = all.iter().flat_map(ways).collect();
    }
    all
}

/// Returns whether a renaming preserves the parts of a world that no transition changes.
fn keeps(kernel: &Kernel, byzantine: &[NodeId], names: &Renaming) -> bool {
    let all = || (0..kernel.node_count()).map(NodeId::at);
    let of_node = |node| {
        let is_paused = kernel.status(node) == Status::Paused;
        (is_paused, byzantine.contains(&node), kernel.behaviour(node), kernel.local_time(node))
    };
    let is_cut = |from, to| kernel.cut(from, to).is_some();
    all().all(|node| of_node(node) == of_node(names.of(node)))
        && all().all(|from| all().all(|to| is_cut(from, to) == is_cut(names.of(from), names.of(to))))
}
