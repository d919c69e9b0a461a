//! A look at the whole of a run as a space-time diagram: what the desk asks for, and what an engine draws.

use serde::{Deserialize, Serialize};

/// Room of the picture before the first time, for names, in pixels.
pub const LEFT: f64 = 48.0;
/// The same after the last one.
pub const RIGHT: f64 = 12.0;
/// Least time that is drawn, in microseconds.
pub const SPAN_MIN_US: u64 = 1_000;
/// Two fingers are never closer than this, in pixels.
const APART_MIN: f64 = 16.0;

/// Which stretch of a run to draw, and the event whose causes are lit in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Look {
    /// Where it begins, in microseconds.
    pub from_us: u64,
    /// How long it is; 0 for the whole run.
    pub span_us: u64,
    /// Room for it, in pixels.
    pub width: u32,
    /// The step of that event; 0 for none.
    pub about: u64,
    /// The step of the event that was lit before, to compare the two; 0 for none.
    pub other: u64,
    /// Where somebody has pressed: the event next to it is lit.
    pub press: Option<(u32, u32)>,
}

impl Look {
    /// Moved and stretched by fingers: what was under them at first is under them now. One finger moves time, two stretch it as well.
    #[must_use]
    pub fn dragged(self, first: &[f64], now: &[f64], end_us: u64) -> Self {
        let middle = |places: &[f64]| places.iter().sum::<f64>() / places.len().max(1) as f64;
        let apart = |places: &[f64]| match places {
            [one, other, ..] => (one - other).abs().max(APART_MIN),
            _ => APART_MIN,
        };
        let span = self.span_us as f64 * apart(first) / apart(now);
        self.held([middle(first), middle(now)], span, end_us)
    }

    /// With so many times as much time in view. What stands at a place stays there, as far as the run goes on around it.
    #[must_use]
    pub fn zoomed(self, x: f64, times: f64, end_us: u64) -> Self {
        self.held([x, x], self.span_us as f64 * times, end_us)
    }

    /// With so much time in view, of which what stood at one place stands at another.
    fn held(self, [before, now]: [f64; 2], span: f64, end_us: u64) -> Self {
        let end_us = end_us.max(SPAN_MIN_US);
        let width = (f64::from(self.width) - LEFT - RIGHT).max(1.0);
        let time = self.from_us as f64 + (before - LEFT) * self.span_us as f64 / width;
        let span_us = (span as u64).clamp(SPAN_MIN_US, end_us);
        let from_us = (time - (now - LEFT) * span_us as f64 / width).max(0.0) as u64;
        Self { from_us: from_us.min(end_us - span_us), span_us, press: None, ..self }
    }
}

/// A stretch of a run, drawn.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Drawn {
    /// The stretch drawn: within the run, and without a press.
    pub look: Look,
    /// How long the run is.
    pub end_us: u64,
    /// Height of the picture.
    pub height: u32,
    /// Names of the nodes, and the line of each.
    pub rows: Vec<(String, u32)>,
    /// Times, and where they are.
    pub ticks: Vec<(String, u32)>,
    /// Ways to draw, each with its class.
    pub paths: Vec<(String, String)>,
    /// The event that is lit.
    pub about: Option<About>,
    /// Whether there are too many messages here to draw them.
    pub is_dense: bool,
}

/// An event, and how much of what belongs to it lies outside the stretch.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct About {
    /// The event, in a sentence.
    pub text: String,
    /// When.
    pub at_us: u64,
    /// How it stands to the event that was lit before it, and the counts that decide; empty without one.
    pub compared: String,
    /// Events before the stretch that could have caused it.
    pub earlier: usize,
    /// Events behind the stretch that it could have caused.
    pub later: usize,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A thousand pixels for a tenth of a second: a pixel is 100 µs.
    const LOOK: Look =
        Look { from_us: 200_000, span_us: 100_000, width: 1_060, about: 7, other: 0, press: None };
    const END_US: u64 = 1_000_000;

    fn stretch(look: Look) -> (u64, u64) {
        (look.from_us, look.span_us)
    }

    #[test]
    fn time_goes_with_the_finger_and_not_beyond_the_run() {
        assert_eq!(stretch(LOOK.dragged(&[548.0], &[448.0], END_US)), (210_000, 100_000));
        assert_eq!(stretch(LOOK.dragged(&[548.0], &[9_999.0], END_US)), (0, 100_000));
        assert_eq!(stretch(LOOK.dragged(&[548.0], &[-99_999.0], END_US)), (900_000, 100_000));
    }

    #[test]
    fn two_fingers_stretch_time_between_them() {
        assert_eq!(stretch(LOOK.dragged(&[448.0, 648.0], &[348.0, 748.0], END_US)), (225_000, 50_000));
        assert_eq!(LOOK.dragged(&[500.0, 500.0], &[500.0, 500.0], END_US), LOOK);
    }

    #[test]
    fn what_one_points_at_stays_where_it_is() {
        let near = LOOK.zoomed(48.0 + 250.0, 0.5, END_US);
        assert_eq!(stretch(near), (212_500, 50_000));
        assert_eq!(near.zoomed(48.0 + 250.0, 2.0, END_US), LOOK);
        assert_eq!(stretch(LOOK.zoomed(548.0, 1e9, END_US)), (0, END_US), "no more than the run");
        assert_eq!(stretch(LOOK.zoomed(548.0, 0.0, END_US)).1, SPAN_MIN_US);
    }
}
