//! Routes the lanes between nodes around labels and other nodes, and spreads their ends apart.

use super::geometry::{Geometry, Spot};
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::topology::Placement;
use crate::topology::curve::Lane;
use playground_core::id::NodeId;
use playground_core::view::MemberKind;
use std::f64::consts::TAU;

impl Geometry {
    /// Spreads the ends of the lanes around each server, so that capsules do not overlap there.
    #[must_use]
    pub fn with_spread_ends(self) -> Self {
        let count = self.spots.len();
        if count > SPREAD_NODES_MAX || self.layout == Placement::Line {
            return self;
        }
        for (node, spot) in self.spots.iter().enumerate().filter(|(_, spot)| spot.kind == MemberKind::Server)
        {
            let inwards = spot.center.angle_to(self.center);
            // For each end: its angle, the index of its lane, and whether the lane starts here.
            let mut ends: Vec<(f64, usize, bool)> = Vec::new();
            // Short lanes to close neighbours are left unchanged.
            let others = (0..count).filter(|other| {
                self.is_linked(NodeId::at(node), NodeId::at(*other))
                    && !self.are_close(spot, &self.spots[*other])
            });
            for (other, is_start) in others.flat_map(|other| [(other, true), (other, false)]) {
                let (from, to) = if is_start { (node, other) } else { (other, node) };
                let lane = self.lane(NodeId::at(from), NodeId::at(to));
                let turn = spot.center.angle_to(if is_start { lane.from } else { lane.to }) - inwards;
                let turn = turn - TAU * (turn / TAU + 0.5).floor();
                let place = ends.iter().position(|(angle, ..)| *angle > turn).unwrap_or(ends.len());
                ends.insert(place, (turn, from * count + to, is_start));
            }
            let at = |turn: f64| spot.center.towards(inwards + turn, spot.rim());
            let is_free = |(turn, ..): &(f64, usize, bool)| {
                let capsule = Rect::around(at(*turn), CAPSULE_HALF * 2.0, CAPSULE_HALF * 2.0);
                let mut others = self.spots.iter().enumerate().filter(|(other, _)| *other != node);
                capsule.is_inside(self.w, self.h)
                    && others
                        .all(|(_, other)| !capsule.overlaps(&other.disc()) && !capsule.overlaps(&other.block))
            };
            // Use the widest spacing that fits.
            let apart = (END_SPACING / spot.rim()).min(ENDS_SPAN / ends.len() as f64);
            let tries = [1.0, 0.8, 0.6, 0.4].map(|part| push_apart(&ends, apart * part));
            let Some(ends) = tries.into_iter().find(|ends| ends.iter().all(is_free)) else { continue };
            for (turn, path, is_start) in ends {
                let (from, to) = (NodeId::at(path / count), NodeId::at(path % count));
                let (old, after) = (self.lane(from, to), at(turn));
                let mut lane = old;
                let end = if is_start { &mut lane.from } else { &mut lane.to };
                let before = std::mem::replace(end, after);
                lane.bend.x += (after.x - before.x) / 2.0;
                lane.bend.y += (after.y - before.y) / 2.0;
                lane.stay_inside(self.w, self.h, CAPSULE_HALF);
                // Keep the old lane if the new one would cross a label or a node.
                if self.obstacle_cost(&lane, from, to) < self.obstacle_cost(&old, from, to) + NODE_COST / 2.0
                {
                    self.lanes.borrow_mut()[path] = Some(lane);
                }
            }
        }
        self
    }

    /// Returns the lane from one node to another. It is cached, because finding it takes a search.
    pub(crate) fn lane(&self, from: NodeId, to: NodeId) -> Lane {
        let place = from.index() * self.spots.len() + to.index();
        if let Some(Some(lane)) = self.lanes.borrow().get(place) {
            return *lane;
        }
        let lane = self.find_lane(from, to);
        if let Some(cached) = self.lanes.borrow_mut().get_mut(place) {
            *cached = Some(lane);
        }
        lane
    }

