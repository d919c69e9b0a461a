//! Finds where a fence leaves the ring: between neighbours of different sides, clear of their rings and labels.

use super::geometry::{Geometry, Spot};
use crate::components::stage::curve::crossing;
use crate::ui::geometry::{Point, Rect};
use playground_core::view::MemberKind;
use std::f64::consts::{FRAC_PI_2, TAU};

/// A server as seen from the middle of the ring.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Stand {
    /// Its direction, in radians.
    pub at: f64,
    /// How far away it is.
    pub away: f64,
    /// Its side of the cut.
    pub side: usize,
}

impl Stand {
    /// Of a place, on a side of a cut.
    pub(crate) fn of(center: Point, spot: &Spot, side: usize) -> Self {
        Self { at: center.angle_to(spot.center), away: center.distance(spot.center), side }
    }

    /// The same, reached after one more turn.
    pub(crate) fn a_turn_on(self) -> Self {
        Self { at: self.at + TAU, ..self }
    }
}

/// A spoke of the fence: from the middle outwards, and bent once where that keeps it off somebody's words.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Spoke {
    /// Its direction within the ring, in radians.
    pub turn: f64,
    /// How far from the middle it bends.
    pub knee: f64,
    /// Its direction from there on.
    pub out: f64,
}

impl Spoke {
    /// Where it bends, and where it ends, so far out.
    pub(crate) fn line(&self, center: Point, far: f64) -> [Point; 2] {
        let knee = center.towards(self.turn, self.knee);
        [knee, knee.towards(self.out, far)]
    }
}

/// Into how many parts the way between two neighbours is cut to find a place.
const TURNS: u8 = 12;
/// How much a post may bend to either side, in radians.
const LEANS: [f64; 9] = [0.0, 0.25, -0.25, 0.5, -0.5, 0.8, -0.8, 1.2, -1.2];
/// Where it may bend, as a part of how far away its neighbours are.
const KNEES: [f64; 4] = [1.0, 0.75, 0.5, 1.3];
/// A client so near to the fence stands in its gate.
pub(crate) const IN_GATE: f64 = 12.0;
/// More air than this is not worth a detour.
const AIR: f64 = 12.0;

