//! Draws one node, in the same way for every protocol.
//!
//! From the inside out: a disc with the name and the headline value, a second ring for a leader, the arc of the next timer, and
//! the quorum ring. The role and the log are beside it, towards the edge of the stage.

use super::disc::{body, name_and_headline};
use super::layout::collisions::Outline;
use super::layout::geometry::{Detail, Geometry, Side, Spot};
use super::layout::node_size::NodeSize;
use super::log::{EntryLabels, draw_log};
use super::quorum_ring::quorum_ring;
use super::role_label::draw_label;
use super::symbols::warning;
use super::view::{button, decoration, subject_group};
use super::{FONT, ORIGIN, TimerArc, View, labels};
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::{Anchor, Color, Shape, Subject, Text};
use playground_core::id::NodeId;
use playground_core::view::{MemberKind, NodeFrame, Rank, Status};

/// The distance from a client's centre to its corners, as a multiple of half its edge.
const CORNER: f64 = 1.3;

/// Draws all nodes.
pub(super) fn draw_nodes(view: &View<'_>) -> Shape {
    let (nodes, geometry) = (&view.frame.nodes, &view.drawing.geometry);
    let squares = match geometry.detail {
        Detail::Squares(count) => Some((count, EntryLabels::of(view, count))),
        _ => None,
    };
    let named = named_dots(nodes, geometry);
    let shapes = nodes.iter().zip(&geometry.spots).zip(&view.drawing.labels).map(|((node, spot), label)| {
        let mut block = Vec::from_iter(draw_label(node, label));
        if let Some(((count, entry_labels), log)) =
            squares.zip(labels::log(node)).filter(|_| spot.block.h > 0.0)
        {
            block.push(draw_log(log, spot, count, NodeSize::flags(spot.block.h), entry_labels));
        }
        if geometry.detail == Detail::Dot {
            let Text { at, anchor, font, content } = dot_name(node, spot, geometry);
            let opacity = if named.contains(&node.id.index()) { 1.0 } else { 0.0 };
            block.push(Shape::text(at, anchor, font, &content).halo().opacity(opacity).class("dot-name"));
        }
        draw_node(view, node, spot, block)
    });
    Shape::group(shapes).class("nodes")
}

/// Draws a halo for each of some nodes, to lie under them.
pub fn draw_halos(geometry: &Geometry, nodes: &[NodeId]) -> Shape {
    let halos = nodes.iter().filter_map(|node| geometry.spot(*node)).map(|spot| {
        let circle = Shape::circle(spot.center, spot.reach.max(spot.radius * 1.45) + 2.0);
        circle.fill(Color::Changed).stroke(Color::Accent, 1.5).dashes(&[4.0, 3.0]).class("halo")
    });
    decoration("stage-halos", halos)
}

/// The first child is the timer's arc, which the page animates.
fn draw_node(view: &View<'_>, node: &NodeFrame, spot: &Spot, block: Vec<Shape>) -> Shape {
    let (geometry, subject) = (&view.drawing.geometry, Subject::Node(node.id));
    let (is_selected, radii) = (view.is_selected(subject), quorum_radii(node, spot, geometry));
    let ring = match radii {
        Some((_, outer)) => outer + 4.0,
        None if spot.kind == MemberKind::Client => spot.radius * CORNER + 4.0,
        None => (spot.reach + 2.0).min(spot.radius + arc_gap(spot) + 7.0),
    };
    let mut disc = vec![Shape::circle(ORIGIN, spot.reach.max(22.0)).class("hit")];
    disc.extend(
        is_selected.then(|| Shape::circle(ORIGIN, ring).stroke(Color::Accent, 2.5).class("selection")),
    );
    disc.push(Shape::circle(ORIGIN, ring + 3.0).class("focus-ring"));
    disc.extend(body(view.meta, node, spot.radius));
    let target = Shape::group(block_hit(spot).into_iter().chain([Shape::group(disc).translate(spot.center)]));

    // Visible text stays outside the button, whose accessible name says more.
    let mut face = name_and_headline(view.meta, node, spot.radius);
    face.extend(
        node.view
            .quorum
            .as_ref()
            .zip(radii)
            .map(|(quorum, (inner, outer))| quorum_ring(quorum, inner, outer, view)),
    );
    let corner = spot.radius * 0.74 + 3.0;
    let pause = (node.status == Status::Paused).then(|| pause_icon().translate(Point::new(corner, -corner)));
    let sign =
        view.marked.contains(&node.id).then(|| warning().translate(Point::new(-corner, -corner - 2.0)));
    face.push(Shape::group(pause.into_iter().chain(sign)));

    let timer = TimerArc::of(node, spot).map(|arc| {
        let (data, width) = view.now_us.map(|now_us| arc.at(now_us)).unwrap_or_default();
        Shape::path(data).stroke(Color::Edge, width).translate(spot.center).class("timer")
    });
    let parts = [
        timer.unwrap_or(Shape::group([])),
        button(target, labels::describe_node(node), view.interaction.tab_stop == node.id, is_selected),
        decoration("node-face", face).translate(spot.center),
        decoration("node-block", block),
    ];
    subject_group(subject, parts).key(node.id.0.into()).class(class(node, is_selected))
}

