//! State-based CRDTs: Shapiro et al., *A comprehensive study of convergent and commutative replicated data types* (2011), whose
//! specifications are cited by number; for text, Roh et al., *Replicated abstract data types* (2011).
//!
//! A join is commutative, associative, idempotent and monotonic. Replicas that have received the same updates are therefore equal,
//! regardless of order and duplicates.
//!
//! A replica may send a *delta*, a small state that holds only the changes, instead of its whole state: Almeida, Shoker and
//! Baquero, *Delta state replicated data types* (2018).

mod or_set;
mod text;

pub use or_set::OrSet;
pub use text::{Piece, Text};

use crate::base::id::NodeId;
use crate::toolkit::vector_clock::{Relation, VectorClock};
use std::collections::{BTreeMap, BTreeSet};

/// Identifies an update: a per-node counter, and the node.
pub type Tag = (u32, NodeId);

/// A state that can be joined with another of its kind.
pub trait Join {
    /// Merges `other` into this state.
    fn join(&mut self, other: &Self);
}

/// A counter that only grows (specification 6). Each node counts for itself, and the value is the sum.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct GCounter(VectorClock);

impl GCounter {
    /// Returns each node's count.
    pub fn counts(&self) -> &VectorClock {
        &self.0
    }

    /// Increments a node's count.
    pub fn up(&mut self, node: NodeId) {
        self.0.tick(node);
    }

    /// Returns the delta that holds only this node's count.
    #[must_use]
    pub fn delta(&self, node: NodeId) -> Self {
        let mut own = VectorClock::default();
        own.set(node, self.0.get(node));
        Self(own)
    }

    /// Returns the number of nodes that have an entry.
    pub fn parts(&self) -> usize {
        self.0.iter().count()
    }

    /// Returns the sum of all counts.
    pub fn value(&self) -> i64 {
        self.0.iter().map(|(_, count)| i64::from(count)).sum()
    }

    /// Adds another counter's counts. This is not idempotent, so it is wrong as a join, which takes the maximum.
    pub fn add(&mut self, other: &Self) {
        other.0.iter().for_each(|(node, count)| self.0.set(node, self.0.get(node).saturating_add(count)));
    }
}

impl Join for GCounter {
    fn join(&mut self, other: &Self) {
        self.0.merge(&other.0);
    }
}

/// A counter that can be incremented and decremented (specification 7).
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct PnCounter {
    /// The increments.
    pub up: GCounter,
    /// The decrements.
    pub down: GCounter,
}

impl PnCounter {
    /// Returns the increments minus the decrements.
    pub fn value(&self) -> i64 {
        self.up.value() - self.down.value()
    }
}

impl Join for PnCounter {
    fn join(&mut self, other: &Self) {
        self.up.join(&other.up);
        self.down.join(&other.down);
    }
}

/// A set that only grows (specification 11).
impl<T: Ord + Clone> Join for BTreeSet<T> {
    fn join(&mut self, other: &Self) {
        // A bulk merge is faster for many elements, insertion for few.
        if other.len() > self.len() / 8 {
            self.append(&mut other.clone());
        } else {
            self.extend(other.iter().cloned());
        }
    }
}

/// A set from which each element can be removed once and never comes back (specification 12).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct TwoPhaseSet<T: Ord> {
    /// Every element that was ever added.
    pub added: BTreeSet<T>,
    /// Every element that was ever removed.
    pub removed: BTreeSet<T>,
}

impl<T: Ord> Default for TwoPhaseSet<T> {
    fn default() -> Self {
        Self { added: BTreeSet::new(), removed: BTreeSet::new() }
    }
}

impl<T: Ord + Clone> TwoPhaseSet<T> {
    /// Returns the elements that were added and not removed.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.added.difference(&self.removed)
    }
}

impl<T: Ord + Clone> Join for TwoPhaseSet<T> {
    fn join(&mut self, other: &Self) {
        self.added.join(&other.added);
        self.removed.join(&other.removed);
    }
}

/// A last-writer-wins register (specification 8). Writes are ordered by the writer's clock, then by node id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct LwwRegister<T> {
    /// The write's timestamp by the writer's clock, in microseconds, and the writer.
    pub at: (u64, NodeId),
    /// The value; `None` before the first write.
    pub value: Option<T>,
}

impl<T> Default for LwwRegister<T> {
    fn default() -> Self {
        Self { at: (0, NodeId(0)), value: None }
    }
}

impl<T: Copy> Join for LwwRegister<T> {
    fn join(&mut self, other: &Self) {
        if other.value.is_some() && (self.value.is_none() || other.at > self.at) {
            *self = *other;
        }
    }
}

impl<K: Ord + Copy, T: Copy> Join for BTreeMap<K, LwwRegister<T>> {
    fn join(&mut self, other: &Self) {
        other.iter().for_each(|(key, register)| self.entry(*key).or_default().join(register));
    }
}

/// A multi-value register (specification 10): it keeps all concurrent writes for the application to resolve.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct MvRegister<T>(Vec<(VectorClock, T)>);

impl<T> Default for MvRegister<T> {
    fn default() -> Self {
        Self(vec![])
    }
}

impl<T: Copy + Ord> MvRegister<T> {
    /// Returns the values with their version vectors.
    pub fn versions(&self) -> &[(VectorClock, T)] {
        &self.0
    }

    /// Writes a value that replaces all known ones.
    pub fn write(&mut self, value: T, node: NodeId) {
        let mut clock = VectorClock::default();
        self.0.iter().for_each(|(known, _)| clock.merge(known));
        clock.tick(node);
        self.0 = vec![(clock, value)];
    }

