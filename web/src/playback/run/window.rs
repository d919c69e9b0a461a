//! The time window that the space-time diagram shows.

use playground_engine::session::Session;
use playground_engine::time::{MS, Time};

/// The length of the window at each zoom level.
const SPANS_MS: [u64; 14] =
    [60, 120, 240, 400, 600, 1_000, 1_500, 2_500, 4_000, 6_000, 10_000, 20_000, 50_000, 120_000];
/// The default zoom level, as an index into `SPANS_MS`. A long run never opens with a shorter time span than this.
const DEFAULT_LEVEL: usize = 2;
/// A run of up to this many steps opens with a window that holds all of it.
const SHORT_RUN_STEPS: u64 = 200;
/// A longer run opens with a window that holds about this many steps.
const INITIAL_STEPS: u64 = 24;
/// The visible time window scrolls forward once the current time passes this percentage of its width.
const NOW_PERCENT_MAX: u64 = 85;
/// Where the current time is in the first window of a run that has more steps to come.
const NOW_PERCENT_INITIAL: u64 = 40;

/// A change of the zoom level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Zoom {
    /// Show less time.
    In,
    /// Show more time.
    Out,
}

/// A range of simulated time, and its zoom level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeWindow {
    level: usize,
    range: (Time, Time),
}

impl TimeWindow {
    /// Returns the window for a run that has just been opened.
    pub(super) fn initial(session: &mut Session) -> Self {
        let (step, length) = (session.present(), session.length());
        let end_us = session.time_of(length).us();
        let fitting = SPANS_MS.iter().position(|span_ms| span_ms * MS / 100 * NOW_PERCENT_MAX >= end_us);
        if let Some(level) = fitting.filter(|_| end_us > 0 && length <= SHORT_RUN_STEPS) {
            return Self { level, range: (Time(0), Time(SPANS_MS[level] * MS)) };
        }
        let first = step.saturating_sub(INITIAL_STEPS / 2);
        let wanted_us = session.time_of((first + INITIAL_STEPS).min(length)).since(session.time_of(first));
        // At the end of a run, all of those steps must fit before the current time.
        let (usable, before_now) =
            if step == length { (NOW_PERCENT_MAX, NOW_PERCENT_MAX) } else { (100, NOW_PERCENT_INITIAL) };
        let level = SPANS_MS.iter().position(|span_ms| span_ms * MS / 100 * usable >= wanted_us);
        let level = level.unwrap_or(SPANS_MS.len() - 1).max(DEFAULT_LEVEL);
        let span_us = SPANS_MS[level] * MS;
        let start = Time(session.now().us().saturating_sub(span_us / 100 * before_now));
        Self { level, range: (start, start.after(span_us)) }
    }

    /// Returns the start and the end.
    pub fn range(&self) -> (Time, Time) {
        self.range
    }

    /// Moves the window if `now` is outside it or near its end. It moves like a page that is turned, and so moves seldom.
    pub(super) fn follow(&mut self, now: Time) {
        let ((start, end), span_us) = (self.range, self.span_us());
        if end.since(start) != span_us || now < start || now.since(start) > self.usable_us() {
            let start = Time(now.us().saturating_sub(span_us / 3));
            self.range = (start, start.after(span_us));
        }
    }

    /// Changes the zoom level, and returns whether it changed. Zooming out stops when a run that ends at `run_end` fits.
    pub(super) fn zoom(&mut self, zoom: Zoom, run_end: Time) -> bool {
        let level = match zoom {
            Zoom::In => self.level.saturating_sub(1),
            Zoom::Out if self.usable_us() >= run_end.us() => self.level,
            Zoom::Out => (self.level + 1).min(SPANS_MS.len() - 1),
        };
        std::mem::replace(&mut self.level, level) != level
    }

    fn span_us(&self) -> u64 {
        SPANS_MS[self.level] * MS
    }

    fn usable_us(&self) -> u64 {
        self.span_us() / 100 * NOW_PERCENT_MAX
    }
}

impl Default for TimeWindow {
    fn default() -> Self {
        Self { level: DEFAULT_LEVEL, range: (Time(0), Time(0)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_stays_until_now_nears_its_end() {
        let mut window = TimeWindow { level: 1, range: (Time(0), Time(120_000)) };
        let ranges = [100_000, 110_000, 20_000].map(|now| {
            window.follow(Time(now));
            (window.range.0.us(), window.range.1.us())
        });
        assert_eq!(ranges, [(0, 120_000), (70_000, 190_000), (0, 120_000)]);
    }

    #[test]
    fn zooming_out_stops_when_the_whole_run_fits() {
        let mut window = TimeWindow::default();
        assert_eq!([(); 2].map(|()| window.zoom(Zoom::Out, Time(300 * MS))), [true, false]);
    }
}
