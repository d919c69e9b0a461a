//! Maps simulated time to horizontal positions.

use crate::geometry::clamp_or_low;
use playground_engine::time::{MS, Time};

/// A linear scale from times to x coordinates.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct TimeScale {
    /// The time at `left`, in microseconds.
    pub from_us: f64,
    /// Pixels per microsecond.
    pub per_us: f64,
    /// The left edge, in pixels.
    pub left: f64,
    /// The right edge, in pixels.
    pub right: f64,
}

impl TimeScale {
    /// Creates the scale that shows a time window between two edges.
    pub fn new(window: (Time, Time), left: f64, right: f64) -> Self {
        let span = (window.1.since(window.0) as f64).max(1.0);
        Self { from_us: window.0.us() as f64, per_us: (right - left) / span, left, right }
    }

    /// Returns the x coordinate of a time, at most one window's width outside the edges.
    pub fn x(&self, us: f64) -> f64 {
        let width = self.right - self.left;
        clamp_or_low(self.left + (us - self.from_us) * self.per_us, self.left - width, self.right + width)
    }

    /// Returns the time at an x coordinate.
    pub fn time(&self, x: f64) -> Time {
        Time(((x - self.left) / self.per_us + self.from_us).max(0.0) as u64)
    }

    /// Returns the x and the text of each of [`Self::ticks`].
    pub fn labels(&self, pitch: f64) -> Vec<(f64, String)> {
        let text = |time: Time| if time == Time(0) { "0".into() } else { time.to_string() };
        self.ticks(pitch).into_iter().map(|time| (self.x(time.us() as f64), text(time))).collect()
    }

    /// Returns round times for an axis, at least `pitch` pixels apart.
    pub fn ticks(&self, pitch: f64) -> Vec<Time> {
        let wanted = (pitch / self.per_us).max(1.0);
        let step = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000]
            .map(|ms| ms * MS)
            .into_iter()
            .find(|step| *step as f64 >= wanted)
            .unwrap_or(wanted as u64);
        let first = (self.from_us as u64).div_ceil(step);
        (first..)
            .map(|count| Time(count * step))
            .take_while(|time| self.left + (time.us() as f64 - self.from_us) * self.per_us <= self.right)
            .take(60)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_and_inside() {
        let scale = TimeScale::new((Time(130_000), Time(530_000)), 0.0, 400.0);
        assert_eq!(scale.ticks(90.0), [200_000, 300_000, 400_000, 500_000].map(Time));
    }

    #[test]
    fn a_coordinate_and_its_time_agree() {
        let scale = TimeScale::new((Time(1_000), Time(5_000)), 40.0, 440.0);
        assert_eq!(scale.time(scale.x(3_000.0)), Time(3_000));
    }
}
