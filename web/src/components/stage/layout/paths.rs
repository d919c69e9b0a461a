//! Routes the lanes between nodes around labels and other nodes, and spreads their ends apart.

use super::geometry::{Geometry, Spot};
use crate::components::stage::curve::Lane;
use crate::state::Placement;
use crate::ui::geometry::{Point, Rect, clamp_or_low};
use playground_core::id::NodeId;
use playground_core::view::MemberKind;
use std::f64::consts::TAU;

impl Geometry {
    /// Shares out the rims among the paths that leave and land there, so that capsules don't lie on one another.
    #[must_use]
    pub(crate) fn with_ends_apart(self) -> Self {
        let count = self.spots.len();
        if count > ENDS_APART_MAX || self.layout == Placement::Line {
            return self;
        }
        for (me, spot) in self.spots.iter().enumerate().filter(|(_, spot)| spot.kind == MemberKind::Server) {
            let inwards = spot.center.angle_to(self.center);
            // The angle of each end, and which path it is of: one that leaves, or one that lands.
            let mut ends: Vec<(f64, usize, bool)> = Vec::new();
            // The short ways to close neighbours stay as they are.
            let others = (0..count).filter(|other| {
                self.is_linked(NodeId::at(me), NodeId::at(*other))
                    && !self.are_close(spot, &self.spots[*other])
            });
            for (other, leaves) in others.flat_map(|other| [(other, true), (other, false)]) {
                let (from, to) = if leaves { (me, other) } else { (other, me) };
                let lane = self.lane(NodeId::at(from), NodeId::at(to));
                let turn = spot.center.angle_to(if leaves { lane.from } else { lane.to }) - inwards;
                let turn = turn - TAU * (turn / TAU + 0.5).floor();
                let place = ends.iter().position(|(angle, ..)| *angle > turn).unwrap_or(ends.len());
                ends.insert(place, (turn, from * count + to, leaves));
            }
            let at = |turn: f64| spot.center.towards(inwards + turn, spot.rim());
            let is_free = |(turn, ..): &(f64, usize, bool)| {
                let capsule = Rect::around(at(*turn), CAPSULE_HALF * 2.0, CAPSULE_HALF * 2.0);
                let mut others = self.spots.iter().enumerate().filter(|(other, _)| *other != me);
                capsule.is_inside(self.w, self.h)
                    && others
                        .all(|(_, other)| !capsule.overlaps(&other.disc()) && !capsule.overlaps(&other.block))
            };
            // As far apart as there is room for.
            let apart = (END / spot.rim()).min(ENDS_SPAN / ends.len() as f64);
            let tries = [1.0, 0.8, 0.6, 0.4].map(|part| push_apart(&ends, apart * part));
            let Some(ends) = tries.into_iter().find(|ends| ends.iter().all(is_free)) else { continue };
            for (turn, path, leaves) in ends {
                let (from, to) = (NodeId::at(path / count), NodeId::at(path % count));
                let (old, after) = (self.lane(from, to), at(turn));
                let mut lane = old;
                let end = if leaves { &mut lane.from } else { &mut lane.to };
                let before = std::mem::replace(end, after);
                lane.bend.x += (after.x - before.x) / 2.0;
                lane.bend.y += (after.y - before.y) / 2.0;
                lane.stay_inside(self.w, self.h, CAPSULE_HALF);
                // Not through somebody's words, or under a node.
                if self.obstacles(&lane, from, to) < self.obstacles(&old, from, to) + NODE / 2.0 {
                    self.lanes.borrow_mut()[path] = Some(lane);
                }
            }
        }
        self
    }

    /// The path of messages from one node to another; remembered, since it takes some looking for.
    pub(crate) fn lane(&self, from: NodeId, to: NodeId) -> Lane {
        let place = from.index() * self.spots.len() + to.index();
        if let Some(Some(lane)) = self.lanes.borrow().get(place) {
            return *lane;
        }
        let lane = self.find_lane(from, to);
        if let Some(kept) = self.lanes.borrow_mut().get_mut(place) {
            *kept = Some(lane);
        }
        lane
    }

