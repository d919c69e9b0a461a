//! Draws network cuts. Each fence, and each mark of a single cut link, is a button that heals its cut.

use super::layout::fences::{Enclave, FenceSegment, Fences, Tick};
use super::layout::geometry::Geometry;
use super::layout::sides::Sides;
use super::shapes::{group, path, rect, text, title};
use crate::components::highlight::Subject;
use playground_core::action::{Command, Ways};
use playground_core::id::NodeId;
use playground_core::view::Frame;
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{PathData, px, translate};
use yew::prelude::*;

/// Returns the command that heals a partition or a cut link; `None` for any other subject.
pub fn heal_command(frame: &Frame, subject: Subject) -> Option<Command> {
    Fences { sides: Sides::of(frame), ..Fences::default() }.heal(subject)
}

impl Fences {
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
pub(super) fn draw_grounds(fences: &Fences) -> Html {
    let mut parts = Vec::new();
    let class = |side: usize| -> &'static str { ["side side-a", "side side-b", "side"][side % 3] };
    for (side, outline) in &fences.grounds {
        parts.push(path(class(*side), &(PathData::polyline(outline).0 + "Z")));
    }
    for Enclave { side, area, .. } in &fences.enclaves {
        parts.push(side.map_or_else(Html::default, |side| rect(class(side), *area, 12.0)));
    }
    parts.into_iter().collect()
}

/// Draws the fences, their gates and the marks of single cut links.
pub(super) fn draw_fences(fences: &Fences, frame: &Frame) -> Html {
    let piece = |subject: Subject, parts: Vec<Html>| {
        html! {
            <g class="heal" data-lit={subject.attribute()}>{ title(&fences.heal_label(subject, frame)) }{ for parts }</g>
        }
    };
    let mut parts = Vec::new();
    for segment in &fences.segments {
        let line = PathData::polyline(&segment.line).0;
        parts.push(piece(
            segment.subject(),
            vec![path("fence-hit", &line), path("fence", &line), path("fence-posts", &line)],
        ));
    }
    for enclave in &fences.enclaves {
        let shape = |class| rect(class, enclave.area, 12.0);
        parts.push(match enclave.subject() {
            Some(subject) => piece(subject, vec![shape("fence-hit"), shape("fence"), shape("fence-posts")]),
            None => shape("gate"),
        });
    }
    for Tick { link: (from, to), at, angle, one_way } in &fences.ticks {
        let turn = format!("{}rotate({})", translate(*at), px(angle.to_degrees()));
        let mut marks =
            vec![path("fence-hit", "M0-11V11"), path("fence", "M0-11V11"), path("fence-posts", "M0-11V11")];
        if *one_way {
            marks.push(path("tick-arrow", "M-16 0H-5M-9-4L-5 0L-9 4"));
        }
        parts.push(piece(
            Subject::CutLink(*from, *to),
            vec![html! { <g class="tick" transform={turn}>{ for marks }</g> }],
        ));
    }
    for (subject, at) in fences.signs.iter().copied() {
        let sign = vec![rect("fence-sign", Rect::around(at, SIGN_SIZE.0, SIGN_SIZE.1), SIGN_SIZE.1 / 2.0), {
            text("", Point::new(at.x, at.y + 4.5), Some("middle"), "Heal")
        }];
        parts.push(piece(subject, sign));
    }
    html! { <g class="fences" aria-hidden="true">{ for parts }</g> }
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
pub(super) fn draw_fence_stops(fences: &Fences, frame: &Frame) -> Html {
    let mut stops: Vec<Html> = Vec::new();
    let mut seen: Vec<Subject> = Vec::new();
    for segment in &fences.segments {
        let subject = segment.subject();
        if !seen.contains(&subject) {
            seen.push(subject);
            stops.push(html! {
                <g data-lit={subject.attribute()}>
                    <path
                        class="fence-stop"
                        d={PathData::polyline(&segment.line).0}
                        role="button"
                        tabindex="0"
                        aria-label={fences.heal_label(subject, frame)}
                    />
                </g>
            });
        }
    }
    group("fence-stops", stops)
}
