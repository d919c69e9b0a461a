//! The depth-first check of one object: whether an order exists and, if not, which operation is to blame.
//!
//! The operation to blame is the one whose return ends the shortest prefix of the history that has no order. A search that only
//! backtracks finds it along the way: it is the latest return at which any order got stuck. A search that looks ahead
//! backtracks earlier, so it only narrows the blame to a range of returns. That range is then bisected by searching prefixes of
//! the history, each of which is an easier problem than the whole.

use super::item::Item;
use super::machine::Memo;
use super::objects::Object;
use super::search::{Found, Furthest, Search};

/// Checks one object with depth-first searches.
pub(super) struct DepthFirst {
    items: Vec<Item>,
    /// `None` only while one search is being replaced by the next.
    search: Option<Search>,
    blame: Option<Blame>,
    found: Found,
    steps_before: u64,
}

/// The range of returns that contains the one to blame. The bounds are indices into `by_return`.
struct Blame {
    /// The operations that returned, sorted by return.
    by_return: Vec<Item>,
    /// The first candidate. `order` explains all returns before it, and leaves the object in `state`.
    low: usize,
    order: Vec<u32>,
    state: String,
    /// The last candidate.
    high: usize,
    /// The return that ends the prefix being searched.
    middle: usize,
}

impl DepthFirst {
    pub(super) fn new(object: Object) -> Self {
        let search = Search::new(Memo::new(object.machine), &object.items);
        let items = object.items;
        let mut checker =
            Self { items, search: Some(search), blame: None, found: Found::Nothing, steps_before: 0 };
        // A search may be over before its first step.
        checker.run(0);
        checker
    }

    pub(super) fn found(&self) -> Found {
        self.found
    }

    /// Returns the number of kinds of operations of unknown outcome.
    pub(super) fn kinds(&self) -> u64 {
        self.search.as_ref().map_or(0, Search::kinds)
    }

    /// Returns the number of steps taken.
    pub(super) fn steps(&self) -> u64 {
        self.steps_before + self.search.as_ref().map_or(0, Search::steps)
    }

    /// Returns the order, if one was found.
    pub(super) fn order(&self) -> Vec<u32> {
        self.search.as_ref().map(Search::order).unwrap_or_default()
    }

    /// Returns the operation to blame, the order of those before it, and the state after them.
    pub(super) fn blame(&self) -> Option<(u32, &[u32], &str)> {
        let blame = self.blame.as_ref().filter(|_| self.found == Found::NoOrder)?;
        Some((blame.by_return[blame.low].operation, &blame.order, &blame.state))
    }

    /// Runs for at most `steps` more steps.
    pub(super) fn run(&mut self, steps: u64) -> Found {
        let last = self.steps().saturating_add(steps);
        while self.found == Found::Nothing {
            let left = last.saturating_sub(self.steps());
            let Some(search) = &mut self.search else { return self.found };
            match search.run(left) {
                Found::Nothing => return self.found,
                found => self.take(found),
            }
        }
        self.found
    }

    /// Handles the result of a finished search.
    fn take(&mut self, found: Found) {
        let Some(search) = &self.search else { return };
        match &mut self.blame {
            None if found == Found::NoOrder => {
                let furthest = search.furthest().cloned().unwrap_or_default();
                self.blame = Some(Blame::between(&self.items, furthest, search.last_reason()));
            }
            None => {
                self.found = found;
                return;
            }
            Some(blame) if found == Found::Order => {
                blame.low = blame.middle + 1;
                (blame.order, blame.state) = (search.order(), search.end_state());
            }
            Some(blame) => {
                blame.high = blame.middle;
                if let Some(furthest) = search.furthest() {
                    blame.raise(furthest);
                }
                // There is certainly no order, but the blame cannot be narrowed any further.
                if found == Found::TooMany {
                    self.found = Found::NoOrder;
                    return;
                }
            }
        }
        self.narrow();
    }

    /// Starts a search of the prefix that ends in the middle of the range, or finishes if one candidate is left.
    fn narrow(&mut self) {
        let Some(blame) = &mut self.blame else { return };
        if blame.low >= blame.high {
            blame.low = blame.low.min(blame.by_return.len().saturating_sub(1));
            self.found = Found::NoOrder;
            return;
        }
        blame.middle = blame.low + (blame.high - blame.low) / 2;
        let end = blame.by_return[blame.middle].returned.unwrap_or_default();
        let begun = self.items.iter().filter(|item| item.invoked < end);
        let items: Vec<Item> = begun.map(|item| item.until(end)).collect();
        if let Some(search) = self.search.take() {
            self.steps_before += search.steps();
            self.search = Some(Search::new(search.into_memo(), &items));
        }
    }
}

impl Blame {
    fn between(items: &[Item], furthest: Furthest, last: u32) -> Self {
        let mut by_return: Vec<Item> = items.iter().filter(|item| item.returned.is_some()).copied().collect();
        by_return.sort_unstable_by_key(|item| item.returned);
        let place = |at: u32| by_return.partition_point(|item| item.returned < Some(at));
        let (low, high) = (place(furthest.returned), place(last));
        Self { low, order: furthest.order, state: furthest.state, high, middle: 0, by_return }
    }

    /// Raises the lower bound to the return at which `furthest` got stuck: the blame is there or later.
    fn raise(&mut self, furthest: &Furthest) {
        let place = self.by_return.partition_point(|item| item.returned < Some(furthest.returned));
        if place > self.low {
            self.low = place;
            self.order.clone_from(&furthest.order);
            self.state.clone_from(&furthest.state);
        }
    }
}
