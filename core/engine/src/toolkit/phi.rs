//! The φ accrual failure detector (Hayashibara et al. 2004).
//!
//! From recent heartbeat intervals, assumed to be normally distributed, it estimates the probability *P* that an interval is longer
//! than the current silence. Then φ = −log10 *P*. If the intervals really are normal, with known mean and deviation, one interval
//! in ten exceeds φ = 1 and one in a thousand exceeds φ = 3. With a longer tail, false suspicions are far more frequent.
//!
//! Intervals are whole microseconds and φ is in whole thousandths. The calculation uses only IEEE operations and `libm`, so it
//! gives the same result on every target.

use crate::base::value::Value;

/// Intervals are capped at this many microseconds, so that the sum of [`WINDOW_MAX`] squares fits in a `u64`.
const INTERVAL_MAX_US: u64 = 100_000_000;
/// Maximum number of intervals remembered.
pub const WINDOW_MAX: usize = 1_000;
/// Arguments from this value on use the asymptotic series, because `erfc` underflows an `f64` beyond about 26.
const SERIES_FROM: f64 = 20.0;

/// A level of suspicion, in thousandths.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Phi(pub u64);

impl From<Phi> for Value {
    fn from(phi: Phi) -> Self {
        Self::Decimal(i64::try_from(phi.0).unwrap_or(i64::MAX))
    }
}

impl Phi {
    /// Returns a whole-numbered level, such as a threshold.
    pub const fn whole(level: u64) -> Self {
        Self(level.saturating_mul(1_000))
    }

    /// Returns φ for a silence, given the mean and standard deviation of the intervals. All arguments are in microseconds.
    pub fn of(silence_us: u64, mean_us: u64, deviation_us: u64) -> Self {
        let deviations = (silence_us as f64 - mean_us as f64) / deviation_us.max(1) as f64;
        Self((minus_log10_tail(deviations) * 1_000.0 + 0.5) as u64)
    }

    /// Returns the shortest silence that reaches this level, in microseconds.
    pub fn silence_us(self, mean_us: u64, deviation_us: u64) -> u64 {
        let (mut low, mut high) = (0, INTERVAL_MAX_US);
        while low < high {
            let middle = low.midpoint(high);
            match Self::of(middle, mean_us, deviation_us) < self {
                true => low = middle + 1,
                false => high = middle,
            }
        }
        low
    }
}

/// Returns −log10 of the probability that a normal variable is at least `deviations` standard deviations above its mean.
fn minus_log10_tail(deviations: f64) -> f64 {
    let x = deviations * std::f64::consts::FRAC_1_SQRT_2;
    if x < SERIES_FROM {
        return -libm::log10(libm::erfc(x) / 2.0);
    }
    // erfc x = exp(−x²) / (x √π) · (1 − 1/(2x²) + 3/(4x⁴) − …). What is left out changes φ by less than 10⁻⁷.
    let square = x * x;
    let series = 1.0 - 1.0 / (2.0 * square) + 3.0 / (4.0 * square * square);
    let root_pi = 1.772_453_850_905_516;
    (square + libm::log(2.0 * x * root_pi / series)) * std::f64::consts::LOG10_E
}

/// The last intervals between heartbeats, in microseconds, the oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Arrivals(Vec<u64>);

impl Arrivals {
    /// Returns the initial estimate: as in Akka, two artificial intervals a quarter below and above the expected one.
    pub fn expected(interval_us: u64) -> Self {
        Self(vec![interval_us - interval_us / 4, interval_us + interval_us / 4])
    }

    /// Adds an interval, and keeps only the last `window`.
    pub fn push(&mut self, interval_us: u64, window: usize) {
        self.0.push(interval_us.min(INTERVAL_MAX_US));
        let surplus = self.0.len().saturating_sub(window.clamp(1, WINDOW_MAX));
        self.0.drain(..surplus);
    }

    /// Returns the mean interval, in microseconds.
    pub fn mean_us(&self) -> u64 {
        self.0.iter().sum::<u64>() / self.0.len().max(1) as u64
    }

