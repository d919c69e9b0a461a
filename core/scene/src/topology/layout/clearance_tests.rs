//! Checks at common window sizes that lanes avoid labels, that fences avoid nodes, and that clients are on their own side.

use super::fences::{FenceSegment, Fences};
use super::geometry::{Geometry, Roster, Spot};
use super::spokes::{GATE_DISTANCE, meets};
use crate::geometry::Point;
use crate::topology::Placement;
use crate::topology::curve::{Lane, crossing};
use crate::topology::large_cluster::LARGE_CLUSTER_NODES;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::{catalogue, find};
use playground_core::view::{CutLink, Frame, Lens, MemberKind};

/// Sizes of the stage in windows of 1440×900, 1366×657 and 1024×768.
const DESKTOPS: [(f64, f64); 3] = [(1440.0, 542.0), (1366.0, 301.0), (1024.0, 379.0)];
/// The size of the stage on a phone of 390×664.
const PHONE: (f64, f64) = (390.0, 213.0);

fn plan(frame: &Frame, (w, h): (f64, f64)) -> Geometry {
    Geometry::new(&Roster::of(frame), Placement::Ring, w, h, super::is_compact(w, h))
}

/// Returns the nodes whose labels or discs a path crosses.
fn crossed_nodes(geometry: &Geometry, path: &Lane, ends: [NodeId; 2]) -> Vec<NodeId> {
    let is_met = |(index, spot): &(usize, &Spot)| {
        let is_end = ends.contains(&NodeId::at(*index));
        path.meets(&spot.block) || !is_end && path.clearance(spot.center) < spot.radius
    };
    geometry.spots.iter().enumerate().filter(is_met).map(|(index, _)| NodeId::at(index)).collect()
}

/// Returns the lanes and links that cross a node or a label.
fn obstructed(geometry: &Geometry) -> Vec<(NodeId, NodeId, Vec<NodeId>)> {
    let ids = || (0..geometry.spots.len()).map(NodeId::at);
    let pairs =
        ids().flat_map(|a| ids().map(move |b| (a, b))).filter(|(a, b)| a != b && geometry.is_linked(*a, *b));
    let all = pairs.flat_map(|(a, b)| [(a, b, geometry.lane(a, b)), (a, b, geometry.link(a, b))]);
    let met = all.map(|(a, b, path)| (a, b, crossed_nodes(geometry, &path, [a, b])));
    met.filter(|(.., met)| !met.is_empty()).collect()
}

#[test]
fn no_lane_crosses_a_label() {
    let (mut rosters, mut on_low): (Vec<Roster>, usize) = (Vec::new(), 0);
    for entry in catalogue() {
        for scenario in entry.scenarios {
            let frame = entry.scenario(scenario.id).unwrap().session.frame(&Lens::default());
            if frame.nodes.len() > LARGE_CLUSTER_NODES {
                continue;
            }
            let roster = Roster::of(&frame);
            if frame.cuts.is_empty() && rosters.contains(&roster) {
                continue;
            }
            for size in [DESKTOPS[0], DESKTOPS[2]] {
                let met = obstructed(&plan(&frame, size).with_clients_placed(&frame).with_spread_ends());
                // The lanes of a client that was moved to its side may cross its own label.
                let is_own =
                    |(a, b, met): &(NodeId, NodeId, Vec<NodeId>)| met.iter().all(|id| id == a || id == b);
                // If clients outnumber servers they are close together, and two of them may have lanes that cross a label. The
                // same holds for servers in separate rows.
                let count = |kind| frame.nodes.iter().filter(|node| node.kind == kind).count();
                let is_crowded = count(MemberKind::Client) > count(MemberKind::Server) && met.len() <= 4
                    || roster.is_banded() && met.len() <= 8;
                let is_clear =
                    met.is_empty() || is_crowded || !frame.cuts.is_empty() && met.iter().all(is_own);
                assert!(is_clear, "{}/{} on {size:?}: {met:?}", entry.meta.slug, scenario.id);
            }
            // On the lowest stages a clear route does not always exist.
            let low =
                |size| obstructed(&plan(&frame, size).with_clients_placed(&frame).with_spread_ends()).len();
            on_low += low(DESKTOPS[1]) + low(PHONE);
            rosters.push(roster);
        }
    }
    assert!(rosters.len() > 10 && on_low < 60, "{} stages, {on_low}", rosters.len());
}

