//! Playback that reaches a given step within a few seconds, however many steps lie before it.
//!
//! Every step gets the same share of the time, so a burst of messages is slow and a silence is short.

use super::StepRange;

/// The wall time for each step, where the limits below allow it.
const STEP_MS: f64 = 350.0;
const DURATION_MS_MIN: f64 = 700.0;
const DURATION_MS_MAX: f64 = 5_000.0;

/// The progress of such a playback.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Glide {
    steps: StepRange,
    /// Wall-clock time of the first animation frame, in milliseconds; `None` until that frame.
    start_ms: Option<f64>,
}

impl Glide {
    pub(super) fn new(steps: StepRange) -> Self {
        Self { steps, start_ms: None }
    }

    /// Returns the last step.
    pub(super) fn end(&self) -> u64 {
        self.steps.end
    }

    /// Returns the step to show at a wall time, and the share of the way to the next step.
    pub(super) fn position(&mut self, wall_ms: f64) -> (u64, f64) {
        let count = self.steps.end.saturating_sub(self.steps.start) as f64;
        let duration_ms = (count * STEP_MS).clamp(DURATION_MS_MIN, DURATION_MS_MAX);
        let elapsed_ms = wall_ms - *self.start_ms.get_or_insert(wall_ms);
        let taken = count * (elapsed_ms / duration_ms).clamp(0.0, 1.0);
        (self.steps.start + taken as u64, taken.fract())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_way_takes_five_seconds_and_a_short_one_less() {
        let steps_at = |end, times: [f64; 3]| {
            let mut glide = Glide::new(StepRange { start: 10, end });
            times.map(|wall_ms| glide.position(wall_ms).0)
        };
        assert_eq!(steps_at(90_010, [100.0, 2_600.0, 5_100.0]), [10, 45_010, 90_010]);
        assert_eq!(steps_at(14, [0.0, 700.0, 1_400.0]), [10, 12, 14]);
    }
}
