//! Computes lanes: the paths that messages take from one node to another, bent to avoid other nodes.

use super::MARGIN;
use super::geometry::Geometry;
use super::roster::Spot;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use playground_engine::id::NodeId;

/// The sideways offsets to try when curving a message path, in pixels.
/// The list never has both `x` and `-x`, so the paths for the two directions of a link cannot coincide.
const BENDS: [f64; 13] =
    [9.0, 24.0, -16.0, 44.0, -34.0, 66.0, -55.0, 90.0, -78.0, 118.0, -104.0, 150.0, -134.0];
/// The gap between a message path and a node's box, in pixels.
const GAP: f64 = 4.0;
/// Minimum length of a straight message path, in pixels. A shorter path is bent to lengthen it, so that its direction is visible.
const LENGTH_MIN: f64 = 30.0;
/// The number of segments into which a message path is divided to test it for obstacles.
const SAMPLES: u8 = 24;

impl Geometry {
    /// Returns the path of the messages from one node to another.
    pub(crate) fn lane(&self, from: NodeId, to: NodeId) -> Arrow {
        self.routed(from, to).1
    }

    /// Returns a message path that curves `offset` pixels to one side of the usual path from `from` to `to`, or the usual path if that fits better.
    pub(crate) fn lane_beside(&self, from: NodeId, to: NodeId, offset: f64) -> Arrow {
        let (bend, lane) = self.routed(from, to);
        if offset == 0.0 { lane } else { self.best(from, to, &[bend + offset, bend - offset, bend]).1 }
    }

    /// Returns the line of a link, which is the same for both directions. It is straight unless a node is in the way.
    pub(crate) fn link(&self, from: NodeId, to: NodeId) -> Arrow {
        let straight = self.bent(from, to, 0.0);
        match self.obstacle_cost(&straight) {
            0.0 => straight,
            _ if from < to => self.lane(from, to),
            _ => self.lane(to, from).part(1.0, 0.0),
        }
    }

    /// Returns whether the messages of some link must pass under a third node, where they would seem to begin or end.
    pub(super) fn has_hidden_lane(&self) -> bool {
        let ids = || (0..self.spots.len()).map(NodeId::at);
        let is_hidden = |lane: Arrow| {
            let mut points = (0..=SAMPLES).map(|sample| lane.at(f64::from(sample) / f64::from(SAMPLES)));
            points.any(|point| self.spots.iter().any(|spot| spot.card().contains(point)))
        };
        ids().any(|from| ids().any(|to| self.is_linked(from, to) && is_hidden(self.lane(from, to))))
    }

    fn routed(&self, from: NodeId, to: NodeId) -> (f64, Arrow) {
        match self.lanes.get(from.index() * self.spots.len() + to.index()) {
            Some(cached) => *cached.get_or_init(|| self.best(from, to, &BENDS)),
            None => {
                // Neighbours on a crowded ring have no room between them, so their lane swings towards the centre.
                let [a, b] = [from, to].map(|id| self.spots[id.index()].center);
                let inwards = (a.angle_to(b) - a.angle_to(self.center())).sin().signum();
                let bend = BENDS[0] / 2.0
                    + if a.distance(b) < 3.0 * LENGTH_MIN { inwards * LENGTH_MIN } else { 0.0 };
                (bend, self.bent(from, to, bend))
            }
        }
    }

    /// Tries each sideways offset in `bends`, and returns the `(offset, path)` that best avoids obstacles without being too short.
    /// Ties go to the earlier offset.
    fn best(&self, from: NodeId, to: NodeId, bends: &[f64]) -> (f64, Arrow) {
        let mut best = (f64::INFINITY, bends[0]);
        for bend in bends {
            let lane = self.bent(from, to, *bend);
            let cost = self.obstacle_cost(&lane) + (LENGTH_MIN + bend.abs() / 2.0 - lane.length()).max(0.0);
            if cost < best.0 {
                best = (cost, *bend);
            }
            if cost == 0.0 {
                break;
            }
        }
        (best.1, self.bent(from, to, best.1))
    }

