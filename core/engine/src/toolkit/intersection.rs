//! Interval intersection for clock selection: finds where most sources agree.

use std::cmp::Reverse;

/// The closed interval `low..=high`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Interval {
    /// The lower bound.
    pub low: i64,
    /// The upper bound, at least `low`.
    pub high: i64,
}

impl Interval {
    /// Returns the interval `point ± by`.
    pub const fn around(point: i64, by: u64) -> Self {
        Self { low: point.saturating_sub_unsigned(by), high: point.saturating_add_unsigned(by) }
    }

    /// Returns whether the interval contains a point.
    pub const fn has(&self, point: i64) -> bool {
        self.low <= point && point <= self.high
    }

    /// Returns the midpoint, rounded towards zero.
    pub const fn middle(&self) -> i64 {
        self.low.midpoint(self.high)
    }
}

/// Returns the interval on which a majority agrees and which contains the midpoints of all intervals but those assumed faulty, or
/// `None` if there is none. This is NTP's selection algorithm (RFC 5905 §11.2.1 and appendix A.5.5.1), after Marzullo (1984).
///
/// It assumes no faulty source, then one, and so on while they are fewer than half. If fewer than half really are faulty, each
/// bound of the result lies in the interval of a correct source.
pub fn intersection(intervals: &[Interval]) -> Option<Interval> {
    let holders = |point: &i64| intervals.iter().filter(|interval| interval.has(*point)).count();
    let count = intervals.len();
    (0..count.div_ceil(2)).find_map(|wrong| {
        let is_shared = |point: &i64| holders(point) >= count - wrong;
        let low = intervals.iter().map(|interval| interval.low).filter(is_shared).min()?;
        let high = intervals.iter().map(|interval| interval.high).filter(is_shared).max()?;
        let found = Interval { low, high };
        let outside = intervals.iter().filter(|interval| !found.has(interval.middle())).count();
        (outside <= wrong).then_some(found)
    })
}

/// Returns the span of the largest group of points that are at most `within` apart; on a tie, the lowest group. The master of the
/// Berkeley algorithm averages these clocks (Gusella and Zatti 1989).
pub fn largest_group(points: &[i64], within: u64) -> Option<Interval> {
    let group = |low: i64| {
        let reach = Interval { low, high: low.saturating_add_unsigned(within) };
        let members = points.iter().copied().filter(move |point| reach.has(*point));
        (members.clone().count(), Interval { low, high: members.max().unwrap_or(low) })
    };
    let best = points.iter().map(|low| group(*low)).max_by_key(|(count, group)| (*count, Reverse(group.low)));
    best.map(|(_, group)| group)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(intervals: &[(i64, i64)]) -> Option<(i64, i64)> {
        let intervals: Vec<_> = intervals.iter().map(|&(low, high)| Interval { low, high }).collect();
        intersection(&intervals).map(|found| (found.low, found.high))
    }

    /// The usual examples of Marzullo's algorithm, in hundredths. NTP's result can be wider than Marzullo's, because it must
    /// contain the midpoints of the accepted intervals.
    #[test]
    fn marzullos_examples() {
        for (intervals, expected) in [
            // All agree on 11 to 12, but the middle of the first, 10, lies outside.
            (&[(800, 1_200), (1_100, 1_300), (1_000, 1_200)][..], Some((1_000, 1_200))),
            // The third is faulty. The first's midpoint lies outside the overlap of the first two, and only one fault is allowed.
            (&[(800, 1_200), (1_100, 1_300), (1_400, 1_500)], None),
            // Two pairs agree, on 8 to 9 and on 10 to 12, so the result covers both.
            (&[(800, 900), (800, 1_200), (1_000, 1_200)], Some((800, 1_200))),
            (&[(1_000, 1_200), (1_100, 1_300), (1_199, 1_300)], Some((1_100, 1_300))),
        ] {
            assert_eq!(of(intervals), expected, "{intervals:?}");
        }
    }

    /// RFC 5905 §11.2.1, step by step.
    #[test]
    fn a_majority_outvotes_falsetickers() {
        for (intervals, expected) in [
            (&[][..], None),
            (&[(3, 5)], Some((3, 5))),
            // No source is faulty.
            (&[(-10, 10), (-12, 8), (-9, 13)], Some((-9, 8))),
            // One of four is faulty (f = 1).
            (&[(-10, 10), (390, 410), (-12, 8), (-9, 13)], Some((-9, 8))),
            // Two of four: no majority (f < m / 2).
            (&[(-10, 10), (390, 410), (-12, 8), (391, 412)], None),
            // Two of three have the same error, and form the majority.
            (&[(-10, 10), (390, 410), (391, 411)], Some((391, 410))),
            // Two that disagree.
            (&[(0, 1), (3, 4)], None),
            // Points that touch agree.
            (&[(0, 0), (0, 0), (7, 7)], Some((0, 0))),
        ] {
            assert_eq!(of(intervals), expected, "{intervals:?}");
        }
    }

    #[test]
    fn the_largest_group_is_found_wherever_it_lies() {
        for (points, within, expected) in [
            (&[][..], 10, None),
            (&[5], 0, Some((5, 5))),
            (&[300, 0, 4, -3], 10, Some((-3, 4))),
            (&[-900, 300, 308, 299], 10, Some((299, 308))),
            (&[0, 100, 200], 50, Some((0, 0))),
        ] {
            let found = largest_group(points, within).map(|group| (group.low, group.high));
            assert_eq!(found, expected, "{points:?}");
        }
    }
}
