//! The breadth-first search for an order of a register's reads, writes and compare-and-swaps.
//!
//! Depth-first search is exponential in the number of timed-out writes, because each may take effect at any later time.
//! This search goes through the returns once, and keeps the *frontier*: the configurations that some order reaches with
//! every operation placed as late as possible (just-in-time linearization: Lowe, *Testing for linearizability*, 2017).
//! The first return that leaves the frontier empty is the one to blame. Four rules keep the frontier small, and change
//! no verdict:
//!
//! * A write is placed only when it returns, or directly before an operation that observes it. Any other write is
//!   overwritten unseen: if its outcome is unknown it is left out, otherwise it goes directly before another write.
//! * A read that matches the current state is placed at once.
//! * All values that no later operation reads or compares are one state.
//! * A configuration is dropped if another in the same state has no more left to place and no fewer operations to use.
//!
//! Where values repeat, many incomparable sets of timed-out operations may explain the same results. So the search makes
//! several passes, each with a larger [`Bound`]. A pass that drops configurations can prove that there is an order; a pass that
//! lets them reuse timed-out operations can prove that there is none. The last pass is exact.

mod configurations;
mod pass;
mod plan;
mod witness;

pub(super) use plan::Plan;

use super::search::Found;
use configurations::Bound;
use pass::{Outcome, Pass};
use witness::Trail;

/// The passes, in order.
const BOUNDS: [Bound; 11] = [
    Bound::Drop { variants: 1, width: 16, slack: 3 },
    Bound::Reuse,
    Bound::Drop { variants: 1, width: 64, slack: 6 },
    Bound::Reuse,
    Bound::Drop { variants: 2, width: 512, slack: 12 },
    Bound::Merge { variants: 1 },
    Bound::Drop { variants: 8, width: 8_192, slack: u32::MAX },
    Bound::Merge { variants: 8 },
    Bound::Drop { variants: 64, width: usize::MAX, slack: u32::MAX },
    Bound::Merge { variants: 64 },
    Bound::Drop { variants: usize::MAX, width: usize::MAX, slack: u32::MAX },
];

/// Number of passes after which a refuted history gets its verdict, even if an earlier return may be to blame as well.
const BLAME_PASSES_MAX: usize = 8;

/// The search for one register's order.
pub(super) struct Frontier {
    plan: Plan,
    /// Index of the current pass in [`BOUNDS`].
    round: usize,
    pass: Pass,
    /// Number of returns that the best order so far explains, and that order.
    explained: (usize, Trail),
    /// Index of the earliest return known to have no order.
    refuted: Option<usize>,
    found: Found,
    steps_before: u64,
}

impl Frontier {
    pub(super) fn new(plan: Plan) -> Self {
        Self {
            pass: Pass::new(BOUNDS[0], plan.returns.len()),
            plan,
            round: 0,
            explained: (0, Trail::default()),
            refuted: None,
            found: Found::Nothing,
            steps_before: 0,
        }
    }

    pub(super) fn found(&self) -> Found {
        self.found
    }

    /// Returns the number of steps taken.
    pub(super) fn steps(&self) -> u64 {
        self.steps_before + self.pass.steps()
    }

    /// Returns the longest order found, as indices in the history, and the register's value after it.
    pub(super) fn order(&self) -> (Vec<u32>, String) {
        witness::order(&self.plan, &self.explained.1, self.explained.0)
    }

    /// Returns the operation that no order can place.
    pub(super) fn blamed(&self) -> Option<u32> {
        self.refuted.map(|at| self.plan.known[self.plan.returns[at].known].operation)
    }

    /// Expands one configuration, or moves on to the next return. Takes at least one step.
    pub(super) fn advance(&mut self) {
        let Some(outcome) = self.pass.advance(&self.plan) else { return };
        let is_last = self.round + 1 == BOUNDS.len() || matches!(outcome, Outcome::TooMany);
        if let Outcome::Reached { returns, trail, is_exact } = outcome {
            let is_real = matches!(BOUNDS[self.round], Bound::Drop { .. });
            if is_real && returns >= self.explained.0 {
                self.explained = (returns, trail);
            }
            if (is_exact || !is_real) && returns < self.pass.returns_max() {
                self.refuted = Some(self.refuted.map_or(returns, |other| other.min(returns)));
            }
        }
        self.round += 1;
        self.found = match self.refuted {
            None if self.explained.0 == self.plan.returns.len() => Found::Order,
            None if is_last => Found::TooMany,
            Some(at) if at == self.explained.0 || is_last || self.round >= BLAME_PASSES_MAX => Found::NoOrder,
            _ => Found::Nothing,
        };
        self.steps_before += self.pass.steps();
        let bound = BOUNDS[self.round.min(BOUNDS.len() - 1)];
        let returns_max = match bound {
            // This pass only asks whether the return that stopped the best order has an order at all.
            Bound::Reuse => self.explained.0 + 1,
            Bound::Drop { .. } | Bound::Merge { .. } => self.refuted.map_or(usize::MAX, |at| at + 1),
        };
        self.pass = Pass::new(bound, returns_max.min(self.plan.returns.len()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::generated::register;
    use crate::history::linearizability::objects::objects_of;
    use crate::history::linearizability::{ModelKind, Spec};

    /// Returns how many returns a pass gets past, and whether it claims to be exact.
    fn reached(plan: &Plan, bound: Bound) -> (usize, bool) {
        let mut pass = Pass::new(bound, plan.returns.len());
        match (0..10_000_000).find_map(|_| pass.advance(plan)) {
            Some(Outcome::Reached { returns, is_exact, .. }) => (returns, is_exact),
            _ => panic!("{bound:?} does not finish"),
        }
    }

    #[test]
    fn passes_that_drop_never_get_further_than_the_exact_one_and_the_others_never_less_far() {
        let (mut shorter, mut longer) = (0, 0);
        for seed in 0..150 {
            let history = register(60, 4, 3, true, seed);
            let (mut objects, _) =
                objects_of(&history, &Spec::new(ModelKind::CasRegister)).expect("a register");
            let plan = objects.remove(0).plan.expect("only reads, writes and compare-and-swaps");
            let (exact, _) = reached(&plan, BOUNDS[BOUNDS.len() - 1]);
            for bound in BOUNDS {
                let (returns, is_exact) = reached(&plan, bound);
                match bound {
                    Bound::Drop { .. } if is_exact => assert_eq!(returns, exact, "seed {seed}, {bound:?}"),
                    Bound::Drop { .. } => assert!(returns <= exact, "seed {seed}, {bound:?}"),
                    Bound::Merge { .. } | Bound::Reuse => assert!(returns >= exact, "seed {seed}, {bound:?}"),
                }
                (shorter, longer) =
                    (shorter + u32::from(returns < exact), longer + u32::from(returns > exact));
            }
        }
        assert!(shorter > 0 && longer > 0, "the bounds must apply: {shorter} shorter, {longer} longer");
    }
}