    /// Returns the line of the link between two nodes: midway between its two lanes, or one of them if that avoids a label. In
    /// the line layout it is the lane from `a` to `b`.
    pub(crate) fn link(&self, a: NodeId, b: NodeId) -> Lane {
        let place = a.index() * self.spots.len() + b.index();
        if let Some(Some(link)) = self.links.borrow().get(place) {
            return *link;
        }
        let (forward, back) = (self.lane(a, b), self.lane(b, a));
        let back = Lane { from: back.to, bend: back.bend, to: back.from };
        let middle = Lane {
            from: forward.from.lerp(back.from, 0.5),
            bend: forward.bend.lerp(back.bend, 0.5),
            to: forward.to.lerp(back.to, 0.5),
        };
        let mut best = if self.layout == Placement::Line { forward } else { middle };
        if self.layout == Placement::Ring && self.spots.len() <= ROUTED_NODES_MAX {
            for other in [forward, back] {
                if self.obstacle_cost(&other, a, b) + LABEL_MARGIN < self.obstacle_cost(&best, a, b) {
                    best = other;
                }
            }
        }
        if let Some(cached) = self.links.borrow_mut().get_mut(place) {
            *cached = Some(best);
        }
        best
    }

    /// Returns whether two nodes are too close for a capsule to fit between them.
    fn are_close(&self, a: &Spot, b: &Spot) -> bool {
        let is_routed = self.spots.len() <= ROUTED_NODES_MAX;
        is_routed && a.center.distance(b.center) < a.rim() + b.rim() + CAPSULE_HALF
    }

    fn find_lane(&self, from: NodeId, to: NodeId) -> Lane {
        let (Some(a), Some(b)) = (self.spot(from), self.spot(to)) else {
            return Lane { from: self.center, bend: self.center, to: self.center };
        };
        let servers = a.kind == MemberKind::Server && b.kind == MemberKind::Server;
        if self.layout == Placement::Line && servers {
            return self.arch(a, b);
        }
        let distance = a.center.distance(b.center);
        let is_routed = self.spots.len() <= ROUTED_NODES_MAX;
        // This offset lets capsules in opposite directions pass each other.
        let base = clamp_or_low(distance * 0.05, if is_routed { 12.0 } else { 6.0 }, 18.0);
        let between = |offset| Lane::between(a.center, a.rim(), b.center, b.rim(), offset);
        let plain = between(base);
        if !is_routed {
            return plain;
        }
        if self.are_close(a, b) {
            return short_lane(a, b);
        }
        // Try ever stronger bends to avoid other nodes, first in the middle and then nearer to one end.
        let factors = [1.0, 2.5, 4.5, -2.5, 7.0, -4.5, 10.0, -7.0, -10.0, 0.0];
        let mut candidates: Vec<Lane> = factors.map(|factor| between(base * factor)).into();
        for (part, factor) in
            [0.25, 0.75, 0.1, 0.9].into_iter().flat_map(|part| factors.map(|factor| (part, factor)))
        {
            candidates.push(Lane::bent(a.center, a.rim(), b.center, b.rim(), part, base * factor));
        }
        // Take the first candidate with the lowest cost.
        let mut best = (f64::INFINITY, plain);
        for path in candidates {
            let cost = self.obstacle_cost(&path, from, to);
            if cost < best.0 {
                best = (cost, path);
            }
            if cost == 0.0 {
                break;
            }
        }
        best.1
    }

    /// Returns the cost of what obstructs a lane. Labels cost most, then nodes, then nearness to the edge of the stage.
    fn obstacle_cost(&self, lane: &Lane, from: NodeId, to: NodeId) -> f64 {
        let mut cost = if lane.is_inside(self.w, self.h, CAPSULE_HALF) { 0.0 } else { 30.0 };
        // A path that leaves the stage is worse than any on it.
        cost += if lane.is_inside(self.w, self.h, 0.0) { 0.0 } else { 1_000.0 };
        for (index, spot) in self.spots.iter().enumerate() {
            let is_end = index == from.index() || index == to.index();
            if spot.block.h > 0.0 && lane.meets(&spot.block.grown(LABEL_MARGIN)) {
                cost += if lane.meets(&spot.block) { 100.0 } else { 10.0 };
            }
            if !is_end {
                let shortfall = spot.radius + CAPSULE_HALF - lane.clearance(spot.center);
                cost += if shortfall > CAPSULE_HALF { NODE_COST } else { shortfall.max(0.0) };
            }
        }
        cost
    }

