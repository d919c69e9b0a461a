//! The formulas of gossip, and the settings in which they hold. All assume no faults and a fan-out of one.

use super::Gossip;
use super::state::Mode;
use playground_engine::kernel::LinkProfile;
use playground_engine::measure::Milli;

/// Minimum number of nodes for which the formulas of push are a good approximation.
const PUSH_NODES_MIN: usize = 8;
/// Minimum number of nodes for which the formula for the residue with feedback is a good approximation.
const FEEDBACK_NODES_MIN: usize = 16;
/// Minimum number of nodes for the residue formula without feedback. Among few nodes, a blind rumour often dies out early.
const BLIND_NODES_MIN: usize = 64;
/// Number of iterations used to solve a fixed-point equation.
const ITERATIONS: usize = 200;

/// Returns the mean delay of a link with the default profile, in microseconds.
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

    /// Returns the expected number of rounds until push has reached every node (Pittel 1987); `None` if the formula does not apply.
    pub(super) fn expected_rounds(&self, delay_us: Option<u64>) -> Option<f64> {
        self.is_plain_push(delay_us).then(|| libm::log2(self.n as f64) + libm::log(self.n as f64))
    }

    /// Returns the expected share of nodes that never hear a rumour (Demers et al. 1987 §1.4); `None` if the formula
    /// does not apply. The share s solves s = e^(−m(1 − s)), where each infected node sends m messages: k if it is
    /// blind; with feedback, k redundant messages and on average one that infects another node.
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

    /// Returns the expected number of nodes that push has infected `after_us` after the first: n / (1 + (n − 1)
    /// e^(−rt)), with t in rounds. `None` if the formula does not apply.
    pub(super) fn epidemic(&self, after_us: u64) -> Option<Milli> {
        let (n, rounds) = (self.n as f64, after_us as f64 / self.round_us as f64);
        Some(Milli((1_000.0 * n / (1.0 + (n - 1.0) * libm::exp(-rounds * self.push_rate()?))) as u64))
    }
}
