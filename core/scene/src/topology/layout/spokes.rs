//! Finds where a fence leaves the ring: between neighbours of different sides, clear of their rings and labels.

use super::geometry::{Geometry, Spot};
use crate::geometry::{Point, Rect};
use crate::topology::curve::crossing;
use playground_core::view::MemberKind;
use std::f64::consts::{FRAC_PI_2, TAU};

/// A server's position in polar coordinates around the ring's centre.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PolarPosition {
    /// The angle, in radians.
    pub at: f64,
    /// The distance from the centre, in pixels.
    pub away: f64,
    /// The server's side of the partition.
    pub side: usize,
}

impl PolarPosition {
    /// Converts a server's position to polar coordinates.
    pub(crate) fn of(center: Point, spot: &Spot, side: usize) -> Self {
        Self { at: center.angle_to(spot.center), away: center.distance(spot.center), side }
    }

    /// Returns the same position with a full turn added to its angle.
    pub(crate) fn plus_full_turn(self) -> Self {
        Self { at: self.at + TAU, ..self }
    }
}

/// A part of the fence that runs outwards from the ring's centre. It may bend once to avoid a label.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Spoke {
    /// The direction before the bend, in radians.
    pub turn: f64,
    /// The distance from the centre to the bend, in pixels.
    pub knee: f64,
    /// The direction after the bend, in radians.
    pub out: f64,
}

impl Spoke {
    /// Returns the point of the bend, and the end point `far` pixels beyond it.
    pub(crate) fn line(&self, center: Point, far: f64) -> [Point; 2] {
        let knee = center.towards(self.turn, self.knee);
        [knee, knee.towards(self.out, far)]
    }
}

/// The number of steps into which the angle between two neighbours is divided for the search.
const ANGLE_STEPS: u8 = 12;
/// The bend angles that are tried, in radians.
const BEND_ANGLES: [f64; 9] = [0.0, 0.25, -0.25, 0.5, -0.5, 0.8, -0.8, 1.2, -1.2];
/// The bend distances that are tried, as fractions of the neighbours' mean distance from the centre.
const BEND_DISTANCES: [f64; 4] = [1.0, 0.75, 0.5, 1.3];
/// A client within this distance of a fence, in pixels, counts as being in a gate of it.
pub(crate) const GATE_DISTANCE: f64 = 12.0;
/// The clearance beyond which a spoke scores no better, in pixels.
const CLEARANCE_MAX: f64 = 12.0;

/// Returns the best spoke between two neighbouring servers of different sides.
///
/// In order of priority, it avoids the servers' rings, their labels and the spokes in `before`, leaves each client on its own
/// side, and keeps some clearance.
pub(crate) fn spoke_between(
    (from, to): (PolarPosition, PolarPosition),
    geometry: &Geometry,
    clients: &[(&Spot, Option<usize>)],
    before: &[(Spoke, usize)],
) -> Spoke {
    let (center, far) = (geometry.center, geometry.w + geometry.h);
    let away = (from.away + to.away) / 2.0;
    let part = |part: u8| from.at + (to.at - from.at) * f64::from(part) / f64::from(ANGLE_STEPS);
    // Also try the directions of the clients that reach several sides.
    let gates = clients.iter().filter(|(_, side)| side.is_none()).map(|(spot, _)| {
        let at = center.angle_to(spot.center);
        if at < from.at { at + TAU } else { at }
    });
    let turns = (1..ANGLE_STEPS).map(part).chain(gates.filter(|at| *at < to.at));
    let candidates = BEND_ANGLES.into_iter().flat_map(|lean| BEND_DISTANCES.map(|knee| (lean, knee)));
    // A straight spoke needs only one bend distance.
    let candidates: Vec<(f64, f64)> =
        candidates.filter(|(lean, knee)| *lean != 0.0 || *knee == 1.0).collect();
    let spoke = |turn: f64, (lean, knee): (f64, f64)| Spoke { turn, knee: away * knee, out: turn + lean };
    let middle = (from.at + to.at) / 2.0;
    let mut best = (f64::INFINITY, spoke(middle, (0.0, 1.0)));
    let across = through_gap(center, from, to);
    for spoke in turns.flat_map(|turn| candidates.iter().map(move |path| spoke(turn, *path))).chain(across) {
        let (turn, lean) = (spoke.turn, spoke.out - spoke.turn);
        let [bend, end] = spoke.line(center, far);
        let line = [center, bend, end];
        let mut clearance = CLEARANCE_MAX;
        // Prefer a straight spoke midway between the neighbours.
        let mut cost =
            if lean.abs() < 1e-6 { 0.0 } else { 30.0 + lean.abs() * 10.0 } + (turn - middle).abs() * 10.0;
        for spot in geometry.spots.iter().filter(|spot| spot.kind == MemberKind::Server) {
            let off = spot.center.distance_to_polyline(&line) - spot.reach;
            cost += if off < 3.0 { 1e6 - off } else { 0.0 };
            // The bend must not put a server on the wrong side.
            let turn_to = |at: Point| {
                let away = center.angle_to(at) - turn;
                away - TAU * (away / TAU + 0.5).floor()
            };
            let away = turn_to(spot.center);
            let is_on_wrong_side =
                |at: Point| away.abs() < FRAC_PI_2 && is_before(&line, at, turn_to(at) < 0.0) != (away < 0.0);
            cost += if is_on_wrong_side(spot.center) { 1e7 } else { 0.0 };
            // The spoke must not cross a label or separate it from its node.
            let middle = Point::new(spot.block.x + spot.block.w / 2.0, spot.block.y + spot.block.h / 2.0);
            let label = spot.block.h > 0.0 && (meets(&line, &spot.block) || is_on_wrong_side(middle));
            cost += if label { 1e4 } else { 0.0 };
            clearance =
                clearance.min(off).min(if label { 0.0 } else { distance_to_rect(&line, &spot.block) });
        }
        let is_crossed = before.iter().any(|(other, _)| {
            let [knee, out] = other.line(center, far);
            // The two inner segments meet only at the centre, so they are not compared.
            [(bend, end, center, knee), (center, bend, knee, out), (bend, end, knee, out)].into_iter().any(
                |(a, b, c, d)| {
                    let at = crossing(a, b, c, d).map(|part| a.lerp(b, part));
                    at.is_some_and(|at| {
                        (0.0..geometry.w).contains(&at.x) && (0.0..geometry.h).contains(&at.y)
                    })
                },
            )
        });
        cost += if is_crossed { 5e3 } else { 0.0 };
        for (spot, side) in clients {
            // Only clients between the two neighbours affect this spoke.
            let at = center.angle_to(spot.center);
            let at = if at < from.at { at + TAU } else { at };
            if at > to.at {
                continue;
            }
            let off = spot.center.distance_to_polyline(&line);
            let is_well_placed = match side {
                None => off < GATE_DISTANCE,
                Some(side) => {
                    *side == if is_before(&line, spot.center, at < turn) { from.side } else { to.side }
                }
            };
            let is_hit = side.is_some() && meets(&line, &spot.whole());
            cost += if is_well_placed { 0.0 } else { 300.0 } + if is_hit { 2e3 } else { 0.0 };
        }
        let cost = cost - clearance * 3.0;
        if cost < best.0 {
            best = (cost, spoke);
        }
    }
    best.1
}