    /// Returns the bottom right corner of the clients' bounding box.
    fn clients_end(&self) -> Point {
        let clients = self.spots.iter().filter(|spot| spot.kind == MemberKind::Client);
        clients.fold(Point::default(), |end, spot| {
            let (disc, block) = (spot.disc(), spot.block);
            Point::new((disc.x + disc.w).max(end.x), (block.y + block.h).max(disc.y + disc.h).max(end.y))
        })
    }

    /// Returns a lane of the line layout: an arch, which is lower in the backward direction.
    fn arch(&self, a: &Spot, b: &Spot) -> Lane {
        let distance = a.center.distance(b.center);
        let forward = if self.is_row() { b.center.x > a.center.x } else { b.center.y > a.center.y };
        let (start, taken) = if self.is_row() {
            (a.center.y, self.clients_end().y)
        } else {
            (a.center.x, self.clients_end().x)
        };
        // A lane starts at the rim, which moves its middle half that distance towards the edge.
        let room = (start - taken - CAPSULE_HALF - 6.0 - a.rim() / 2.0).max(20.0);
        let height = if forward {
            (distance * 0.32 + 44.0).min(room)
        } else {
            (distance * 0.2 + 20.0).min(room * 0.64)
        };
        // The offset is to the right of the direction of travel, so its sign depends on the direction and the orientation.
        let offset = match (forward, self.is_row()) {
            (true, true) | (false, false) => -height,
            _ => height,
        };
        Lane::between(a.center, a.rim(), b.center, b.rim(), offset)
    }
}

/// Returns the lane between two nodes that nearly touch. It starts and ends on their rings, to be long enough to see. It is
/// nearly straight, because a curve would suggest a detour.
fn short_lane(a: &Spot, b: &Spot) -> Lane {
    let distance = a.center.distance(b.center);
    let part = ((distance - SHORT_LANE_LENGTH) / (a.rim() + b.rim())).min(1.0);
    let end = |spot: &Spot| (spot.rim() * part).max(spot.radius + DOT_HALF);
    Lane::between(a.center, end(a), b.center, end(b), SHORT_LANE_OFFSET)
}

/// The preferred length of a lane between close nodes, in pixels.
const SHORT_LANE_LENGTH: f64 = 44.0;
/// How far such a lane bends to its right, in pixels, to separate the two directions.
const SHORT_LANE_OFFSET: f64 = 6.0;
/// The radius of a message's dot plus a margin, in pixels.
const DOT_HALF: f64 = 6.0;
/// The most nodes for which lane ends are spread.
const SPREAD_NODES_MAX: usize = 9;
/// The preferred distance between lane ends, in pixels.
const END_SPACING: f64 = 32.0;
/// The greatest angle over which a node's lane ends are spread, in radians.
const ENDS_SPAN: f64 = 3.6;
/// The number of iterations in [`push_apart`].
const SPREAD_ITERATIONS: usize = 24;

/// Pushes apart neighbouring ends that are less than `apart` radians from each other.
fn push_apart(ends: &[(f64, usize, bool)], apart: f64) -> Vec<(f64, usize, bool)> {
    let mut ends = ends.to_vec();
    for _ in 0..SPREAD_ITERATIONS {
        for index in 1..ends.len() {
            let shortfall = (apart - ends[index].0 + ends[index - 1].0).max(0.0) / 2.0;
            ends[index - 1].0 -= shortfall;
            ends[index].0 += shortfall;
        }
    }
    ends
}

/// Half the height of a capsule plus a margin, in pixels.
const CAPSULE_HALF: f64 = 16.0;
/// The cost of a lane that crosses a node. Crossing a label costs more.
const NODE_COST: f64 = 60.0;
/// The preferred gap between a lane and a label, in pixels.
const LABEL_MARGIN: f64 = 5.0;
/// The most nodes for which lanes are routed around obstacles.
pub(crate) const ROUTED_NODES_MAX: usize = 40;
