//! Vector clocks (Fidge 1988; Mattern 1989).

use crate::base::id::NodeId;
use crate::base::value::{Phrase, Say, listed};

pub use crate::view::Relation;

/// The number of known events of each node. A missing entry counts as 0, so a cluster can grow.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct VectorClock(Vec<(NodeId, u32)>);

impl VectorClock {
    /// Returns the number of known events of a node.
    pub fn get(&self, node: NodeId) -> u32 {
        self.0.binary_search_by_key(&node, |entry| entry.0).map_or(0, |at| self.0[at].1)
    }

    /// Sets the number of known events of a node.
    pub fn set(&mut self, node: NodeId, count: u32) {
        match self.0.binary_search_by_key(&node, |entry| entry.0) {
            Ok(at) => self.0[at].1 = count,
            Err(at) => self.0.insert(at, (node, count)),
        }
    }

    /// Increments a node's entry and returns the new value.
    pub fn tick(&mut self, node: NodeId) -> u32 {
        let next = self.get(node).saturating_add(1);
        self.set(node, next);
        next
    }

    /// Raises each entry to the maximum of both clocks.
    pub fn merge(&mut self, other: &Self) {
        // Fast path: usually both clocks have the same nodes. Comparing all ids without an early exit is faster than one by one.
        let differences =
            self.0.iter().zip(&other.0).fold(0, |found, (own, its)| found | (own.0.0 ^ its.0.0));
        if self.0.len() == other.0.len() && differences == 0 {
            return self.0.iter_mut().zip(&other.0).for_each(|(own, its)| own.1 = own.1.max(its.1));
        }
        for (node, count) in &other.0 {
            if *count > self.get(*node) {
                self.set(*node, *count);
            }
        }
    }

    /// Returns the causal order of two events: [`Relation::Before`] if this clock's event happened before that of `other`.
    pub fn compare(&self, other: &Self) -> Relation {
        self.compare_where_missing_is(other, 0)
    }

    /// Like [`Self::compare`], with `missing` as the value of absent entries. Only 0 is correct; other values demonstrate the bug.
    pub fn compare_where_missing_is(&self, other: &Self, missing: u32) -> Relation {
        let accumulate = |(less, more), (own, its)| (less | (own < its), more | (own > its));
        match self.paired_entries(other, missing).fold((false, false), accumulate) {
            (false, false) => Relation::Equal,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (true, true) => Relation::Concurrent,
        }
    }

    /// Returns the pairs of entries for each node that appears in either clock.
    fn paired_entries<'a>(&'a self, other: &'a Self, missing: u32) -> impl Iterator<Item = (u32, u32)> + 'a {
        let (mut own, mut its) = (&self.0[..], &other.0[..]);
        std::iter::from_fn(move || {
            let node = match (own.first(), its.first()) {
                (Some(own), Some(its)) => own.0.min(its.0),
                (own, its) => own.or(its)?.0,
            };
            let take = |entries: &mut &[(NodeId, u32)]| match **entries {
                [(first, count), ref rest @ ..] if first == node => {
                    *entries = rest;
                    count
                }
                _ => missing,
            };
            Some((take(&mut own), take(&mut its)))
        })
    }

    /// Returns whether every entry is at least that of `other`.
    pub fn covers(&self, other: &Self) -> bool {
        self.paired_entries(other, 0).all(|(own, its)| its <= own)
    }

    /// Returns the entries in node order.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, u32)> + '_ {
        self.0.iter().copied()
    }
}

/// Formats the clock as `p1 3, p2 1`.
impl Say for VectorClock {
    fn phrase(&self) -> Phrase {
        let entries: Vec<_> = self.iter().map(|(node, count)| (node, " ", count)).collect();
        listed(entries, "nothing yet")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clock<const N: usize>(entries: [u32; N]) -> VectorClock {
        VectorClock(
            entries
                .iter()
                .enumerate()
                .filter(|(_, count)| **count > 0)
                .map(|(at, c)| (NodeId::at(at), *c))
                .collect(),
        )
    }

    /// Mattern 1989, figure 4.
    #[test]
    fn comparison_gives_the_causal_order() {
        let cases = [
            (clock([1, 0, 0]), clock([2, 0, 0]), Relation::Before),
            (clock([1, 2, 0]), clock([1, 0, 0]), Relation::After),
            (clock([1, 2, 0]), clock([2, 0, 1]), Relation::Concurrent),
            (clock([1, 2, 3]), clock([1, 2, 3]), Relation::Equal),
            (clock([]), clock([0, 0, 1]), Relation::Before),
        ];
        for (a, b, expected) in cases {
            assert_eq!(a.compare(&b), expected, "{a:?} {b:?}");
        }
    }

    #[test]
    fn a_nonzero_default_for_missing_entries_reverses_the_order() {
        let (old, new) = (clock([1, 0]), clock([1, 1]));
        assert_eq!(old.compare(&new), Relation::Before);
        assert_eq!(old.compare_where_missing_is(&new, u32::MAX), Relation::After);
    }

    #[test]
    fn merging_takes_the_maximum_of_each_entry() {
        let mut a = clock([3, 0, 1]);
        a.merge(&clock([1, 2]));
        assert_eq!(a, clock([3, 2, 1]));
        assert_eq!(a.tick(NodeId(1)), 3);
    }
}
