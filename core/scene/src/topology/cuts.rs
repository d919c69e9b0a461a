//! Draws network cuts. Each fence, and each mark of a single cut link, is a button that heals its cut.

use super::FONT;
use super::layout::fences::{Enclave, FenceSegment, Fences, Tick};
use super::layout::geometry::Geometry;
use super::layout::sides::Sides;
use super::view::{decoration, subject_group};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Shape, Subject};
use playground_core::action::{Command, Ways};
use playground_core::id::NodeId;
use playground_core::view::Frame;

/// Returns the command that heals a partition or a cut link; `None` for any other subject.
pub fn heal_command(frame: &Frame, subject: Subject) -> Option<Command> {
    Fences { sides: Sides::of(frame), ..Fences::default() }.heal(subject)
}

impl Fences {
    /// Returns the areas of the “Heal” signs.
    pub(super) fn sign_areas(&self) -> impl Iterator<Item = Rect> {
        self.signs.iter().map(|(_, at)| Rect::around(*at, SIGN_SIZE.0, SIGN_SIZE.1))
    }

    /// Returns the command that heals all links between the two sides of a fence, or the one link of a tick.
    pub(super) fn heal(&self, subject: Subject) -> Option<Command> {
        let (from, to, ways) = match subject {
            Subject::Partition(a, b) => (self.sides.members(a), self.sides.members(b), Ways::Both),
            Subject::CutLink(from, to) if self.is_cut(to, from) => (vec![from], vec![to], Ways::Both),
            Subject::CutLink(from, to) => (vec![from], vec![to], Ways::Forth),
            _ => return None,
        };
        let is_there = !from.is_empty() && !to.is_empty();
        is_there.then_some(Command::Heal { from, to, ways })
    }

    /// Returns the accessible name of a cut: `Heal the cut of n1, n2 and n3, n4, n5`.
    fn heal_label(&self, subject: Subject, frame: &Frame) -> String {
        let names = |ids: &[NodeId]| {
            let names =
                ids.iter().filter_map(|id| frame.nodes.get(id.index())).map(|node| node.name.as_str());
            names.collect::<Vec<_>>().join(", ")
        };
        match self.heal(subject) {
            Some(Command::Heal { from, to, ways: Ways::Both }) => {
                format!("Heal the partition between {} and {}", names(&from), names(&to))
            }
            Some(Command::Heal { from, to, .. }) => {
                format!("Heal the partition from {} to {}", names(&from), names(&to))
            }
            _ => String::new(),
        }
    }
}

/// Returns the subject for the fence between two sides. The lower side comes first, so all its segments have the same subject.
fn between(a: usize, b: usize) -> Subject {
    Subject::Partition(a.min(b), a.max(b))
}

impl FenceSegment {
    /// Returns the fence that this segment belongs to.
    pub(super) fn subject(&self) -> Subject {
        between(self.parts.0, self.parts.1)
    }
}

impl Enclave {
    /// Returns the fence around the enclave; `None` if it is a gate.
    fn subject(&self) -> Option<Subject> {
        self.side.map(|side| between(side, self.on))
    }
}

/// Draws the shaded area of each side.
pub(crate) fn draw_grounds(fences: &Fences, geometry: &Geometry) -> Shape {
    let paint = |shape: Shape, side: usize| {
        shape.fill([Color::SideA, Color::SideB, Color::Page][side % 3]).class("side")
    };
    let grounds = fences
        .grounds
        .iter()
        .map(|(side, outline)| paint(Shape::path(clipped(outline, true, geometry)), *side));
    let enclaves = fences
        .enclaves
        .iter()
        .filter_map(|enclave| Some(paint(Shape::rect(enclave.area, 12.0), enclave.side?)));
    Shape::group(grounds.chain(enclaves))
}

/// Returns the path data of the part of a polygon or a line that is on the stage.
pub(crate) fn clipped(points: &[Point], is_closed: bool, geometry: &Geometry) -> String {
    let mut points = points.to_vec();
    // Sutherland–Hodgman: each edge of the stage cuts off what is beyond it.
    for (x, y, offset) in [(1.0, 0.0, 0.0), (0.0, 1.0, 0.0), (-1.0, 0.0, geometry.w), (0.0, -1.0, geometry.h)]
    {
        let depth = |point: Point| point.x * x + point.y * y + offset;
        let mut previous = points.last().copied().filter(|_| is_closed);
        for point in std::mem::take(&mut points) {
            if let Some(from) =
                previous.replace(point).filter(|from| (depth(*from) < 0.0) != (depth(point) < 0.0))
            {
                points.push(from.lerp(point, depth(from) / (depth(from) - depth(point))));
            }
            points.extend((depth(point) >= 0.0).then_some(point));
        }
    }
    PathData::polyline(&points).0
}

