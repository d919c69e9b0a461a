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
use crate::state::{Dispatcher, LayoutAction, RunAction, Selection, use_layout, use_run, use_scene};
use crate::ui::dom;
use crate::ui::hooks::use_element_size;
use diagram::{Diagram, Excerpt};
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
    let class = classes!("spacetime", scene.meta.has_large_diagram.then_some("is-large"));
    let onclick = {
        let (scene, excerpt, figure) = (scene.clone(), excerpt.clone(), figure.clone());
        move |event: MouseEvent| {
            let Some(figure) = figure.cast::<Element>() else { return };
            handle_click(&event, &scene.dispatcher, || {
                let point = dom::pointer_position(&figure, &event);
                grid::strip(&scene, excerpt.window, width).step_at(&excerpt.spacetime.dots, point)
            });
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

/// Selects the clicked message or node. After a click elsewhere in a diagram, goes to the step that `clicked_step` returns.
fn handle_click(event: &MouseEvent, dispatcher: &Dispatcher, clicked_step: impl FnOnce() -> Option<u64>) {
    match subject_of(event) {
        Some(Subject::Message(id)) => dispatcher.send(LayoutAction::Select(Selection::Message(id))),
        Some(Subject::Node(id)) => dispatcher.send(LayoutAction::Select(Selection::Node(id))),
        _ => {
            if let Some(step) = clicked_step() {
                dispatcher.send(RunAction::Seek(step));
            }
        }
    }
}
