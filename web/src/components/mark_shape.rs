//! A mark as an element, for the scrubber and for charts.

use crate::ui::paint;
use playground_engine::trace::MarkKind;
use playground_scene::geometry::Point;
use playground_scene::space_time;
use yew::prelude::*;

/// Renders a mark around `center`, with a tooltip.
pub(crate) fn mark_shape(kind: MarkKind, center: Point, tooltip: String) -> Html {
    paint::shape(&space_time::mark(kind, center, &tooltip))
}