fn class(node: &NodeFrame, is_selected: bool) -> String {
    let rank = match node.view.rank {
        Rank::Leads => "leads",
        Rank::Tries => "tries",
        Rank::Plain => "plain",
    };
    let status = match node.status {
        Status::Up => "is-up",
        Status::Paused => "is-paused",
        Status::Crashed => "is-crashed",
    };
    let lying = if node.behaviour.is_some() { " is-lying" } else { "" };
    let wrong = if node.view.belief.is_some() { " is-wrong" } else { "" };
    ["node ", rank, " ", status, lying, wrong, if is_selected { " is-selected" } else { "" }].concat()
}

/// Returns the distance from the disc's edge to the timer's arc, in pixels.
pub(super) fn arc_gap(spot: &Spot) -> f64 {
    if spot.reach - spot.radius > 18.0 { 6.0 } else { 4.0 }
}

/// Returns whether a node has room for a timer's arc and a quorum ring.
pub(super) fn has_rings(spot: &Spot) -> bool {
    spot.reach - spot.radius >= 14.0 && spot.kind == MemberKind::Server
}

/// Returns whether a server or a client has room for a quorum ring.
pub(super) fn has_quorum(spot: &Spot) -> bool {
    has_rings(spot) || spot.kind == MemberKind::Client && spot.radius >= 18.0
}

/// Returns the inner and outer radius of a node's quorum ring, if one is drawn.
pub(super) fn quorum_radii(node: &NodeFrame, spot: &Spot, geometry: &Geometry) -> Option<(f64, f64)> {
    node.view.quorum.as_ref().filter(|_| has_quorum(spot))?;
    if spot.kind == MemberKind::Client {
        // The ring encloses the square's corners, unless it would then touch a neighbour, its label or the edge.
        let around = spot.radius * CORNER;
        let ring = Rect::around(spot.center, (around + 6.0) * 2.0, (around + 6.0) * 2.0);
        let is_apart = |other: &Spot| {
            let needed = ring.w / 2.0 + other.reach.max(ring.w / 2.0) + 4.0;
            other == spot || other.center.distance(spot.center) > needed && !ring.overlaps(&other.block)
        };
        let has_room =
            ring.grown(6.0).is_inside(geometry.w, geometry.h) && geometry.spots.iter().all(is_apart);
        let inner = if has_room { around } else { spot.radius - 1.0 };
        return Some((inner, inner + 6.0));
    }
    let (before, after) = if spot.reach - spot.radius < 18.0 { (3.5, 1.5) } else { (4.5, 4.5) };
    Some((spot.radius + arc_gap(spot) + before, spot.reach - after))
}

/// Returns the outline of a node with its visible rings, given the radii of its quorum ring.
pub(super) fn outline(node: &NodeFrame, spot: &Spot, quorum: Option<(f64, f64)>) -> Outline {
    let Spot { center, radius, .. } = *spot;
    match quorum {
        Some((_, outer)) => Outline::circle(center, outer + 2.0),
        None if spot.kind == MemberKind::Client => {
            Outline::rounded(Rect::around(center, radius * 2.0, radius * 2.0).grown(2.0), radius / 3.0)
        }
        None if TimerArc::of(node, spot).is_some() => Outline::circle(center, radius + arc_gap(spot) + 2.0),
        None => Outline::circle(center, radius + 2.0),
    }
}

/// Returns the indexes of the dots that always show their names: the leaders, if there are at most two.
pub(super) fn named_dots(nodes: &[NodeFrame], geometry: &Geometry) -> Vec<usize> {
    let leaders: Vec<usize> =
        (0..nodes.len()).filter(|index| nodes[*index].view.rank == Rank::Leads).collect();
    if geometry.detail == Detail::Dot && leaders.len() <= 2 { leaders } else { vec![] }
}

/// Places the name of a dot, on the inner side, where there is room. The page also shows it on hover and focus.
pub(super) fn dot_name(node: &NodeFrame, spot: &Spot, geometry: &Geometry) -> Text {
    let name = format!("{} {}", node.name, labels::role_line(node, &|_| true));
    let edge = FONT.bold().width(&name) / 2.0 + 8.0;
    let y = if spot.center.y > geometry.center.y { -spot.radius - 8.0 } else { spot.radius + 17.0 };
    let at = Point::new(clamp_or_low(spot.center.x, edge, geometry.w - edge), spot.center.y + y);
    Text { at, anchor: Anchor::Middle, font: FONT.bold(), content: name }
}

pub(crate) fn pause_icon() -> Shape {
    let circle = Shape::circle(ORIGIN, 11.0).fill(Color::Surface).stroke(Color::Ink, 1.5);
    Shape::group([circle, Shape::path("M-3-5V5M3-5V5").stroke(Color::Ink, 3.0)]).class("bars")
}

/// Draws an invisible target, so that a click on the label, the log or the gap before them selects the node.
fn block_hit(spot: &Spot) -> Option<Shape> {
    let (block, disc) = (spot.block, spot.disc());
    if block.h == 0.0 {
        return None;
    }
    let (x, y) = (block.x.min(spot.center.x), block.y.min(spot.center.y));
    let (x, y, right, bottom) = match spot.side {
        Side::Left | Side::Right => (x, block.y, (block.x + block.w).max(spot.center.x), block.y + block.h),
        Side::Above | Side::Below => (
            disc.x.max(block.x),
            y,
            (disc.x + disc.w).min(block.x + block.w),
            (block.y + block.h).max(spot.center.y),
        ),
    };
    Some(Shape::rect(Rect { x, y, w: right - x, h: bottom - y }, 0.0).class("hit"))
}