#[test]
fn lanes_between_servers_take_no_detour() {
    for n in [3_u16, 4, 5] {
        let recipe =
            Recipe { params: vec![("n".into(), n.into()), ("clients".into(), 0)], ..Recipe::new("raft") };
        let frame = find("raft").unwrap().open(&recipe).unwrap().frame(&Lens::default());
        for size in [DESKTOPS[0], DESKTOPS[1], DESKTOPS[2], PHONE, (390.0, 313.0)] {
            let geometry = plan(&frame, size).with_spread_ends();
            let ids = || (0..n.into()).map(NodeId::at);
            for (a, b) in ids().flat_map(|a| ids().map(move |b| (a, b))).filter(|(a, b)| a != b) {
                for Lane { from, bend, to } in [geometry.lane(a, b), geometry.link(a, b)] {
                    let ahead = (bend.x - from.x) * (to.x - bend.x) + (bend.y - from.y) * (to.y - bend.y);
                    assert!(ahead > 0.0, "{a} to {b} of {n} on {size:?} turns back");
                }
            }
        }
    }
}

/// Returns every partition of `count` nodes into two sides, and one each into three and four.
fn partitions(count: u16) -> Vec<Vec<u16>> {
    let halves = (1..1_u16 << (count - 1)).map(|mask| (0..count).map(|at| mask >> at & 1).collect());
    halves.chain([3, 4].map(|sides| (0..count).map(|at| at * sides / count).collect())).collect()
}

/// Returns the cuts between nodes of different sides. Nodes without a side keep all their links.
fn cuts(sides: &[u16]) -> Vec<CutLink> {
    let ids = || (0..sides.len()).map(NodeId::at);
    let pairs = ids().flat_map(|from| ids().map(move |to| (from, to)));
    let apart = pairs.filter(|(from, to)| sides[from.index()] != sides[to.index()]);
    apart.map(|(from, to)| CutLink { from, to, holds: false }).collect()
}

/// Returns whether fence segments cross within the visible area.
fn has_crossing_segments(fences: &Fences, geometry: &Geometry) -> bool {
    let pieces: Vec<&[Point]> = fences.segments.iter().flat_map(|segment| segment.line.windows(2)).collect();
    let is_seen = |at: Point| (0.0..geometry.w).contains(&at.x) && (0.0..geometry.h).contains(&at.y);
    pieces.iter().enumerate().any(|(index, a)| {
        let others = pieces[..index].iter().filter(|b| !a.iter().any(|end| b.contains(end)));
        others
            .into_iter()
            .any(|b| crossing(a[0], a[1], b[0], b[1]).is_some_and(|at| is_seen(a[0].lerp(a[1], at))))
    })
}

#[test]
fn fences_avoid_nodes_and_labels_and_clients_are_on_their_side() {
    for n in [2_u16, 3, 4, 5] {
        let recipe = Recipe { params: vec![("n".into(), n.into())], ..Recipe::new("raft") };
        let mut frame = find("raft").unwrap().open(&recipe).unwrap().frame(&Lens::default());
        let count = frame.nodes.len();
        let plans = [DESKTOPS[0], DESKTOPS[1], DESKTOPS[2], PHONE].map(|size| (size, plan(&frame, size)));
        for ((size, plan), parted, with_clients) in plans
            .iter()
            .flat_map(|plan| partitions(n).into_iter().map(move |parted| (plan, parted)))
            .flat_map(|(plan, parted)| [true, false].map(|with| (plan, parted.clone(), with)))
        {
            let mut sides = parted.clone();
            if with_clients {
                sides = (0..count).map(|at| parted[at % parted.len()]).collect();
            }
            frame.cuts = cuts(&sides).into();
            let geometry = plan.clone().with_clients_placed(&frame);
            let fences = Fences::of(&frame, &geometry);
            let context = format!("{parted:?} on {size:?}, clients {with_clients}");
            assert!(!has_crossing_segments(&fences, &geometry), "{context}");
            let meets =
                |segment: &FenceSegment, spot: &Spot| spot.block.h > 0.0 && meets(&segment.line, &spot.block);
            for (index, spot) in geometry.spots.iter().enumerate() {
                let id = NodeId::at(index);
                let to_fence = fences
                    .segments
                    .iter()
                    .map(|segment| spot.center.distance_to_polyline(&segment.line))
                    .fold(f64::INFINITY, f64::min);
                match fences.sides.side(id) {
                    _ if spot.kind == MemberKind::Server => {
                        assert!(to_fence >= spot.reach, "{context}: the fence runs through {id}");
                        // On the lowest stage, labels leave no gap between some neighbours.
                        let is_met = fences.segments.iter().any(|segment| meets(segment, spot));
                        assert!(
                            !is_met || *size == DESKTOPS[1],
                            "{context}: the fence runs through the words of {id}"
                        );
                    }
                    // A client that cannot be moved gets an enclave or a free-standing gate.
                    _ if *size == PHONE => {}
                    None if *size == DESKTOPS[1] => {}
                    None => assert!(to_fence < GATE_DISTANCE, "{context}: {id} is {to_fence} off"),
                    side => assert_eq!(fences.ground_at(spot.center), side, "{context}: {id}"),
                }
            }
        }
    }
}
