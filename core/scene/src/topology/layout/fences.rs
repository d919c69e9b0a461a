//! Computes the shapes of network cuts: the fences between the sides of a partition, their grounds, and the ticks of cut links.
//!
//! On a ring the fence has a spoke between each two neighbours of different sides, so any partition can be drawn.

use super::geometry::{Geometry, Spot};
use super::rows::fence_rows;
use super::sides::Sides;
use super::spokes::{PolarPosition, Spoke, sort, spoke_between};
use crate::Subject;
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use crate::topology::curve::{Lane, crossing};
use crate::topology::cuts::signs;
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind};
use std::f64::consts::{PI, TAU};

/// The mark of a cut link that is not part of a partition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Tick {
    /// The link, in a direction that is cut.
    pub link: (NodeId, NodeId),
    /// Where it is drawn: the middle of the link.
    pub at: Point,
    /// The direction messages would take, in radians.
    pub angle: f64,
    /// Whether only this direction is cut.
    pub one_way: bool,
}

/// A continuous part of a fence.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct FenceSegment {
    /// The two sides that it separates.
    pub parts: (usize, usize),
    /// Its polyline.
    pub line: Vec<Point>,
}

/// The area around a client that is on the ground of a side other than its own.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Enclave {
    /// The client's side; `None` if it reaches several. The area is then drawn as a gate in the fence.
    pub side: Option<usize>,
    /// The side whose ground is around it.
    pub on: usize,
    /// The bounding box of the client and its label, with a margin.
    pub area: Rect,
}

/// The shapes of all cuts in a frame.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Fences {
    /// The shaded areas, each with its side and its outline.
    pub(crate) grounds: Vec<(usize, Vec<Point>)>,
    /// The lines between the sides.
    pub(crate) segments: Vec<FenceSegment>,
    /// The marks of single cut links.
    pub(crate) ticks: Vec<Tick>,
    /// The clients on another side's ground, because they reach several sides or there is no room on their own.
    pub(crate) enclaves: Vec<Enclave>,
    /// The groups of nodes that can still talk to each other.
    pub(crate) sides: Sides,
    /// The position of each fence's “Heal” sign.
    pub(crate) signs: Vec<(Subject, Point)>,
}

/// Half the size of a lost message's cross, in pixels. It must not reach over the fence.
const CROSS: f64 = 8.0;
/// The limit to which a lane is extended backwards, as a fraction of its length.
const BEHIND_MAX: f64 = -0.5;

impl Fences {
    /// Computes the shapes of a frame's cuts.
    pub fn of(frame: &Frame, geometry: &Geometry) -> Self {
        let mut fences = Self::along(frame, geometry);
        fences.signs = signs(&fences, geometry);
        fences
    }

    /// Computes the fences and the grounds of a ring that has only servers.
    pub(crate) fn on_ring(sides: Sides, geometry: &Geometry) -> Self {
        let servers: Vec<NodeId> = (0..geometry.spots.len()).map(NodeId::at).collect();
        let of: Vec<usize> = sides.of.iter().flatten().copied().collect();
        let mut fences = Self { sides, ..Self::default() };
        fences.fence_ring(&servers, &of, &[], geometry);
        fences
    }

    fn along(frame: &Frame, geometry: &Geometry) -> Self {
        if frame.cuts.is_empty() {
            return Self::default();
        }
        let mut fences = Self { sides: Sides::of(frame), ..Self::default() };
        let of =
            |kind: MemberKind| frame.nodes.iter().filter(move |node| node.kind == kind).map(|node| node.id);
        if fences.sides.is_partitioned {
            let servers: Vec<NodeId> = of(MemberKind::Server).collect();
            let sides: Vec<usize> = servers.iter().filter_map(|id| fences.sides.side(*id)).collect();
            match geometry.layout {
                Placement::Ring if geometry.is_banded() => {
                    fence_rows(&mut fences, &servers, &sides, geometry)
                }
                Placement::Ring => {
                    let clients: Vec<_> =
                        of(MemberKind::Client).map(|id| (id, fences.sides.side(id))).collect();
                    fences.fence_ring(&servers, &sides, &clients, geometry);
                }
                Placement::Line => fences.fence_line(&servers, &sides, geometry),
            }
        }
        for client in of(MemberKind::Client) {
            fences.enclose(client, geometry);
        }
        fences.ticks = ticks(frame, &fences.sides, geometry);
        fences
    }

    /// Returns the side whose ground contains a point; `None` without a partition.
    pub(crate) fn ground_at(&self, at: Point) -> Option<usize> {
        self.grounds.iter().find(|(_, outline)| contains(outline, at)).map(|(side, _)| *side)
    }

