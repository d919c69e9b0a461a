//! The events in the space-time diagram: a line for each message and a dot for each step.

use super::grid::Grid;
use crate::components::highlight::Subject;
use crate::components::mark_shape::mark_shape;
use crate::components::symbols::message_class;
use crate::state::{Scene, Selection};
use playground_core::toolkit::vector_clock::Relation;
use playground_core::view::{Cone, SpaceTime, Stroke, StrokeEnd};
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px};
use yew::prelude::*;

/// Up to this many messages are separate elements that can be clicked. More are drawn as one path for each kind.
const SEPARATE_MESSAGES_MAX: usize = 240;
/// The fraction of the way to the receiver's row at which the line of a lost message ends.
const LOST_FRACTION: f64 = 0.62;
/// The classes of a step's dot, by its causal relation to the current step.
const DOT_CLASSES: [(Relation, &str); 4] = [
    (Relation::Equal, "spacetime-dot"),
    (Relation::Before, "spacetime-dot is-before"),
    (Relation::After, "spacetime-dot is-after"),
    (Relation::Concurrent, "spacetime-dot is-apart"),
];

/// Renders the messages, a cross for each lost one, and the highlight of the selected one.
pub(super) fn messages(scene: &Scene, spacetime: &SpaceTime, grid: &Grid) -> Html {
    let lines = if spacetime.strokes.len() <= SEPARATE_MESSAGES_MAX {
        separate_lines(scene, spacetime, grid)
    } else {
        lines_by_kind(scene, spacetime, grid)
    };
    let mut crosses = PathData::default();
    for stroke in spacetime.strokes.iter().filter(|stroke| matches!(stroke.end, StrokeEnd::Lost { .. })) {
        let [_, end] = endpoints(stroke, grid);
        crosses.push('M', Point::new(end.x - 3.5, end.y - 3.5)).push_str("l7 7m0-7l-7 7");
    }
    let selected =
        spacetime.strokes.iter().find(|stroke| scene.selection == Selection::Message(stroke.message));
    html! {
        <>
            <g class="strokes">{ lines }</g>
            <path class="stroke-lost" d={crosses.0} />
            if let Some(stroke) = selected {
                <path class="stroke-selected" d={line(stroke, grid)} />
            }
        </>
    }
}

/// Renders the steps, their marks, and a ring around the current one.
///
/// While the run is paused, dots show their causal relation to the current step. While it plays, future steps are hidden.
pub(super) fn steps(scene: &Scene, spacetime: &SpaceTime, grid: &Grid) -> Html {
    let (current_step, is_large) = (scene.frame.step, scene.meta.has_large_lanes);
    let cone = if scene.playing { None } else { Cone::of(spacetime, current_step) };
    let (radius, circle, ring_radius) = if is_large {
        (6.0, "a6 6 0 1 0 12 0a6 6 0 1 0-12 0", "10")
    } else {
        (2.0, "a2 2 0 1 0 4 0a2 2 0 1 0-4 0", "5")
    };
    // A mark replaces its dot, unless the diagram has room for both and the dot shows a relation.
    let is_mark_above = is_large && cone.is_some();
    let visible = || spacetime.dots.iter().filter(|dot| !scene.playing || dot.step <= current_step);
    let mut paths = DOT_CLASSES.map(|(relation, class)| (relation, class, PathData::default()));
    for dot in visible().filter(|dot| dot.mark.is_none() || is_mark_above) {
        let relation = cone.as_ref().map_or(Relation::Equal, |cone| cone.relation(dot));
        if let Some((.., path)) = paths.iter_mut().find(|(other, ..)| *other == relation) {
            let center = grid.position(dot.at, dot.node);
            path.push('M', Point::new(center.x - radius, center.y)).push_str(circle);
        }
    }
    let marks = visible().filter_map(|dot| {
        let (kind, center) = (dot.mark?, grid.position(dot.at, dot.node));
        let position = if is_mark_above { Point::new(center.x, center.y - 15.0) } else { center };
        Some(mark_shape(kind, position, format!("step {}: {}", dot.step, scene.meta.mark_words(kind)[0])))
    });
    let current = spacetime.dots.iter().find(|dot| dot.step == current_step);
    html! {
        <g class="spacetime-dots">
            for (_, class, path) in paths {
                <path {class} d={path.0} />
            }
            { for marks }
            if let Some(center) = current.map(|dot| grid.position(dot.at, dot.node)) {
                <circle class="spacetime-current" r={ring_radius} cx={px(center.x)} cy={px(center.y)} />
            }
        </g>
    }
}

fn separate_lines(scene: &Scene, spacetime: &SpaceTime, grid: &Grid) -> Html {
    let lines = spacetime.strokes.iter().map(|stroke| {
        let path = AttrValue::from(line(stroke, grid));
        html! {
            <g
                key={stroke.message.0}
                class={format!("stroke {}", message_class(scene.meta, stroke.kind))}
                data-lit={Subject::Message(stroke.message).attribute()}
            >
                <path class="stroke-hit" d={&path} />
                <path class="stroke-line" d={&path} />
            </g>
        }
    });
    lines.collect()
}

fn lines_by_kind(scene: &Scene, spacetime: &SpaceTime, grid: &Grid) -> Html {
    let kinds = (0..).zip(scene.meta.messages).map(|(kind, _)| {
        let strokes = spacetime.strokes.iter().filter(|stroke| stroke.kind == kind);
        html! {
            <g key={kind} class={format!("stroke {}", message_class(scene.meta, kind))}>
                <path class="stroke-line" d={strokes.map(|stroke| line(stroke, grid)).collect::<String>()} />
            </g>
        }
    });
    kinds.collect()
}

/// Returns the path data of a message's line.
fn line(stroke: &Stroke, grid: &Grid) -> String {
    PathData::polyline(&endpoints(stroke, grid)).0
}

/// Returns the ends of a message's line. One in flight is drawn up to its arrival; a lost one stops short of its receiver.
fn endpoints(stroke: &Stroke, grid: &Grid) -> [Point; 2] {
    let from = grid.position(stroke.sent_at, stroke.from);
    let to = match stroke.end {
        StrokeEnd::InFlight { arrives_at: at } | StrokeEnd::Delivered { at, .. } => {
            grid.position(at, stroke.to)
        }
        StrokeEnd::Lost { at, .. } => {
            let receiver = grid.position(at, stroke.to);
            Point::new(receiver.x, from.lerp(receiver, LOST_FRACTION).y)
        }
    };
    [from, to]
}
