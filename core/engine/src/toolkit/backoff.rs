//! Retry delays: Brooker, *Exponential backoff and jitter* (2015).

use crate::words;

words! {
    /// How a delay is randomised, so that clients that failed together do not retry together.
    pub enum Jitter {
        /// Uniform between zero and the exponential delay.
        Full = "full",
        /// No randomness: exactly the exponential delay.
        No = "none",
        /// Uniform between half the exponential delay and all of it.
        Equal = "equal",
        /// Uniform between the base delay and three times the previous delay, regardless of the retry count.
        Decorrelated = "decorrelated",
    }
}

/// Number of possible random draws for a delay: 0 to 100 per cent of its range.
pub const DRAWS: u32 = 101;

/// The number of quantiles by which a distribution of waits is approximated.
const QUANTILES: u32 = 25;
/// The last retry for which that distribution is computed: later ones hardly differ.
const RETRIES_MAX: u32 = 64;

/// Exponential back-off: each wait is twice as long as the last, up to a cap.
#[derive(Debug, Clone, Copy)]
pub struct Backoff {
    /// The first delay, in microseconds.
    pub base_us: u64,
    /// The maximum delay, in microseconds.
    pub cap_us: u64,
    /// How delays are randomised.
    pub jitter: Jitter,
}

impl Backoff {
    /// Returns the delay without jitter before retry number `retry` (from 0), in microseconds.
    fn doubled_us(&self, retry: u32) -> u64 {
        let times = 1_u64.checked_shl(retry).unwrap_or(u64::MAX);
        self.base_us.saturating_mul(times).min(self.cap_us)
    }

    /// Returns the delay before retry number `retry` (from 0), in microseconds. `drawn` selects a point in its range, in per cent.
    /// `last_us` is the previous delay, or 0 if there was none.
    pub fn wait_us(&self, retry: u32, last_us: u64, drawn: u32) -> u64 {
        let doubled = self.doubled_us(retry);
        let (low, high) = match self.jitter {
            Jitter::No => (doubled, doubled),
            Jitter::Full => (0, doubled),
            Jitter::Equal => (doubled / 2, doubled),
            Jitter::Decorrelated => (self.base_us, last_us.max(self.base_us).saturating_mul(3)),
        };
        let more = (high - low).saturating_mul(drawn.into()) / u64::from(DRAWS - 1);
        low.saturating_add(more).min(self.cap_us)
    }

    /// Returns the mean delay before retry number `retry` (from 0), in microseconds.
    ///
    /// With decorrelated jitter each wait depends on the last, and the cap cuts off the long ones. That mean is computed numerically,
    /// to within two per cent.
    pub fn mean_us(&self, retry: u32) -> u64 {
        if self.jitter != Jitter::Decorrelated {
            return self.wait_us(retry, 0, (DRAWS - 1) / 2);
        }
        let mean = |waits: &[u64]| waits.iter().sum::<u64>() / waits.len() as u64;
        // Equally likely samples that approximate the distribution of the previous delay.
        let mut lasts = vec![0; QUANTILES as usize];
        for nth in 0..=retry.min(RETRIES_MAX) {
            let draws = (0..QUANTILES).map(|at| (2 * at + 1) * (DRAWS - 1) / (2 * QUANTILES));
            let after = |last_us: u64| draws.clone().map(move |drawn| self.wait_us(nth, last_us, drawn));
            let mut waits: Vec<u64> = lasts.iter().copied().flat_map(after).collect();
            waits.sort_unstable();
            lasts = waits.chunks(QUANTILES as usize).map(mean).collect();
        }
        mean(&lasts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the delays before the first five retries, all with the same random draw.
    fn waits(jitter: Jitter, drawn: u32) -> Vec<u64> {
        let backoff = Backoff { base_us: 100, cap_us: 1_000, jitter };
        let mut last = 0;
        let mut next = |retry| {
            last = backoff.wait_us(retry, last, drawn);
            last
        };
        (0..5).map(&mut next).collect()
    }

    #[test]
    fn delays_match_the_article() {
        assert_eq!(waits(Jitter::No, 50), [100, 200, 400, 800, 1_000]);
        assert_eq!(waits(Jitter::Full, 0), [0; 5]);
        assert_eq!(waits(Jitter::Full, 100), [100, 200, 400, 800, 1_000]);
        assert_eq!(waits(Jitter::Equal, 0), [50, 100, 200, 400, 500]);
        assert_eq!(waits(Jitter::Decorrelated, 0), [100; 5]);
        assert_eq!(waits(Jitter::Decorrelated, 100), [300, 900, 1_000, 1_000, 1_000]);
    }

    #[test]
    fn the_mean_wait_agrees_with_drawn_waits_also_at_the_cap() {
        const RUNS: u64 = 20_000;
        for jitter in [Jitter::Full, Jitter::No, Jitter::Equal, Jitter::Decorrelated] {
            let backoff = Backoff { base_us: 50_000, cap_us: 1_000_000, jitter };
            let (mut sums_us, mut state) = ([0; 9], 1_u64);
            for _ in 0..RUNS {
                let mut last_us = 0;
                for (retry, sum_us) in (0..).zip(&mut sums_us) {
                    state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                    last_us = backoff.wait_us(retry, last_us, (state >> 33) as u32 % DRAWS);
                    *sum_us += last_us;
                }
            }
            for (retry, sum_us) in (0..).zip(sums_us) {
                let (drawn_us, mean_us) = (sum_us / RUNS, backoff.mean_us(retry));
                assert!(
                    drawn_us.abs_diff(mean_us) <= mean_us / 50,
                    "{jitter:?} {retry}: {drawn_us}, not {mean_us}"
                );
            }
        }
    }

    #[test]
    fn a_wait_stays_at_its_cap_however_often_it_is_doubled() {
        let backoff = Backoff { base_us: 100, cap_us: 1_000, jitter: Jitter::No };
        assert_eq!([63, 64, u32::MAX].map(|retry| backoff.wait_us(retry, 0, 0)), [1_000; 3]);
        assert_eq!(Backoff { jitter: Jitter::Full, ..backoff }.mean_us(1), 100);
    }
}
