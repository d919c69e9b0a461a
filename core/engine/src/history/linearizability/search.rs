//! The depth-first search for an order of one object's operations.
//!
//! Wing and Gong's algorithm places one operation at a time, choosing one that no other must precede: one that was invoked
//! before any unplaced operation returned. If the model rejects its result there, the search tries another; when none is left,
//! it backtracks (Wing & Gong 1993, §4). Lowe's improvement is to remember each *configuration*, the set of placed operations
//! with the object's state, and never to expand one twice (Lowe 2017, §3).
//!
//! Five optimisations make it faster without changing any verdict:
//!
//! * A read that matches the current state is placed at once. Any valid order stays valid if the read moves here, because it
//!   changes nothing and nothing has to precede it. So the search never branches on reads.
//! * Identical operations of unknown outcome (a *kind*) are placed in the order of their invocations: swapping them turns any
//!   valid order into such a one. So a configuration needs only a count for each kind.
//! * An operation of unknown outcome is not placed where it would change nothing: it never has to be placed.
//! * If only growing operations can precede the next read to return, the object must not yet hold anything that the read lacks.
//! * Values dequeued earlier were enqueued earlier. Where the history shows the order of two dequeues, their concurrent
//!   enqueues are tried in that order only.

mod lookahead;

use super::item::Item;
use super::machine::{INITIAL, Memo};
use super::seen::Seen;
use lookahead::out_of_turn;
use std::collections::BTreeMap;

/// Maximum size of the configurations and states that a search stores before it gives up, in bytes.
pub const CONFIGURATION_BYTES_MAX: usize = 512 << 20;

/// The result of a search.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Found {
    /// The search is unfinished.
    Nothing,
    /// All operations are placed.
    Order,
    /// There is no order.
    NoOrder,
    /// The search reached its memory limit.
    TooMany,
}

/// An operation in the order.
#[derive(Debug, Clone, Copy)]
enum Placed {
    /// An operation that returned, by its index in `Search::known`.
    Known(u32),
    /// The next operation of unknown outcome of the kind with this index.
    Unknown(u32),
}

/// A configuration on the search stack, and the next candidates to try from it.
struct Frame {
    state: u32,
    /// The length of the path to restore when backtracking from this configuration.
    before: u32,
    /// The first return in the list: only what was invoked before it may be placed.
    barrier: u32,
    /// The next event of the list to try; the barrier when all were tried.
    cursor: u32,
    /// The next kind of unknown outcome to try.
    kind: u32,
}

/// Identical operations of unknown outcome.
struct Kind {
    call: u32,
    /// For each operation: the event index of its invocation, and its index in the history. Sorted.
    operations: Vec<(u32, u32)>,
    placed: u32,
}

/// The furthest point that a search has reached.
#[derive(Debug, Clone, Default)]
pub(super) struct Furthest {
    /// The event index of the return at which it got stuck.
    pub(super) returned: u32,
    /// Operations placed before it.
    pub(super) order: Vec<u32>,
    pub(super) state: String,
}

/// The sentinel before the first event of the list. Another sentinel, which counts as a return, follows the last.
const HEAD: u32 = 0;

/// The search for one object's order.
pub(super) struct Search {
    memo: Memo,
    /// Operations that returned, in the order of their invocations.
    known: Vec<Item>,
    is_pure: Vec<bool>,
    grows: Vec<bool>,
    kinds: Vec<Kind>,
    /// For each event, numbered from 1: its operation, and whether it is the return. `next` and `previous` link the events of
    /// unplaced operations into a list, and `event_of` holds each operation's invocation and return.
    owner: Vec<(u32, bool)>,
    next: Vec<u32>,
    previous: Vec<u32>,
    event_of: Vec<(u32, u32)>,
    /// For each operation, how many were invoked before it returned.
    horizon: Vec<u32>,
    bits: Vec<u64>,
    left: u32,
    path: Vec<Placed>,
    frames: Vec<Frame>,
    seen: Seen,
    words: Vec<u64>,
    found: Found,
    /// The state after the whole order.
    end_state: u32,
    furthest: Option<Furthest>,
    /// The latest return that caused a dead end.
    last_reason: u32,
    steps: u64,
}

