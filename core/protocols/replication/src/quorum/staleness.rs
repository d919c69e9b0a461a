//! How many versions behind reads were, beside what theory expects (Bailis et al. 2012).

use super::Quorum;
use playground_engine::measure::{Unit, digits};
use playground_engine::toolkit::pbs;
use playground_engine::view::{Axis, Curve, Kept, SeriesView};

/// The largest staleness, in versions, that the chart distinguishes.
pub(super) const BEHIND_MAX: usize = 4;

/// Statistics on the staleness of reads under the current R and W.
#[derive(Debug, Clone, Default, Hash)]
pub(super) struct Reads {
    quorums: [u8; 2],
    /// At index k − 1: the number of reads that began after at least k writes, and how many of them were at least k versions behind.
    counts: [[u32; 2]; BEHIND_MAX],
    /// At index k − 1: the expected number of reads that are at least k versions behind, in millionths.
    expected: [u64; BEHIND_MAX],
}

impl Reads {
    /// Counts a read under these R and W that was `behind` versions behind. `chances` has, for each number of versions that it could
    /// have missed, how likely that was, in millionths.
    pub(super) fn count(&mut self, quorums: [u8; 2], behind: usize, chances: &[u32]) {
        if self.quorums != quorums {
            *self = Self { quorums, ..Self::default() };
        }
        for (at, chance) in chances.iter().enumerate() {
            self.counts[at][0] += 1;
            self.counts[at][1] += u32::from(behind > at);
            self.expected[at] += u64::from(*chance);
        }
    }

    /// Returns whether no read that followed a write has been counted yet.
    pub(super) const fn is_empty(&self) -> bool {
        self.counts[0][0] == 0
    }

    /// Returns a chart of the share of reads that were at least k versions behind, with the theoretical curves if `has_theory`.
    pub(super) fn series(&self, quorum: &Quorum, has_theory: bool) -> SeriesView {
        let [r, w] = self.quorums.map(usize::from);
        let curve = |label: &str, is_theory, thousandths: &dyn Fn(usize) -> f64| {
            // A chart has whole thousandths, and would give a smaller share as 0. The label gives the first such share instead.
            let counted = (0..BEHIND_MAX).filter(|at| self.counts[*at][0] > 0);
            let (small, drawn): (Vec<_>, Vec<_>) =
                counted.partition(|at| 0.0 < thousandths(*at) && thousandths(*at) < 1.0);
            let note = small
                .first()
                .map(|at| format!(" ({} % at {})", digits::percent(thousandths(*at) / 1_000.0), at + 1));
            Curve {
                label: format!("{label}{}", note.unwrap_or_default()),
                is_theory,
                points: drawn
                    .into_iter()
                    .map(|at| (1_000 * (at as i64 + 1), thousandths(at) as i64))
                    .collect(),
            }
        };
        let measured = |at: usize| 1_000.0 * f64::from(self.counts[at][1]) / f64::from(self.counts[at][0]);
        let spread = |at: usize| self.expected[at] as f64 / f64::from(self.counts[at][0]) / 1_000.0;
        let closed = |at: usize| pbs::missed_all(quorum.n, w, r, at + 1) * 1_000.0;
        let mut curves = vec![curve("measured", false, &measured)];
        if has_theory {
            curves.push(curve("theory, if writes spread no further during a read", true, &spread));
            curves.push(curve("theory, if they stay at W replicas", true, &closed));
        }
        SeriesView {
            title: "Stale reads",
            kept: Kept::Volatile,
            axes: [
                Axis::new("versions behind (at least)", Unit::Count),
                Axis::new("reads with this R and W", Unit::Share),
            ],
            curves,
            limits: vec![],
        }
    }
}
