//! The formulas of gossip, and the settings in which they hold. All assume no faults and a fan-out of one.

use super::Gossip;
use super::state::Mode;
use playground_engine::kernel::LinkProfile;
use playground_engine::measure::Milli;

/// The fewest nodes for which the formulas of push come close.
const PUSH_NODES_MIN: usize = 8;
/// The same for the residue with feedback, and without: a blind rumour often dies out early among few nodes.
const FEEDBACK_NODES_MIN: usize = 16;
const BLIND_NODES_MIN: usize = 64;
/// Iterations that solve a fixed-point equation.
const ITERATIONS: usize = 200;

/// The mean delay of links that nobody has changed, in microseconds.
pub(super) fn default_delay_us() -> Option<u64> {
    LinkProfile::default().latency.mean_us()
}

impl Gossip {
    /// Whether a message and its answer take at most half a round, which is the shortest time between two rounds of a node.
    fn is_quick(&self, delay_us: Option<u64>) -> bool {
        delay_us.is_some_and(|delay_us| 4 * delay_us <= self.round_us)
    }

    fn is_plain_push(&self, delay_us: Option<u64>) -> bool {
        self.mode == Mode::Push && self.fanout == 1 && self.n >= PUSH_NODES_MIN && self.is_quick(delay_us)
    }

    /// The rounds until push has reached every node (Pittel 1987).
    pub(super) fn expected_rounds(&self, delay_us: Option<u64>) -> Option<f64> {
        self.is_plain_push(delay_us).then(|| libm::log2(self.n as f64) + libm::log(self.n as f64))
    }

    /// The share of nodes that never hear a rumour (Demers et al. 1987 §1.4). It solves s = e^(−m(1 − s)), where each informed node
    /// sends m messages: k if it is blind; with feedback k in vain, and on average one that informs another node.
    pub(super) fn expected_residue(&self, delay_us: Option<u64>) -> Option<f64> {
        let (messages, applies) = if self.interest.is_blind() {
            // With one message each the rumour is a single chain, whose length depends on n.
            (self.rebuffs, self.rebuffs > 1 && self.n >= BLIND_NODES_MIN)
        } else {
            (self.rebuffs + 1, self.is_quick(delay_us) && self.n >= FEEDBACK_NODES_MIN)
        };
        let solve = || (0..ITERATIONS).fold(0.0, |share, _| libm::exp(messages as f64 * (share - 1.0)));
        (self.mode == Mode::Rumour && self.fanout == 1 && applies).then(solve)
    }

    /// The rate r, per round, at which push spreads over unchanged links. A node sends one message a round, which takes d rounds to
    /// arrive, so r = e^(−rd).
    pub(super) fn push_rate(&self) -> Option<f64> {
        let delay_us = default_delay_us();
        let delay = delay_us? as f64 / self.round_us as f64;
        self.is_plain_push(delay_us)
            .then(|| (0..ITERATIONS).fold(1.0, |rate: f64, _| libm::exp(-rate * delay)))
    }

    /// The nodes that push has informed, this long after the first: n / (1 + (n − 1) e^(−rt)), with t in rounds.
    pub(super) fn epidemic(&self, after_us: u64) -> Option<Milli> {
        let (n, rounds) = (self.n as f64, after_us as f64 / self.round_us as f64);
        Some(Milli((1_000.0 * n / (1.0 + (n - 1.0) * libm::exp(-rounds * self.push_rate()?))) as u64))
    }
}
