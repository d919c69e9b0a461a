//! Estimating a remote clock: offset and delay from four timestamps, and filters over several samples.

use crate::base::time::LocalTime;
use crate::base::value::Value;
use std::time::Duration;

/// How far one clock is ahead of another, in microseconds; below 0 it is behind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Offset(pub i64);

impl Offset {
    /// Returns `to` minus `from`.
    pub const fn between(from: LocalTime, to: LocalTime) -> Self {
        Self(to.0.wrapping_sub(from.0).cast_signed())
    }

    /// Returns the absolute value, rounded to a tenth of a millisecond for display.
    pub const fn about(self) -> Duration {
        Duration::from_micros(self.0.unsigned_abs().saturating_add(50) / 100 * 100)
    }
}

impl From<Offset> for Value {
    fn from(offset: Offset) -> Self {
        Self::Time(offset.0)
    }
}

/// The four timestamps of a request and its reply (RFC 5905 §8).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Exchange {
    /// When the request was sent, by the client's clock.
    pub t1: LocalTime,
    /// When the request arrived, by the server's clock.
    pub t2: LocalTime,
    /// When the reply was sent, by the server's clock.
    pub t3: LocalTime,
    /// When the reply arrived, by the client's clock.
    pub t4: LocalTime,
}

/// The result of an exchange: the offset of the remote clock, and the round-trip delay.
///
/// The offset is exact if both directions took equally long. At worst one direction took the whole delay, so the error is at most
/// half the delay, provided that neither clock was set or drifted meanwhile (Cristian 1989).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Sample {
    /// θ = ((T2 − T1) + (T3 − T4)) / 2.
    pub offset: Offset,
    /// δ = (T4 − T1) − (T3 − T2), never below 0.
    pub delay_us: u64,
}

impl Exchange {
    /// Returns the offset and the delay.
    pub fn sample(&self) -> Sample {
        let (there, back) = self.legs();
        let delay_us = u64::try_from(there.0.saturating_sub(back.0)).unwrap_or(0);
        Sample { offset: Offset(there.0.saturating_add(back.0) / 2), delay_us }
    }

    /// Returns T2 − T1 and T3 − T4: the apparent offset from the request alone, and from the reply alone.
    pub const fn legs(&self) -> (Offset, Offset) {
        (Offset::between(self.t1, self.t2), Offset::between(self.t4, self.t3))
    }
}

impl Sample {
    /// Returns the maximum error of the offset, δ / 2, in microseconds.
    pub const fn bound_us(&self) -> u64 {
        self.delay_us.div_ceil(2)
    }
}

/// Returns the first sample with the shortest delay: NTP's clock filter (RFC 5905 §10).
pub fn quickest(samples: &[Sample]) -> Option<Sample> {
    samples.iter().copied().min_by_key(|sample| sample.delay_us)
}

/// Returns the sample with the median offset; for an even count, the lower of the middle two.
pub fn median(samples: &[Sample]) -> Option<Sample> {
    let place = |(at, sample): (usize, &Sample)| (sample.offset, at);
    let before = |own| samples.iter().enumerate().filter(|other| place(*other) < own).count();
    let is_middle = |own: &(usize, &Sample)| before(place(*own)) == (samples.len() - 1) / 2;
    samples.iter().enumerate().find(is_middle).map(|(_, sample)| *sample)
}

/// Returns the mean offset with the shortest delay. Slow exchanges weigh as much as fast ones, so half of that delay is not an
/// error bound.
pub fn mean(samples: &[Sample]) -> Option<Sample> {
    let Sample { offset: Offset(first), delay_us } = quickest(samples)?;
    let beyond: i64 = samples.iter().map(|sample| sample.offset.0.saturating_sub(first)).sum();
    Some(Sample { offset: Offset(first + beyond / samples.len() as i64), delay_us })
}

/// Returns the mean of several clocks' offsets, each weighted by the reciprocal of its error bound (RFC 5905 §11.2.3).
pub fn combine(samples: &[Sample]) -> Option<Offset> {
    const ONE: u64 = 100_000_000;
    let first = samples.first()?.offset.0;
    let weight = |sample: &Sample| (ONE / sample.bound_us().max(1)).max(1).cast_signed();
    let beyond = |sample: &Sample| sample.offset.0.saturating_sub(first).saturating_mul(weight(sample));
    let (sum, weights) = samples.iter().fold((0_i64, 0_i64), |(sum, weights), sample| {
        (sum.saturating_add(beyond(sample)), weights + weight(sample))
    });
    Some(Offset(first + sum / weights))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns an exchange with a server whose clock is `ahead`. All times are in microseconds.
    fn exchange(there: u64, works: u64, back: u64, ahead: u64) -> Exchange {
        let [t1, t2, t3, t4] =
            [1_000, 1_000 + there + ahead, 1_000 + there + works + ahead, 1_000 + there + works + back];
        Exchange { t1: LocalTime(t1), t2: LocalTime(t2), t3: LocalTime(t3), t4: LocalTime(t4) }
    }

    fn sample(offset: i64, delay_us: u64) -> Sample {
        Sample { offset: Offset(offset), delay_us }
    }

    #[test]
    fn four_timestamps_give_offset_and_delay() {
        for (there, works, back, ahead, expected) in [
            // Symmetric delays: the offset is exact, however long the server takes.
            (10, 0, 10, 300, sample(300, 20)),
            (10, 50, 10, 300, sample(300, 20)),
            // All the delay in one direction: the error is half the delay, which is the worst case.
            (40, 0, 0, 300, sample(320, 40)),
            (0, 0, 40, 300, sample(280, 40)),
        ] {
            assert_eq!(exchange(there, works, back, ahead).sample(), expected);
        }
    }

    #[test]
    fn a_clock_set_back_meanwhile_gives_no_negative_delay() {
        let exchange = Exchange { t4: LocalTime(900), ..exchange(10, 0, 10, 0) };
        assert_eq!(exchange.sample().delay_us, 0);
    }

    #[test]
    fn filters_return_the_quickest_median_and_mean_sample() {
        let samples = [sample(40, 90), sample(2, 20), sample(-1, 22), sample(35, 80)];
        assert_eq!(quickest(&samples), Some(sample(2, 20)));
        assert_eq!(median(&samples), Some(sample(2, 20)));
        assert_eq!(median(&samples[..3]), Some(sample(2, 20)));
        assert_eq!(mean(&samples), Some(sample(19, 20)));
        assert_eq!([quickest(&[]), median(&[]), mean(&[])], [None; 3]);
    }

    #[test]
    fn a_smaller_error_bound_has_more_weight() {
        assert_eq!(combine(&[sample(0, 20), sample(50, 80)]), Some(Offset(10)));
        assert_eq!(combine(&[sample(7, 0)]), Some(Offset(7)));
        assert_eq!(combine(&[]), None);
    }
}