    /// A link at rest: between the paths forth and back, or one of them if that keeps off words where the middle does not. Over a
    /// line it is the path forth.
    pub(crate) fn link(&self, a: NodeId, b: NodeId) -> Lane {
        let place = a.index() * self.spots.len() + b.index();
        if let Some(Some(link)) = self.links.borrow().get(place) {
            return *link;
        }
        let (forth, back) = (self.lane(a, b), self.lane(b, a));
        let back = Lane { from: back.to, bend: back.bend, to: back.from };
        let middle = Lane {
            from: forth.from.lerp(back.from, 0.5),
            bend: forth.bend.lerp(back.bend, 0.5),
            to: forth.to.lerp(back.to, 0.5),
        };
        let mut best = if self.layout == Placement::Line { forth } else { middle };
        if self.layout == Placement::Ring && self.spots.len() <= LANES_CHECKED_MAX {
            for other in [forth, back] {
                if self.obstacles(&other, a, b) + WORDS_AIR < self.obstacles(&best, a, b) {
                    best = other;
                }
            }
        }
        if let Some(kept) = self.links.borrow_mut().get_mut(place) {
            *kept = Some(best);
        }
        best
    }

    /// Whether two nodes stand so close that a capsule has no room between their rims.
    fn are_close(&self, a: &Spot, b: &Spot) -> bool {
        let is_checked = self.spots.len() <= LANES_CHECKED_MAX;
        is_checked && a.center.distance(b.center) < a.rim() + b.rim() + CAPSULE_HALF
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
        let is_checked = self.spots.len() <= LANES_CHECKED_MAX;
        // So far apart that capsules pass each other.
        let base = clamp_or_low(distance * 0.05, if is_checked { 12.0 } else { 6.0 }, 18.0);
        let between = |offset| Lane::between(a.center, a.rim(), b.center, b.rim(), offset);
        let plain = between(base);
        if !is_checked {
            return plain;
        }
        if self.are_close(a, b) {
            return short(a, b);
        }
        // Past the others, not under them: bent further until clear, in the middle or nearer to one end.
        let factors = [1.0, 2.5, 4.5, -2.5, 7.0, -4.5, 10.0, -7.0, -10.0, 0.0];
        let mut ways: Vec<Lane> = factors.map(|factor| between(base * factor)).into();
        for (part, factor) in
            [0.25, 0.75, 0.1, 0.9].into_iter().flat_map(|part| factors.map(|factor| (part, factor)))
        {
            ways.push(Lane::bent(a.center, a.rim(), b.center, b.rim(), part, base * factor));
        }
        // The first of those that are least in the way.
        let mut best = (f64::INFINITY, plain);
        for way in ways {
            let cost = self.obstacles(&way, from, to);
            if cost < best.0 {
                best = (cost, way);
            }
            if cost == 0.0 {
                break;
            }
        }
        best.1
    }

    /// How much is in the way of messages on a path: words most of all, then nodes, then the edge of the stage.
    fn obstacles(&self, lane: &Lane, from: NodeId, to: NodeId) -> f64 {
        let mut cost = if lane.is_inside(self.w, self.h, CAPSULE_HALF) { 0.0 } else { 30.0 };
        // A path that leaves the stage is worse than any on it.
        cost += if lane.is_inside(self.w, self.h, 0.0) { 0.0 } else { 1_000.0 };
        for (index, spot) in self.spots.iter().enumerate() {
            let is_end = index == from.index() || index == to.index();
            if spot.block.h > 0.0 && lane.meets(&spot.block.grown(WORDS_AIR)) {
                cost += if lane.meets(&spot.block) { 100.0 } else { 10.0 };
            }
            if !is_end {
                let lacks = spot.radius + CAPSULE_HALF - lane.clearance(spot.center);
                cost += if lacks > CAPSULE_HALF { NODE } else { lacks.max(0.0) };
            }
        }
        cost
    }

