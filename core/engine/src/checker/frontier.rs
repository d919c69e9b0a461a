//! The states that are found but not yet expanded, in search order.
//!
//! A state that is first found on a long path is not expanded again when a shorter path reaches it. So only breadth-first order
//! is sure to cover every path up to a depth limit.

use super::bounds::Order;
use super::state::State;
use std::collections::{BTreeMap, VecDeque};

/// One queue for each rank: the budget that a state has used, and its depth. Only [`Order::Mixed`] uses more than one rank.
pub(super) struct Frontier {
    order: Order,
    queues: BTreeMap<(u32, u32), VecDeque<State>>,
    len: usize,
    /// Alternates on each pop: whether that pop takes the shallowest state or the one that has used the least budget.
    is_near_next: bool,
}

impl Frontier {
    pub(super) fn new(order: Order) -> Self {
        Self { order, queues: BTreeMap::new(), len: 0, is_near_next: false }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    fn rank(&self, state: &State) -> (u32, u32) {
        match self.order {
            Order::BreadthFirst | Order::DepthFirst => (0, 0),
            Order::Mixed => (state.spent.sum(), state.depth),
        }
    }

    pub(super) fn push(&mut self, state: State) {
        self.len += 1;
        self.queues.entry(self.rank(&state)).or_default().push_back(state);
    }

    /// Returns an unexpanded state to the front of its queue. To keep the order of several, put back the last one first.
    pub(super) fn put_back(&mut self, state: State) {
        self.len += 1;
        self.queues.entry(self.rank(&state)).or_default().push_front(state);
    }

    pub(super) fn pop(&mut self) -> Option<State> {
        let mut rank = *self.queues.first_key_value()?.0;
        if self.order == Order::Mixed {
            self.is_near_next = !self.is_near_next;
            if self.is_near_next {
                // A linear scan is enough: there is at most one rank for each pair of budget and depth.
                rank = self.queues.keys().copied().min_by_key(|(spent, depth)| (*depth, *spent))?;
            }
        }
        let queue = self.queues.get_mut(&rank)?;
        let next = if self.order == Order::DepthFirst { queue.pop_back() } else { queue.pop_front() };
        if queue.is_empty() {
            self.queues.remove(&rank);
        }
        self.len -= usize::from(next.is_some());
        next
    }

    /// Returns the approximate size in bytes: that of one state times the number of states.
    pub(super) fn bytes(&self) -> usize {
        let next = self.queues.first_key_value().and_then(|(_, queue)| queue.front());
        next.map_or(0, State::bytes) * self.len
    }
}
