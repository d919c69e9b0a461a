//! One pass of the breadth-first search over a register's returns.

use super::configurations::{Bound, Configuration, Configurations};
use super::plan::{Effect, INITIAL, Known, Plan, SPARE, Slots};
use super::witness::{Move, Trail};
use std::ops::Range;

/// Number of configurations at one return at which the search gives up: about 100 MB of them.
const CONFIGURATIONS_MAX: usize = 400_000;
/// Configurations that [`Bound::Drop`] expands at one return, as a multiple of its width.
const EXPANDED_PER_WIDTH: usize = 8;

/// How a pass ended.
pub(super) enum Outcome {
    /// The pass linearized the history through its first `returns` return events, and no further.
    Reached {
        returns: usize,
        /// An order that passes them.
        trail: Trail,
        /// Whether the bound never applied.
        is_exact: bool,
    },
    TooMany,
}

/// A pass in progress.
pub(super) struct Pass {
    bound: Bound,
    /// Number of returns after which the pass ends.
    returns_max: usize,
    /// Number of returns begun. The last of them is the current one.
    begun: usize,
    /// The event index of the current return, and its operation's slot.
    now: u32,
    returning: Slots,
    pending: Vec<Known>,
    /// The pending writes and compare-and-swaps.
    writes: Slots,
    swaps: Slots,
    /// Number of [`Plan::arrivals`] before the current return.
    arrived: usize,
    /// The kinds that are usable now, sorted. Each entry is the value that the kind expects, its number, and how many of its
    /// operations have arrived.
    supply: Vec<(Option<u32>, u32, u32)>,
    /// The configurations that have yet to place the returning operation, and how many of them were expanded.
    open: Configurations,
    expanded: usize,
    /// The configurations that have placed it.
    passed: Configurations,
    /// The highest cost of a configuration that is kept at this return.
    cost_max: u32,
    /// An order that passes all earlier returns.
    best: Trail,
    steps: u64,
}

impl Pass {
    pub(super) fn new(bound: Bound, returns_max: usize) -> Self {
        let mut passed = Configurations::default();
        passed.insert(Configuration { state: INITIAL, ..Configuration::default() }, 0, bound);
        Self {
            bound,
            returns_max,
            begun: 0,
            now: 0,
            returning: 0,
            pending: vec![],
            writes: 0,
            swaps: 0,
            arrived: 0,
            supply: vec![],
            open: Configurations::default(),
            expanded: 0,
            passed,
            cost_max: u32::MAX,
            best: Trail::default(),
            steps: 0,
        }
    }

    pub(super) fn returns_max(&self) -> usize {
        self.returns_max
    }

    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    /// Expands one configuration, or begins the next return. Returns the outcome when the pass is over.
    pub(super) fn advance(&mut self, plan: &Plan) -> Option<Outcome> {
        self.steps += 1;
        let width = match self.bound {
            Bound::Drop { width, .. } => width,
            Bound::Merge { .. } | Bound::Reuse => usize::MAX,
        };
        if self.expanded < self.open.len().min(width.saturating_mul(EXPANDED_PER_WIDTH)) {
            if let Some(configuration) = self.open.get(self.expanded).cloned() {
                self.expand(plan, &configuration);
            }
            self.expanded += 1;
            return (self.open.len() + self.passed.len() > CONFIGURATIONS_MAX).then_some(Outcome::TooMany);
        }
        let mut frontier: Vec<Configuration> = self.passed.drain().collect();
        self.open.is_inexact |= self.expanded < self.open.len() || frontier.len() > width;
        self.open.drain().for_each(drop);
        self.expanded = 0;
        frontier.sort_by_key(|own| (own.cost, own.must.count_ones(), own.may.count_zeros()));
        frontier.truncate(width);
        let Some(best) = frontier.first() else { return Some(self.reached(self.begun - 1)) };
        self.best = best.trail.clone();
        if self.begun == self.returns_max {
            return Some(self.reached(self.begun));
        }
        self.begin_return(plan, frontier);
        None
    }

    fn reached(&self, returns: usize) -> Outcome {
        let is_exact = !self.open.is_inexact && !self.passed.is_inexact;
        Outcome::Reached { returns, trail: self.best.clone(), is_exact }
    }

    /// Starts the next return: adds the operations invoked since the last one, and splits the frontier into `open` and
    /// `passed`.
    fn begin_return(&mut self, plan: &Plan, frontier: Vec<Configuration>) {
        let next = &plan.returns[self.begun];
        self.pending.retain(|known| known.slot != self.returning);
        (self.writes, self.swaps) = (self.writes & !self.returning, self.swaps & !self.returning);
        (self.now, self.returning, self.begun) = (next.at, plan.known[next.known].slot, self.begun + 1);
        let mut invoked = 0;
        for known in &plan.known[next.invoked.clone()] {
            invoked |= known.slot;
            match known.effect {
                Effect::Write(_) => self.writes |= known.slot,
                Effect::Cas(..) => self.swaps |= known.slot,
                Effect::Read(_) | Effect::Mismatch(_) => {}
            }
            self.pending.push(*known);
        }
        self.cost_max = u32::MAX;
        let has_expired = self.update_supply(plan);
        for mut own in frontier {
            own.state = plan.state(own.state, self.now);
            own.must = (own.must | invoked) & !self.satisfied_by(own.state);
            own.may |= invoked & (self.writes | self.swaps);
            if has_expired {
                self.forget_expired(plan, &mut own);
            }
            if (own.must | own.may) & self.returning != 0 {
                self.steps += self.open.insert(own.clone(), self.swaps, self.bound);
            }
            if own.must & self.returning == 0 {
                own.may &= !self.returning;
                self.add_passed(own);
            }
        }
    }

