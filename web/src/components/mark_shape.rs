//! A mark as an element, for the scrubber and for charts.

use crate::ui::paint;
use playground_engine::trace::MarkKind;
use playground_scene::geometry::Point;
use playground_scene::{Color, Shape, space_time};
use yew::prelude::*;

/// Renders a mark around `center`, with a tooltip.
pub(crate) fn mark_shape(kind: MarkKind, center: Point, tooltip: String) -> Html {
    paint::shape(&space_time::mark(kind, center, &tooltip))
}

/// Renders the mark of an anomaly around `center`: a triangle with an exclamation mark, as in the list of verdicts.
pub(crate) fn anomaly_shape(center: Point, tooltip: &str) -> Html {
    let triangle = Shape::path("M0-6.5L6.5 5.5H-6.5Z").fill(Color::Danger).class("mark");
    let sign = Shape::path("M-.75-2.5h1.5v4h-1.5Zm0 5h1.5v1.5h-1.5Z").fill(Color::OnDanger);
    paint::shape(&Shape::group([Shape::tooltip(tooltip), triangle, sign]).translate(center))
}
