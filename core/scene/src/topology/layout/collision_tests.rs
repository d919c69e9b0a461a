//! Checks over the steps of scenarios, at common window sizes, that messages cover no node or label.

use super::collisions::DOT;
use super::fences::Fences;
use super::geometry::{Detail, Geometry, Roster, Spot};
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use crate::topology::symbols::CAPSULE_HALF_HEIGHT;
use crate::topology::{Drawing, unfolded};
use playground_core::recipe::Recipe;
use playground_core::registry::find;
use playground_core::session::Session;
use playground_core::view::{CutLink, Frame, Lens};
use std::rc::Rc;
use std::sync::Arc;

/// Sizes of the stage in windows of 1440×900, alone and beside a panel, 1024×768 likewise, 390×844, and in frames of
/// 800×560, 640×480 and 400×300.
const SIZES: [(f64, f64); 8] = [
    (1440.0, 546.0),
    (1112.0, 513.0),
    (1024.0, 381.0),
    (728.0, 317.0),
    (390.0, 357.0),
    (800.0, 330.0),
    (640.0, 280.0),
    (400.0, 200.0),
];

/// A message's position and half the width of its capsule.
type Placed = (Point, f64);

fn stage(frame: &Frame, (w, h): (f64, f64)) -> Geometry {
    let plan = Geometry::new(&Roster::of(frame), Placement::Ring, w, h, super::is_compact(w, h));
    plan.with_clients_placed(frame).with_spread_ends()
}

/// Returns points on the outline of a capsule.
fn edge((at, half): Placed) -> impl Iterator<Item = Point> {
    (0..24).map(move |point| {
        let (y, x) = f64::sin_cos(std::f64::consts::TAU * f64::from(point) / 24.0);
        let flat = half - CAPSULE_HALF_HEIGHT;
        Point::new(
            at.x + x * (CAPSULE_HALF_HEIGHT - 0.01) + if x < 0.0 { -flat } else { flat },
            at.y + y * (CAPSULE_HALF_HEIGHT - 0.01),
        )
    })
}

fn contains(area: &Rect, at: Point) -> bool {
    (area.x..area.x + area.w).contains(&at.x) && (area.y..area.y + area.h).contains(&at.y)
}

/// Returns whether a capsule overlaps a node's disc or block.
fn overlaps_node(capsule: Placed, spot: &Spot) -> bool {
    edge(capsule).any(|at| at.distance(spot.center) < spot.radius || contains(&spot.block, at))
}

/// Checks every message over some steps of a run, and returns how many were capsules and how many dots.
fn check_run(name: &str, session: &mut dyn Session, steps: u64, size: (f64, f64)) -> (usize, usize) {
    let meta = session.meta();
    let (mut capsules, mut dots) = (0, 0);
    let mut made: Option<(Roster, Arc<[CutLink]>, Rc<Geometry>)> = None;
    session.seek(0);
    for step in 0..steps {
        let frame = session.frame(&Lens::default());
        let roster = Roster::of(&frame);
        if made.as_ref().is_none_or(|(before, cuts, _)| *before != roster || *cuts != frame.cuts) {
            made = Some((roster.clone(), frame.cuts.clone(), Rc::new(stage(&frame, size))));
        }
        let Some((.., geometry)) = &made else { break };
        let fences = Fences::of(&frame, geometry);
        let shown = unfolded(&frame.flights, false, &[]);
        let drawing = Drawing::new(meta, &frame, geometry.clone(), Rc::new(fences), &shown);
        let now = frame.now.us() as f64;
        let next = frame.next_at.map_or(now, |next| next.us() as f64);
        for at in [now, (now + next) / 2.0] {
            let poses = drawing.poses(at, None);
            let placed: Vec<Placed> =
                poses.iter().zip(&drawing.capsules).map(|(pose, capsule)| (pose.at, capsule.half)).collect();
            let is_dot: Vec<bool> = poses.iter().map(|pose| pose.is_folded).collect();
            let drawn: Vec<Placed> =
                placed.iter().zip(&is_dot).filter(|(_, dot)| !**dot).map(|(one, _)| *one).collect();
            for (index, capsule) in drawn.iter().enumerate() {
                let (Point { x, y }, half) = *capsule;
                let is_inside = x >= half
                    && x + half <= geometry.w
                    && y >= CAPSULE_HALF_HEIGHT
                    && y + CAPSULE_HALF_HEIGHT <= geometry.h;
                assert!(is_inside, "{name} on {size:?}, step {step}: {capsule:?} is cut off");
                let node = geometry.spots.iter().position(|spot| overlaps_node(*capsule, spot));
                assert_eq!(node, None, "{name} on {size:?}, step {step}: {capsule:?} lies on a node");
                for other in &drawn[..index] {
                    let (dx, dy) = ((capsule.0.x - other.0.x).abs(), (capsule.0.y - other.0.y).abs());
                    // Compare only the straight parts of the capsules, not their round ends.
                    let is_clear = dy >= CAPSULE_HALF_HEIGHT * 2.0 - 0.01
                        || dx >= capsule.1 + other.1 - CAPSULE_HALF_HEIGHT * 2.0;
                    assert!(is_clear, "{name} on {size:?}, step {step}: {capsule:?} lies on {other:?}");
                }
                for (dot, _) in placed.iter().zip(&is_dot).filter(|(_, is_dot)| **is_dot) {
                    let is_clear = (dot.0.x - capsule.0.x).abs() >= capsule.1 - CAPSULE_HALF_HEIGHT
                        || (dot.0.y - capsule.0.y).abs() >= CAPSULE_HALF_HEIGHT + DOT - 0.01;
                    assert!(is_clear, "{name} on {size:?}, step {step}: {capsule:?} lies on a dot");
                }
            }
            capsules += drawn.len();
            dots += drawing.dots.len() + is_dot.len() - drawn.len();
        }
        if !session.step() {
            break;
        }
    }
    (capsules, dots)
}