    /// How far down and to the right the clients of the line layout reach.
    fn clients_end(&self) -> Point {
        let clients = self.spots.iter().filter(|spot| spot.kind == MemberKind::Client);
        clients.fold(Point::default(), |end, spot| {
            let (disc, block) = (spot.disc(), spot.block);
            Point::new((disc.x + disc.w).max(end.x), (block.y + block.h).max(disc.y + disc.h).max(end.y))
        })
    }

    /// In the line layout messages fly in arches over the row, the way back under the way forth.
    fn arch(&self, a: &Spot, b: &Spot) -> Lane {
        let distance = a.center.distance(b.center);
        let forth = if self.is_row() { b.center.x > a.center.x } else { b.center.y > a.center.y };
        let (start, taken) = if self.is_row() {
            (a.center.y, self.clients_end().y)
        } else {
            (a.center.x, self.clients_end().x)
        };
        // A lane leaves from the rim, so that its middle is half of it nearer to the edge.
        let room = (start - taken - CAPSULE_HALF - 6.0 - a.rim() / 2.0).max(20.0);
        let height =
            if forth { (distance * 0.32 + 44.0).min(room) } else { (distance * 0.2 + 20.0).min(room * 0.64) };
        // Forth runs to the right or downwards: its own right is under or left of it. Back is the other way round.
        let offset = match (forth, self.is_row()) {
            (true, true) | (false, false) => -height,
            _ => height,
        };
        Lane::between(a.center, a.rim(), b.center, b.rim(), offset)
    }
}

/// The path between two nodes that nearly touch: straight across the gap, and long enough to be seen, so it begins and ends on their
/// rings. A way around would tell of a detour that no message takes.
fn short(a: &Spot, b: &Spot) -> Lane {
    let distance = a.center.distance(b.center);
    let part = ((distance - SHORT) / (a.rim() + b.rim())).min(1.0);
    let end = |spot: &Spot| (spot.rim() * part).max(spot.radius + DOT_HALF);
    Lane::between(a.center, end(a), b.center, end(b), SHORT_APART)
}

/// So long the path between two close nodes is, if their discs leave room for it.
const SHORT: f64 = 44.0;
/// How far it bends to its right, so that the ways forth and back lie apart.
const SHORT_APART: f64 = 6.0;
/// Half a message that is drawn as a dot, and a little air.
const DOT_HALF: f64 = 6.0;
/// With more nodes than this the ends of paths are not shared out.
const ENDS_APART_MAX: usize = 9;
/// Room for an end on a rim.
const END: f64 = 32.0;
/// All ends of a node together take no more of its rim, in radians.
const ENDS_SPAN: f64 = 3.6;
/// So often neighbours push each other apart.
const ENDS_ROUNDS: usize = 24;

/// Pushes ends apart that are nearer to each other than an angle.
fn push_apart(ends: &[(f64, usize, bool)], apart: f64) -> Vec<(f64, usize, bool)> {
    let mut ends = ends.to_vec();
    for _ in 0..ENDS_ROUNDS {
        for index in 1..ends.len() {
            let lacks = (apart - ends[index].0 + ends[index - 1].0).max(0.0) / 2.0;
            ends[index - 1].0 -= lacks;
            ends[index].0 += lacks;
        }
    }
    ends
}

/// Half the height of a capsule and a little air.
const CAPSULE_HALF: f64 = 16.0;
/// How much worse a path is that leads under a node; one through words is worse still.
const NODE: f64 = 60.0;
/// Air between a path and words.
const WORDS_AIR: f64 = 5.0;
/// With more nodes than this paths are not bent around others.
pub(crate) const LANES_CHECKED_MAX: usize = 40;
