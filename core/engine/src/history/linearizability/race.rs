//! Checks one object by racing two searches: the first to finish gives the verdict.
//!
//! Depth-first search finds an order fastest where many clients overlap and few operations time out. Breadth-first search,
//! which supports only registers, copes far better with timeouts. They take turns by their step counts, so the result does not
//! depend on how a caller slices the work.

use super::Algorithm;
use super::depth_first::DepthFirst;
use super::frontier::Frontier;
use super::objects::Object;
use super::search::Found;
use crate::history::Value;

/// Depth-first steps before the breadth-first search starts, in addition to an allowance for each operation.
const HEAD_START_STEPS: u64 = 1_024;
/// Breadth-first steps for each depth-first step after that.
const SHARE: u64 = 4;
/// Number of kinds of timed-out operations that double the time and memory of a depth-first step.
const KINDS_PER_WEIGHT: u64 = 8;

/// Checks one object.
pub(super) struct Race {
    pub(super) key: Value,
    depth_first: DepthFirst,
    breadth_first: Option<Frontier>,
    /// Whether the depth-first search takes part.
    is_racing: bool,
    head_start: u64,
    /// The cost of a depth-first step, in units of the cheapest.
    weight: u64,
}

impl Race {
    pub(super) fn new(mut object: Object, algorithm: Algorithm) -> Self {
        let plan = object.plan.take().filter(|_| algorithm != Algorithm::DepthFirst);
        let (key, operations) = (object.key.clone(), object.items.len() as u64);
        let depth_first = DepthFirst::new(object);
        let weight = 1 + depth_first.kinds() / KINDS_PER_WEIGHT;
        Self {
            key,
            depth_first,
            is_racing: plan.is_none() || algorithm != Algorithm::BreadthFirst,
            breadth_first: plan.map(Frontier::new),
            head_start: HEAD_START_STEPS + 2 * operations / weight,
            weight,
        }
    }

    pub(super) fn found(&self) -> Found {
        let first = if self.is_racing { self.depth_first.found() } else { Found::TooMany };
        match (first, self.breadth_first.as_ref().map_or(Found::TooMany, Frontier::found)) {
            (found @ (Found::Order | Found::NoOrder), _) | (found, Found::TooMany) | (_, found) => found,
        }
    }

    /// Returns the number of steps taken.
    pub(super) fn steps(&self) -> u64 {
        self.depth_first.steps() + self.breadth_first.as_ref().map_or(0, Frontier::steps)
    }

    /// Returns the order, if one was found.
    pub(super) fn order(&self) -> Vec<u32> {
        self.winner().map_or_else(|| self.depth_first.order(), |frontier| frontier.order().0)
    }

    /// Returns the operation to blame, the order of those before it, and the state after them.
    pub(super) fn blame(&self) -> Option<(u32, Vec<u32>, String)> {
        let Some(frontier) = self.winner() else {
            let (operation, order, state) = self.depth_first.blame()?;
            return Some((operation, order.to_vec(), state.into()));
        };
        let (order, state) = frontier.order();
        Some((frontier.blamed()?, order, state))
    }

    /// Runs for about `steps` more steps.
    pub(super) fn run(&mut self, steps: u64) -> Found {
        let last = self.steps().saturating_add(steps);
        while self.found() == Found::Nothing && self.steps() < last {
            let left = last - self.steps();
            let Some(frontier) = self.breadth_first.as_mut().filter(|own| own.found() == Found::Nothing)
            else {
                self.depth_first.run(left);
                continue;
            };
            let allowed = self.head_start + frontier.steps() / (SHARE * self.weight);
            let due = allowed.saturating_sub(self.depth_first.steps());
            if self.is_racing && due > 0 && self.depth_first.found() == Found::Nothing {
                self.depth_first.run(due.min(left));
            } else {
                frontier.advance();
            }
        }
        self.found()
    }

    /// Returns the breadth-first search if it reached the verdict.
    fn winner(&self) -> Option<&Frontier> {
        self.breadth_first.as_ref().filter(|own| matches!(own.found(), Found::Order | Found::NoOrder))
    }
}
