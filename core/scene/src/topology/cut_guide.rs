//! The dotted line and the pointing hand with which a tour shows where to cut the network.

use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use crate::geometry::Point;
use crate::{Color, Shape};
use playground_engine::view::Frame;

/// The path of a hand that points at the origin.
const FINGER: &str = "M-3 18V3a3 3 0 0 1 6 0v9l11 3q3 1 2 5l-2 11H-1L-10 19q2-5 7 1Z";

/// Draws a dotted line and a finger icon that show the user where to drag to partition the network. `frame` is the state after that cut.
pub fn draw_guide(frame: &Frame, geometry: &Geometry) -> Shape {
    let mut parts = vec![];
    for fence in Fences::of(frame, geometry).lines {
        parts.push(
            Shape::path(fence.path())
                .stroke(Color::Accent, 4.0)
                .dashes(&[0.0, 11.0])
                .round_caps()
                .class("guide-line"),
        );
        let away = |at: &Point| at.distance(geometry.center());
        let finger =
            fence.free_points((16.0, 16.0), geometry).into_iter().min_by(|a, b| away(a).total_cmp(&away(b)));
        parts.extend(
            finger
                .map(|at| Shape::path(FINGER).fill(Color::Surface).stroke(Color::Accent, 2.0).translate(at)),
        );
    }
    Shape::group(parts).class("guide")
}
