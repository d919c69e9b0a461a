//! A buffer of deltas, each of which is resent until it is acknowledged: Almeida, Shoker and Baquero, *Delta state replicated data
//! types* (2018), algorithm 2.

use super::vector_clock::VectorClock;
use crate::base::id::NodeId;

/// Deltas numbered from 1, and the number up to which each node has acknowledged them.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Outbox<T> {
    last: u32,
    /// The most recent deltas.
    kept: Vec<T>,
    confirmed: VectorClock,
}

impl<T> Default for Outbox<T> {
    fn default() -> Self {
        Self { last: 0, kept: vec![], confirmed: VectorClock::default() }
    }
}

impl<T> Outbox<T> {
    /// Appends a delta, and keeps only the last `kept_max`.
    pub fn note(&mut self, part: T, kept_max: usize) {
        self.last += 1;
        self.kept.push(part);
        self.kept.drain(..self.kept.len().saturating_sub(kept_max));
    }

    /// Returns the number of the last delta.
    pub fn last(&self) -> u32 {
        self.last
    }

    /// Returns the deltas that a node has not acknowledged, or `None` if some were dropped and it needs the whole state.
    pub fn lacked_by(&self, node: NodeId) -> Option<&[T]> {
        let lacked = self.last.saturating_sub(self.confirmed.get(node)) as usize;
        Some(&self.kept[self.kept.len().checked_sub(lacked)?..])
    }

    /// Records that a node has all deltas up to `number`. A node that has lost data reports 0.
    pub fn confirm(&mut self, node: NodeId, number: u32) {
        self.confirmed.set(node, number);
    }

    /// Records a change that has no delta, so that every node needs the whole state.
    pub fn forget(&mut self) {
        self.last += 1;
        self.kept.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delta_is_resent_until_acknowledged_or_replaced_by_the_whole_state() {
        let (one, other) = (NodeId(1), NodeId(2));
        let mut outbox = Outbox::default();
        assert_eq!(outbox.lacked_by(one), Some(&[][..]));
        ['a', 'b', 'c'].into_iter().for_each(|part| outbox.note(part, 3));
        outbox.confirm(one, 2);
        assert_eq!(
            [one, other].map(|node| outbox.lacked_by(node)),
            [Some(&['c'][..]), Some(&['a', 'b', 'c'])]
        );
        outbox.note('d', 3);
        assert_eq!([one, other].map(|node| outbox.lacked_by(node)), [Some(&['c', 'd'][..]), None]);
        outbox.forget();
        assert_eq!((outbox.lacked_by(one), outbox.last()), (None, 5));
        outbox.confirm(one, 5);
        assert_eq!(outbox.lacked_by(one), Some(&[][..]));
        outbox.confirm(one, 0);
        assert_eq!(outbox.lacked_by(one), None, "it lost its disk");
    }
}
