//! Animates the arc around a node that shows the time left on its next timer.

use playground_core::view::{NodeFrame, Status};
use playground_scene::path::px;
use std::cell::Cell;
use web_sys::Element;

/// The arc of a node's next timer.
pub(super) struct TimerArc {
    element: Element,
    /// When the timer was set and when it is due, in microseconds.
    timer: Option<(f64, f64)>,
    stroke_width: Cell<f64>,
}

impl TimerArc {
    /// Pairs a node's next timer with the element of its arc.
    pub(super) fn of(node: &NodeFrame, element: Element) -> Self {
        let next = node.timers.iter().min_by_key(|timer| timer.due);
        let next = next.filter(|_| node.status == Status::Up);
        let timer = next.map(|timer| (timer.set_at.us() as f64, timer.due.us() as f64));
        Self { element, timer, stroke_width: Cell::default() }
    }

    /// Shows how much is left at a time. The arc thickens in its last fifth.
    pub(super) fn paint(&self, now_us: f64) {
        let remaining = self
            .timer
            .map_or(0.0, |(set_at, due)| ((due - now_us) / (due - set_at).max(1.0)).clamp(0.0, 1.0));
        let stroke_width =
            if remaining > 0.0 && remaining < 0.2 { 4.0 + (0.2 - remaining) * 15.0 } else { 4.0 };
        let _ = self.element.set_attribute("stroke-dashoffset", &px(100.0 - remaining * 100.0));
        if self.stroke_width.replace(stroke_width) != stroke_width {
            let _ = self.element.set_attribute("stroke-width", &px(stroke_width));
        }
    }
}
