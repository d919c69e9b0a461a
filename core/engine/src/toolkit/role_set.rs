//! Sets of nodes of one role, and a quorum view of their answers.

use crate::base::id::NodeId;
use crate::protocol::Renaming;
use crate::view::{Answer, Kept, Notch, QuorumView, Threshold};

/// A set of nodes of one role, each identified by its index in that role, from 0 to 31.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoleSet(u32);

impl RoleSet {
    /// Returns the set of the first `count` nodes. `count` must be less than 32.
    pub const fn first(count: usize) -> Self {
        Self((1 << count) - 1)
    }

    /// Adds the node with this index.
    pub fn insert(&mut self, place: usize) {
        self.0 |= 1 << place;
    }

    /// Removes the node with this index.
    pub fn remove(&mut self, place: usize) {
        self.0 &= !(1 << place);
    }

    /// Returns whether the set contains the node with this index.
    pub const fn has(self, place: usize) -> bool {
        self.0 >> place & 1 == 1
    }

    /// Returns the number of nodes in the set.
    pub const fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns the nodes that are in this set but not in `other`.
    #[must_use]
    pub const fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns the ids of the members, given all nodes of the role in order.
    pub fn among(self, role: impl Iterator<Item = NodeId>) -> impl Iterator<Item = NodeId> {
        role.enumerate().filter(move |(place, _)| self.has(*place)).map(|(_, node)| node)
    }

    /// Returns the set after a renaming of nodes. `first` is the node index of the role's first node.
    #[must_use]
    pub fn renamed(self, first: usize, names: &Renaming) -> Self {
        let places = (0..32).filter(|place| self.has(*place));
        places.map(|place| names.of(NodeId::at(first + place)).index() - first).collect()
    }
}

impl FromIterator<usize> for RoleSet {
    fn from_iter<T: IntoIterator<Item = usize>>(places: T) -> Self {
        let mut set = Self::default();
        places.into_iter().for_each(|place| set.insert(place));
        set
    }
}

/// Returns the quorum view of a node that collects answers from all nodes of a role and needs `needed` positive ones.
pub fn answers(
    purpose: String,
    role: impl Iterator<Item = NodeId>,
    yes: RoleSet,
    no: RoleSet,
    needed: usize,
) -> QuorumView {
    let answer = |place| match () {
        () if yes.has(place) => Answer::Yes,
        () if no.has(place) => Answer::No,
        () => Answer::Awaited,
    };
    let notches = role.enumerate().map(|(place, node)| Notch { node, answer: answer(place) }).collect();
    QuorumView { purpose, kept: Kept::Volatile, notches, threshold: Threshold::Of(needed) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_follows_the_names_of_its_nodes() {
        let mut set = RoleSet::first(3);
        set.remove(1);
        assert_eq!(set.among([2, 3, 4].map(NodeId).into_iter()).collect::<Vec<_>>(), [2, 4].map(NodeId));
        assert_eq!((set.count(), RoleSet::first(3).minus(set).has(1)), (2, true));
        // The role starts at node 2, and its first two nodes swap names.
        let names = Renaming::identity(5).exchanged(NodeId(2), NodeId(3));
        assert_eq!(set.renamed(2, &names), [1, 2].into_iter().collect());
    }

    #[test]
    fn a_node_without_an_answer_is_awaited() {
        let ring = answers(
            "votes".into(),
            [4, 5, 6].map(NodeId).into_iter(),
            RoleSet::first(1),
            RoleSet::first(2),
            2,
        );
        assert_eq!(
            ring.notches.iter().map(|notch| notch.answer).collect::<Vec<_>>(),
            [Answer::Yes, Answer::No, Answer::Awaited]
        );
        assert_eq!((ring.notches[2].node, ring.is_reached()), (NodeId(6), false));
    }
}
