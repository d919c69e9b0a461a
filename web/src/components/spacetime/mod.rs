//! A scrubber over the whole run, and a space-time diagram of the time around now.
//!
//! The diagram has a row for each node and a slanted line for each message.
//! [`FullDiagram`] is the same diagram as the main picture.

mod diagram;
mod full;
mod grid;
mod scrubber;

pub use full::FullDiagram;
pub use scrubber::Scrubber;

use crate::components::highlight::{Subject, set_highlight, subject_of};
use crate::playback::{LARGE_CLUSTER_NODES, Zoom};
use crate::state::{
    Action, Dispatcher, LayoutAction, RunAction, Scene, Selection, use_layout, use_run, use_scene,
};
use crate::ui::hooks::use_element_size;
use diagram::{Diagram, Excerpt};
use playground_scene::geometry::Point;
use web_sys::Element;
use yew::prelude::*;

/// The space-time diagram under the picture, with its zoom buttons. Renders nothing while it is folded.
#[component]
pub fn Timeline() -> Html {
    let (run, scene, layout) = (use_run(), use_scene(), use_layout());
    html! {
        if layout.is_spacetime_open && run.frame.nodes.len() <= LARGE_CLUSTER_NODES {
            <div class="spacetime-box">
                <MeasuredDiagram />
                <div class="spacetime-zoom">
                    { zoom_button(&scene.dispatcher, Zoom::In) }
                    { zoom_button(&scene.dispatcher, Zoom::Out) }
                </div>
            </div>
        }
    }
}

fn zoom_button(dispatcher: &Dispatcher, zoom: Zoom) -> Html {
    let (sign, title) = match zoom {
        Zoom::In => ("+", "Zoom in on the space-time diagram (+)"),
        Zoom::Out => ("−", "Zoom out of the space-time diagram (−)"),
    };
    let onclick = dispatcher.callback(RunAction::Zoom(zoom));
    html! { <button type="button" class="quiet" {title} aria-label={title} {onclick}>{ sign }</button> }
}

/// Measures the diagram's width, and handles the pointer in it.
#[component]
fn MeasuredDiagram() -> Html {
    let (run, scene) = (use_run(), use_scene());
    let excerpt = Excerpt { spacetime: run.spacetime.clone(), window: run.window.range() };
    let (root, figure) = (use_node_ref(), use_node_ref());
    let width = use_element_size(&root).map_or(0.0, |(width, _)| width);
    let class = classes!("spacetime", scene.meta.has_large_lanes.then_some("is-large"));
    let onclick = {
        let (scene, excerpt, figure) = (scene.clone(), excerpt.clone(), figure.clone());
        move |event: MouseEvent| {
            let Some(figure) = figure.cast::<Element>() else { return };
            if let Some(action) = click_action(&event, &figure, &scene, &excerpt, width) {
                scene.dispatcher.send(action);
            }
        }
    };
    html! {
        <div
            ref={root}
            {class}
            {onclick}
            onpointerover={|event: PointerEvent| set_highlight(subject_of(&event))}
            onpointerleave={|_| set_highlight(None)}
        >
            <Diagram {scene} {excerpt} {width} figure_ref={figure} />
        </div>
    }
}

/// Returns what a click in the diagram does: it selects a message or a node, or goes to a step.
fn click_action(
    event: &MouseEvent,
    figure: &Element,
    scene: &Scene,
    excerpt: &Excerpt,
    width: f64,
) -> Option<Action> {
    match subject_of(event) {
        Some(Subject::Message(id)) => Some(LayoutAction::Select(Selection::Message(id)).into()),
        Some(Subject::Node(id)) => Some(LayoutAction::Select(Selection::Node(id)).into()),
        _ => {
            let bounds = figure.get_bounding_client_rect();
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            let point = Point::new(x - bounds.left(), y - bounds.top());
            let step = grid::strip(scene, excerpt, width).step_at(&excerpt.spacetime.dots, point)?;
            Some(RunAction::Seek(step).into())
        }
    }
}
