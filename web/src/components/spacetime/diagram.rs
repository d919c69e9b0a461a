//! The space-time strip, and the line that shows the current time in it.

use super::grid;
use crate::playback::PaintGuard;
use crate::state::{Scene, Selection};
use crate::ui::paint;
use playground_engine::time::Time;
use playground_engine::view::SpaceTime;
use playground_scene::geometry::Point;
use playground_scene::path::px;
use playground_scene::space_time::{causality_legend, ring};
use playground_scene::time_scale::TimeScale;
use playground_scene::words::counted;
use playground_scene::{Color, Story};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The part of a run that a diagram shows.
#[derive(Clone, PartialEq)]
pub(super) struct Excerpt {
    /// The events in the window.
    pub spacetime: Rc<SpaceTime>,
    /// The times at the left and the right edge.
    pub window: (Time, Time),
}

impl Excerpt {
    /// Returns the diagram's accessible name.
    fn label(&self) -> String {
        let (from, to) = self.window;
        let omitted = if self.spacetime.cut_short { ", the oldest left out" } else { "" };
        format!(
            "Space-time diagram from {from} to {to}: {}{omitted}",
            counted(self.spacetime.strokes.len(), "message")
        )
    }
}

/// Properties of [`Diagram`].
#[derive(Properties, PartialEq)]
pub(super) struct DiagramProps {
    /// The current frame and selection.
    pub scene: Scene,
    /// The events and times to show.
    pub excerpt: Excerpt,
    /// The width, in pixels.
    pub width: f64,
    /// Receives the root element.
    pub figure_ref: NodeRef,
}

/// The space-time diagram.
#[component]
pub(super) fn Diagram(DiagramProps { scene, excerpt, width, figure_ref }: &DiagramProps) -> Html {
    let (strip, is_large) = (grid::strip(scene, excerpt.window, *width), scene.meta.has_large_diagram);
    let story = Story::of(&scene.frame);
    let looks = scene.session.borrow_mut().stroke_looks(&excerpt.spacetime.strokes);
    let mut diagram =
        strip.diagram(scene.meta, &scene.frame, &story, &excerpt.spacetime, &looks, scene.playing);
    for lane in &mut diagram.lanes {
        lane.is_selected = lane.node.is_some_and(|node| scene.selection == Selection::Node(node));
    }
    if let Selection::Message(id) = scene.selection
        && let Some(message) = diagram.messages.iter_mut().find(|message| message.id == Some(id))
    {
        (message.color, message.width) = (Color::Accent, 3.0);
    }
    let future = use_node_ref();
    {
        let (scene, future) = (scene.clone(), future.clone());
        use_effect(move || {
            let guard = future.cast::<Element>().map(|element| animate_future(element, &scene, strip.scale));
            move || drop(guard)
        });
    }
    let current = excerpt.spacetime.dots.iter().find(|dot| dot.step == scene.frame.step);
    let current =
        current.and_then(|dot| strip.place(dot)).map(|at| ring(at, if is_large { 10.0 } else { 5.0 }));
    let legend = is_large.then(|| causality_legend((width - 80.0).max(200.0)).padded(8.0, 2.0));
    let height = px(diagram.bottom() + legend.as_ref().map_or(1.0, |legend| legend.height));
    let legend = legend.filter(|_| !scene.playing).map(|legend| legend.at(Point::new(0.0, diagram.bottom())));
    let [backdrop, messages, events] = diagram.layers().map(paint::memoised);
    let (view_box, bottom) = (format!("0 0 {} {height}", px(*width)), px(diagram.area.y + diagram.area.h));
    html! {
        <div class="spacetime-figure" ref={figure_ref}>
            <svg translate="no" width={px(*width)} {height} viewBox={view_box} role="img" aria-label={excerpt.label()}>
                { backdrop }
                { messages }
                <svg class="spacetime-future" ref={future}>
                    <rect width="100%" height={bottom.clone()} />
                    <path d={format!("M0 0V{bottom}")} />
                </svg>
                { events }
                { for current.iter().chain(&legend).map(paint::shape) }
            </svg>
        </div>
    }
}

/// Moves the line of the current time, and the shade right of it, until the returned guard is dropped.
fn animate_future(element: Element, scene: &Scene, scale: TimeScale) -> PaintGuard {
    let paint = move |now_us: f64| {
        let x = scale.x(now_us).clamp(scale.left, scale.right);
        let _ = element.set_attribute("x", &px(x));
        let _ = element.set_attribute("width", &px(scale.right - x + 4.0));
    };
    paint(scene.displayed_time_us());
    scene.painter.register(paint)
}
