//! The periods in which a busy machine delayed a test.

use serde::{Deserialize, Serialize};

/// The time intervals in which load on the host delayed a test: an event was handled late, or a node waited for a CPU core.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delays(Vec<(u64, u64)>);

impl Delays {
    /// Minimum length of a recorded delay. Shorter delays also happen on an idle machine.
    const LENGTH_MIN_US: u64 = 5_000;

    /// Records a delay from `start_us` to `end_us`, merging it with overlapping or adjacent delays. Ignores a delay shorter than 5 ms.
    pub fn add(&mut self, mut start_us: u64, mut end_us: u64) {
        if end_us.saturating_sub(start_us) < Self::LENGTH_MIN_US {
            return;
        }
        let touched = self.touching(start_us, end_us);
        for (from_us, to_us) in self.0.drain(touched.clone()) {
            (start_us, end_us) = (start_us.min(from_us), end_us.max(to_us));
        }
        self.0.insert(touched.start, (start_us, end_us));
    }

    /// Returns the start and end of each period, in microseconds. The periods are in order, and do not overlap.
    pub fn periods(&self) -> &[(u64, u64)] {
        &self.0
    }

    /// Returns the total delay within the interval that begins at `start_us` and lasts `length_us`.
    pub fn covered_us(&self, start_us: u64, length_us: u64) -> u64 {
        let end_us = start_us + length_us;
        let periods = self.0[self.touching(start_us, end_us)].iter();
        periods.map(|&(from_us, to_us)| to_us.min(end_us) - from_us.max(start_us)).sum()
    }

    fn touching(&self, start_us: u64, end_us: u64) -> std::ops::Range<usize> {
        self.0.partition_point(|own| own.1 < start_us)..self.0.partition_point(|own| own.0 <= end_us)
    }
}
