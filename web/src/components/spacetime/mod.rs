//! The timeline under the stage: a scrubber over the whole run, and a space-time diagram of the time around now.
//!
//! The diagram has a row for each node and a slanted line for each message.
//! [`FullDiagram`] is the same diagram as the main picture.

mod diagram;
mod full;
mod grid;
mod scrubber;

pub use full::FullDiagram;

use crate::components::highlight::{Subject, set_highlight};
use crate::components::tools::{HistoryTool, SketchTool};
use crate::navigation::query::PanelName;
use crate::playback::{LARGE_CLUSTER_NODES, Zoom};
use crate::state::{
    Action, Dispatcher, LayoutAction, RunAction, Scene, Selection, Tool, use_layout, use_query, use_run,
    use_scene,
};
use crate::ui::hooks::use_element_size;
use diagram::{Diagram, Excerpt};
use playground_core::trace::Mark;
use playground_scene::geometry::Point;
use scrubber::Scrubber;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The scrubber, and under it the diagram with its buttons or the tool that replaces the diagram.
#[component]
pub fn Timeline() -> Html {
    let (run, scene) = (use_run(), use_scene());
    let (layout, query) = (use_layout(), use_query());
    let excerpt = if layout.bottom_tool.is_some() || run.frame.nodes.len() > LARGE_CLUSTER_NODES {
        None
    } else if query.shows(PanelName::Spacetime, !query.embed) {
        Some(Excerpt { spacetime: run.spacetime.clone(), window: run.window.range() })
    } else if query.shows(PanelName::Timeline, true) {
        None
    } else {
        return Html::default();
    };
    let dispatcher = &scene.dispatcher;
    html! {
        <div class="spacetime-box">
            <ScrubberAndDiagram scene={scene.clone()} excerpt={excerpt.clone()} marks={run.marks.clone()} />
            if excerpt.is_some() {
                <div class="spacetime-zoom">
                    { zoom_button(dispatcher, Zoom::In) }
                    { zoom_button(dispatcher, Zoom::Out) }
                </div>
                if !scene.meta.has_large_lanes && !query.embed {
                    <button
                        type="button"
                        class="quiet spacetime-fold"
                        aria-expanded={layout.is_spacetime_open.to_string()}
                        onclick={dispatcher.callback(LayoutAction::ToggleSpacetime)}
                    >
                        { "Space-time diagram" }
                    </button>
                }
            }
            if layout.shows(Tool::History) {
                <HistoryTool />
            }
            if layout.shows(Tool::Sketch) {
                <SketchTool />
            }
        </div>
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

#[derive(Properties, PartialEq)]
struct ScrubberAndDiagramProps {
    scene: Scene,
    /// What the diagram shows; `None` for the scrubber alone.
    excerpt: Option<Excerpt>,
    /// The marks of the whole run.
    marks: Rc<Vec<Mark>>,
}

/// Measures the width that the scrubber and the diagram share, and handles the pointer in the diagram.
#[component]
fn ScrubberAndDiagram(ScrubberAndDiagramProps { scene, excerpt, marks }: &ScrubberAndDiagramProps) -> Html {
    let (root, figure) = (use_node_ref(), use_node_ref());
    let width = use_element_size(&root).map_or(0.0, |(width, _)| width);
    let class = match excerpt {
        None => "spacetime is-bare",
        Some(_) if scene.meta.has_large_lanes => "spacetime is-large",
        Some(_) => "spacetime",
    };
    let onclick = {
        let (scene, excerpt, figure) = (scene.clone(), excerpt.clone(), figure.clone());
        move |event: MouseEvent| {
            let (Some(excerpt), Some(figure)) = (&excerpt, figure.cast::<Element>()) else { return };
            if let Some(action) = click_action(&event, &figure, &scene, excerpt, width) {
                scene.dispatcher.send(action);
            }
        }
    };
    html! {
        <div
            ref={root}
            {class}
            {onclick}
            onpointerover={|event: PointerEvent| set_highlight(Subject::of(&event))}
            onpointerleave={|_| set_highlight(None)}
        >
            <Scrubber scene={scene.clone()} marks={marks.clone()} {width} />
            if let Some(excerpt) = excerpt.clone() {
                <Diagram scene={scene.clone()} {excerpt} {width} figure_ref={figure} />
            }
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
    if event.target_dyn_into::<Element>()?.closest(".scrubber").ok().flatten().is_some() {
        return None;
    }
    match Subject::of(event) {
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