/// Returns spokes through the middle of the gap between two neighbours, however narrow. They bend at or before the gap.
fn through_gap(center: Point, from: PolarPosition, to: PolarPosition) -> impl Iterator<Item = Spoke> {
    let [a, b] = [from, to].map(|server| center.towards(server.at, server.away));
    let gap = a.lerp(b, 0.5);
    let out = a.angle_to(b) - FRAC_PI_2;
    [0.0, 20.0, 40.0, 60.0].into_iter().flat_map(move |before| {
        [0.0, 0.15, -0.15].map(|lean| {
            let bend = gap.towards(out + lean, -before);
            let turn = center.angle_to(bend);
            // Add full turns to bring the angle near those of the neighbours.
            let turn = turn + TAU * ((from.at + to.at) / 2.0 / TAU - turn / TAU).round();
            let lean = out + lean - turn;
            Spoke { turn, knee: center.distance(bend), out: turn + lean - TAU * (lean / TAU + 0.5).floor() }
        })
    })
}

/// Returns whether a point is on the side of a spoke with the smaller angles. Beyond the bend, the outer segment decides.
fn is_before([center, bend, end]: &[Point; 3], at: Point, turns_before: bool) -> bool {
    if center.distance(at) < center.distance(*bend) {
        return turns_before;
    }
    (end.x - bend.x) * (at.y - bend.y) < (end.y - bend.y) * (at.x - bend.x)
}

/// Returns whether a polyline passes through a rectangle, in which case it crosses one of the diagonals.
pub(crate) fn meets(line: &[Point], area: &Rect) -> bool {
    let [a, b, c, d] = corners(area);
    let crosses =
        |ends: &[Point]| [(a, c), (b, d)].iter().any(|(p, q)| crossing(ends[0], ends[1], *p, *q).is_some());
    line.windows(2).any(crosses)
}

/// Returns the distance from a polyline to the nearest corner of a rectangle, at most [`CLEARANCE_MAX`].
fn distance_to_rect(line: &[Point], area: &Rect) -> f64 {
    if area.h == 0.0 {
        return CLEARANCE_MAX;
    }
    corners(area).into_iter().map(|corner| corner.distance_to_polyline(line)).fold(CLEARANCE_MAX, f64::min)
}

fn corners(area: &Rect) -> [Point; 4] {
    [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)]
        .map(|(x, y)| Point::new(area.x + x * area.w, area.y + y * area.h))
}

/// Sorts servers by their angle.
pub(crate) fn sort(list: &mut [PolarPosition]) {
    list.sort_by(|a, b| a.at.total_cmp(&b.at));
}
