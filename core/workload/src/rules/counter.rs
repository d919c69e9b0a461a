//! A counter holds the sum of the updates that took effect, plus any subset of the updates of unknown outcome.

/// Maximum number of ranges of possible sums that [`Sums::new`] processes before giving up.
/// Small deltas keep the sums in a single range, but subset sum is NP-complete in general.
const RANGES_VISITED_MAX: usize = 1 << 22;

/// The values that a counter may have, as inclusive ranges in ascending order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sums(Vec<(i128, i128)>);

impl Sums {
    /// Returns `base` plus the sum of each subset of some deltas, or `None` if that is too much work.
    pub fn new(base: i128, deltas: impl IntoIterator<Item = i64>) -> Option<Self> {
        let mut deltas = Vec::from_iter(deltas.into_iter().map(i128::from));
        // Small deltas close the gaps that large ones would open.
        deltas.sort_unstable_by_key(|delta| delta.abs());
        let (mut sums, mut visited) = (Self(vec![(base, base)]), 0);
        for delta in deltas {
            visited += sums.0.len();
            if visited > RANGES_VISITED_MAX {
                return None;
            }
            sums.allow(delta);
        }
        Some(sums)
    }

    /// Returns whether the counter may have a value.
    pub fn contains(&self, value: i128) -> bool {
        self.0.iter().any(|(low, high)| (*low..=*high).contains(&value))
    }

    fn allow(&mut self, delta: i128) {
        let shifted = Vec::from_iter(self.0.iter().map(|(low, high)| (low + delta, high + delta)));
        self.0.extend(shifted);
        self.0.sort();
        self.0.dedup_by(|next, kept| {
            let is_adjacent = next.0 <= kept.1 + 1;
            if is_adjacent {
                kept.1 = kept.1.max(next.1);
            }
            is_adjacent
        });
    }
}
