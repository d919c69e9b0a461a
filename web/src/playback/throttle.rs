//! Limits how often the page renders a new step while a run plays, so that slow renders leave time for the animation.

/// An animation frame that takes longer than this is late.
const LATE_MS: f64 = 20.0;
/// After a slow render, the interval between renders is at least this multiple of the slow render's duration.
pub(super) const WAIT_FACTOR: f64 = 8.0;
/// The same for a small live cluster. The picture stands still while a render is waited for, and a live cluster must not freeze.
pub(super) const LIVE_WAIT_FACTOR: f64 = 2.0;

/// The timing of the last render. Reset it when playback pauses, or the pause counts as render time.
#[derive(Debug, Default)]
pub(super) struct RenderThrottle {
    started_ms: Option<f64>,
    /// The time from the start of the render to the next animation frame; `None` until that frame.
    duration_ms: Option<f64>,
}

impl RenderThrottle {
    /// Returns whether this animation frame may render. Call it in every animation frame.
    pub(super) fn is_due(&mut self, now_ms: f64, wait_factor: f64) -> bool {
        let Some(started_ms) = self.started_ms else { return true };
        let elapsed_ms = now_ms - started_ms;
        let duration_ms = *self.duration_ms.get_or_insert(elapsed_ms);
        duration_ms <= LATE_MS || elapsed_ms >= duration_ms * wait_factor
    }

    /// Returns whether no render has started in the last `age_ms`.
    pub(super) fn is_older_than(&self, now_ms: f64, age_ms: f64) -> bool {
        self.started_ms.is_none_or(|started_ms| now_ms - started_ms >= age_ms)
    }

    /// Records that a render starts.
    pub(super) fn start_render(&mut self, now_ms: f64) {
        *self = Self { started_ms: Some(now_ms), duration_ms: None };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the times of the renders in 400 ms, if an animation frame with a render takes `render_ms` and any other 16.
    fn render_times(render_ms: f64) -> Vec<f64> {
        let (mut throttle, mut now_ms, mut times) = (RenderThrottle::default(), 5_000.0, vec![]);
        while now_ms < 5_400.0 {
            let is_due = throttle.is_due(now_ms, WAIT_FACTOR);
            if is_due {
                throttle.start_render(now_ms);
                times.push(now_ms - 5_000.0);
            }
            now_ms += if is_due { render_ms } else { 16.0 };
        }
        times
    }

    #[test]
    fn the_first_render_is_due_at_once() {
        assert!(RenderThrottle::default().is_due(750.0, WAIT_FACTOR));
    }

    #[test]
    fn slow_renders_happen_less_often() {
        assert_eq!(render_times(16.0).len(), 25, "one in each animation frame");
        // 40 ms for a render, and then as many animation frames as fill eight times that.
        assert_eq!(render_times(40.0), [0.0, 328.0]);
    }
}
