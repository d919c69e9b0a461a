//! The SVG shapes that the stage draws by the hundred at each step. An empty class leaves the attribute out.

use playground_scene::geometry::{Point, Rect};
use playground_scene::path::px;
use yew::prelude::*;

/// Draws a group.
pub(super) fn group(class: &'static str, children: Vec<Html>) -> Html {
    html! { <g {class}>{ for children }</g> }
}

/// Draws a path.
pub(super) fn path(class: &'static str, data: &str) -> Html {
    html! { <path {class} d={data.to_owned()} /> }
}

/// Draws a rectangle with rounded corners.
pub(super) fn rect(class: &'static str, area: Rect, corner_radius: f64) -> Html {
    let (width, height) = (px(area.w.max(0.0)), px(area.h.max(0.0)));
    html! { <rect {class} x={px(area.x)} y={px(area.y)} {width} {height} rx={px(corner_radius)} /> }
}

/// Draws a circle around the origin.
pub(super) fn circle(class: &'static str, radius: f64) -> Html {
    html! { <circle {class} r={px(radius)} /> }
}

/// Draws a line of text.
pub(super) fn text(class: &'static str, at: Point, anchor: Option<&'static str>, content: &str) -> Html {
    html! { <text {class} x={px(at.x)} y={px(at.y)} text-anchor={anchor}>{ content }</text> }
}

/// Returns the tooltip for the parent element.
pub(super) fn title(content: &str) -> Html {
    html! { <title>{ content }</title> }
}