    /// Adds an enclave for a client if it is on another side's ground.
    fn enclose(&mut self, client: NodeId, geometry: &Geometry) {
        let Some(spot) = geometry.spot(client) else { return };
        let side = self.sides.side(client);
        if let Some(on) = self.ground_at(spot.center).filter(|on| Some(*on) != side) {
            self.enclaves.push(Enclave { side, on, area: spot.whole().grown(4.0) });
        }
    }

    /// Returns whether the link from one node to another is cut.
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.sides.has_cut(from, to)
    }

    /// Returns the fraction of its lane that a message covers: 1, unless its link is cut.
    pub(crate) fn open_fraction(&self, from: NodeId, to: NodeId, lane: &Lane, geometry: &Geometry) -> f64 {
        if self.is_cut(from, to) { self.part(from, to, lane, geometry) } else { 1.0 }
    }

    /// Returns the fraction of its lane at which a cut stops a message: just before the fence, or before the middle of a single cut
    /// link. It is negative if the fence is between the sender and the start of the lane.
    pub(crate) fn part(&self, from: NodeId, to: NodeId, lane: &Lane, geometry: &Geometry) -> f64 {
        let is_fenced = self.sides.parts(from, to);
        let length = lane.length().max(1.0);
        let at = match geometry.spot(from) {
            Some(spot) if is_fenced => {
                let center = Rect::around(spot.center, 1.0, 1.0);
                let stub = lane.from.distance(spot.center);
                let behind = |piece: &[Point]| crossing(lane.from, spot.center, piece[0], piece[1]);
                let behind =
                    self.segments.iter().flat_map(|segment| segment.line.windows(2)).find_map(behind);
                if self.enclaves.iter().any(|enclave| enclave.area.overlaps(&center)) {
                    (spot.reach + CROSS - stub) / length
                } else if let Some(part) = behind {
                    (-part * stub / length).max(BEHIND_MAX)
                } else {
                    // If the lane crosses no fence, the receiver is in an enclave.
                    self.segments
                        .iter()
                        .filter_map(|segment| lane.crossing(&segment.line))
                        .fold(1.0, f64::min)
                }
            }
            _ => 0.5,
        };
        at - CROSS / length
    }

    fn fence_ring(
        &mut self,
        servers: &[NodeId],
        sides: &[usize],
        clients: &[(NodeId, Option<usize>)],
        geometry: &Geometry,
    ) {
        let center = geometry.center;
        let polar =
            |(id, side): (&NodeId, &usize)| Some(PolarPosition::of(center, geometry.spot(*id)?, *side));
        let mut around: Vec<PolarPosition> = servers.iter().zip(sides).filter_map(polar).collect();
        sort(&mut around);
        let clients: Vec<(&Spot, Option<usize>)> =
            clients.iter().filter_map(|(id, side)| Some((geometry.spot(*id)?, *side))).collect();
        let far = geometry.w + geometry.h;
        let mut spokes: Vec<(Spoke, usize)> = Vec::new();
        for (index, from) in around.iter().enumerate() {
            let to = around[(index + 1) % around.len()];
            if from.side != to.side {
                let to = if index + 1 == around.len() { to.plus_full_turn() } else { to };
                spokes.push((spoke_between((*from, to), geometry, &clients, &spokes), to.side));
            }
        }
        for (index, (from, side)) in spokes.iter().enumerate() {
            let (to, _) = spokes[(index + 1) % spokes.len()];
            let (_, before) = spokes[(index + spokes.len() - 1) % spokes.len()];
            let [[knee, end], [other_knee, other_end]] = [from, &to].map(|spoke| spoke.line(center, far));
            let mut outline = match spokes.len() {
                2 => bend(center, (from, &to), far, &geometry.spots),
                _ => vec![end, knee, center, other_knee, other_end],
            };
            let line = if spokes.len() == 2 { outline.clone() } else { vec![center, knee, end] };
            // Two spokes form a single line, which is added once.
            if spokes.len() != 2 || index == 0 {
                self.segments.push(FenceSegment { parts: (before, *side), line });
            }
            let to_turn = if to.turn > from.turn { to.turn } else { to.turn + TAU };
            let [first, last] = [(from.turn, end), (to_turn, other_end)].map(|(turn, end)| {
                let lean = center.angle_to(end) - turn;
                turn + lean - TAU * (lean / TAU + 0.5).floor()
            });
            outline.extend(arc(center, last, first, far));
            self.grounds.push((*side, outline));
        }
    }

    fn fence_line(&mut self, servers: &[NodeId], sides: &[usize], geometry: &Geometry) {
        let row = geometry.is_row();
        let place = |id: &NodeId| {
            geometry.spot(*id).map_or(0.0, |spot| if row { spot.center.x } else { spot.center.y })
        };
        let (length, depth) = if row { (geometry.w, geometry.h) } else { (geometry.h, geometry.w) };
        let at =
            |along: f64, across: f64| if row { Point::new(along, across) } else { Point::new(across, along) };
        // The order on the stage can differ from that of the roster.
        let mut positions: Vec<(f64, usize)> = servers.iter().map(place).zip(sides.iter().copied()).collect();
        positions.sort_by(|a, b| a.0.total_cmp(&b.0));
        let mut begin = 0.0;
        for (index, (here, side)) in positions.iter().enumerate() {
            let next = positions.get(index + 1);
            if next.is_some_and(|(_, other)| side == other) {
                continue;
            }
            let end = next.map_or(length, |(there, _)| (here + there) / 2.0);
            let outline = vec![at(begin, 0.0), at(end, 0.0), at(end, depth), at(begin, depth)];
            self.grounds.push((*side, outline));
            if let Some((_, other)) = next {
                self.segments
                    .push(FenceSegment { parts: (*side, *other), line: vec![at(end, 0.0), at(end, depth)] });
            }
            begin = end;
        }
    }
}

