//! The space-time diagram: its rows, its time axis, and the line that shows the current time.

use super::grid::{GUTTER, Grid};
use super::{events, legend};
use crate::components::highlight::Subject;
use crate::playback::PaintGuard;
use crate::state::{Scene, Selection};
use playground_core::time::Time;
use playground_core::view::{SpaceTime, Status};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{PathData, px, translate};
use playground_scene::time_scale::TimeScale;
use playground_scene::words::counted;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The height of the time labels under the rows, in pixels.
const AXIS_HEIGHT: f64 = 18.0;
/// The height of the legend under the time labels, in pixels.
const LEGEND_HEIGHT: f64 = 22.0;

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
    let grid = Grid::new(scene, excerpt, *width);
    let now_line = use_node_ref();
    {
        let (scene, now_line) = (scene.clone(), now_line.clone());
        use_effect(move || {
            let element = now_line.cast::<Element>();
            let guard = element.map(|element| animate_now_line(element, &scene, grid.scale));
            move || drop(guard)
        });
    }
    let (spacetime, is_large, bottom) = (&*excerpt.spacetime, scene.meta.has_large_lanes, grid.bottom());
    let height = bottom + AXIS_HEIGHT + if is_large { LEGEND_HEIGHT } else { 0.0 };
    let legend_y = bottom + AXIS_HEIGHT + LEGEND_HEIGHT / 2.0;
    let view_box = format!("0 0 {} {}", px(*width), px(height));
    html! {
        <div class="spacetime-figure" ref={figure_ref}>
            <svg width={px(*width)} height={px(height)} viewBox={view_box} role="img" aria-label={excerpt.label()}>
                { definitions(&grid, height) }
                { rows(scene, &grid) }
                <g clip-path="url(#spacetime-clip)">
                    { downtimes(scene, spacetime, &grid) }
                    { time_axis(&grid, spacetime.cut_short) }
                    { events::messages(scene, spacetime, &grid) }
                    <g class="spacetime-ahead" ref={now_line}>
                        { rect(Some("spacetime-future"), Rect { w: *width, h: bottom, ..Rect::default() }) }
                        <path class="spacetime-now" d={format!("M0 0L0 {}", px(bottom + 4.0))} />
                    </g>
                    { events::steps(scene, spacetime, &grid) }
                </g>
                if is_large && !scene.playing {
                    { legend::causality(legend_y) }
                }
            </svg>
        </div>
    }
}

/// Moves the line of the current time, and the shade over the future, until the returned guard is dropped.
fn animate_now_line(element: Element, scene: &Scene, scale: TimeScale) -> PaintGuard {
    let paint = move |now_us: f64| {
        let _ = element.set_attribute("transform", &translate(Point::new(scale.x(now_us), 0.0)));
    };
    paint(scene.displayed_time_us());
    scene.painter.register(paint)
}

/// Renders the clip path, and the fill patterns for crashed and paused nodes.
fn definitions(grid: &Grid, height: f64) -> Html {
    // The margins keep an event at either edge whole.
    let visible = Rect { x: GUTTER - 8.0, y: 0.0, w: grid.scale.right - GUTTER + 16.0, h: height };
    html! {
        <defs>
            <clipPath id="spacetime-clip">{ rect(None, visible) }</clipPath>
            <pattern id="spacetime-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <path class="hatch-line" d="M0 0V6" />
            </pattern>
            <pattern id="spacetime-bars" width="12" height="24" patternUnits="userSpaceOnUse">
                <path class="hatch-line" d="M2 0V24M5 0V24" />
            </pattern>
        </defs>
    }
}

/// Renders the name and the line of each node.
fn rows(scene: &Scene, grid: &Grid) -> Html {
    // The names of thin rows would overlap, so only some are shown.
    let name_interval = (11.0 / grid.row_height).ceil().max(1.0) as usize;
    let rows = scene.frame.nodes.iter().enumerate().map(|(row, node)| {
        let y = grid.y(row);
        let is_selected = scene.selection == Selection::Node(node.id);
        let name_area = Rect { x: 0.0, y: y - grid.row_height / 2.0, w: GUTTER, h: grid.row_height };
        let line = PathData::polyline(&[Point::new(GUTTER, y), Point::new(grid.scale.right, y)]);
        html! {
            <g class={classes!("row", is_selected.then_some("is-selected"))} data-lit={Subject::Node(node.id).attribute()}>
                { rect(Some("row-hit"), name_area) }
                if grid.row_height >= 4.0 || is_selected {
                    <path class="row-line" d={line.0} />
                }
                if row % name_interval == 0 {
                    <text x={px(GUTTER - 8.0)} y={px(y + 4.5)}>{ &node.name }</text>
                }
            </g>
        }
    });
    rows.collect()
}

/// Renders the ticks and their times. If old messages are left out, a note replaces the first times.
fn time_axis(grid: &Grid, is_truncated: bool) -> Html {
    let (scale, bottom) = (grid.scale, grid.bottom());
    let labels_from = scale.left + 24.0 + if is_truncated { 190.0 } else { 0.0 };
    let ticks = scale.ticks(90.0).into_iter().map(|time| {
        let x = scale.x(time.us() as f64);
        html! {
            <g class="tick-time">
                <path d={PathData::polyline(&[Point::new(x, 0.0), Point::new(x, bottom)]).0} />
                if x > labels_from && x < scale.right - 64.0 {
                    <text x={px(x)} y={px(bottom + 14.0)}>{ time.to_string() }</text>
                }
            </g>
        }
    });
    html! {
        <>
            if is_truncated {
                <g class="tick-time">
                    <text x={px(scale.left + 92.0)} y={px(bottom + 14.0)}>{ "older messages left out" }</text>
                </g>
            }
            { for ticks }
        </>
    }
}

/// Renders a bar for each interval in which a node was crashed or paused.
fn downtimes(scene: &Scene, spacetime: &SpaceTime, grid: &Grid) -> Html {
    let bars = spacetime.spans.iter().filter(|span| span.status != Status::Up).map(|span| {
        let from = grid.position(span.from, span.node);
        let until = grid.position(span.until.unwrap_or(scene.frame.now), span.node);
        let (class, status) = match span.status {
            Status::Crashed => ("span is-crashed", "crashed"),
            _ => ("span is-paused", "paused"),
        };
        let h = (grid.row_height - 2.0).clamp(2.0, 16.0);
        html! {
            <g>
                <title>{ format!("{status} from {}", span.from) }</title>
                { rect(Some(class), Rect { x: from.x, y: from.y - h / 2.0, w: (until.x - from.x).max(1.0), h }) }
            </g>
        }
    });
    bars.collect()
}

fn rect(class: Option<&'static str>, area: Rect) -> Html {
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)} rx="0" /> }
}