#[test]
fn no_capsule_overlaps_a_node_or_another_message() {
    for (slug, id) in [
        ("raft", "partitioned-leader"),
        ("raft", "split-vote"),
        ("raft", "figure-8-twin"),
        ("pbft", "equivocating-primary"),
        ("multi-paxos", "half-finished-slots"),
    ] {
        let mut session = find(slug).unwrap().scenario(id).unwrap().session;
        for size in SIZES {
            let (capsules, _) = check_run(id, &mut *session, 60, size);
            assert!(capsules > 50, "{id} on {size:?}: {capsules}");
        }
    }
    for (slug, n) in [("raft", 3), ("raft", 5), ("raft", 7), ("raft", 15), ("pbft", 40)] {
        let load = (slug == "pbft").then(|| ("client-load-ms".into(), 20));
        let params = [("n".into(), n)].into_iter().chain(load).collect();
        let recipe = Recipe { params, ..Recipe::new(slug) };
        let mut session = find(slug).unwrap().open(&recipe).unwrap();
        for size in SIZES {
            let (capsules, dots) = check_run(slug, &mut *session, 25, size);
            assert!(capsules + dots > 0, "{slug} of {n}");
        }
    }
}

#[test]
fn where_there_is_room_messages_stay_capsules() {
    for (id, size, dots_max) in [
        ("partitioned-leader", SIZES[0], 50),
        ("partitioned-leader", SIZES[1], 70),
        ("split-vote", SIZES[0], 0),
        ("split-vote", SIZES[2], 20),
        ("first-election", SIZES[0], 10),
    ] {
        let mut session = find("raft").unwrap().scenario(id).unwrap().session;
        let (capsules, dots) = check_run(id, &mut *session, 150, size);
        assert!(capsules > 900 && dots <= dots_max, "{id} on {size:?}: {capsules} capsules, {dots} dots");
    }
}

#[test]
fn small_frames_keep_roles_numbers_and_a_short_log() {
    let detail = |slug: &str, id: &str, size| {
        let frame = find(slug).unwrap().scenario(id).unwrap().session.frame(&Lens::default());
        let geometry = stage(&frame, size);
        (geometry.detail, geometry.spots[0].radius)
    };
    for (slug, id) in
        [("raft", "partitioned-leader"), ("pbft", "normal-request"), ("multi-paxos", "normal-case")]
    {
        for size in [(800.0, 330.0), (640.0, 280.0)] {
            let (detail, radius) = detail(slug, id, size);
            assert!(matches!(detail, Detail::Squares(3..)), "{id} on {size:?}: {detail:?} {radius}");
        }
        let (detail, radius) = detail(slug, id, (400.0, 200.0));
        assert!(
            matches!(detail, Detail::Squares(_) | Detail::Label) && radius >= 20.0,
            "{id}: {detail:?} {radius}"
        );
    }
}
