//! The dotted line and the finger that show a newcomer where to cut the network.

use super::fence::Fences;
use super::geometry::Geometry;
use super::shape::Point;
use super::svg::{Pen, group, path, svg, translate};
use crate::scene::Scene;
use yew::Html;

/// A hand whose finger points at the origin.
const FINGER: &str = "M-3 18V3a3 3 0 0 1 6 0v9l11 3q3 1 2 5l-2 11H-1L-10 19q2-5 7 1Z";

/// The line along which the fence would stand; an empty group where no cut is asked for.
pub fn draw_guide(scene: &Scene, geometry: &Geometry) -> Html {
    let mut parts = vec![];
    let mut finger = Point::new(f64::MAX, 0.0);
    for rail in scene.guide.as_ref().map_or(vec![], |frame| Fences::of(frame, geometry).rails) {
        parts.push(path("guide-line", &Pen::line(&rail.line).0));
        for middle in rail.line.windows(2).map(|ends| ends[0].mix(ends[1], 0.5)) {
            if middle.distance(geometry.center) < finger.distance(geometry.center) {
                finger = middle;
            }
        }
    }
    if !parts.is_empty() {
        parts.push(svg!("path", "d" = FINGER, "transform" = &translate(finger)));
    }
    group("guide", parts)
}
