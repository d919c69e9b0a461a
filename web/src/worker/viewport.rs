//! The viewport of the diagram of all events, and the drawing that the worker makes of it.

use playground_engine::view::Relation;
use serde::{Deserialize, Serialize};

/// The least left margin, for node names, in pixels.
pub const LEFT: f64 = 48.0;
/// The right margin, in pixels.
pub const RIGHT: f64 = 12.0;
/// The shortest time span that is drawn, in microseconds.
pub const SPAN_MIN_US: u64 = 1_000;
/// Two fingers count as at least this far apart, in pixels.
const APART_MIN: f64 = 16.0;

/// The time span of a run to draw, and the event whose causes and effects are highlighted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Viewport {
    /// The start, in microseconds.
    pub from_us: u64,
    /// The length in microseconds; 0 for the whole run.
    pub span_us: u64,
    /// The width of the drawing, in pixels.
    pub width: u32,
    /// The room that long node names need beyond [`LEFT`], in pixels. The worker sets this field.
    pub indent: u32,
    /// The step of the highlighted event; 0 for none.
    pub about: u64,
    /// The step of the previously highlighted event, to compare the two; 0 for none.
    pub other: u64,
    /// The position of a click. The nearest event is highlighted.
    pub click: Option<(u32, u32)>,
}

impl Viewport {
    /// Returns the left margin, in pixels.
    pub fn left(self) -> f64 {
        LEFT + f64::from(self.indent)
    }

    /// Returns the viewport after fingers have moved from `first` to `now`. One finger pans, and two also zoom.
    #[must_use]
    pub fn dragged(self, first: &[f64], now: &[f64], end_us: u64) -> Self {
        let middle = |places: &[f64]| places.iter().sum::<f64>() / places.len().max(1) as f64;
        let apart = |places: &[f64]| match places {
            [one, other, ..] => (one - other).abs().max(APART_MIN),
            _ => APART_MIN,
        };
        let span = self.span_us as f64 * apart(first) / apart(now);
        self.anchored([middle(first), middle(now)], span, end_us)
    }

    /// Returns the viewport with `times` as much time in view, keeping the time at `x` in place as far as the run allows.
    #[must_use]
    pub fn zoomed(self, x: f64, times: f64, end_us: u64) -> Self {
        self.anchored([x, x], self.span_us as f64 * times, end_us)
    }

    /// Returns the viewport of length `span` in which the time that was at x = `before` is at x = `now`.
    fn anchored(self, [before, now]: [f64; 2], span: f64, end_us: u64) -> Self {
        let end_us = end_us.max(SPAN_MIN_US);
        let width = (f64::from(self.width) - self.left() - RIGHT).max(1.0);
        let time = self.from_us as f64 + (before - self.left()) * self.span_us as f64 / width;
        let span_us = (span as u64).clamp(SPAN_MIN_US, end_us);
        let from_us = (time - (now - self.left()) * span_us as f64 / width).max(0.0) as u64;
        Self { from_us: from_us.min(end_us - span_us), span_us, click: None, ..self }
    }
}

/// A position in a drawing, in pixels.
pub type Position = (i32, i32);

/// The causal relations to the highlighted event, by their discriminant.
pub const RELATIONS: [Relation; 4] =
    [Relation::Equal, Relation::Before, Relation::After, Relation::Concurrent];

/// The positions of what a viewport shows.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct DiagramDrawing {
    /// The viewport that was drawn: clamped to the run, and without the click.
    pub look: Viewport,
    /// The length of the run, in microseconds.
    pub end_us: u64,
    /// The height of all lanes, in pixels.
    pub height: u32,
    /// Each node's name and y coordinate.
    pub rows: Vec<(String, u32)>,
    /// Each axis label and its x coordinate. Empty if the events are spaced by their order, and not by time.
    pub ticks: Vec<(String, u32)>,
    /// The events of each of [`RELATIONS`]. Without a highlighted event, all are in the first.
    pub events: [Vec<Position>; 4],
    /// Both ends of the messages, grouped in the same way.
    pub messages: [Vec<[Position; 2]>; 4],
    /// The previously highlighted event.
    pub other: Option<Position>,
    /// The highlighted event.
    pub about: Option<HighlightedEvent>,
    /// Whether there are too many messages to draw.
    pub is_dense: bool,
}

/// The highlighted event, and how many of its causes and effects lie outside the viewport.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HighlightedEvent {
    /// The event, as a sentence.
    pub text: String,
    /// The event's time, in microseconds.
    pub at_us: u64,
    /// A sentence on how this event is causally related to the previously highlighted one; empty if there is no other event to compare with.
    pub compared: String,
    /// The number of possible causes before the viewport.
    pub earlier: usize,
    /// The number of possible effects after the viewport.
    pub later: usize,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A thousand pixels for a tenth of a second: a pixel is 100 µs.
    const LOOK: Viewport = Viewport {
        from_us: 200_000,
        span_us: 100_000,
        width: 1_060,
        indent: 0,
        about: 7,
        other: 0,
        click: None,
    };
    const END_US: u64 = 1_000_000;

    fn stretch(look: Viewport) -> (u64, u64) {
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
