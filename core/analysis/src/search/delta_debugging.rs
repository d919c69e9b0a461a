//! Delta debugging (Zeller and Hildebrandt 2002): finds the items of a list that a failure does not need.
//!
//! The caller owns the list and tests each removal. So the same algorithm shortens the simulator's runs and the cases of modules.

use std::ops::Range;

/// Minimises a list by delta debugging: proposes removing halves, then quarters and so on, down to single items, until none can be removed.
#[derive(Debug, Clone, Copy)]
pub struct DeltaDebugging {
    /// Current length of the list.
    len: usize,
    /// Number of consecutive items to try removing at once in the current pass over the list.
    width: usize,
    /// Index of the first item currently proposed for removal.
    start: usize,
    /// Whether any items have been removed in the current pass over the list.
    has_removed: bool,
}

impl DeltaDebugging {
    /// Starts minimising a list of `len` items. The first pass tries removing each half.
    pub const fn new(len: usize) -> Self {
        Self { len, width: len.div_ceil(2), start: 0, has_removed: false }
    }

    /// Like `new`, but only tries removing single items. Intended for a list that has already been minimised once.
    pub(super) const fn of_single_items(len: usize) -> Self {
        Self { width: 1, ..Self::new(len) }
    }

    /// Returns the indices of the items to try to remove next, or `None` if the list is minimal.
    pub fn proposal(&self) -> Option<Range<usize>> {
        (self.start < self.len).then(|| self.start..self.len.min(self.start + self.width))
    }

    /// Records the result of the proposed removal and moves to the next one.
    /// `new_len` is the list's new length if the items were removed, or `None` if they are needed to reproduce the failure.
    pub const fn advance(&mut self, new_len: Option<usize>) {
        if let Some(len) = new_len {
            self.len = len;
            self.has_removed = true;
        } else {
            self.start += self.width;
        }
        if self.start >= self.len && self.width > 1 {
            *self = Self { width: self.width / 2, ..Self::new(self.len) };
        } else if self.start >= self.len && self.has_removed {
            // A removal can make an earlier item unnecessary, so the pass over single items is repeated.
            *self = Self::of_single_items(self.len);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_item_that_only_a_later_item_needs_is_removed_too() {
        let fails = |items: &[u8]| items.contains(&1) && (items.contains(&0) || !items.contains(&2));
        let mut items = vec![0, 1, 2];
        let mut search = DeltaDebugging::of_single_items(items.len());
        let mut tried = vec![];
        while let Some(range) = search.proposal().filter(|_| tried.len() < 10) {
            let mut rest = items.clone();
            tried.extend(rest.drain(range));
            search.advance(fails(&rest).then_some(rest.len()));
            if fails(&rest) {
                items = rest;
            }
        }
        assert_eq!((items, tried), (vec![1], vec![0, 1, 2, 0, 1, 1]));
    }
}
