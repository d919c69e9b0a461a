//! Configurations of the breadth-first search, and a set that keeps only those that no other dominates.

use super::plan::Slots;
use super::witness::Trail;
use crate::history::linearizability::machine::Numbers;
use std::rc::Rc;

/// How a pass limits its frontier. *Variants* are configurations that differ only in the timed-out operations they used.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Bound {
    /// Keeps the cheapest variants, and `width` configurations in all, none of which costs over `slack` more than the
    /// cheapest. Every order that it finds is real.
    Drop { variants: usize, width: usize, slack: u32 },
    /// Merges further variants into one that has used only what all of them used. It never misses an order.
    Merge { variants: usize },
    /// Lets a timed-out operation take effect any number of times. It never misses an order.
    Reuse,
}

/// The operations of unknown outcome that an order has placed: pairs of a kind and a count, sorted by kind.
#[derive(Debug, Clone, Default)]
pub(super) struct Used(Rc<[(u32, u32)]>);

impl Used {
    pub(super) fn counts(&self) -> &[(u32, u32)] {
        &self.0
    }

    pub(super) fn count(&self, kind: u32) -> u32 {
        self.0.binary_search_by_key(&kind, |(own, _)| *own).map_or(0, |at| self.0[at].1)
    }

    /// Returns these counts with that of `kind` replaced.
    pub(super) fn with(&self, kind: u32, count: u32) -> Self {
        let before = &self.0[..self.0.partition_point(|(own, _)| *own < kind)];
        let after = &self.0[self.0.partition_point(|(own, _)| *own <= kind)..];
        let own = (count > 0).then_some((kind, count));
        Self(before.iter().copied().chain(own).chain(after.iter().copied()).collect())
    }

    fn is_within(&self, other: &Self) -> bool {
        let mut others = other.0.iter();
        Rc::ptr_eq(&self.0, &other.0)
            || self.0.iter().all(|(kind, count)| {
                others.find(|(own, _)| own >= kind).is_some_and(|(own, more)| own == kind && more >= count)
            })
    }

    fn common(&self, other: &Self) -> Self {
        let least = self.0.iter().map(|(kind, count)| (*kind, other.count(*kind).min(*count)));
        Self(least.filter(|(_, count)| *count > 0).collect())
    }
}

/// The effect of an order of the operations so far on the rest of the history.
#[derive(Clone, Default)]
pub(super) struct Configuration {
    pub(super) state: u32,
    /// The pending operations that still have to be placed.
    pub(super) must: Slots,
    /// The pending writes and compare-and-swaps that can still be placed. A write that is here but not in `must` was
    /// pending while another write was placed, so it can also count as overwritten, unobserved, by that one.
    pub(super) may: Slots,
    /// Whether nothing has observed the last operation placed. Then only a compare-and-swap may follow.
    pub(super) is_unobserved: bool,
    pub(super) used: Used,
    /// A weight of `used`. It decides only which configurations [`Bound::Drop`] keeps.
    pub(super) cost: u32,
    pub(super) trail: Trail,
}

impl Configuration {
    /// Returns whether every continuation of `other`, which is in the same state, is one of `self` too.
    fn dominates(&self, other: &Self) -> bool {
        self.must & !other.must == 0
            && other.may & !self.may == 0
            && (other.is_unobserved || !self.is_unobserved)
            && self.used.is_within(&other.used)
    }

    fn is_variant_of(&self, other: &Self) -> bool {
        (self.must, self.may, self.is_unobserved) == (other.must, other.may, other.is_unobserved)
    }
}

/// Configurations in the order of their insertion.
#[derive(Default)]
pub(super) struct Configurations {
    /// `None` where one was removed.
    entries: Vec<Option<Configuration>>,
    /// Indices in `entries` of the configurations that are comparable: same state, same pending compare-and-swaps.
    groups: Vec<Vec<usize>>,
    group_numbers: Numbers<(u32, Slots)>,
    /// Whether the bound has dropped or merged any, since the pass began.
    pub(super) is_inexact: bool,
}

impl Configurations {
    /// Returns the number of insertions, including configurations that were removed again.
    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn get(&self, at: usize) -> Option<&Configuration> {
        self.entries[at].as_ref()
    }

    /// Removes and returns all configurations.
    pub(super) fn drain(&mut self) -> impl Iterator<Item = Configuration> {
        self.groups[..self.group_numbers.len()].iter_mut().for_each(Vec::clear);
        self.group_numbers.clear();
        self.entries.drain(..).flatten()
    }

    /// Adds a configuration unless another dominates it, and removes those that it dominates. `swaps` holds the pending
    /// compare-and-swaps. Returns the steps taken.
    pub(super) fn insert(&mut self, mut new: Configuration, swaps: Slots, bound: Bound) -> u64 {
        let next = self.group_numbers.len() as u32;
        let number = *self.group_numbers.entry((new.state, new.may & swaps)).or_insert(next) as usize;
        if number == self.groups.len() {
            self.groups.push(vec![]);
        }
        let (group, entries) = (&mut self.groups[number], &mut self.entries);
        let steps = 1 + group.len() as u64 / 16;
        if group.iter().filter_map(|at| entries[*at].as_ref()).any(|old| old.dominates(&new)) {
            return steps;
        }
        let (mut count, mut costliest) = (0, (0, 0));
        group.retain(|at| {
            entries[*at].take_if(|old| new.dominates(old));
            let Some(old) = &entries[*at] else { return false };
            if old.is_variant_of(&new) {
                (count, costliest) = (count + 1, costliest.max((old.cost, *at)));
            }
            true
        });
        match bound {
            Bound::Drop { variants, .. } if count >= variants => {
                self.is_inexact = true;
                if costliest.0 <= new.cost {
                    return steps;
                }
                entries[costliest.1] = None;
            }
            Bound::Merge { variants } if count >= variants => {
                self.is_inexact = true;
                if let Some(old) = entries[costliest.1].take() {
                    new.used = new.used.common(&old.used);
                }
            }
            _ => {}
        }
        group.push(entries.len());
        entries.push(Some(new));
        steps
    }
}