    /// Returns the standard deviation of the intervals, in microseconds.
    pub fn deviation_us(&self) -> u64 {
        let mean_us = self.mean_us();
        let squares = self.0.iter().map(|interval_us| interval_us.abs_diff(mean_us).pow(2));
        (squares.sum::<u64>() / self.0.len().max(1) as u64).isqrt()
    }

    /// Returns φ for a silence. The deviation is raised to at least `deviation_min_us`, because very regular heartbeats would
    /// otherwise make the slightest delay suspicious.
    pub fn phi(&self, silence_us: u64, deviation_min_us: u64) -> Phi {
        self.phi_with_pause(silence_us, deviation_min_us, 0)
    }

    /// Like [`Self::phi`], with Akka's acceptable heartbeat pause, which is added to the mean interval.
    pub fn phi_with_pause(&self, silence_us: u64, deviation_min_us: u64, pause_us: u64) -> Phi {
        Phi::of(
            silence_us,
            self.mean_us().saturating_add(pause_us),
            self.deviation_us().max(deviation_min_us),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Silences in standard deviations above the mean, and φ in thousandths, from tables of the normal distribution.
    #[test]
    fn phi_is_the_tail_of_the_normal_distribution() {
        let cases = [
            (-1_000, 75),
            (0, 301),
            (1_000, 800),
            (1_282, 1_000), // one in ten
            (2_326, 2_000), // one in a hundred
            (3_090, 3_000), // one in a thousand
            (5_612, 8_000),
            (8_000, 15_206),
            (10_000, 23_118),
            (20_000, 88_560),
            (30_000, 197_309), // by the series from here on
            (37_000, 299_242),
            (40_000, 349_437), // smaller than any f64
            (100_000, 2_173_872),
        ];
        for (thousandths, phi) in cases {
            let silence_us = 2_000_000_u64.saturating_add_signed(thousandths);
            assert_eq!(Phi::of(silence_us, 2_000_000, 1_000), Phi(phi), "{thousandths}");
        }
        assert_eq!(Phi::of(u64::MAX, 0, 0), Phi(u64::MAX));
    }

    /// Inverts values from the same tables.
    #[test]
    fn the_shortest_silence_for_a_phi_is_found() {
        for (phi, thousandths) in [(1_000, 1_282), (3_000, 3_090), (8_000, 5_612)] {
            let silence_us = Phi(phi).silence_us(100_000, 1_000);
            assert!(silence_us.abs_diff(100_000 + thousandths) <= 1, "{phi}: {silence_us}");
            assert!(Phi::of(silence_us - 1, 100_000, 1_000) < Phi(phi));
        }
        assert_eq!(Phi(0).silence_us(100_000, 1_000), 0);
    }

    #[test]
    fn phi_is_continuous_where_the_series_takes_over() {
        let [below, above] = [28_284, 28_285].map(|silence_us| Phi::of(silence_us, 0, 1_000).0);
        assert_eq!((below, above - below), (175_566, 12));
    }

    #[test]
    fn phi_depends_on_the_most_recent_intervals() {
        let mut arrivals = Arrivals::expected(100_000);
        assert_eq!((arrivals.mean_us(), arrivals.deviation_us()), (100_000, 25_000));
        for interval_us in [90_000, 110_000, 90_000, 110_000] {
            arrivals.push(interval_us, 4);
        }
        assert_eq!((arrivals.mean_us(), arrivals.deviation_us()), (100_000, 10_000));
        assert_eq!(
            [10_000, 50_000].map(|least_us| arrivals.phi(200_000, least_us)),
            [Phi(23_118), Phi(1_643)]
        );
        (0..WINDOW_MAX * 2).for_each(|_| arrivals.push(u64::MAX, usize::MAX));
        assert_eq!((arrivals.0.len(), arrivals.mean_us()), (WINDOW_MAX, INTERVAL_MAX_US));
    }
}
