//! Reconstructs the order that led to a configuration. The search records only its choices; the rest follows from them.

use super::plan::{Effect, INITIAL, Known, Plan};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A write or compare-and-swap that the search chose to place.
#[derive(Debug, Clone, Copy)]
pub(super) enum Move {
    /// One that returned, by its index in the history.
    Known(u32),
    /// The next one of this kind of unknown outcome.
    Unknown(u32),
}

/// The moves of an order, as a persistent list that shares its prefix with other trails.
#[derive(Clone, Default)]
pub(super) struct Trail(Option<Rc<Link>>);

struct Link {
    /// The event index of the return before which the move was made.
    at: u32,
    last: Move,
    before: Trail,
}

impl Trail {
    /// Returns this trail with one more move, made just before the return at `at`.
    pub(super) fn then(self, at: u32, last: Move) -> Self {
        Self(Some(Rc::new(Link { at, last, before: self })))
    }
}

impl Drop for Trail {
    /// Frees the links in a loop: recursion would overflow the stack on a long history.
    fn drop(&mut self) {
        while let Some(mut link) = self.0.take().and_then(Rc::into_inner) {
            self.0 = link.before.0.take();
        }
    }
}

/// Returns the order of a trail that passes the first `returns` returns, and the register's value after it.
pub(super) fn order(plan: &Plan, trail: &Trail, returns: usize) -> (Vec<u32>, String) {
    let links = std::iter::successors(trail.0.as_deref(), |link| link.before.0.as_deref());
    let mut moves: Vec<&Link> = links.collect();
    let mut replay = Replay { state: INITIAL, next: vec![0; plan.kinds.len()], ..Replay::default() };
    for own in &plan.returns[..returns] {
        replay.pending.extend(&plan.known[own.invoked.clone()]);
        replay.place_reads();
        while let Some(link) = moves.pop_if(|link| link.at == own.at) {
            replay.place(plan, link.last);
            replay.place_reads();
        }
        // A write that returns without having been placed was overwritten unseen.
        if let Some(unseen) = replay.take(plan.known[own.known].operation) {
            replay.order.insert(replay.last_write, unseen.operation);
        }
    }
    (replay.order, plan.values[replay.state as usize].to_string())
}

#[derive(Default)]
struct Replay {
    state: u32,
    order: Vec<u32>,
    /// The operations that are invoked and not placed.
    pending: Vec<Known>,
    /// Index in `order` of the last write.
    last_write: usize,
    /// For each kind: the first of its operations that may be unused.
    next: Vec<usize>,
    /// The operations of unknown outcome in `order`. A write belongs to two kinds: its own, and later the spare one.
    used: BTreeSet<u32>,
}

impl Replay {
    fn take(&mut self, operation: u32) -> Option<Known> {
        let at = self.pending.iter().position(|known| known.operation == operation)?;
        Some(self.pending.remove(at))
    }

    fn place_reads(&mut self) {
        let reads = self.pending.extract_if(.., |known| known.effect.is_satisfied_by(self.state));
        self.order.extend(reads.map(|known| known.operation));
    }

    fn place(&mut self, plan: &Plan, chosen: Move) {
        let (operation, value, is_write) = match chosen {
            Move::Known(operation) => match self.take(operation).map(|known| known.effect) {
                Some(Effect::Write(new)) => (operation, new, true),
                Some(Effect::Cas(_, new)) => (operation, new, false),
                _ => unreachable!("only a pending write or compare-and-swap is a move"),
            },
            Move::Unknown(number) => {
                let (kind, next) = (&plan.kinds[number as usize], &mut self.next[number as usize]);
                while !self.used.insert(kind.operations[*next].1) {
                    *next += 1;
                }
                let (_, operation, value) = kind.operations[*next];
                (operation, value, kind.from.is_none())
            }
        };
        if is_write {
            self.last_write = self.order.len();
        }
        self.order.push(operation);
        self.state = value;
    }
}
