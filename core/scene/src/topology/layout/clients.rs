//! Moves the clients during a partition: each to the side that it can reach, or into the fence if it reaches several.
//! Servers stay where they are.

use super::arrangement::PAD;
use super::fences::Fences;
use super::geometry::Geometry;
use super::spokes::{GATE_DISTANCE, meets};
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind};

/// The most nodes among which clients are moved.
const NODES_MAX: usize = 15;
/// The number of passes over all clients.
const PASSES: usize = 3;
/// The distance between candidate positions, in pixels.
const PITCH: f64 = 12.0;
/// The margin around a client and its label, in pixels.
const MARGIN: f64 = 10.0;

impl Geometry {
    /// Returns the layout with each misplaced client moved to the nearest free position on its side, or on the fence if it
    /// reaches several sides. A client stays if there is no such position, and always in the line layout.
    #[must_use]
    pub(crate) fn with_clients_placed(mut self, frame: &Frame) -> Self {
        if frame.cuts.is_empty() || self.spots.len() > NODES_MAX || self.layout == Placement::Line {
            return self;
        }
        let clients = frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).map(|node| node.id);
        // Moving a client can move the fence, which can misplace another client.
        for client in std::iter::repeat_n(clients, PASSES).flatten() {
            let fences = Fences::of(frame, &self);
            if !fences.sides.is_partitioned || is_well_placed(&fences, client, &self) {
                continue;
            }
            let here = self.spots[client.index()].center;
            // Prefer a nearby position at which the client's label does not block its own lanes.
            let label = self.spots[client.index()].block;
            let cost = |at: &Point| {
                let label = Rect { x: label.x + at.x - here.x, y: label.y + at.y - here.y, ..label };
                let servers = self.spots.iter().filter(|spot| spot.kind == MemberKind::Server);
                let hidden = servers.filter(|spot| meets(&[*at, spot.center], &label)).count();
                at.distance(here) + 200.0 * hidden as f64
            };
            let nearest = valid_positions(&fences, client, &self).min_by(|a, b| cost(a).total_cmp(&cost(b)));
            match nearest {
                Some(at) => self = self.moved(client, at),
                // Drop the label, so that the next pass needs less space.
                None if self.compact => self.spots[client.index()].block = Rect::around(here, 0.0, 0.0),
                None => {}
            }
        }
        self
    }

    /// Returns whether a rectangle is on the stage and clear of nodes, labels and the straight lines between servers. The node
    /// `except` is ignored.
    pub(crate) fn is_free(&self, area: &Rect, except: Option<NodeId>) -> bool {
        let others = || self.spots.iter().enumerate().filter(|(index, _)| except != Some(NodeId::at(*index)));
        let servers = || others().filter(|(_, spot)| spot.kind == MemberKind::Server);
        let middle = Point::new(area.x + area.w / 2.0, area.y + area.h / 2.0);
        let half = area.w.min(area.h) / 2.0;
        area.is_inside(self.w, self.h)
            && others().all(|(_, spot)| !area.overlaps(&spot.disc()) && !area.overlaps(&spot.block))
            && servers().all(|(a, from)| {
                let linked =
                    servers().filter(|(b, _)| a < *b && self.is_linked(NodeId::at(a), NodeId::at(*b)));
                linked
                    .into_iter()
                    .all(|(_, to)| middle.distance_to_polyline(&[from.center, to.center]) > half)
            })
    }
}

/// Returns whether a client is on its side's ground, or on the fence if it reaches several sides.
fn is_well_placed(fences: &Fences, client: NodeId, geometry: &Geometry) -> bool {
    let at = geometry.spots[client.index()].center;
    match fences.sides.side(client) {
        Some(side) => fences.ground_at(at) == Some(side) || fences.sides.members(side).len() == 1,
        None => gates(fences, client).any(|line| at.distance_to_polyline(line) < GATE_DISTANCE),
    }
}

/// Returns the fence segments between sides that a client can both reach.
fn gates(fences: &Fences, client: NodeId) -> impl Iterator<Item = &[Point]> {
    let reaches = move |side| fences.sides.reaches(client, side);
    fences
        .segments
        .iter()
        .filter(move |segment| reaches(segment.parts.0) && reaches(segment.parts.1))
        .map(|segment| &segment.line[..])
}

/// Returns the free positions at which a client would be correctly placed.
fn valid_positions<'a>(
    fences: &'a Fences,
    client: NodeId,
    geometry: &'a Geometry,
) -> Box<dyn Iterator<Item = Point> + 'a> {
    let spot = geometry.spots[client.index()];
    let area = move |at: Point| {
        let whole = spot.whole();
        Rect { x: whole.x + at.x - spot.center.x, y: whole.y + at.y - spot.center.y, ..whole }
            .grown(if spot.block.h > 0.0 { MARGIN } else { 0.0 })
    };
    let is_free = move |at: &Point| {
        let square = Rect::around(*at, spot.reach * 2.0, spot.reach * 2.0);
        square.grown(PAD).is_inside(geometry.w, geometry.h) && geometry.is_free(&area(*at), Some(client))
    };
    let Some(side) = fences.sides.side(client) else {
        let along = |ends: &[Point]| {
            let (a, b) = (ends[0], ends[1]);
            let count = (a.distance(b) / PITCH).ceil().max(1.0);
            (0..=count as u32).map(move |part| a.lerp(b, f64::from(part) / count))
        };
        return Box::new(
            gates(fences, client).flat_map(move |line| line.windows(2).flat_map(along)).filter(is_free),
        );
    };
    let (columns, rows) = ((geometry.w / PITCH) as u32, (geometry.h / PITCH) as u32);
    let places = (0..rows).flat_map(move |row| {
        (0..columns).map(move |column| Point::new(f64::from(column) * PITCH, f64::from(row) * PITCH))
    });
    let is_clear = move |at: &Point| {
        let area = area(*at);
        let half = area.w.max(area.h) / 2.0;
        fences.segments.iter().all(|segment| at.distance_to_polyline(&segment.line) > half)
    };
    Box::new(places.filter(move |at| fences.ground_at(*at) == Some(side)).filter(is_clear).filter(is_free))
}
