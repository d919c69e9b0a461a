//! Permutations of interchangeable nodes, for the model checker's symmetry reduction.

use super::Protocol;
use crate::base::id::NodeId;

/// A permutation of the node ids of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Renaming(Box<[NodeId]>);

impl Renaming {
    /// Returns the permutation that changes nothing.
    pub(crate) fn identity(nodes: usize) -> Self {
        Self((0..nodes).map(NodeId::at).collect())
    }

    /// Returns a copy with the new ids of two nodes swapped.
    #[must_use]
    pub(crate) fn exchanged(&self, one: NodeId, other: NodeId) -> Self {
        let mut names = self.0.clone();
        names.swap(one.index(), other.index());
        Self(names)
    }

    /// Returns the inverse permutation.
    pub(crate) fn inverse(&self) -> Self {
        let mut names = self.0.clone();
        for (old, new) in self.0.iter().enumerate() {
            names[new.index()] = NodeId::at(old);
        }
        Self(names)
    }

    /// Returns the new id of a node. Ids outside the cluster are unchanged.
    pub fn of(&self, node: NodeId) -> NodeId {
        self.0.get(node.index()).copied().unwrap_or(node)
    }

    /// Permutes a slice indexed by node: slot `i` belongs to node `first + i`, both before and after. The renaming must map
    /// these nodes onto each other.
    pub fn reorder<T: Clone>(&self, first: usize, slots: &mut [T]) {
        let before = slots.to_vec();
        for (at, value) in before.into_iter().enumerate() {
            let new = self.of(NodeId::at(first + at)).index();
            if let Some(slot) = new.checked_sub(first).and_then(|new| slots.get_mut(new)) {
                *slot = value;
            }
        }
    }
}

/// A piece of the cluster's state that may contain node ids.
#[derive(Debug)]
pub enum Part<'a, P: Protocol> {
    /// The state of a running node.
    State(&'a mut P::State),
    /// The disk of a node that is down.
    Durable(&'a mut P::Durable),
    /// A message; its sender and receiver are renamed by the caller.
    Msg(&'a mut P::Msg),
    /// A timer; its node is renamed by the caller.
    Timer(&'a mut P::Timer),
    /// The ghost.
    Ghost(&'a mut P::Ghost),
}