    /// Returns the register after a write. The result holds only the new value, so it is also the write's delta.
    #[must_use]
    pub fn written(&self, value: T, node: NodeId) -> Self {
        let mut written = self.clone();
        written.write(value, node);
        written
    }

    /// Returns the values. There are several after concurrent writes.
    pub fn values(&self) -> impl Iterator<Item = T> + '_ {
        self.0.iter().map(|(_, value)| *value)
    }
}

impl<T: Copy + Ord> Join for MvRegister<T> {
    fn join(&mut self, other: &Self) {
        for new in &other.0 {
            if !self
                .0
                .iter()
                .any(|(known, _)| matches!(new.0.compare(known), Relation::Before | Relation::Equal))
            {
                self.0.retain(|(known, _)| known.compare(&new.0) != Relation::Before);
                self.0.push(new.clone());
            }
        }
        // Sort, so that replicas are equal regardless of the order of joins.
        self.0.sort_by_cached_key(|(clock, value)| (*value, clock.iter().collect::<Vec<_>>()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    fn joined<T: Join + Clone>(a: &T, b: &T) -> T {
        let mut both = a.clone();
        both.join(b);
        both
    }

    /// Asserts the join laws for three states.
    fn assert_join_laws<T: Join + Clone + PartialEq + std::fmt::Debug>([a, b, c]: [&T; 3]) {
        assert_eq!(joined(a, a), *a);
        assert_eq!(joined(a, b), joined(b, a));
        assert_eq!(joined(&joined(a, b), c), joined(a, &joined(b, c)));
        assert_eq!(joined(&joined(a, b), a), joined(a, b));
    }

    #[test]
    fn counters_count_each_update_once() {
        let (mut a, mut b) = (PnCounter::default(), PnCounter::default());
        a.up.up(A);
        a.up.up(A);
        b.down.up(B);
        assert_join_laws([&a, &b, &joined(&a, &b)]);
        assert_eq!(joined(&joined(&a, &b), &b).value(), 1);
        let mut twice = a.up.clone();
        twice.add(&a.up);
        assert_eq!(twice.value(), 4, "why joining must not add");
    }

    #[test]
    fn an_add_wins_over_a_concurrent_remove() {
        let mut a = OrSet::default();
        a.add('x', (1, A));
        let mut b = a.clone();
        a.remove('x');
        b.add('x', (1, B));
        assert_join_laws([&a, &b, &OrSet::default()]);
        assert_eq!(joined(&a, &b).elements(), BTreeSet::from(['x']));
        let mut two = TwoPhaseSet { added: BTreeSet::from(['x']), removed: BTreeSet::from(['x']) };
        two.added.insert('x');
        assert_eq!(two.iter().count(), 0, "what was removed once never comes back");
    }

    /// The set as specified, with a tombstone for every removed tag.
    #[derive(Default, Clone)]
    struct Plain(BTreeSet<(u32, Tag)>, BTreeSet<(u32, Tag)>);

    #[test]
    fn the_optimized_set_matches_one_with_tombstones() {
        let mut random = crate::base::random::Stream::new(7, 0);
        let mut sets = vec![(OrSet::default(), Plain::default()); 3];
        let mut counts = [0; 3];
        for _ in 0..3_000 {
            let (at, other, element) = (random.below(3) as usize, random.below(3) as usize, random.below(4));
            let heard = sets[other].clone();
            let (small, plain) = &mut sets[at];
            match random.below(3) {
                0 => {
                    counts[at] += 1;
                    let tag = (counts[at], NodeId(at as u16));
                    small.add(element, tag);
                    plain.0.insert((element, tag));
                }
                1 => {
                    small.remove(element);
                    let known: Vec<_> = plain.0.iter().filter(|own| own.0 == element).copied().collect();
                    plain.1.extend(known);
                }
                _ => {
                    small.join(&heard.0);
                    plain.0.join(&heard.1.0);
                    plain.1.join(&heard.1.1);
                }
            }
            let held: BTreeSet<u32> = plain.0.difference(&plain.1).map(|own| own.0).collect();
            assert_eq!(small.elements(), held);
        }
        assert!(counts[0] > 100 && sets[0].0.parts() < 50);
    }

    #[test]
    fn registers_keep_the_last_write_or_all_concurrent_writes() {
        let last = |time, node, value| LwwRegister { at: (time, node), value: Some(value) };
        let (a, b) = (last(5, A, 'a'), last(5, B, 'b'));
        assert_join_laws([&a, &b, &last(4, B, 'c')]);
        assert_eq!(joined(&a, &b).value, Some('b'), "the name decides");
        let (mut a, mut b) = (MvRegister::default(), MvRegister::default());
        a.write('a', A);
        b.write('b', B);
        assert_join_laws([&a, &b, &MvRegister::default()]);
        let mut both = joined(&a, &b);
        assert_eq!(both.values().collect::<String>(), "ab");
        both.write('c', A);
        assert_eq!(joined(&both, &b).values().collect::<String>(), "c");
    }

    #[test]
    fn concurrent_insertions_are_not_interleaved() {
        let write = |text: &mut Text<char>, from: usize, word: &str, node| {
            word.chars().enumerate().for_each(|(at, letter)| text.take(text.piece(from + at, letter, node)));
        };
        let mut a = Text::default();
        write(&mut a, 0, "one ", A);
        let mut b = a.clone();
        write(&mut a, 4, "two", A);
        write(&mut b, 4, "six", B);
        b.take(b.erased(0).unwrap());
        assert_eq!(b.erased(9), None);
        assert_join_laws([&a, &b, &Text::default()]);
        assert_eq!(joined(&a, &b).values().collect::<String>(), "ne sixtwo");
    }
}
