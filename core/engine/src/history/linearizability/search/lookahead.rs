//! Lookahead that detects dead ends early.

use super::{HEAD, Kind, Search};
use crate::history::linearizability::item::{Item, NEVER, Turn};

/// Maximum number of events scanned for the next read to return.
const LOOKAHEAD_EVENTS_MAX: usize = 256;

impl Search {
    /// Returns the return event of the next read if that read can no longer match: only growing operations can precede it, and
    /// the object already holds something that it lacks.
    pub(super) fn unsatisfiable_read(&self, state: u32) -> Option<u32> {
        let mut event = self.next[HEAD as usize];
        let tail = self.owner.len() as u32 - 1;
        for _ in 0..LOOKAHEAD_EVENTS_MAX {
            let (operation, is_return) = self.owner[event as usize];
            if event == tail || !self.grows[operation as usize] {
                return None;
            }
            if is_return && self.is_pure[operation as usize] {
                let item = self.known[operation as usize];
                let may_come = |kind: &&Kind| {
                    let next = kind.operations.get(kind.placed as usize);
                    next.is_some_and(|(invoked, _)| Some(*invoked) < item.returned)
                };
                let is_unsatisfiable = !self.memo.may_grow_to(state, item.call)
                    && self.kinds.iter().filter(may_come).all(|kind| self.memo.grows(kind.call));
                return is_unsatisfiable.then_some(event);
            }
            event = self.next[event as usize];
        }
        None
    }
}

/// Checks whether an unplaced enqueue must precede the one with this `turn`, and if so returns the event index of the dequeue's
/// return that proves it. Enqueues invoked after this one's return, the list event `end`, come later anyway.
pub(super) fn out_of_turn(
    turn: Turn,
    end: u32,
    known: &[Item],
    owner: &[(u32, bool)],
    next: &[u32],
) -> Option<u32> {
    let mut event = next[HEAD as usize];
    while event != end {
        let (operation, is_return) = owner[event as usize];
        let other = known[operation as usize].turn.filter(|other| !is_return && other.to < turn.from);
        if let Some(other) = other {
            return Some(if turn.to == NEVER { other.to } else { turn.to });
        }
        event = next[event as usize];
    }
    None
}
