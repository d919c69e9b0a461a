//! Moves the clients during a partition: each to the side that it can reach, or into the fence if it reaches several.
//! Servers stay where they are.

use super::fences::Fences;
use super::geometry::Geometry;
use super::spokes::{IN_GATE, meets};
use crate::state::Placement;
use crate::ui::geometry::{Point, Rect};
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind};

/// With more nodes than this clients stay where they are.
const SETTLED_MAX: usize = 15;
/// So often everybody is looked at.
const ROUNDS: usize = 3;
/// Places are looked for every so many pixels.
const PITCH: f64 = 12.0;
/// Air between a client and the fence, and between it and everything else.
const AIR: f64 = 10.0;

impl Geometry {
    /// The same plan for a frame with cuts: clients that stand where they can't talk to anybody, or on one of the several sides
    /// they reach, move to the nearest free place where they belong. Those for which there is none stay, and so do those of a
    /// line, which stand apart from all servers.
    #[must_use]
    pub(crate) fn with_clients_placed(mut self, frame: &Frame) -> Self {
        if frame.cuts.is_empty() || self.spots.len() > SETTLED_MAX || self.layout == Placement::Line {
            return self;
        }
        let clients = frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).map(|node| node.id);
        // The fence gives way to whoever moved, and may then be in the way of another.
        for client in std::iter::repeat_n(clients, ROUNDS).flatten() {
            let fences = Fences::of(frame, &self);
            if !fences.sides.are_parted || is_home(&fences, client, &self) {
                continue;
            }
            let here = self.spots[client.index()].center;
            // Near to where it was, and with its own words out of its messages' way.
            let words = self.spots[client.index()].block;
            let away = |at: &Point| {
                let words = Rect { x: words.x + at.x - here.x, y: words.y + at.y - here.y, ..words };
                let servers = self.spots.iter().filter(|spot| spot.kind == MemberKind::Server);
                let hidden = servers.filter(|spot| meets(&[*at, spot.center], &words)).count();
                at.distance(here) + 200.0 * hidden as f64
            };
            let nearest = homes(&fences, client, &self).min_by(|a, b| away(a).total_cmp(&away(b)));
            match nearest {
                Some(at) => self = self.moved(client, at),
                // The next round looks for a place without its words.
                None if self.compact => self.spots[client.index()].block = Rect::around(here, 0.0, 0.0),
                None => {}
            }
        }
        self
    }

    /// Whether a box is on the stage and clear of nodes, of their words and of the straight ways between servers. One node may
    /// be left out: the one that is to stand there.
    pub(crate) fn is_free(&self, area: &Rect, but: Option<NodeId>) -> bool {
        let others = || self.spots.iter().enumerate().filter(|(index, _)| but != Some(NodeId::at(*index)));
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

/// Whether a client stands where it belongs.
fn is_home(fences: &Fences, client: NodeId, geometry: &Geometry) -> bool {
    let at = geometry.spots[client.index()].center;
    match fences.sides.side(client) {
        Some(side) => fences.ground_at(at) == Some(side) || fences.sides.members(side).len() == 1,
        None => gates(fences, client).any(|line| at.distance_to_polyline(line) < IN_GATE),
    }
}

/// The fences between two sides that a client reaches.
fn gates(fences: &Fences, client: NodeId) -> impl Iterator<Item = &[Point]> {
    let reaches = move |side| fences.sides.reaches(client, side);
    fences
        .segments
        .iter()
        .filter(move |segment| reaches(segment.parts.0) && reaches(segment.parts.1))
        .map(|segment| &segment.line[..])
}

/// The free places where a client belongs.
fn homes<'a>(
    fences: &'a Fences,
    client: NodeId,
    geometry: &'a Geometry,
) -> Box<dyn Iterator<Item = Point> + 'a> {
    let spot = geometry.spots[client.index()];
    let area = move |at: Point| {
        let whole = spot.whole();
        Rect { x: whole.x + at.x - spot.center.x, y: whole.y + at.y - spot.center.y, ..whole }
            .grown(if spot.block.h > 0.0 { AIR } else { 0.0 })
    };
    let is_free = move |at: &Point| geometry.is_free(&area(*at), Some(client));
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