impl Search {
    /// Creates a search over `items`, which must be in the order of their invocations.
    pub(super) fn new(memo: Memo, items: &[Item]) -> Self {
        let known: Vec<Item> = items.iter().filter(|item| item.returned.is_some()).copied().collect();
        let mut kinds: BTreeMap<u32, Vec<(u32, u32)>> = BTreeMap::new();
        let unknown = items.iter().filter(|item| item.returned.is_none() && !memo.is_pure(item.call));
        for item in unknown {
            kinds.entry(item.call).or_default().push((item.invoked, item.operation));
        }
        let kind = |(call, operations)| Kind { call, operations, placed: 0 };
        let mut events: Vec<(u32, u32, bool)> = vec![];
        for (at, item) in known.iter().enumerate() {
            events.push((item.invoked, at as u32, false));
            events.extend(item.returned.map(|place| (place, at as u32, true)));
        }
        events.sort_unstable();
        let n = events.len() as u32;
        let mut search = Self {
            is_pure: known.iter().map(|item| memo.is_pure(item.call)).collect(),
            grows: known.iter().map(|item| memo.grows(item.call)).collect(),
            memo,
            kinds: kinds.into_iter().map(kind).collect(),
            owner: vec![(0, true); n as usize + 2],
            next: (1..=n + 2).collect(),
            previous: (0..n + 2).map(|at| at.saturating_sub(1)).collect(),
            event_of: vec![(0, 0); known.len()],
            horizon: vec![0; known.len()],
            bits: vec![0; known.len().div_ceil(64)],
            left: known.len() as u32,
            known,
            path: vec![],
            frames: vec![],
            seen: Seen::default(),
            words: vec![],
            found: Found::Nothing,
            end_state: INITIAL,
            furthest: None,
            last_reason: 0,
            steps: 0,
        };
        let mut invoked = 0;
        for (at, (_, operation, is_return)) in events.into_iter().enumerate() {
            let event = at as u32 + 1;
            search.owner[event as usize] = (operation, is_return);
            let events = &mut search.event_of[operation as usize];
            if is_return {
                events.1 = event;
                search.horizon[operation as usize] = invoked;
            } else {
                events.0 = event;
                invoked += 1;
            }
        }
        search.enter(INITIAL, 0);
        search
    }

    /// Returns the memoised machine, for reuse by another search.
    pub(super) fn into_memo(self) -> Memo {
        self.memo
    }

    /// Returns the number of kinds of operations of unknown outcome.
    pub(super) fn kinds(&self) -> u64 {
        self.kinds.len() as u64
    }

    /// Returns the number of steps taken.
    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the state after the whole order, formatted for display.
    pub(super) fn end_state(&self) -> String {
        self.memo.show(self.end_state)
    }

    /// Returns the latest return that caused a dead end. If there is no order, the prefix that ends there has none either.
    pub(super) fn last_reason(&self) -> u32 {
        self.last_reason
    }

    /// Runs for at most `steps` more steps.
    pub(super) fn run(&mut self, steps: u64) -> Found {
        let last = self.steps.saturating_add(steps);
        while self.found == Found::Nothing && self.steps < last {
            self.steps += 1;
            self.advance();
        }
        self.found
    }

    /// Returns the placed operations in order, as indices in the history.
    pub(super) fn order(&self) -> Vec<u32> {
        let mut next = vec![0; self.kinds.len()];
        let operation = |placed: &Placed| match *placed {
            Placed::Known(at) => self.known[at as usize].operation,
            Placed::Unknown(kind) => {
                let kind = kind as usize;
                next[kind] += 1;
                self.kinds[kind].operations[next[kind] - 1].1
            }
        };
        self.path.iter().map(operation).collect()
    }

    pub(super) fn furthest(&self) -> Option<&Furthest> {
        self.furthest.as_ref()
    }

    /// Places one more operation, or backtracks.
    fn advance(&mut self) {
        let before = self.path.len();
        let Some((placed, state)) = self.candidate() else { return self.backtrack() };
        match placed {
            Placed::Known(at) => self.lift(at),
            Placed::Unknown(kind) => self.kinds[kind as usize].placed += 1,
        }
        self.path.push(placed);
        self.enter(state, before);
    }

    /// Returns the next operation that can be placed here, and the state after it.
    fn candidate(&mut self) -> Option<(Placed, u32)> {
        let frame = self.frames.last_mut()?;
        while frame.cursor != frame.barrier {
            let (operation, _) = self.owner[frame.cursor as usize];
            frame.cursor = self.next[frame.cursor as usize];
            if let Some(turn) = self.known[operation as usize].turn
                && let end = self.event_of[operation as usize].1
                && let Some(reason) = out_of_turn(turn, end, &self.known, &self.owner, &self.next)
            {
                self.last_reason = self.last_reason.max(reason);
                continue;
            }
            // `enter` has already placed every read that fits here.
            if !self.is_pure[operation as usize] {
                let after = self.memo.step(frame.state, self.known[operation as usize].call);
                if let Some(after) = after {
                    return Some((Placed::Known(operation), after));
                }
            }
        }
        let barrier = self.known[self.owner[frame.barrier as usize].0 as usize].returned;
        while let Some(kind) = self.kinds.get(frame.kind as usize) {
            frame.kind += 1;
            let next = kind.operations.get(kind.placed as usize);
            if next.is_some_and(|(invoked, _)| Some(*invoked) < barrier) {
                let after = self.memo.step(frame.state, kind.call).filter(|after| *after != frame.state);
                if let Some(after) = after {
                    return Some((Placed::Unknown(frame.kind - 1), after));
                }
            }
        }
        None
    }

