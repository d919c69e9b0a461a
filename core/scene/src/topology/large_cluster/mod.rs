//! The topology of a cluster that has too many nodes to read one by one.
//!
//! Each node is a small marker. Nearby markers of one kind share a path, as do all messages of one kind, so that a thousand nodes
//! need only about a hundred shapes.

mod flights;
mod markers;
mod positions;

pub use super::fill::redundancy_note;
pub use flights::Flights;
pub use positions::Positions;

use super::fill::{Fill, is_redundant};
use super::legend::{Entry, finding_entry};
use super::symbols::{MessageLabel, warning};
use super::{Card, CardSize, FONT, ORIGIN};
use crate::geometry::Point;
use crate::{Anchor, Color, Shape};
use markers::Marker;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{Annotations, Frame, MemberKind, NodeCard, NodeFrame, Status, StepKind};
use std::collections::{BTreeMap, BTreeSet};

/// The most nodes that are drawn one by one.
pub const LARGE_CLUSTER_NODES: usize = Annotations::NODES_MAX;
/// More clients than this do not fit at the edge of the stage.
const CLIENTS_MAX: usize = 24;
/// The side of a square whose markers share paths, in pixels.
const TILE_SIZE: f64 = 80.0;

/// Returns whether a frame has too many nodes or clients to draw one by one.
pub fn is_needed(frame: &Frame) -> bool {
    let clients = frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).count();
    frame.nodes.len() > LARGE_CLUSTER_NODES || clients > CLIENTS_MAX
}

/// One frame of a large cluster.
#[derive(Clone, Copy)]
pub struct Cluster<'a> {
    /// The protocol's description.
    pub meta: &'a Meta,
    /// The frame.
    pub frame: &'a Frame,
    /// The positions of the cluster's nodes.
    pub positions: &'a Positions,
    /// The nodes that a finding concerns.
    pub marked: &'a [NodeId],
}