/// Draws a line as a fence with posts.
pub(crate) fn fence(line: Shape) -> Vec<Shape> {
    vec![
        line.clone().class("fence-hit"),
        line.clone().stroke(Color::Ink2, 1.5).class("fence"),
        line.stroke(Color::Ink2, 8.0).dashes(&[2.0, 8.0]).class("fence-posts"),
    ]
}

/// Draws the mark of a cut link around the origin, for messages that go right.
pub(crate) fn tick(is_one_way: bool) -> Shape {
    let mut marks = fence(Shape::path("M0-11V11"));
    marks.extend(is_one_way.then(|| Shape::path("M-16 0H-5M-9-4L-5 0L-9 4").stroke(Color::Ink2, 1.5)));
    Shape::group(marks).class("tick")
}

/// Draws the fences, their gates and the marks of single cut links.
pub(super) fn draw_fences(fences: &Fences, frame: &Frame, geometry: &Geometry) -> Shape {
    let piece = |subject: Subject, parts: Vec<Shape>| {
        let tooltip = Shape::tooltip(fences.heal_label(subject, frame));
        subject_group(subject, std::iter::once(tooltip).chain(parts)).class("heal")
    };
    let mut parts = Vec::new();
    for segment in &fences.segments {
        parts.push(piece(segment.subject(), fence(Shape::path(clipped(&segment.line, false, geometry)))));
    }
    for enclave in &fences.enclaves {
        let outline = Shape::rect(enclave.area, 12.0);
        parts.push(match enclave.subject() {
            Some(subject) => piece(subject, fence(outline)),
            None => outline.fill(Color::Page).stroke(Color::Ink2, 1.5).class("gate"),
        });
    }
    for Tick { link: (from, to), at, angle, one_way } in &fences.ticks {
        let tick = tick(*one_way).translate(*at).rotate(angle.to_degrees());
        parts.push(piece(Subject::CutLink(*from, *to), vec![tick]));
    }
    for ((subject, at), area) in fences.signs.iter().zip(fences.sign_areas()) {
        let sign = Shape::rect(area, 3.0).fill(Color::Surface).stroke(Color::Ink2, 1.5).class("fence-sign");
        // The sign is a button, so only the page's style sheet makes it visible.
        parts.push(
            piece(*subject, vec![sign, Shape::label(*at, Anchor::Middle, FONT.bold(), "Heal")]).opacity(0.0),
        );
    }
    decoration("fences", parts)
}

/// The width and height of the “Heal” sign on a fence, in pixels.
const SIGN_SIZE: (f64, f64) = (44.0, 22.0);
/// The distance between the positions that are tried for a sign, in pixels.
const SIGN_PITCH: f64 = 8.0;
/// The most nodes among which fences have signs.
const SIGN_NODES_MAX: usize = 15;

/// Returns the position of each fence's sign: the one nearest to the centre that covers no node, label or link between servers.
pub(super) fn signs(fences: &Fences, geometry: &Geometry) -> Vec<(Subject, Point)> {
    let mut signs: Vec<(Subject, Point)> = Vec::new();
    if geometry.spots.len() > SIGN_NODES_MAX {
        return signs;
    }
    for segment in &fences.segments {
        if signs.iter().any(|(subject, _)| *subject == segment.subject()) {
            continue;
        }
        let points = segment.line.windows(2).flat_map(|ends| {
            let count = (ends[0].distance(ends[1]) / SIGN_PITCH).ceil().max(1.0);
            (0..=count as u32).map(move |part| ends[0].lerp(ends[1], f64::from(part) / count))
        });
        let free = points.filter(|at| {
            let area = Rect::around(*at, SIGN_SIZE.0, SIGN_SIZE.1).grown(4.0);
            geometry.is_free(&area, None) && signs.iter().all(|(_, other)| other.distance(*at) > SIGN_SIZE.0)
        });
        let away = |at: &Point| at.distance(geometry.center);
        if let Some(at) = free.min_by(|a, b| away(a).total_cmp(&away(b))) {
            signs.push((segment.subject(), at));
        }
    }
    signs
}

/// Draws a tab stop for each fence. It is invisible until focused, and ignores the pointer.
pub(super) fn draw_fence_stops(fences: &Fences, frame: &Frame, geometry: &Geometry) -> Shape {
    let mut stops: Vec<Shape> = Vec::new();
    let mut seen: Vec<Subject> = Vec::new();
    for segment in &fences.segments {
        let subject = segment.subject();
        if !seen.contains(&subject) {
            seen.push(subject);
            let line = Shape::path(clipped(&segment.line, false, geometry))
                .class("fence-stop")
                .attribute("role", "button")
                .attribute("tabindex", "0")
                .attribute("aria-label", fences.heal_label(subject, frame));
            stops.push(subject_group(subject, [line]));
        }
    }
    Shape::group(stops).class("fence-stops")
}
