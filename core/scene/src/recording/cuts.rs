//! Draws the links that were offered, and those that are cut.

use super::Moment;
use super::cluster::Cluster;
use crate::arrows::Arrow;
use crate::path::PathData;
use crate::topology::{Fences, ORIGIN, Sides, clipped, draw_grounds, fence, tick};
use crate::{Anchor, Color, Font, Shape, Subject};
use playground_core::id::NodeId;
use playground_recording::FaultKind;
use std::f64::consts::FRAC_PI_4;

/// Of more single cuts than this, only those of one node are drawn.
const CUTS_MAX: usize = 12;
/// Where a cut is marked on its link. In the middle, links that cross would share a mark.
const TICK_AT: f64 = 0.58;

/// The number of points at which a way is tested for a fence.
const SAMPLES: u8 = 50;

/// The links that are cut at a moment.
pub(super) struct Cuts {
    pub sides: Sides,
    /// The cuts that no fence shows, as in overlapping majorities, and whether each is one-way.
    pub single: Vec<(NodeId, NodeId, bool)>,
    /// The node to which those are limited, if they are too many: the selected one, or the one of the current step.
    pub limited_to: Option<NodeId>,
}

impl Cuts {
    pub(super) fn at(moment: &Moment<'_>) -> Self {
        let (places, mut links) = (moment.places, vec![]);
        for fault in moment.timeline.faults(moment.step) {
            let (FaultKind::Partition(pairs) | FaultKind::OneWay(pairs)) = &fault.kind else { continue };
            for (from, to) in
                pairs.iter().filter_map(|(from, to)| places.node(from.index()).zip(places.node(to.index())))
            {
                links.push((from, to));
                links.extend(matches!(fault.kind, FaultKind::Partition(_)).then_some((to, from)));
            }
        }
        let sides = Sides::new(vec![true; places.node_count], links.iter().copied());
        let mut single: Vec<_> = links
            .into_iter()
            .map(|(from, to)| (from, to, !sides.has_cut(to, from)))
            .filter(|&(from, to, is_one_way)| !sides.parts(from, to) && (is_one_way || from < to))
            .collect();
        let limited_to = (single.len() > CUTS_MAX).then(|| match moment.selected {
            Some(Subject::Node(node)) => node,
            _ => moment
                .event()
                .place(moment.recording())
                .and_then(|id| places.node(id.index()))
                .unwrap_or(single[0].0),
        });
        single.retain(|(from, to, _)| limited_to.is_none_or(|node| [*from, *to].contains(&node)));
        Self { sides, single, limited_to }
    }
}

/// Returns the fraction of its way at which a cut stops a message: before its receiver's area, or at the mark of its link.
pub(super) fn stop(fences: &Fences, from: NodeId, to: NodeId, way: Arrow) -> f64 {
    if fences.grounds.is_empty() || !fences.sides.parts(from, to) {
        let is_marked_from_receiver = from > to && fences.is_cut(to, from);
        return if is_marked_from_receiver { 1.0 - TICK_AT } else { TICK_AT };
    }
    let mut fractions = (0..SAMPLES).map(|sample| f64::from(sample) / f64::from(SAMPLES));
    fractions.rfind(|fraction| fences.ground_at(way.at(*fraction)) != fences.sides.side(to)).unwrap_or(0.5)
}

/// Draws what lies under the nodes and the messages.
pub(super) fn draw_network(
    moment: &Moment<'_>,
    cluster: &Cluster,
    fences: &Fences,
    single: &[(NodeId, NodeId, bool)],
) -> Shape {
    let mut shapes = vec![draw_grounds(fences, &cluster.nodes), draw_neighbours(moment, cluster)];
    for segment in &fences.segments {
        shapes.extend(fence(Shape::path(clipped(&segment.line, false, &cluster.nodes))));
    }
    if fences.sides.is_partitioned && fences.grounds.is_empty() {
        shapes.extend(draw_sides(moment, cluster, &fences.sides));
    }
    for &(from, to, is_one_way) in single {
        let way = cluster.arrow(from.index(), to.index());
        shapes.push(Shape::path(way.shaft()).stroke(Color::Edge, 1.0).dashes(&[2.0, 4.0]));
        shapes.push(tick_on(way, is_one_way));
    }
    Shape::group(shapes)
}

/// Shows a partition of a grid or a tree, where no one fence would do: each node has its side's letter, and each cut link a mark.
fn draw_sides(moment: &Moment<'_>, cluster: &Cluster, sides: &Sides) -> Vec<Shape> {
    let mut shapes = vec![];
    for (node, (side, area)) in sides.of.iter().flatten().zip(&cluster.areas).enumerate() {
        shapes.push(side_badge(*side).translate(area.center().towards(FRAC_PI_4, area.w / 2.0 + 7.0)));
        for other in moment.recording().setup.topology[node].iter().map(|other| other.index()) {
            if node < other && sides.parts(NodeId::at(node), NodeId::at(other)) {
                shapes.push(tick_on(cluster.arrow(node, other), false));
            }
        }
    }
    shapes
}

/// Draws the letter of a side around the origin. Every second one is dark.
pub(super) fn side_badge(side: usize) -> Shape {
    let name = ('A'..='Z').nth(side).map_or_else(|| side.to_string(), String::from);
    let (ground, ink) =
        if side.is_multiple_of(2) { (Color::SideA, Color::Ink) } else { (Color::Ink2, Color::Surface) };
    let letter = Shape::label(ORIGIN, Anchor::Middle, Font::SMALL.bold(), &name).fill(ink);
    Shape::group([Shape::circle(ORIGIN, 8.0).fill(ground).stroke(Color::Ink2, 1.0), letter])
        .class("side-name")
}

fn tick_on(way: Arrow, is_one_way: bool) -> Shape {
    let at = way.at(TICK_AT);
    tick(is_one_way).translate(at).rotate(at.angle_to(way.at(TICK_AT + 0.01)).to_degrees())
}

/// Draws the links to the offered neighbours, and those of the selected node darker.
fn draw_neighbours(moment: &Moment<'_>, cluster: &Cluster) -> Shape {
    let (mut all, mut selected) = (PathData::default(), PathData::default());
    for (node, (neighbours, area)) in moment.recording().setup.topology.iter().zip(&cluster.areas).enumerate()
    {
        let path = if moment.is_selected(node) { &mut selected } else { &mut all };
        for neighbour in neighbours {
            path.push('M', area.center()).push('L', cluster.areas[moment.places.of(*neighbour)].center());
        }
    }
    Shape::group([
        Shape::path(all.0).stroke(Color::Hairline, 1.5),
        Shape::path(selected.0).stroke(Color::Edge, 1.5),
    ])
}