/// The spoke between two servers of different sides, with the clients' sides, if they have one: off the rings of servers, off
/// everybody's words, off the spokes that stand already, with as many clients as possible where they belong, and with some air,
/// in this order.
pub(crate) fn spoke_between(
    (from, to): (Stand, Stand),
    geometry: &Geometry,
    clients: &[(&Spot, Option<usize>)],
    before: &[(Spoke, usize)],
) -> Spoke {
    let (center, far) = (geometry.center, geometry.w + geometry.h);
    let away = (from.away + to.away) / 2.0;
    let part = |part: u8| from.at + (to.at - from.at) * f64::from(part) / f64::from(TURNS);
    // Straight to those that reach both sides, too.
    let gates = clients.iter().filter(|(_, side)| side.is_none()).map(|(spot, _)| {
        let at = center.angle_to(spot.center);
        if at < from.at { at + TAU } else { at }
    });
    let turns = (1..TURNS).map(part).chain(gates.filter(|at| *at < to.at));
    let ways = LEANS.into_iter().flat_map(|lean| KNEES.map(|knee| (lean, knee)));
    // One that does not bend has no place to do so.
    let ways: Vec<(f64, f64)> = ways.filter(|(lean, knee)| *lean != 0.0 || *knee == 1.0).collect();
    let post = |turn: f64, (lean, knee): (f64, f64)| Spoke { turn, knee: away * knee, out: turn + lean };
    let middle = (from.at + to.at) / 2.0;
    let mut best = (f64::INFINITY, post(middle, (0.0, 1.0)));
    let across = through_gap(center, from, to);
    for post in turns.flat_map(|turn| ways.iter().map(move |way| post(turn, *way))).chain(across) {
        let (turn, lean) = (post.turn, post.out - post.turn);
        let [bend, end] = post.line(center, far);
        let line = [center, bend, end];
        let mut air = AIR;
        // Straight and in the middle, if that will do.
        let mut cost =
            if lean.abs() < 1e-6 { 0.0 } else { 30.0 + lean.abs() * 10.0 } + (turn - middle).abs() * 10.0;
        for spot in geometry.spots.iter().filter(|spot| spot.kind == MemberKind::Server) {
            let off = spot.center.distance_to_polyline(&line) - spot.reach;
            cost += if off < 3.0 { 1e6 - off } else { 0.0 };
            // It does not lean over somebody it should leave on the other side.
            let turn_to = |at: Point| {
                let away = center.angle_to(at) - turn;
                away - TAU * (away / TAU + 0.5).floor()
            };
            let away = turn_to(spot.center);
            let is_left =
                |at: Point| away.abs() < FRAC_PI_2 && is_before(&line, at, turn_to(at) < 0.0) != (away < 0.0);
            cost += if is_left(spot.center) { 1e7 } else { 0.0 };
            // Nor does it part anybody from their words.
            let middle = Point::new(spot.block.x + spot.block.w / 2.0, spot.block.y + spot.block.h / 2.0);
            let words = spot.block.h > 0.0 && (meets(&line, &spot.block) || is_left(middle));
            cost += if words { 1e4 } else { 0.0 };
            air = air.min(off).min(if words { 0.0 } else { to_box(&line, &spot.block) });
        }
        let is_crossed = before.iter().any(|(other, _)| {
            let [knee, out] = other.line(center, far);
            // From the middle they go apart.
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
            // Only those between the two neighbours are this post's.
            let at = center.angle_to(spot.center);
            let at = if at < from.at { at + TAU } else { at };
            if at > to.at {
                continue;
            }
            let off = spot.center.distance_to_polyline(&line);
            let is_home = match side {
                None => off < IN_GATE,
                Some(side) => {
                    *side == if is_before(&line, spot.center, at < turn) { from.side } else { to.side }
                }
            };
            let is_hit = side.is_some() && meets(&line, &spot.whole());
            cost += if is_home { 0.0 } else { 300.0 } + if is_hit { 2e3 } else { 0.0 };
        }
        let cost = cost - air * 3.0;
        if cost < best.0 {
            best = (cost, post);
        }
    }
    best.1
}

/// Spokes right through the middle of the gap between two neighbours, however narrow it is: bent there, or before.
fn through_gap(center: Point, from: Stand, to: Stand) -> impl Iterator<Item = Spoke> {
    let [a, b] = [from, to].map(|stand| center.towards(stand.at, stand.away));
    let gap = a.lerp(b, 0.5);
    let out = a.angle_to(b) - FRAC_PI_2;
    [0.0, 20.0, 40.0, 60.0].into_iter().flat_map(move |before| {
        [0.0, 0.15, -0.15].map(|lean| {
            let bend = gap.towards(out + lean, -before);
            let turn = center.angle_to(bend);
            // As many turns on as the neighbours are.
            let turn = turn + TAU * ((from.at + to.at) / 2.0 / TAU - turn / TAU).round();
            let lean = out + lean - turn;
            Spoke { turn, knee: center.distance(bend), out: turn + lean - TAU * (lean / TAU + 0.5).floor() }
        })
    })
}

/// Whether a point is on the side of a spoke that comes first when one turns around the middle. Beyond its bend that is told by
/// the outer piece.
fn is_before([center, bend, end]: &[Point; 3], at: Point, turns_before: bool) -> bool {
    if center.distance(at) < center.distance(*bend) {
        return turns_before;
    }
    (end.x - bend.x) * (at.y - bend.y) < (end.y - bend.y) * (at.x - bend.x)
}

/// Whether a polyline leads through a box: then it crosses one of its diagonals.
pub(crate) fn meets(line: &[Point], area: &Rect) -> bool {
    let [a, b, c, d] = corners(area);
    let crosses =
        |ends: &[Point]| [(a, c), (b, d)].iter().any(|(p, q)| crossing(ends[0], ends[1], *p, *q).is_some());
    line.windows(2).any(crosses)
}

/// How far a polyline is from a box that it does not meet.
fn to_box(line: &[Point], area: &Rect) -> f64 {
    if area.h == 0.0 {
        return AIR;
    }
    corners(area).into_iter().map(|corner| corner.distance_to_polyline(line)).fold(AIR, f64::min)
}

fn corners(area: &Rect) -> [Point; 4] {
    [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)]
        .map(|(x, y)| Point::new(area.x + x * area.w, area.y + y * area.h))
}

/// Sorts servers by their angle.
pub(crate) fn sort(list: &mut [Stand]) {
    list.sort_by(|a, b| a.at.total_cmp(&b.at));
}
