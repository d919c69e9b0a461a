//! The distribution of a measure over many runs.

use std::ops::Range;

/// Significant bits that a bucket keeps. Values below 128 have a bucket each; above that, each doubling has 64 buckets.
const EXACT_BITS: u32 = 7;

/// Values in thousandths, sorted.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Spread(Vec<u64>);

/// A histogram bucket for the values in `from..below`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Bucket {
    /// Inclusive lower bound, in thousandths.
    pub from: u64,
    /// Exclusive upper bound, in thousandths.
    pub below: u64,
    /// Number of values in the bucket.
    pub count: u64,
}

impl Spread {
    /// Creates a distribution from values in any order.
    pub fn of(mut values: Vec<u64>) -> Self {
        values.sort_unstable();
        Self(values)
    }

    /// Returns the values in ascending order.
    pub fn values(&self) -> &[u64] {
        &self.0
    }

    /// Returns the mean, rounded to the nearest thousandth, or `None` if there are no values.
    pub fn mean(&self) -> Option<u64> {
        let (count, sum) = (self.0.len() as u128, self.0.iter().copied().map(u128::from).sum::<u128>());
        (sum + count / 2).checked_div(count).map(|mean| mean as u64)
    }

    /// Returns the nearest-rank quantile: the smallest value that at least `per_mille` thousandths of the values do not exceed.
    pub fn quantile(&self, per_mille: usize) -> Option<u64> {
        let rank = (self.0.len() * per_mille).div_ceil(1_000).max(1);
        self.0.get(rank - 1).copied()
    }

    /// Returns the non-empty buckets of a histogram with fixed bounds. Below 0.128 each thousandth is a bucket; above, each
    /// doubling is split into 64 equal buckets. Histograms therefore merge by adding the counts of buckets with equal `from`.
    pub fn buckets(&self) -> Vec<Bucket> {
        let mut all: Vec<Bucket> = vec![];
        for value in &self.0 {
            let Range { start, end } = bucket(*value);
            match all.last_mut().filter(|last| last.from == start) {
                Some(last) => last.count += 1,
                None => all.push(Bucket { from: start, below: end, count: 1 }),
            }
        }
        all
    }

    /// Returns the counts of `parts` equal-width buckets over `from..=to`, for a chart.
    pub fn cut(&self, from: u64, to: u64, parts: usize) -> Vec<u64> {
        let mut counts = vec![0; parts.max(1)];
        let wide = u128::from(to.saturating_sub(from)) + 1;
        for value in self.0.iter().filter(|value| (from..=to).contains(value)) {
            let at = u128::from(value - from) * counts.len() as u128 / wide;
            counts[at as usize] += 1;
        }
        counts
    }
}

/// Returns the bounds of the bucket that contains a value.
fn bucket(value: u64) -> Range<u64> {
    let shift = (u64::BITS - value.leading_zeros()).saturating_sub(EXACT_BITS);
    let from = value >> shift << shift;
    from..from.saturating_add(1 << shift)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mean_quantiles_and_equal_width_buckets_are_exact() {
        let spread = Spread::of(vec![30, 10, 20, 40]);
        assert_eq!(
            (spread.mean(), spread.quantile(500), spread.quantile(900)),
            (Some(25), Some(20), Some(40))
        );
        assert_eq!(spread.cut(10, 40, 3), [2, 1, 1]);
        assert_eq!(spread.cut(0, 9, 2), [0, 0]);
        assert_eq!((Spread::default().mean(), Spread::default().quantile(500)), (None, None));
        assert_eq!(Spread::default().cut(0, 0, 2), [0, 0]);
        assert_eq!(Spread::of(vec![u64::MAX]).cut(0, u64::MAX, 4), [0, 0, 0, 1]);
    }

    #[test]
    fn bucket_bounds_do_not_depend_on_the_values() {
        let spread = Spread::of(vec![5, 129, 128, 5]);
        let buckets: Vec<_> = spread.buckets().iter().map(|own| (own.from, own.below, own.count)).collect();
        assert_eq!(buckets, [(5, 6, 2), (128, 130, 2)]);
    }
}
