//! The dotted line and the pointing hand with which a tour shows where to cut the network.

use super::cuts::clipped;
use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use crate::geometry::Point;
use crate::{Color, Shape};
use playground_core::view::Frame;

/// The path of a hand that points at the origin.
const FINGER: &str = "M-3 18V3a3 3 0 0 1 6 0v9l11 3q3 1 2 5l-2 11H-1L-10 19q2-5 7 1Z";

/// Draws the fence of a suggested cut, given the frame after it.
pub fn draw_guide(frame: &Frame, geometry: &Geometry) -> Shape {
    let mut parts = vec![];
    let mut finger = Point::new(f64::MAX, 0.0);
    for segment in Fences::of(frame, geometry).segments {
        let line = Shape::path(clipped(&segment.line, false, geometry)).stroke(Color::Accent, 4.0);
        parts.push(line.dashes(&[0.0, 11.0]).round_caps().class("guide-line"));
        for middle in segment.line.windows(2).map(|ends| ends[0].lerp(ends[1], 0.5)) {
            if middle.distance(geometry.center) < finger.distance(geometry.center) {
                finger = middle;
            }
        }
    }
    if !parts.is_empty() {
        parts.push(Shape::path(FINGER).fill(Color::Surface).stroke(Color::Accent, 2.0).translate(finger));
    }
    Shape::group(parts).class("guide")
}