/// Returns one smooth line that joins two spokes, so that the fence has no corner at the centre. It is the widest bend that
/// stays clear of the servers.
fn bend(center: Point, (from, to): (&Spoke, &Spoke), far: f64, spots: &[Spot]) -> Vec<Point> {
    let line = |reach: f64| {
        let [a, b] = [from, to].map(|spoke| center.towards(spoke.turn, reach.min(spoke.knee)));
        let bend = Lane { from: a, bend: center, to: b };
        let ([knee, end], [other_knee, other_end]) = (from.line(center, far), to.line(center, far));
        let mut line = vec![end, knee];
        line.extend((0..=12).map(|sample| bend.at(f64::from(sample) / 12.0)));
        line.extend([other_knee, other_end]);
        line
    };
    let servers = || spots.iter().filter(|spot| spot.kind == MemberKind::Server);
    let room = |line: &[Point]| {
        servers().map(|spot| spot.center.distance_to_polyline(line) - spot.reach).fold(CLEARANCE, f64::min)
    };
    let mut best = line(BENDS[0]);
    for reach in BENDS {
        let other = line(reach);
        if room(&other) > room(&best) {
            best = other;
        }
    }
    best
}

/// The distances from the centre at which a bend may start, in pixels, in order of preference.
const BENDS: [f64; 6] = [150.0, 120.0, 90.0, 60.0, 30.0, 1.0];
/// The clearance between a fence and a node's rings that is enough, in pixels.
const CLEARANCE: f64 = 8.0;

/// Returns points on an arc outside the stage, between two angles.
fn arc(center: Point, from: f64, to: f64, far: f64) -> Vec<Point> {
    let count = ((from - to).abs() / (PI / 12.0)).ceil().max(1.0) as u32;
    (0..=count)
        .map(|sample| center.towards(from + (to - from) * f64::from(sample) / f64::from(count), far * 1.2))
        .collect()
}

/// Returns whether a point is inside a polygon.
pub(super) fn contains(outline: &[Point], point: Point) -> bool {
    let edges = outline.iter().zip(outline.iter().cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a.y > point.y) != (b.y > point.y) && point.x < (b.x - a.x) * (point.y - a.y) / (b.y - a.y) + a.x
    });
    crossed.count() % 2 == 1
}

/// The most cut links that are marked.
const TICKS_MAX: usize = 80;

fn ticks(frame: &Frame, sides: &Sides, geometry: &Geometry) -> Vec<Tick> {
    frame
        .cuts
        .iter()
        .filter(|cut| !sides.parts(cut.from, cut.to))
        .filter_map(|cut| {
            let one_way = !sides.has_cut(cut.to, cut.from);
            if !one_way && cut.from > cut.to {
                return None;
            }
            let (a, b) = (geometry.spot(cut.from)?.center, geometry.spot(cut.to)?.center);
            // In a line, the point midway between two nodes can be on a third.
            let at = if one_way || geometry.layout == Placement::Line {
                geometry.lane(cut.from, cut.to).at(0.5)
            } else {
                a.lerp(b, 0.5)
            };
            Some(Tick { link: (cut.from, cut.to), at, angle: a.angle_to(b), one_way })
        })
        .take(TICKS_MAX)
        .collect()
}
