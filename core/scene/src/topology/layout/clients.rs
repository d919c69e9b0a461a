//! Moves a client that a partition would leave on an island to its side, and a client that reaches both sides onto the partition line.
//!
//! Among more than two sides, no line touches every side, so a client that reaches several sides keeps clear of the lines.

use super::MARGIN;
use super::geometry::Geometry;
use super::regions::{NODES_MAX, Regions};
use super::roster::Spot;
use super::sides::Sides;
use crate::geometry::Point;
use playground_engine::view::{Frame, MemberKind};

/// The resolution of the grid that is searched for a client's new position: the number of intervals along each axis.
const STEPS: u8 = 30;
/// The `(minimum, preferred)` gap between a repositioned client and any other node, in pixels.
const GAP: (f64, f64) = (10.0, 60.0);

/// Moves each client that would be drawn on the wrong side of a partition line to a nearby free position, if any. Servers never move.
pub(super) fn move_clients(geometry: &mut Geometry, frame: &Frame) {
    let Geometry { w, h, band, ref mut spots, .. } = *geometry;
    let (full_height, h) = (h, band.map_or(h, |band| band.y));
    if frame.cuts.is_empty() || spots.len() > NODES_MAX {
        return;
    }
    let sides = Sides::of(frame);
    if !sides.is_partitioned {
        return;
    }
    let in_place = regions_in_place(&sides.with_spots(spots), w, full_height);
    if in_place.is_none() {
        swap_clients(spots, &sides);
    }
    let mut nodes = sides.with_spots(spots);
    let regions = in_place.or_else(|| Regions::straight(&nodes)).unwrap_or_else(|| {
        nodes.retain(|(spot, _)| spot.kind == MemberKind::Server);
        Regions::of(&nodes, w, h)
    });
    let has_many_sides = nodes.iter().any(|(spot, side)| spot.kind == MemberKind::Server && *side > 1);
    // A second pass lets a client take the position that a later client has left.
    for index in (0..spots.len()).chain(0..spots.len()) {
        let (here, side) = (spots[index], sides.of[index]);
        let is_right = |spot: &Spot| match side {
            Some(_) => spot.outer().corners().iter().all(|corner| regions.side_at(*corner) == side),
            None if has_many_sides => spot
                .outer()
                .grown(GAP.0)
                .corners()
                .iter()
                .all(|corner| regions.side_at(*corner) == regions.side_at(spot.center)),
            None => spot
                .card()
                .inset(spot.size.w / 3.0, spot.size.h / 3.0)
                .corners()
                .iter()
                .any(|corner| regions.side_at(*corner) != regions.side_at(spot.center)),
        };
        if here.kind == MemberKind::Server || is_right(&here) {
            continue;
        }
        let (left, top) = (MARGIN + here.size.w / 2.0, MARGIN + here.size.h / 2.0 + here.size.tab_rise());
        let along = |step: u8, margin: f64, length: f64| {
            margin + (length - 2.0 * margin) * f64::from(step) / f64::from(STEPS)
        };
        let mut best = (f64::INFINITY, here);
        for (column, row) in (0..=STEPS).flat_map(|column| (0..=STEPS).map(move |row| (column, row))) {
            let spot = Spot { center: Point::new(along(column, left, w), along(row, top, h)), ..here };
            let gap = spots
                .iter()
                .filter(|other| **other != here)
                .map(|other| other.outer().gap(&spot.outer()))
                .fold(GAP.1, f64::min);
            // Near the middle of the stage a client would be in the way of the servers' messages.
            let cost = spot.center.distance(here.center)
                - 4.0 * gap
                - 3.0 * spot.center.distance(Point::new(w / 2.0, h / 2.0)).min(w.min(h) / 2.0);
            if gap >= GAP.0 && cost < best.0 && is_right(&spot) {
                best = (cost, spot);
            }
        }
        spots[index] = best.1;
    }
}

/// Returns the regions of a partition for which no client must move: each client lies wholly in its side, and is not on an island.
fn regions_in_place(nodes: &[(Spot, usize)], w: f64, h: f64) -> Option<Regions> {
    Regions::straight(nodes).or_else(|| {
        let regions = Regions::of(nodes, w, h);
        let are_settled = nodes.iter().enumerate().all(|(index, (spot, side))| {
            let is_inside =
                spot.outer().corners().iter().all(|corner| regions.side_at(*corner) == Some(*side));
            spot.kind == MemberKind::Server || is_inside && regions.joins(nodes, index, w, h)
        });
        are_settled.then_some(regions)
    })
}

/// Swaps the positions of pairs of clients if that brings them closer to the servers on their own sides of the partition.
/// Swapping works even in a small drawing, which has no free positions to move to.
fn swap_clients(spots: &mut [Spot], sides: &Sides) {
    let (clients, servers): (Vec<usize>, Vec<usize>) =
        (0..spots.len()).partition(|index| spots[*index].kind == MemberKind::Client);
    for &a in &clients {
        for &b in &clients {
            let distance = |client: usize, place: usize| {
                let own = servers.iter().filter(|server| sides.of[**server] == sides.of[client]);
                own.map(|server| spots[*server].center.distance(spots[place].center))
                    .reduce(f64::min)
                    .unwrap_or(0.0)
            };
            if spots[a].size == spots[b].size
                && distance(a, b) + distance(b, a) + 1.0 < distance(a, a) + distance(b, b)
            {
                spots.swap(a, b);
            }
        }
    }
}
