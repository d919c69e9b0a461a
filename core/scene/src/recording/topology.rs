//! The topology of a recording, and its nodes.

use super::Moment;
use super::cluster::Cluster;
use super::cuts::{Cuts, draw_network};
use super::traffic::draw_traffic;
use crate::geometry::{Point, Rect};
use crate::topology::symbols::warning;
use crate::topology::{Fences, Fill, ORIGIN, button, decoration, hatching, pause_icon, subject_group};
use crate::{Anchor, Color, Font, Picture, Shape, Subject};
use playground_recording::{Fault, FaultKind};

/// The least radius of a disc that has room for a name.
const NAMED_RADIUS_MIN: f64 = 10.0;
/// The most nodes that are drawn.
pub(super) const NODES_MAX: usize = 500;

/// Draws the cluster with its faults, the messages in flight and the latest that have ended.
pub fn topology(moment: &Moment<'_>, width: f64, height: f64) -> Picture {
    if moment.places.names.len() > NODES_MAX {
        return too_large(width, height);
    }
    let Cuts { sides, single, .. } = Cuts::at(moment);
    let (cluster, faults) =
        (Cluster::new(moment.places, &sides, width, height), moment.timeline.faults(moment.step));
    let places = cluster
        .areas
        .iter()
        .enumerate()
        .map(|(place, area)| draw_place(moment, place, *area, &faults).key(place as u64));
    let fences = match moment.places.offered {
        None => Fences::on_ring(sides, &cluster.nodes),
        Some(_) => Fences { sides, ..Fences::default() },
    };
    let [arrows, capsules] = draw_traffic(moment, &cluster, &fences);
    Picture::new(
        width,
        height,
        [draw_network(moment, &cluster, &fences, &single), arrows, Shape::group(places), capsules],
    )
}

pub(super) fn too_large(width: f64, height: f64) -> Picture {
    let text = Shape::label(
        Point::new(width / 2.0, height / 2.0),
        Anchor::Middle,
        Font::new(15.0),
        "There are too many nodes to draw.",
    );
    Picture::new(width, height, [text])
}

/// How a place looks.
#[derive(Clone, Copy, Default)]
pub(super) struct Look {
    pub is_crashed: bool,
    pub is_paused: bool,
    pub is_reached: bool,
    pub is_marked: bool,
}

impl Look {
    fn of(moment: &Moment<'_>, place: usize, faults: &[&Fault]) -> Self {
        let Some(&id) = moment.places.endpoints.get(place) else { return Self::default() };
        let has = |kind: FaultKind| faults.iter().any(|fault| fault.kind == kind);
        Self {
            is_crashed: has(FaultKind::Crash(id)),
            is_paused: has(FaultKind::Pause(id)),
            is_reached: moment.is_reached(place),
            is_marked: moment.evidence.is_some_and(|evidence| evidence.nodes.contains(&id)),
        }
    }

    /// Paints the outline of a place around the origin.
    pub(super) fn paint(self, outline: Shape, radius: f64) -> Shape {
        let plain = outline.stroke(Color::Edge, 1.5).class("disc");
        if self.is_crashed {
            Shape::group([plain.fill(Color::Inset), hatching(radius, false)])
        } else if self.is_reached {
            Fill::Reached.paint(plain)
        } else {
            plain.fill(Color::Surface)
        }
    }

    fn describe(self, name: &str) -> String {
        let notes = [
            (self.is_crashed, ", crashed"),
            (self.is_paused, ", paused"),
            (self.is_reached, ", has had the value"),
            (self.is_marked, ", in the evidence"),
        ];
        notes.into_iter().filter(|(holds, _)| *holds).fold(name.to_owned(), |text, (_, note)| text + note)
    }

    /// Draws the name and the signs.
    fn face(self, name: &str, area: Rect) -> Vec<Shape> {
        let radius = area.h / 2.0;
        let font = Font::new((radius / 2.0).clamp(12.0, 20.0).floor())
            .bold_if(radius > 14.0)
            .fitted(name, area.w - 8.0);
        let text = Shape::label(ORIGIN, Anchor::Middle, font, &font.shorten(name, area.w + 4.0));
        let text = match self {
            Self { is_crashed: true, .. } => text.fill(Color::Ink2).stroke(Color::Inset, 5.0),
            Self { is_reached: true, .. } => text.fill(Color::OnTone),
            _ => text,
        };
        let corner = radius * 0.7 + 6.0;
        let mut shapes = Vec::from_iter((radius >= NAMED_RADIUS_MIN).then_some(text));
        shapes.extend(self.is_paused.then(|| pause_icon().translate(Point::new(corner, -corner))));
        shapes.extend(self.is_marked.then(|| warning().translate(Point::new(-corner, -corner))));
        shapes
    }
}

fn draw_place(moment: &Moment<'_>, place: usize, area: Rect, faults: &[&Fault]) -> Shape {
    let (look, name, radius) = (Look::of(moment, place, faults), &moment.places.names[place], area.h / 2.0);
    let face = decoration("node-face", look.face(name, area));
    let Some(node) = moment.places.node(place) else {
        let outline = Shape::rect(Rect::around(ORIGIN, area.w, area.h), 8.0);
        return Shape::group([look.paint(outline, radius), face]).translate(area.center());
    };
    let (is_selected, ring) = (moment.is_selected(place), |gap| Shape::circle(ORIGIN, radius + gap));
    let mut disc = vec![Shape::tooltip(name), ring(7.0).class("focus-ring"), look.paint(ring(0.0), radius)];
    disc.extend(look.is_marked.then(|| ring(0.0).stroke(Color::Danger, 3.0)));
    disc.extend(is_selected.then(|| ring(4.0).stroke(Color::Accent, 2.5)));
    let target = button(Shape::group(disc), look.describe(name), true, is_selected);
    subject_group(Subject::Node(node), [target, face]).class("node").translate(area.center())
}
