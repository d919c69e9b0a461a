//! Draws the messages in flight as capsules.

use super::drawing::{Capsule, NOTE_LINE_HEIGHT, Note};
use super::fill::is_redundant;
use super::layout::collisions::DOT;
use super::symbols::{CAPSULE_HALF_HEIGHT, MessageLook, capsule_box, paint_redundant};
use super::view::{button, decoration, subject_group};
use super::{FONT, ORIGIN, Pose, View, labels};
use crate::geometry::Point;
use crate::path::PathData;
use crate::{Anchor, Color, Shape, Subject};

/// The most messages whose paths are drawn. With reduced motion there is no limit.
const PATHS_MAX: usize = 12;

/// Draws the paths of the capsules.
pub(super) fn draw_ways(view: &View<'_>) -> Shape {
    let has_paths = view.interaction.reduced_motion || view.drawing.routes.len() <= PATHS_MAX;
    let routes = view.drawing.capsules.iter().map(|capsule| &capsule.route);
    let shown = routes.filter(|route| has_paths || view.is_selected(Subject::Message(route.id)));
    decoration(
        "ways",
        shown.map(|route| Shape::path(route.lane.path()).stroke(Color::Ink3, 1.0).opacity(0.6)),
    )
}

/// Draws a thin line between each message and its duplicate.
pub(super) fn draw_copy_lines(view: &View<'_>) -> Shape {
    let lines = view.now_us.map(|now_us| view.drawing.copy_lines(now_us));
    let path = Shape::path(lines.unwrap_or_default()).stroke(Color::Ink2, 1.0).dashes(&[1.0, 3.0]);
    decoration("threads", (!view.drawing.copies.is_empty()).then_some(path))
}

/// Draws the capsules. Tab stops at the selected one, or else at the first.
pub(super) fn draw_capsules(view: &View<'_>) -> Shape {
    let (drawing, selected) = (view.drawing, view.interaction.selected);
    let poses = view.now_us.map_or(vec![], |now_us| drawing.poses(now_us, selected));
    let tab_stop = drawing.capsule_index(selected).unwrap_or(0);
    let draw = |(index, capsule)| draw_capsule(view, capsule, poses.get(index), index == tab_stop);
    Shape::group(drawing.capsules.iter().enumerate().map(draw)).class("capsules")
}

/// The page moves the group, its first child (the arrow) and the children of its last child (the notes).
fn draw_capsule(view: &View<'_>, capsule: &Capsule, pose: Option<&Pose>, is_tab_stop: bool) -> Shape {
    let (flight, half) = (&view.frame.flights[capsule.flight], capsule.half);
    let (look, subject) = (MessageLook::of(view.meta, flight.kind), Subject::Message(flight.id));
    let (is_selected, is_redundant) =
        (view.is_selected(subject), is_redundant(view.meta, view.frame, flight));
    let paint = |outline| if is_redundant { paint_redundant(outline) } else { look.paint(outline) };
    let (body, dot) = if flight.forged {
        (Shape::path(forged_outline(half)), Shape::path(FORGED_DOT))
    } else {
        (capsule_box(half, 0.0), Shape::circle(ORIGIN, DOT))
    };
    let dot = paint(dot).class("folded");
    let mut arrow =
        Shape::path("M-5-5.5L7 0L-5 5.5Z").fill(if is_redundant { Color::Edge } else { look.color });
    if let Some(pose) = pose {
        if pose.is_folded {
            return dot.translate(pose.at);
        }
        arrow = arrow.translate(pose.arrow).rotate(pose.angle.to_degrees());
    }
    let ring = capsule_box(half, 3.5).class("focus-ring");
    // A capsule may touch a node, and must leave it the clicks on its centre.
    let margin = view.drawing.geometry.spots.iter().map(|spot| spot.radius / 2.0).fold(10.0, f64::min);
    let target = Shape::group([
        capsule_box(half, margin).class("hit"),
        if is_selected { ring.stroke(Color::Accent, 2.5) } else { ring },
        paint(body).class("body"),
        dot.opacity(0.0),
    ]);
    let notes = capsule.notes.iter().enumerate().filter_map(|(index, note)| {
        Some(draw_note(note).translate(pose.map_or(Some(ORIGIN), |pose| pose.notes[index])?))
    });
    let parts = [
        arrow.class("beak"),
        button(target, labels::describe_flight(view, flight), is_tab_stop, is_selected),
        if is_redundant { look.text().fill(Color::Ink3) } else { look.text() },
        Shape::group(notes),
    ];
    subject_group(subject, parts)
        .key(flight.id.0)
        .class(if is_selected { "flight is-selected" } else { "flight" })
        .translate(pose.map_or(ORIGIN, |pose| pose.at))
}

/// Draws a note around the origin.
fn draw_note(note: &Note) -> Shape {
    let lines = note.lines.iter().enumerate().map(|(index, line)| {
        let y = NOTE_LINE_HEIGHT * (index as f64 + 0.5) - note.height / 2.0;
        Shape::label(Point::new(0.0, y), Anchor::Middle, FONT, line).fill(Color::Ink2).halo()
    });
    Shape::group(lines).class(note.class)
}

/// The path of a forged message that is folded.
const FORGED_DOT: &str = "M-5-3L-2.5-5L0-3L2.5-5L5-3L3.5 0L5 3L2.5 5L0 3L-2.5 5L-5 3L-3.5 0Z";

/// Returns the jagged outline of a forged message.
pub(super) fn forged_outline(half: f64) -> String {
    let teeth = (half / 2.5).max(4.0) as u8;
    let mut data = PathData::default();
    for side in [-1.0, 1.0] {
        for tooth in 0..=teeth {
            let x = half * (2.0 * f64::from(tooth) / f64::from(teeth) - 1.0);
            let y = if tooth % 2 == 0 { 8.0 } else { CAPSULE_HALF_HEIGHT + 2.0 };
            data.push(if data.0.is_empty() { 'M' } else { 'L' }, Point::new(-x * side, y * side));
        }
        data.push('L', Point::new((3.0 - half) * side, 0.0));
    }
    data.0 + "Z"
}