impl Cluster<'_> {
    /// Returns the layers, from back to front. Without a time the paths of the messages are empty, for the page to fill.
    pub fn layers(&self, selected: Option<NodeId>, now_us: Option<f64>) -> Vec<Shape> {
        let Self { meta, frame, positions, marked } = *self;
        let is_spreading = self.is_spreading();
        let paths = now_us
            .map_or(vec![String::new(); meta.messages.len() + 1], |now_us| Flights::of(self).at(now_us));
        let flights =
            paths.into_iter().enumerate().map(|(kind, data)| self.paint_flights(kind, data, is_spreading));
        let nodes = |id: &NodeId| frame.nodes.get(id.index());
        let signs = marked.iter().filter_map(nodes).map(|node| {
            let corner = if positions.is_hub(node) { -0.75 * positions.hub_radius } else { 0.0 };
            warning().translate(positions.center(node.id)).translate(Point::new(corner, corner))
        });
        vec![
            self.markers(is_spreading),
            Shape::group(flights).class("large-cluster-flights"),
            Shape::group(frame.nodes.iter().filter(|node| positions.is_hub(node)).map(|node| self.hub(node))),
            Shape::group(
                signs.chain(selected.as_ref().and_then(nodes).map(|node| self.selection_ring(node))),
            ),
        ]
    }

    /// Draws a ring around the node that took the step, and a label that says what the node did. `width` is the drawing's width.
    /// The label names the timer or command that caused the step only if `tells_step` is set.
    pub fn actor(&self, tells_step: bool, width: f64) -> Option<Shape> {
        let step = self.frame.last.as_ref().filter(|step| step.kind != StepKind::Dropped)?;
        let node = self.frame.nodes.get(step.node?.index())?;
        let text = match (self.frame.annotations.step_cause.as_ref().filter(|_| tells_step), step.kind) {
            (Some(cause), _) => format!("{}, {cause}", node.name),
            (None, StepKind::Delivered | StepKind::Fired) => step.title.plain(),
            (None, _) => node.name.clone(),
        };
        let label = MessageLabel::within(width - 24.0, &text, Color::Ink2, FONT.bold());
        let (center, radius) = (self.positions.center(node.id), self.ring_radius(node));
        // The nodes fill a disc, and leave the corner free.
        let at = Point::new(label.area(ORIGIN).w / 2.0 + 4.0, 14.0);
        let leader_line =
            Shape::line(at, center.towards(center.angle_to(at), radius)).stroke(Color::Ink2, 1.0);
        let ring = Shape::circle(center, radius).stroke(Color::Accent, 6.0).opacity(0.5);
        Some(Shape::group([leader_line, ring, label.shape().translate(at)]).class("step-label"))
    }

    fn ring_radius(&self, node: &NodeFrame) -> f64 {
        5.0 + if self.positions.is_hub(node) {
            self.positions.hub_radius
        } else {
            self.positions.spacing.min(16.0)
        }
    }

    /// Returns legend entries that count the nodes in each role, such as `612 infected`. Roles drawn with the same symbol share one entry.
    pub fn role_counts(&self) -> Vec<Entry> {
        let mut counts: BTreeMap<&str, (&NodeFrame, usize)> = BTreeMap::new();
        for node in &self.frame.nodes {
            let role = match node.status {
                Status::Crashed => "crashed",
                Status::Paused => "paused",
                Status::Up => &node.view.role,
            };
            counts.entry(role).or_insert((node, 0)).1 += 1;
        }
        let is_spreading = self.is_spreading();
        let mut labels: Vec<(Option<Marker>, String)> = vec![];
        for (role, (node, count)) in counts {
            let marker = (!self.positions.is_hub(node)).then(|| Marker::of(self.meta, node));
            match labels.iter_mut().find(|(other, _)| *other == marker) {
                Some((_, label)) => *label += &format!(" and {count} {role}"),
                None => labels.push((marker, format!("{count} {role}"))),
            }
        }
        let entries = labels.into_iter().map(|(marker, label)| match marker {
            Some(marker) => Entry::new(marker.sample(is_spreading), &label),
            None => Entry::note(label),
        });
        entries.collect()
    }

    /// Returns the roles, the kinds of the messages in flight and the sign of a finding.
    pub(super) fn legend(&self) -> Vec<Entry> {
        let Self { meta, frame, .. } = *self;
        let entry = |kind, label: &str| {
            Entry::new(self.paint_flights(kind, "M0 0h0".into(), self.is_spreading()), label)
        };
        let useful = frame.flights.iter().filter(|flight| !is_redundant(meta, frame, flight));
        let kinds: BTreeSet<usize> = useful.map(|flight| flight.kind.into()).collect();
        let mut entries = self.role_counts();
        entries.extend(
            kinds
                .into_iter()
                .filter_map(|kind| Some(entry(kind, &meta.shown_name(meta.messages.get(kind)?.name)))),
        );
        entries.extend(redundancy_note(meta, frame).map(|note| entry(meta.messages.len(), &note)));
        entries.extend((!self.marked.is_empty()).then(finding_entry));
        entries
    }

    fn is_spreading(&self) -> bool {
        self.frame.nodes.iter().any(|node| Fill::of(self.meta, node).is_some())
    }

    /// Paints the messages of one kind. The index after the last kind stands for the redundant ones.
    fn paint_flights(&self, kind: usize, data: String, is_spreading: bool) -> Shape {
        let (color, width) = match self.meta.messages.get(kind) {
            None => (Color::Ink3, 4.5),
            Some(_) if is_spreading => (Color::Ink, 8.0),
            Some(kind) => (kind.tone.into(), 6.0),
        };
        Shape::path(data).stroke(color, width * (self.positions.spacing / 9.0).clamp(0.5, 1.0)).round_caps()
    }

    /// Draws all nodes but the hubs, with one path for each kind of marker in each tile.
    ///
    /// A browser repaints a whole path for every part of the screen that it touches, so a single path of a thousand dots would take
    /// several frames.
    fn markers(&self, is_spreading: bool) -> Shape {
        let diameter = (self.positions.spacing * 1.35).clamp(2.0, 32.0);
        let mut paths: BTreeMap<(u64, Marker), String> = BTreeMap::new();
        for node in self.frame.nodes.iter().filter(|node| !self.positions.is_hub(node)) {
            let (marker, center) = (Marker::of(self.meta, node), self.positions.center(node.id));
            let tile = ((center.y / TILE_SIZE) as u64) << 16 | (center.x / TILE_SIZE) as u64;
            marker.push_shape(paths.entry((tile, marker)).or_default(), center, diameter);
        }
        Shape::group(paths.into_iter().map(|((tile, marker), data)| {
            marker.paint(data, diameter, is_spreading).key(tile << 8 | marker as u64)
        }))
    }

    /// Draws a server in the middle of its clients, with its name and, if there is room, its headline.
    fn hub(&self, node: &NodeFrame) -> Shape {
        let radius = self.positions.hub_radius;
        let mut content = NodeCard::new(&*node.view.role);
        content.value = node
            .view
            .headline
            .as_ref()
            .map_or_else(String::new, |fact| format!("{} {}", fact.label, node.headline()));
        let card = Card {
            status: node.status,
            ..Card::new(&node.name, &content, CardSize::filling(radius * 1.9, radius * 1.3))
        };
        Shape::group([card.body(), card.face()].concat())
            .translate(self.positions.center(node.id))
            .class("large-cluster-hub")
    }

    /// Draws a ring around the selected node, and its name.
    fn selection_ring(&self, node: &NodeFrame) -> Shape {
        let (center, is_hub) = (self.positions.center(node.id), self.positions.is_hub(node));
        let radius = self.ring_radius(node);
        let y = if center.y < radius + 24.0 { radius + 11.0 } else { -radius - 11.0 };
        let name = (!is_hub)
            .then(|| Shape::label(Point::new(0.0, y), Anchor::Middle, FONT.bold(), &node.name).halo());
        let ring = Shape::circle(ORIGIN, radius).stroke(Color::Accent, 3.0);
        Shape::group(std::iter::once(ring).chain(name)).translate(center).class("large-cluster-selected")
    }
}
