//! How long to wait before trying again: Brooker, *Exponential backoff and jitter* (2015).

use crate::words;

words! {
    /// How chance changes a wait, so that those who failed together don't come back together.
    pub enum Jitter {
        /// Anything from nothing to the doubled wait.
        Full = "full",
        /// No chance: everybody waits equally long.
        No = "none",
        /// Half of the doubled wait for sure, the other half by chance.
        Equal = "equal",
        /// Anything from the first wait to three times the last one, however often it was tried.
        Decorrelated = "decorrelated",
    }
}

/// How many ways there are to draw a wait: a percentage of its range.
pub const DRAWS: u32 = 101;

/// The number of quantiles by which a distribution of waits is approximated.
const QUANTILES: u32 = 25;
/// The last retry for which that distribution is computed: later ones hardly differ.
const RETRIES_MAX: u32 = 64;

/// Exponential back-off: each wait is twice as long as the last, up to a cap.
#[derive(Debug, Clone, Copy)]
pub struct Backoff {
    /// The first wait, in microseconds.
    pub base_us: u64,
    /// The longest wait, in microseconds.
    pub cap_us: u64,
    /// How chance changes it.
    pub jitter: Jitter,
}

impl Backoff {
    /// The wait without chance before a retry, counted from 0. Microseconds.
    fn doubled_us(&self, retry: u32) -> u64 {
        let times = 1_u64.checked_shl(retry).unwrap_or(u64::MAX);
        self.base_us.saturating_mul(times).min(self.cap_us)
    }

    /// The wait before a retry, counted from 0: `drawn` per cent up its range. `last_us` is the wait before this one, 0 if there
    /// was none. Microseconds.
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

    /// The mean wait before a retry, counted from 0. Microseconds.
    ///
    /// With decorrelated jitter each wait depends on the last, and the cap cuts off the long ones. That mean is computed numerically,
    /// to within two per cent.
    pub fn mean_us(&self, retry: u32) -> u64 {
        if self.jitter != Jitter::Decorrelated {
            return self.wait_us(retry, 0, (DRAWS - 1) / 2);
        }
        let mean = |waits: &[u64]| waits.iter().sum::<u64>() / waits.len() as u64;
        // Equally likely waits that stand for the distribution of the last one.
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

    /// The waits before the first five retries, each drawn at the same place of its range.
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
    fn waits_are_those_of_the_article() {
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
