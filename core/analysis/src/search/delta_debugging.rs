//! Delta debugging (Zeller and Hildebrandt 2002): finds the items of a list that a failure does not need.
//!
//! The caller owns the list and tests each removal. So the same algorithm shortens the simulator's runs and the cases of modules.

use std::ops::Range;

/// Proposes to remove halves of a list, then quarters and so on, and then single items until no item can be removed.
#[derive(Debug, Clone, Copy)]
pub struct DeltaDebugging {
    /// Current length of the list.
    len: usize,
    /// Number of consecutive items in each proposal of this pass over the list.
    width: usize,
    /// Index of the first item of the current proposal.
    start: usize,
    /// Whether a proposal of this pass was accepted.
    has_removed: bool,
}

impl DeltaDebugging {
    /// Starts with the halves of a list of `len` items.
    pub const fn new(len: usize) -> Self {
        Self { len, width: len.div_ceil(2), start: 0, has_removed: false }
    }

    /// Starts with single items, for a list that has been shortened before.
    pub(super) const fn of_single_items(len: usize) -> Self {
        Self { width: 1, ..Self::new(len) }
    }

    /// Returns the indices of the items to try to remove next, or `None` if the list is minimal.
    pub fn proposal(&self) -> Option<Range<usize>> {
        (self.start < self.len).then(|| self.start..self.len.min(self.start + self.width))
    }

    /// Moves on to the next proposal. `new_len` is the list's length after the current proposal was accepted, or `None` if the
    /// failure needs the proposed items.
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
