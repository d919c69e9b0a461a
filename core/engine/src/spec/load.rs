//! The load model of clients: open or closed loop.

use crate::words;

words! {
    /// When clients send requests. This determines whether backing off lowers the load (Brooker, *What is backoff for?*,
    /// 2022).
    pub enum Load {
        /// Open loop: new requests arrive whether or not earlier ones have completed.
        Open = "open",
        /// Closed loop: a client sends no new request until its last one has completed.
        Closed = "closed",
        /// Open loop with approximately Poisson arrivals, which have bursts and long gaps.
        Poisson = "open, as by strangers",
    }
}

/// Deciles of the time between Poisson arrivals, in thousandths of its mean. The last entry truncates the unbounded tail.
const INTERVAL_DECILES: [u64; 11] = [0, 105, 223, 357, 511, 693, 916, 1_204, 1_609, 2_303, 4_158];

impl Load {
    /// Returns the minimum and maximum delay until the next request, in microseconds, for a mean interval of about
    /// `mean_us`. `choose(n)` must return a random number below `n`.
    pub fn next_us(self, mean_us: u64, choose: impl FnOnce(u32) -> u32) -> (u64, u64) {
        if self != Self::Poisson {
            return (mean_us / 2, mean_us * 3 / 2);
        }
        let decile = choose(10) as usize;
        (mean_us * INTERVAL_DECILES[decile] / 1_000, mean_us * INTERVAL_DECILES[decile + 1] / 1_000)
    }
}
