//! A 4-ary heap. A pop follows a path half as long as in a binary heap, and four siblings are the size of a cache line.

use super::Entry;

/// A min-heap of entries.
#[derive(Debug, Clone, Default)]
pub(super) struct Heap(Vec<Entry>);

const CHILDREN: usize = 4;

impl Heap {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn first(&self) -> Option<Entry> {
        self.0.first().copied()
    }

    #[inline]
    pub(super) fn push(&mut self, entry: Entry) {
        self.0.push(entry);
        self.sift_up(self.0.len() - 1);
    }

    pub(super) fn pop(&mut self) -> Option<Entry> {
        let last = self.0.pop()?;
        let Some(first) = self.0.first_mut() else { return Some(last) };
        let popped = std::mem::replace(first, last);
        self.sift_down(0);
        Some(popped)
    }

    /// Replaces the first entry with a later one.
    pub(super) fn replace_first(&mut self, entry: Entry) {
        self.0[0] = entry;
        self.sift_down(0);
    }

    /// Returns the entries in no particular order.
    pub(super) fn iter(&self) -> impl Iterator<Item = Entry> {
        self.0.iter().copied()
    }

    fn sift_up(&mut self, mut at: usize) {
        let entry = self.0[at];
        while at > 0 {
            let parent = (at - 1) / CHILDREN;
            if self.0[parent] <= entry {
                break;
            }
            self.0[at] = self.0[parent];
            at = parent;
        }
        self.0[at] = entry;
    }

    fn sift_down(&mut self, mut at: usize) {
        let heap = self.0.as_mut_slice();
        let entry = heap[at];
        loop {
            let first = at * CHILDREN + 1;
            let child = first
                + match heap.get(first..) {
                    // Compares two pairs, then their winners, without a branch to mispredict.
                    Some(all @ [a, b, c, d, ..]) => {
                        let (left, right) = (usize::from(b < a), 2 + usize::from(d < c));
                        [left, right][usize::from(all[right] < all[left])]
                    }
                    Some(few @ [_, ..]) => (0..few.len()).min_by_key(|at| few[*at]).unwrap_or(0),
                    _ => break,
                };
            if entry <= heap[child] {
                break;
            }
            heap[at] = heap[child];
            at = child;
        }
        heap[at] = entry;
    }
}

impl Extend<Entry> for Heap {
    fn extend<I: IntoIterator<Item = Entry>>(&mut self, entries: I) {
        entries.into_iter().for_each(|entry| self.push(entry));
    }
}
