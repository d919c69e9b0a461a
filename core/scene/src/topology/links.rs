//! The lines between the nodes.

use super::View;
use super::curve::Lane;
use super::node::has_rings;
use super::view::subject_group;
use crate::geometry::Point;
use crate::topology::Placement;
use crate::{Color, Shape, Subject};
use playground_core::id::NodeId;
use playground_core::view::MemberKind;

/// The most nodes whose links are all drawn.
const LINKS_SHOWN_MAX: usize = 9;

/// Draws all links faintly, and the selected one over them.
pub(super) fn draw_links(view: &View<'_>) -> Shape {
    let geometry = &view.drawing.geometry;
    let count = if geometry.spots.len() <= LINKS_SHOWN_MAX { geometry.spots.len() } else { 0 };
    let is_client = |id: NodeId| geometry.spot(id).is_some_and(|spot| spot.kind == MemberKind::Client);
    let mut parts = Vec::new();
    for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (NodeId::at(a), NodeId::at(b)))) {
        if !geometry.is_linked(a, b) {
            continue;
        }
        let (class, color, opacity) = match view.interaction.selected {
            Some(Subject::Node(id)) if id == a || id == b => ("link is-near", Color::Edge, 1.0),
            _ if is_client(a) || is_client(b) => ("link is-outer", Color::Hairline, 0.0),
            _ => ("link", Color::Hairline, 0.6),
        };
        let line = Shape::path(link_path(view, a, b));
        let lines =
            [line.clone().class("link-hit"), line.stroke(color, 1.0).opacity(opacity).class("link-line")];
        parts.push(subject_group(Subject::Link(a, b), lines).class(class));
    }
    if let Some(Subject::Link(a, b)) = view.interaction.selected {
        parts.push(Shape::path(link_path(view, a, b)).stroke(Color::Accent, 2.5).class("link-selected"));
    }
    Shape::group(parts).class("links")
}

/// Returns the path data of a link. Unlike a message's lane it extends to the visible edge of each node.
pub(super) fn link_path(view: &View<'_>, a: NodeId, b: NodeId) -> String {
    let geometry = &view.drawing.geometry;
    let Lane { from, bend, to } = geometry.link(a, b);
    let edge = |id: NodeId, rim: Point| {
        let spot = &geometry.spots[id.index()];
        let has_ring = has_rings(spot) && view.frame.nodes[id.index()].view.quorum.is_some();
        let radius = if has_ring { spot.reach } else { spot.reach.min(spot.radius + 7.0) };
        // A curved link leaves the node in the same direction as its messages.
        let ahead = if geometry.layout == Placement::Line { rim } else { rim.lerp(bend, 0.5) };
        spot.center.towards(spot.center.angle_to(ahead), radius)
    };
    let (from, to) = (edge(a, from), edge(b, to));
    Lane { from, bend, to }.path()
}