    /// Brings `supply` up to the current return. Returns whether a kind can no longer explain anything.
    fn update_supply(&mut self, plan: &Plan) -> bool {
        while let Some((_, kind)) = plan.arrivals.get(self.arrived).filter(|(since, _)| *since < self.now) {
            self.arrived += 1;
            let from = plan.kinds[*kind as usize].from;
            match self.supply.binary_search_by_key(&(from, *kind), |(from, kind, _)| (*from, *kind)) {
                Ok(at) => self.supply[at].2 += 1,
                Err(at) => self.supply.insert(at, (from, *kind, 1)),
            }
        }
        let before = self.supply.len();
        self.supply.retain(|(_, kind, _)| plan.kinds[*kind as usize].until >= self.now);
        self.supply.len() < before
    }

    /// Removes the counts of expired kinds. Expired writes become [`SPARE`] writes, so their counts move to that kind.
    fn forget_expired(&self, plan: &Plan, own: &mut Configuration) {
        let is_expired = |kind: u32| plan.kinds[kind as usize].until < self.now;
        for (kind, count) in own.used.clone().counts().iter().filter(|(kind, _)| is_expired(*kind)) {
            own.used = own.used.with(*kind, 0);
            own.cost = own.cost.saturating_sub(count * cost(plan, *kind));
            if plan.kinds[*kind as usize].from.is_none() && !is_expired(SPARE) {
                own.used = own.used.with(SPARE, own.used.count(SPARE) + count);
                own.cost += count * cost(plan, SPARE);
            }
        }
    }

    /// Returns the pending reads and mismatches that match `state`.
    fn satisfied_by(&self, state: u32) -> Slots {
        let satisfied = self.pending.iter().filter(|known| known.effect.is_satisfied_by(state));
        satisfied.fold(0, |slots, known| slots | known.slot)
    }

    /// Tries each operation that may follow `from`.
    fn expand(&mut self, plan: &Plan, from: &Configuration) {
        let writes = if from.is_unobserved { 0..0 } else { self.expecting(None) };
        let swaps = self.expecting(Some(from.state));
        self.steps += (self.pending.len() + writes.len() + swaps.len()) as u64 / 8;
        for at in 0..self.pending.len() {
            let Known { effect, slot, operation } = self.pending[at];
            let (to, placed) = match effect {
                _ if from.may & slot == 0 => continue,
                Effect::Cas(old, new) if old == from.state => (new, slot),
                Effect::Write(_) if from.is_unobserved => continue,
                Effect::Write(new) if slot == self.returning || self.is_wanted(from, new) => {
                    (new, self.writes)
                }
                _ => continue,
            };
            let is_observed = slot == self.returning || slot & self.swaps != 0;
            let next = Configuration { must: from.must & !placed, may: from.may & !slot, ..from.clone() };
            self.enter(plan, next, to, is_observed, Move::Known(operation));
        }
        for at in writes.chain(swaps) {
            let (_, number, supply) = self.supply[at];
            let kind = &plan.kinds[number as usize];
            if !self.is_wanted(from, kind.to) || from.used.count(number) >= supply {
                continue;
            }
            if from.cost + cost(plan, number) > self.cost_max {
                self.open.is_inexact = true;
                continue;
            }
            let mut next = from.clone();
            if kind.from.is_none() {
                next.must &= !self.writes;
            }
            if self.bound != Bound::Reuse {
                next.used = from.used.with(number, from.used.count(number) + 1);
                next.cost += cost(plan, number);
            }
            self.enter(plan, next, kind.to, false, Move::Unknown(number));
        }
    }

    /// Returns the indices in `supply` of the kinds that expect a value, or of the writes for `None`.
    fn expecting(&self, value: Option<u32>) -> Range<usize> {
        let start = self.supply.partition_point(|(from, ..)| *from < value);
        start..start + self.supply[start..].partition_point(|(from, ..)| *from == value)
    }

    /// Returns whether an operation that `from` has not placed could observe `value` if it were written now.
    fn is_wanted(&self, from: &Configuration, value: u32) -> bool {
        let observes = |effect: Effect| match effect {
            Effect::Cas(old, _) => old == value,
            other => other.is_satisfied_by(value),
        };
        self.pending.iter().any(|known| from.must & known.slot != 0 && observes(known.effect))
            || !self.expecting(Some(value)).is_empty()
    }

    /// Completes a move that leaves `value` in the register: places the reads that see it, and stores the result.
    fn enter(&mut self, plan: &Plan, mut next: Configuration, value: u32, is_observed: bool, last: Move) {
        next.state = plan.state(value, self.now);
        let satisfied = next.must & self.satisfied_by(next.state);
        next.must &= !satisfied;
        next.is_unobserved = !is_observed && satisfied == 0;
        if matches!(self.bound, Bound::Drop { .. }) {
            next.trail = next.trail.then(self.now, last);
        }
        if (next.must | next.may) & self.returning == 0 {
            self.add_passed(next);
        } else {
            self.steps += self.open.insert(next, self.swaps, self.bound);
        }
    }

    fn add_passed(&mut self, own: Configuration) {
        if own.cost > self.cost_max {
            self.passed.is_inexact = true;
            return;
        }
        if let Bound::Drop { slack, .. } = self.bound {
            self.cost_max = self.cost_max.min(own.cost.saturating_add(slack));
        }
        self.steps += self.passed.insert(own, self.swaps, self.bound);
    }
}

/// Returns the cost of using an operation of a kind. A write fits wherever a compare-and-swap does, so it is worth more.
fn cost(plan: &Plan, kind: u32) -> u32 {
    if kind != SPARE && plan.kinds[kind as usize].from.is_none() { 3 } else { 2 }
}