    /// Returns the curve from `from` to `to` with a sideways offset of `bend` pixels, trimmed to end outside both nodes. A loop if `from == to`.
    fn bent(&self, from: NodeId, to: NodeId, bend: f64) -> Arrow {
        let [a, b] = [from, to].map(|id| &self.spots[id.index()]);
        if from == to {
            // The messages between nodes cross the middle of the stage, so a loop is on the outer side if it fits there.
            let outwards = if a.center.x < self.w / 2.0 { -1.0 } else { 1.0 };
            let sides = [(outwards, 0.0), (-outwards, 0.0), (0.0, 1.0), (0.0, -1.0)];
            let mut loops = sides.into_iter().map(|(x, y)| self_loop(a, Point::new(x, y)));
            let free = loops.find(|own| self.obstacle_cost(own) == 0.0);
            return free.unwrap_or_else(|| self_loop(a, Point::new(-outwards, 0.0)));
        }
        let whole = Arrow::new(a.center, b.center, bend, 0.0);
        whole.part(exit(&whole, a, 0.0, 0.49), exit(&whole, b, 1.0, 0.51))
    }

    /// Returns the cost of the message path `lane`: its length hidden behind nodes, in pixels, plus a large penalty if it leaves the drawing.
    fn obstacle_cost(&self, lane: &Arrow) -> f64 {
        let pitch = lane.length() / f64::from(SAMPLES);
        let cost = |sample| match Rect::around(lane.at(f64::from(sample) / f64::from(SAMPLES)), GAP, GAP) {
            point if !point.grown(MARGIN).is_inside(self.w, self.h) => 1_000.0,
            point if self.spots.iter().any(|spot| spot.outer().overlaps(&point)) => pitch,
            _ => 0.0,
        };
        (0..=SAMPLES).map(cost).sum()
    }
}

/// Returns the path of a node's messages to itself. `side` is a unit vector that points to one side of the node.
fn self_loop(spot: &Spot, side: Point) -> Arrow {
    let edge = spot.card().grown(GAP + 1.0);
    let middle = Point::new(spot.center.x + side.x * edge.w / 2.0, spot.center.y + side.y * edge.h / 2.0);
    let end = |along: f64| Point::new(middle.x - side.y * along, middle.y + side.x * along);
    // The ends are as far apart as the card allows, so that the head of a thick arrow does not fill the loop.
    let reach = (spot.size.h / 3.0).clamp(10.0, 24.0);
    Arrow::new(end(-reach), end(reach), 28.0, 0.0)
}

/// Finds where `curve` leaves the node at `spot`, by bisection between `inside` and `outside`. All positions are fractions of the curve.
fn exit(curve: &Arrow, spot: &Spot, mut inside: f64, mut outside: f64) -> f64 {
    let area = spot.outer().grown(GAP);
    for _ in 0..9 {
        let middle = (inside + outside) / 2.0;
        *if area.contains(curve.at(middle)) { &mut inside } else { &mut outside } = middle;
    }
    outside
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::topology::{Placement, Roster};

    #[test]
    fn a_loop_is_on_the_outer_side_of_its_node_if_it_fits_there() {
        let is_left = |w| {
            let geometry = Geometry::new(&Roster::ring(2, 0), Placement::Line, w, 600.0);
            geometry.lane(NodeId(0), NodeId(0)).at(0.5).x < geometry.spots[0].center.x
        };
        assert_eq!([1_140.0, 366.0].map(is_left), [true, false]);
    }

    #[test]
    fn a_loop_between_close_neighbours_is_under_its_node() {
        let spot = Geometry::new(&Roster::ring(1, 0), Placement::Ring, 900.0, 600.0).spots[0];
        let beside =
            |cards: f64| Spot { center: Point::new(450.0 + cards * (spot.size.w + 12.0), 300.0), ..spot };
        let geometry = Geometry::of_spots([-1.0, 0.0, 1.0].map(beside).to_vec(), 900.0, 600.0);
        assert!(geometry.lane(NodeId(1), NodeId(1)).at(0.5).y > 300.0 + spot.size.h / 2.0);
    }

    #[test]
    fn lanes_pass_under_no_card_and_their_two_directions_are_apart() {
        for (servers, placement) in
            [(3, Placement::Ring), (4, Placement::Ring), (5, Placement::Ring), (3, Placement::Line)]
        {
            let geometry = Geometry::new(&Roster::ring(servers, 0), placement, 1_140.0, 620.0);
            for (a, b) in (0..servers).flat_map(|a| (0..a).map(move |b| (NodeId::at(a), NodeId::at(b)))) {
                let [forth, back] = [geometry.lane(a, b), geometry.lane(b, a)];
                assert_eq!(
                    [forth, back].map(|lane| geometry.obstacle_cost(&lane)),
                    [0.0; 2],
                    "{servers} {placement:?}"
                );
                assert!(forth.at(0.5).distance(back.at(0.5)) > 7.0);
            }
        }
    }
}