    /// Enters a configuration: places the reads that match it, then pushes it unless it is a dead end or was visited before.
    fn enter(&mut self, state: u32, before: usize) {
        let mut event = self.next[HEAD as usize];
        loop {
            let (operation, is_return) = self.owner[event as usize];
            if is_return {
                break;
            }
            let at = operation as usize;
            let is_right = self.is_pure[at] && self.memo.step(state, self.known[at].call).is_some();
            if is_right {
                let previous = self.previous[event as usize];
                self.lift(operation);
                self.path.push(Placed::Known(operation));
                event = previous;
            }
            event = self.next[event as usize];
        }
        if self.left == 0 {
            self.found = Found::Order;
            self.end_state = state;
            return;
        }
        if let Some(reason) = self.unsatisfiable_read(state) {
            self.note_furthest(state, event, reason);
            self.truncate_path(before);
            if self.frames.is_empty() {
                self.found = Found::NoOrder;
            }
            return;
        }
        self.encode_placed(event);
        if self.seen.insert(state, &self.words) {
            let (before, cursor) = (before as u32, self.next[HEAD as usize]);
            self.frames.push(Frame { state, before, barrier: event, cursor, kind: 0 });
            if self.seen.bytes() + self.memo.bytes() > CONFIGURATION_BYTES_MAX {
                self.found = Found::TooMany;
            }
        } else {
            self.truncate_path(before);
        }
    }

    /// Encodes the set of placed operations in `words`: the number of leading full words of `bits`, the words from there up to
    /// the barrier (later ones are empty), and the count of each kind.
    fn encode_placed(&mut self, barrier: u32) {
        let first = self.owner[self.next[HEAD as usize] as usize].0 as usize / 64;
        let end = (self.horizon[self.owner[barrier as usize].0 as usize] as usize).div_ceil(64);
        self.words.clear();
        self.words.push(first as u64);
        self.words.extend_from_slice(&self.bits[first..end]);
        for kinds in self.kinds.chunks(2) {
            let word = kinds.iter().fold(0, |word, kind| word << 32 | u64::from(kind.placed));
            self.words.push(word);
        }
    }

    fn backtrack(&mut self) {
        let Some(frame) = self.frames.pop() else { return };
        self.note_furthest(frame.state, frame.barrier, frame.barrier);
        self.truncate_path(frame.before as usize);
        if self.frames.is_empty() {
            self.found = Found::NoOrder;
        }
    }

    /// Records a dead end caused by the return `reason`: the barrier, or a later return found by looking ahead.
    fn note_furthest(&mut self, state: u32, barrier: u32, reason: u32) {
        let owner = |event: u32| self.known[self.owner[event as usize].0 as usize];
        let operation = owner(barrier);
        self.last_reason = self.last_reason.max(owner(reason).returned.unwrap_or_default());
        let here = (operation.returned.unwrap_or_default(), self.path.len());
        if self.furthest.as_ref().is_none_or(|furthest| here > (furthest.returned, furthest.order.len())) {
            self.furthest =
                Some(Furthest { returned: here.0, order: self.order(), state: self.memo.show(state) });
        }
    }

    fn truncate_path(&mut self, len: usize) {
        while self.path.len() > len {
            match self.path.pop() {
                Some(Placed::Known(at)) => self.put_back(at),
                Some(Placed::Unknown(kind)) => self.kinds[kind as usize].placed -= 1,
                None => return,
            }
        }
    }

    /// Unlinks an operation's events from the list.
    fn lift(&mut self, operation: u32) {
        self.bits[operation as usize / 64] |= 1 << (operation % 64);
        self.left -= 1;
        let (invoked, returned) = self.event_of[operation as usize];
        for event in [invoked, returned] {
            let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
            self.next[previous as usize] = next;
            self.previous[next as usize] = previous;
        }
    }

    /// Relinks an operation's events. Calls must undo those of `lift` in reverse order.
    fn put_back(&mut self, operation: u32) {
        self.bits[operation as usize / 64] &= !(1 << (operation % 64));
        self.left += 1;
        let (invoked, returned) = self.event_of[operation as usize];
        for event in [returned, invoked] {
            let (previous, next) = (self.previous[event as usize], self.next[event as usize]);
            self.next[previous as usize] = event;
            self.previous[next as usize] = event;
        }
    }
}
