//! The arc around a node that runs down with its next timer.

use super::svg::tenths;
use playground_core::view::{NodeFrame, Status};
use std::cell::Cell;
use web_sys::Element;

/// The arc of a node's next timer.
pub struct Arc {
    element: Element,
    timer: Option<(f64, f64)>,
    swell: Cell<f64>,
}

impl Arc {
    /// The arc of a node, drawn as an element.
    pub fn of(node: &NodeFrame, element: Element) -> Self {
        let next = node.timers.iter().min_by_key(|timer| timer.due);
        let next = next.filter(|_| node.status == Status::Up);
        let timer = next.map(|timer| (timer.set_at.us() as f64, timer.due.us() as f64));
        Self { element, timer, swell: Cell::default() }
    }

    /// How much is left at a time; it swells in its last fifth.
    pub fn paint(&self, now_us: f64) {
        let left = self
            .timer
            .map_or(0.0, |(set_at, due)| ((due - now_us) / (due - set_at).max(1.0)).clamp(0.0, 1.0));
        let swell = if left > 0.0 && left < 0.2 { 4.0 + (0.2 - left) * 15.0 } else { 4.0 };
        let _ = self.element.set_attribute("stroke-dashoffset", &tenths(100.0 - left * 100.0));
        if self.swell.replace(swell) != swell {
            let _ = self.element.set_attribute("stroke-width", &tenths(swell));
        }
    }
}
