//! The `<svg>` element of the stage, with its layers from back to front.

use super::cache::Drawing;
use super::cut_gesture::draw_cut_preview;
use super::cut_guide::draw_guide;
use super::cuts::{draw_fence_stops, draw_fences, draw_grounds};
use super::endings::draw_endings;
use super::input::Input;
use super::link_stops::draw_link_stops;
use super::links::draw_links;
use super::messages::draw_flights;
use super::node::draw_node;
use super::routes::Attention;
use super::shapes::{path, rect};
use crate::state::Scene;
use playground_core::id::NodeId;
use playground_scene::geometry::Rect;
use playground_scene::path::px;
use playground_scene::words::counted;
use yew::prelude::*;

/// Draws the nodes, links, cuts and messages.
pub(super) fn draw_figure(scene: &Scene, drawing: &Drawing, input: &Input) -> Html {
    let (frame, geometry) = (&scene.frame, &drawing.geometry);
    // The node that last had the focus may belong to an earlier run.
    let tab_stop = Attention::of(scene.selection).node.unwrap_or(input.tab_stop);
    let tab_stop = if tab_stop.index() < geometry.spots.len() { tab_stop } else { NodeId(0) };
    let class = classes!(
        "stage-svg",
        geometry.compact.then_some("is-compact"),
        input.stroke.is_some().then_some("is-drawing"),
    );
    html! {
        <svg
            {class}
            viewBox={format!("0 0 {} {}", px(geometry.w), px(geometry.h))}
            width={px(geometry.w * geometry.zoom)}
            height={px(geometry.h * geometry.zoom)}
            role="group"
            aria-label={describe(scene)}
        >
            { crash_pattern() }
            { rect("ground", Rect { w: geometry.w, h: geometry.h, ..Rect::default() }, 0.0) }
            { draw_grounds(&drawing.fences) }
            { draw_links(scene, geometry) }
            { draw_guide(scene, geometry) }
            { draw_fences(&drawing.fences, frame) }
            // The animation fills this group. It lies under the nodes, because many dots would hide their names.
            <g class="dots" aria-hidden="true" />
            <g class="nodes">
                { for frame.nodes.iter().map(|node| draw_node(scene, node, geometry, tab_stop == node.id)) }
            </g>
            { draw_link_stops(scene, geometry, tab_stop) }
            { draw_endings(scene, geometry, &drawing.endings) }
            { draw_fence_stops(&drawing.fences, frame) }
            { draw_flights(scene, &drawing.routes, &drawing.unfolded) }
            { draw_cut_preview(input.stroke.as_ref(), frame, geometry) }
        </svg>
    }
}

/// Defines the hatching that fills a crashed node.
fn crash_pattern() -> Html {
    html! {
        <defs>
            <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                { rect("hatch-ground", Rect { w: 7.0, h: 7.0, ..Rect::default() }, 0.0) }
                { path("hatch-line", "M0 0V7") }
            </pattern>
        </defs>
    }
}

/// Returns the accessible name of the whole drawing.
pub(super) fn describe(scene: &Scene) -> String {
    let messages = match scene.frame.flights.len() {
        0 => "no message".into(),
        count => counted(count, "message"),
    };
    format!("{}: {}, {messages} in flight", scene.meta.title, counted(scene.frame.nodes.len(), "node"))
}
