//! The lines between the nodes.

use super::curve::Lane;
use super::layout::geometry::Geometry;
use super::node::has_rings;
use super::shapes::{group, path};
use crate::components::highlight::Subject;
use crate::state::Placement;
use crate::state::{Scene, Selection};
use playground_core::id::NodeId;
use playground_core::view::MemberKind;
use playground_scene::geometry::Point;
use yew::prelude::*;

/// The most nodes whose links are all drawn.
const LINKS_SHOWN_MAX: usize = 9;

/// Draws all links faintly, and the selected one over them.
pub(super) fn draw_links(scene: &Scene, geometry: &Geometry) -> Html {
    let count = if geometry.spots.len() <= LINKS_SHOWN_MAX { geometry.spots.len() } else { 0 };
    let is_client = |id: NodeId| geometry.spot(id).is_some_and(|spot| spot.kind == MemberKind::Client);
    let mut parts = Vec::new();
    for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (NodeId::at(a), NodeId::at(b)))) {
        if !geometry.is_linked(a, b) {
            continue;
        }
        let line = link_path(scene, geometry, a, b);
        let subject = Subject::Link(a, b).attribute();
        let class = match scene.selection {
            Selection::Node(id) if id == a || id == b => "link is-near",
            _ if is_client(a) || is_client(b) => "link is-outer",
            _ => "link",
        };
        parts.push(html! {
            <g {class} data-lit={subject}>{ path("link-hit", &line) }{ path("link-line", &line) }</g>
        });
    }
    if let Selection::Link(a, b) = scene.selection {
        parts.push(path("link-selected", &link_path(scene, geometry, a, b)));
    }
    group("links", parts)
}

/// Returns the path data of a link. Unlike a message's lane it extends to the visible edge of each node.
pub(super) fn link_path(scene: &Scene, geometry: &Geometry, a: NodeId, b: NodeId) -> String {
    let Lane { from, bend, to } = geometry.link(a, b);
    let edge = |id: NodeId, rim: Point| {
        let spot = &geometry.spots[id.index()];
        let has_ring = has_rings(spot) && scene.frame.nodes[id.index()].view.quorum.is_some();
        let radius = if has_ring { spot.reach } else { spot.reach.min(spot.radius + 7.0) };
        // A curved link leaves the node in the same direction as its messages.
        let ahead = if geometry.layout == Placement::Line { rim } else { rim.lerp(bend, 0.5) };
        spot.center.towards(spot.center.angle_to(ahead), radius)
    };
    let (from, to) = (edge(a, from), edge(b, to));
    Lane { from, bend, to }.path()
}
