//! Sets of servers.

use crate::base::id::NodeId;
use crate::base::value::Value;
use std::fmt;

/// Maximum number of servers in a cluster with crash faults.
pub const SERVERS_MAX: usize = 15;

/// A set of servers. It can hold only the first sixteen nodes, and ignores all others.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct ServerSet(u16);

/// Returns a node's bit mask, or 0 if it is not among the first sixteen.
const fn bit(id: NodeId) -> u16 {
    if id.0 < 16 { 1 << id.0 } else { 0 }
}

impl ServerSet {
    /// Returns the set that contains only `id`.
    pub fn only(id: NodeId) -> Self {
        Self(bit(id))
    }

    /// Returns the servers with indices in `first..end`, excluding `end`.
    pub fn range(first: usize, end: usize) -> Self {
        (first..end).map(NodeId::at).fold(Self::default(), Self::with)
    }

    /// Adds a server.
    pub fn insert(&mut self, id: NodeId) {
        self.0 |= bit(id);
    }

    /// Removes a server.
    pub fn remove(&mut self, id: NodeId) {
        self.0 &= !bit(id);
    }

    /// Returns the set with `id` added.
    #[must_use]
    pub fn with(mut self, id: NodeId) -> Self {
        self.insert(id);
        self
    }

    /// Returns the set with `id` removed.
    #[must_use]
    pub fn without(mut self, id: NodeId) -> Self {
        self.remove(id);
        self
    }

    /// Returns whether the set contains `id`.
    pub const fn has(self, id: NodeId) -> bool {
        self.0 & bit(id) != 0
    }

    /// Returns whether the set is empty.
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the number of servers in the set.
    pub const fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns the size of the smallest majority of the set.
    pub const fn majority(self) -> usize {
        self.count() / 2 + 1
    }

    /// Returns the intersection.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Returns the union.
    #[must_use]
    pub const fn or(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the servers that are in this set but not in `other`.
    #[must_use]
    pub const fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns the members in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let at = rest.trailing_zeros();
            rest &= rest.wrapping_sub(1);
            (at < u16::BITS).then_some(NodeId(at as u16))
        })
    }

    /// Returns the set as a bit mask in which bit `i` stands for node index `i`.
    pub const fn bits(self) -> u64 {
        self.0 as u64
    }
}

impl From<ServerSet> for Value {
    fn from(set: ServerSet) -> Self {
        Self::Nodes(set.bits())
    }
}

impl fmt::Debug for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

impl fmt::Display for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return write!(f, "nobody");
        }
        for (at, id) in self.iter().enumerate() {
            write!(f, "{}{id}", if at == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_beyond_the_servers_is_in_no_set() {
        let set = ServerSet::only(NodeId(15)).with(NodeId(16)).with(NodeId(17));
        assert_eq!(set, ServerSet::only(NodeId(15)));
        assert!(set.has(NodeId(15)) && !set.has(NodeId(16)) && !set.without(NodeId(16)).is_empty());
        assert_eq!(ServerSet::only(NodeId(u16::MAX)), ServerSet::default());
    }

    #[test]
    fn a_set_displays_its_members() {
        assert_eq!(ServerSet::range(1, 4).to_string(), "n2 n3 n4");
        assert_eq!(ServerSet::default().to_string(), "nobody");
        assert_eq!(ServerSet::range(0, 3).minus(ServerSet::only(NodeId(1))).bits(), 0b101);
    }
}
