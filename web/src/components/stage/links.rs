//! The links between nodes, at rest.

use super::geometry::{Geometry, Layout};
use super::lit::Lit;
use super::node::has_rings;
use super::shape::{self, Point};
use super::svg::{group, path, svg};
use crate::scene::{Scene, Selection};
use playground_core::id::NodeId;
use playground_core::view::MemberKind;
use yew::Html;

/// With more members than this links at rest are not drawn.
const LINKS_SHOWN_MAX: usize = 9;

/// The links at rest, faint, and the selected one.
pub fn links(scene: &Scene, geometry: &Geometry) -> Html {
    let count = if geometry.spots.len() <= LINKS_SHOWN_MAX { geometry.spots.len() } else { 0 };
    let is_client = |id: NodeId| geometry.spot(id).is_some_and(|spot| spot.kind == MemberKind::Client);
    let mut parts = Vec::new();
    for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (NodeId::at(a), NodeId::at(b)))) {
        if !geometry.is_linked(a, b) {
            continue;
        }
        let line = link_path(scene, geometry, a, b);
        let lit = Lit::Link(a, b).text();
        let class = match scene.selection {
            Selection::Node(id) if id == a || id == b => "link is-near",
            _ if is_client(a) || is_client(b) => "link is-outer",
            _ => "link",
        };
        parts.push(svg!("g", "class" = class, "data-lit" = &lit;
            vec![path("link-hit", &line), path("link-line", &line)]));
    }
    if let Selection::Link(a, b) = scene.selection {
        parts.push(path("link-selected", &link_path(scene, geometry, a, b)));
    }
    group("links", parts)
}

/// A link at rest, led on from where messages leave and land to what is drawn of the nodes.
pub fn link_path(scene: &Scene, geometry: &Geometry, a: NodeId, b: NodeId) -> String {
    let shape::Lane { from, bend, to } = geometry.link(a, b);
    let edge = |id: NodeId, rim: Point| {
        let spot = &geometry.spots[id.index()];
        let has_ring = has_rings(spot) && scene.frame.nodes[id.index()].view.quorum.is_some();
        let radius = if has_ring { spot.reach } else { spot.reach.min(spot.radius + 7.0) };
        // Where it leads around, in the direction in which messages leave.
        let ahead = if geometry.layout == Layout::Line { rim } else { rim.mix(bend, 0.5) };
        spot.center.towards(spot.center.angle_to(ahead), radius)
    };
    let (from, to) = (edge(a, from), edge(b, to));
    shape::Lane { from, bend, to }.path()
}
