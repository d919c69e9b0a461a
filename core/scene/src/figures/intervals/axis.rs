//! The time axis: linear, except that a few long stretches without any change may be drawn shorter.

use crate::time_scale::TimeScale;
use playground_engine::time::Time;
use playground_engine::view::figure::intervals::Intervals;

/// The most breaks in one axis.
const BREAKS_MAX: usize = 3;

/// A part of the axis with one scale.
pub(super) struct Piece {
    pub(super) from: Time,
    pub(super) to: Time,
    pub(super) scale: TimeScale,
    /// Whether this segment of the time axis is a long gap that is compressed rather than drawn to scale.
    pub(super) is_shortened: bool,
}

/// The pieces of the axis from left to right. There is at least one.
pub(super) struct Axis(pub(super) Vec<Piece>);

impl Axis {
    /// Fits the figure's times between two x coordinates.
    pub(super) fn new(figure: &Intervals, left: f64, right: f64) -> Self {
        let (breaks, shortened_us) =
            if figure.may_break_axis { breaks(&change_times(figure)) } else { (vec![], 0) };
        let mut parts = vec![];
        let mut start = figure.from;
        for (from, to) in breaks {
            parts.extend([(start, from, false), (from, to, true)]);
            start = to;
        }
        parts.push((start, figure.until, false));
        let length = |&(from, to, is_shortened): &(Time, Time, bool)| {
            (if is_shortened { shortened_us } else { to.since(from) }) as f64
        };
        let per_us = (right - left) / parts.iter().map(length).sum::<f64>().max(1.0);
        let mut x = left;
        let pieces = parts.iter().map(|part| {
            let (from, to, is_shortened) = *part;
            let scale = TimeScale::new((from, to), x, x + length(part) * per_us);
            x = scale.right;
            Piece { from, to, scale, is_shortened }
        });
        Self(pieces.collect())
    }

    /// Returns the x coordinate of a time. A time outside the axis is moved to its nearer end.
    pub(super) fn x(&self, time: Time) -> f64 {
        let piece = self.0.iter().rfind(|piece| piece.from <= time).unwrap_or(&self.0[0]);
        piece.scale.x(time.min(piece.to).max(piece.from).us() as f64)
    }
}

/// Returns the times at which something begins or ends, in order, from the start of the axis to the current time.
fn change_times(figure: &Intervals) -> Vec<Time> {
    let bars = figure.rows.iter().flat_map(|row| row.bars.iter().chain(&row.conditions));
    let mut times: Vec<Time> = bars.flat_map(|bar| [bar.from, bar.to.unwrap_or(figure.now)]).collect();
    times.extend(figure.rows.iter().flat_map(|row| row.events.iter().copied()));
    times.extend(figure.requests.iter().flat_map(|request| [request.sent, request.ended]));
    times.extend([figure.from, figure.now]);
    times.retain(|time| (figure.from..=figure.now).contains(time));
    times.sort_unstable();
    times.dedup();
    times
}

/// Returns the gaps between `times` that are much longer than all shorter gaps together, in order, and the microseconds as which each
/// is drawn. A shortened gap never looks shorter than one that is drawn to scale.
fn breaks(times: &[Time]) -> (Vec<(Time, Time)>, u64) {
    let length = |gap: &(Time, Time)| gap.1.since(gap.0);
    let mut gaps: Vec<(Time, Time)> = times.windows(2).map(|pair| (pair[0], pair[1])).collect();
    gaps.sort_by_key(|gap| std::cmp::Reverse(length(gap)));
    let rest_us = |count: usize| gaps[count..].iter().map(length).sum::<u64>();
    let most = BREAKS_MAX.min(gaps.len().saturating_sub(2));
    let Some(count) = (1..=most).rfind(|count| length(&gaps[count - 1]) / 2 > rest_us(*count)) else {
        return (vec![], 0);
    };
    let shortened_us = (rest_us(count) * 2 / 3 / count as u64).max(length(&gaps[count]) * 3 / 2);
    gaps.truncate(count);
    gaps.sort_unstable();
    (gaps, shortened_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_gap_is_shortened() {
        let times = [0, 10, 20, 1_020, 1_030].map(Time);
        assert_eq!(breaks(&times), (vec![(Time(20), Time(1_020))], 20));
    }

    #[test]
    fn similar_gaps_stay_to_scale() {
        assert_eq!(breaks(&[0, 10, 30, 60, 70].map(Time)), (vec![], 0));
    }
}
