//! The dotted line and the pointing hand with which a tour shows where to cut the network.

use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use super::shapes::{group, path};
use crate::state::Scene;
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, translate};
use yew::prelude::*;

/// The path of a hand that points at the origin.
const FINGER: &str = "M-3 18V3a3 3 0 0 1 6 0v9l11 3q3 1 2 5l-2 11H-1L-10 19q2-5 7 1Z";

/// Draws the fence of the suggested cut. The group is empty if no cut is suggested.
pub(super) fn draw_guide(scene: &Scene, geometry: &Geometry) -> Html {
    let mut parts = vec![];
    let mut finger = Point::new(f64::MAX, 0.0);
    for segment in scene.suggested_cut.as_ref().map_or(vec![], |frame| Fences::of(frame, geometry).segments) {
        parts.push(path("guide-line", &PathData::polyline(&segment.line).0));
        for middle in segment.line.windows(2).map(|ends| ends[0].lerp(ends[1], 0.5)) {
            if middle.distance(geometry.center) < finger.distance(geometry.center) {
                finger = middle;
            }
        }
    }
    if !parts.is_empty() {
        parts.push(html! { <path d={FINGER} transform={translate(finger)} /> });
    }
    group("guide", parts)
}
