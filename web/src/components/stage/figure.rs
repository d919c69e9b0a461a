//! The `<svg>` element of the stage.

use super::input::{Input, selected_subject};
use crate::state::Scene;
use crate::ui::paint;
use playground_engine::id::NodeId;
use playground_scene::Shape;
use playground_scene::path::px;
use playground_scene::topology::{Attention, Drawing, Interaction, Stroke, View, describe, draw_cut_preview};
use yew::prelude::*;

/// Returns the view of a scene, with no node marked.
pub(super) fn view<'a>(scene: &'a Scene, drawing: &'a Drawing, input: &Input) -> View<'a> {
    let selected = selected_subject(scene.selection);
    // The node that last had the focus may belong to an earlier run.
    let tab_stop = Attention::of(selected).node.unwrap_or(input.tab_stop);
    let tab_stop = if tab_stop.index() < scene.frame.nodes.len() { tab_stop } else { NodeId(0) };
    let interaction = Interaction {
        selected,
        tab_stop,
        is_passing: scene.playing && scene.narrated_frame.step != scene.frame.step,
    };
    View { meta: scene.meta, frame: &scene.frame, drawing, marked: &[], now_us: None, interaction }
}

/// Paints a view, with `underlay` just over the background and the cut that the user is drawing on top.
pub(super) fn draw_figure(view: &View<'_>, underlay: Option<Shape>, stroke: Option<&Stroke>) -> Html {
    let geometry = &view.drawing.geometry;
    let preview =
        stroke.filter(|stroke| stroke.is_cut()).map(|stroke| draw_cut_preview(stroke, view.frame, geometry));
    let mut layers = view.layers();
    layers.insert(1, Shape::group(underlay));
    layers.push(Shape::group(preview));
    html! {
        <svg
            class={classes!("stage-svg", stroke.map(|_| "is-drawing"))}
            viewBox={format!("0 0 {} {}", px(geometry.w), px(geometry.h))}
            width={px(geometry.w * geometry.zoom)}
            height={px(geometry.h * geometry.zoom)}
            stroke-linejoin="round"
            translate="no"
            role="group"
            aria-label={describe(view.meta, view.frame)}
        >
            { for layers.into_iter().map(paint::memoised) }
        </svg>
    }
}
