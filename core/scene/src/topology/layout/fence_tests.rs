//! Checks over many cuts that grounds show only real partitions, that every cut is marked, and that no message passes one.

use super::fences::{Enclave, FenceSegment, Fences};
use super::geometry::{Geometry, Roster};
use crate::Subject;
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use crate::topology::curve::crossing;
use crate::topology::cut_gesture::Stroke;
use crate::topology::endings::EndingTracker;
use crate::topology::routes::{Route, routes};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::find;
use playground_core::session::Session;
use playground_core::view::{CutLink, FlightFate, Frame, Lens, MemberKind};
use std::rc::Rc;

/// A simple seeded random number generator.
struct Rng(u64);

impl Rng {
    fn next_below(&mut self, below: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % below
    }
}

/// Returns a random partition into up to four sides, with or without the clients, with a few single links cut or healed.
fn cuts(rng: &mut Rng, frame: &Frame) -> Vec<CutLink> {
    let sides = 1 + rng.next_below(4);
    let with_clients = rng.next_below(3);
    let mut side = |is_client: bool| {
        let is_out = is_client && (with_clients == 0 || with_clients == 1 && rng.next_below(2) == 0);
        (!is_out).then(|| rng.next_below(sides))
    };
    let of: Vec<Option<u64>> = frame.nodes.iter().map(|node| side(node.kind == MemberKind::Client)).collect();
    let noise = [0, 0, 40, 8, 3][rng.next_below(5) as usize];
    let ids = || frame.nodes.iter().map(|node| node.id);
    let mut cuts = Vec::new();
    for (from, to) in ids().flat_map(|a| ids().map(move |b| (a, b))).filter(|(a, b)| a != b) {
        let parts = matches!((of[from.index()], of[to.index()]), (Some(a), Some(b)) if a != b);
        if parts != (noise > 0 && rng.next_below(noise) == 0) {
            cuts.push(CutLink { from, to, holds: false });
        }
    }
    cuts
}

fn lies_in(area: &Rect, at: Point) -> bool {
    (area.x..area.x + area.w).contains(&at.x) && (area.y..area.y + area.h).contains(&at.y)
}

/// Returns the side whose ground is at a point: `Some(None)` in a gate, and `None` without a partition.
fn ground(fences: &Fences, at: Point) -> Option<Option<usize>> {
    let enclave = fences.enclaves.iter().find(|enclave| lies_in(&enclave.area, at));
    enclave.map(|enclave| enclave.side).or_else(|| fences.ground_at(at).map(Some))
}

fn check(frame: &Frame, geometry: &Geometry, context: &str) -> usize {
    let fences = Fences::of(frame, geometry);
    let has = |from, to| frame.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
    let center = |id: NodeId| geometry.spots[id.index()].center;
    let is_client = |id: NodeId| frame.nodes[id.index()].kind == MemberKind::Client;
    let ids = || frame.nodes.iter().map(|node| node.id);
    let mut apart = 0;
    for (a, b) in ids().flat_map(|a| ids().map(move |b| (a, b))).filter(|(a, b)| a < b) {
        let grounds = [ground(&fences, center(a)), ground(&fences, center(b))];
        let is_apart = matches!(grounds, [Some(Some(x)), Some(Some(y))] if x != y);
        // Clients have no links to each other.
        if is_apart && !(is_client(a) && is_client(b)) {
            apart += 1;
            assert!(has(a, b) && has(b, a), "{context}: {a:?} and {b:?} stand apart: {:?}", frame.cuts);
        }
        if !has(a, b) && !has(b, a) {
            continue;
        }
        let crosses = |segment: &FenceSegment| {
            segment.line.windows(2).any(|piece| crossing(center(a), center(b), piece[0], piece[1]).is_some())
        };
        let walled = |Enclave { side, area, .. }: &Enclave| {
            side.is_some() && lies_in(area, center(a)) != lies_in(area, center(b))
        };
        let is_fenced =
            is_apart && (fences.segments.iter().any(crosses) || fences.enclaves.iter().any(walled));
        let one_way = has(a, b) != has(b, a);
        let at = match (one_way, has(a, b)) {
            (false, _) if geometry.layout == Placement::Line => geometry.link(a.min(b), a.max(b)).at(0.5),
            (false, _) => center(a).lerp(center(b), 0.5),
            (true, true) => geometry.lane(a, b).at(0.5),
            (true, false) => geometry.lane(b, a).at(0.5),
        };
        let is_ticked =
            fences.ticks.iter().any(|tick| tick.one_way == one_way && tick.at.distance(at) < 0.01);
        assert!(
            is_fenced || is_ticked,
            "{context}: the cut of {a:?} and {b:?} has no mark: {:?}",
            frame.cuts
        );
    }
    apart
}

#[test]
fn fences_and_ticks_mark_exactly_the_cut_links() {
    let mut rng = Rng(11);
    for (slug, n) in [("raft", 2), ("raft", 3), ("raft", 5), ("raft", 7), ("multi-paxos", 0)] {
        let params = if n > 0 { vec![("n".into(), n)] } else { Vec::new() };
        let recipe = Recipe { params, ..Recipe::new(slug) };
        let Ok(session) = find(slug).unwrap().open(&recipe) else { continue };
        let mut frame = session.frame(&Lens::default());
        let roster = Roster::of(&frame);
        for (layout, w, h) in [
            (Placement::Ring, 1440.0, 546.0),
            (Placement::Ring, 390.0, 357.0),
            (Placement::Line, 1040.0, 480.0),
            (Placement::Line, 390.0, 480.0),
        ] {
            let plan = Geometry::new(&roster, layout, w, h, super::is_compact(w, h));
            let mut apart = 0;
            for round in 0..150 {
                frame.cuts = cuts(&mut rng, &frame).into();
                let geometry = plan.clone().with_clients_placed(&frame);
                apart +=
                    check(&frame, &geometry, &format!("{slug} of {n}, {layout:?} on {w}×{h}, round {round}"));
            }
            assert!(apart > 40, "{slug} of {n}, {layout:?}: {apart}");
        }
    }
}

/// Returns the distance from a point to the nearest fence, enclave or tick.
fn distance_to_fence(fences: &Fences, at: Point) -> f64 {
    let lines = fences.segments.iter().map(|segment| at.distance_to_polyline(&segment.line));
    let walls = fences.enclaves.iter().map(|Enclave { area, .. }| {
        let (right, low) = (area.x + area.w, area.y + area.h);
        at.distance(Point::new(at.x.clamp(area.x, right), at.y.clamp(area.y, low)))
    });
    let ticks = fences.ticks.iter().map(|tick| tick.at.distance(at));
    lines.chain(walls).chain(ticks).fold(f64::INFINITY, f64::min)
}

fn fences_and_routes(frame: &Frame, geometry: &Geometry) -> (Fences, Vec<Route>) {
    let fences = Fences::of(frame, geometry);
    let all_routes = routes(frame, geometry, &fences, &vec![true; frame.flights.len()]).0;
    (fences, all_routes)
}

fn stage(frame: &Frame, layout: Placement, w: f64, h: f64) -> Rc<Geometry> {
    let plan = Geometry::new(&Roster::of(frame), layout, w, h, super::is_compact(w, h));
    Rc::new(plan.with_clients_placed(frame).with_spread_ends())
}

#[test]
fn a_message_of_a_cut_link_stops_on_its_senders_side_of_the_fence() {
    let mut rng = Rng(5);
    let (mut all, mut exact) = (0, 0);
    for (slug, n) in [("raft", 2), ("raft", 3), ("raft", 5), ("raft", 7), ("multi-paxos", 0)] {
        let params = if n > 0 { vec![("n".into(), n)] } else { Vec::new() };
        let session = find(slug).unwrap().open(&Recipe { params, ..Recipe::new(slug) });
        let mut frame = session.unwrap().frame(&Lens::default());
        for (layout, w, h) in [
            (Placement::Ring, 1440.0, 546.0),
            (Placement::Ring, 390.0, 357.0),
            (Placement::Line, 1040.0, 480.0),
            (Placement::Line, 390.0, 480.0),
        ] {
            let plan = Geometry::new(&Roster::of(&frame), layout, w, h, super::is_compact(w, h));
            for round in 0..100 {
                frame.cuts = cuts(&mut rng, &frame).into();
                let geometry = plan.clone().with_clients_placed(&frame).with_spread_ends();
                let center = |id: NodeId| geometry.spots[id.index()].center;
                let fences = Fences::of(&frame, &geometry);
                for CutLink { from, to, .. } in frame.cuts.iter().copied() {
                    let lane = geometry.lane(from, to);
                    let part = fences.part(from, to, &lane, &geometry);
                    assert_eq!(fences.open_fraction(from, to, &lane, &geometry), part);
                    let at = lane.at(part);
                    let ground = |at: Point| ground(&fences, at).flatten();
                    let mine = ground(center(from));
                    if mine.is_none() || ground(center(to)).is_none_or(|other| Some(other) == mine) {
                        continue;
                    }
                    // A fence may touch the rim of a node.
                    let (is_mine, off) = (ground(at) == mine, distance_to_fence(&fences, at));
                    let context =
                        format!("{slug} of {n}, {layout:?} on {w}×{h}, round {round}: {from:?} to {to:?}");
                    assert!(is_mine && off < 60.0 || off < 24.0, "{context}: {off} off, {is_mine}");
                    all += 1;
                    exact += usize::from(is_mine && off < 32.0);
                }
            }
        }
    }
    assert!(all > 5_000 && exact * 100 > all * 98, "{exact} of {all}");
}

/// Returns the opening scene, partitioned by a line across the stage, and its layout.
fn partitioned_opening(layout: Placement) -> (Box<dyn Session>, Rc<Geometry>) {
    let mut session = find("raft").unwrap().scenario("partitioned-leader").unwrap().session;
    let frame = session.frame(&Lens::default());
    let ring = stage(&frame, Placement::Ring, 1440.0, 546.0);
    let from = Point::new(520.0, 4.0);
    let mut stroke = Stroke::new(from, 1);
    (1..=50).for_each(|part| stroke.draw_to(from.lerp(Point::new(720.0, 504.0), f64::from(part) / 50.0)));
    let commands = stroke.commands(&frame, &ring);
    assert!(!commands.is_empty(), "the line cuts no link");
    commands.into_iter().for_each(|command| session.command(command).unwrap());
    let geometry = stage(&frame, layout, 1440.0, 546.0);
    (session, geometry)
}

#[test]
fn a_fence_heals_what_it_cuts_and_nothing_else() {
    let mut session = find("raft").unwrap().scenario("first-election").unwrap().session;
    let cut = |from: &[u16], to: &[u16]| {
        let [from, to] = [from, to].map(|ids| ids.iter().copied().map(NodeId).collect());
        Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }
    };
    session.command(cut(&[0], &[1, 2, 3, 4])).unwrap();
    session.command(cut(&[1, 2], &[3, 4])).unwrap();
    let fences = |session: &dyn Session| {
        let frame = session.frame(&Lens::default());
        let geometry = stage(&frame, Placement::Ring, 1440.0, 533.0);
        (Fences::of(&frame, &geometry), frame)
    };
    let (three, _) = fences(&*session);
    assert_eq!(three.segments.len(), 3, "three sides");
    let between = three
        .segments
        .iter()
        .find(|segment| segment.subject() == Subject::Partition(1, 2))
        .expect("a fence between two of them");
    session.command(three.heal(between.subject()).unwrap()).unwrap();
    let (two, frame) = fences(&*session);
    assert!(two.segments.iter().all(|segment| segment.subject() == Subject::Partition(0, 1)));
    assert!(frame.cuts.iter().all(|cut| cut.from == NodeId(0) || cut.to == NodeId(0)), "n1 is still alone");
    session.command(two.heal(two.segments[0].subject()).unwrap()).unwrap();
    // Cut one direction of one link.
    let one =
        Command::Cut { from: vec![NodeId(3)], to: vec![NodeId(1)], ways: Ways::Forth, fate: CutFate::Lose };
    session.command(one).unwrap();
    let (tick, frame) = fences(&*session);
    assert_eq!((tick.segments.len(), tick.ticks.len(), frame.cuts.len()), (0, 1, 1));
    let (from, to) = tick.ticks[0].link;
    session.command(tick.heal(Subject::CutLink(from, to)).unwrap()).unwrap();
    assert!(session.frame(&Lens::default()).cuts.is_empty());
    assert_eq!(tick.heal(Subject::Link(from, to)), None, "a link is no fence");
}

#[test]
fn a_message_sent_before_the_cut_also_stops_at_the_fence() {
    for layout in [Placement::Ring, Placement::Line] {
        let (mut session, geometry) = partitioned_opening(layout);
        let (mut ends, mut broken) = (EndingTracker::default(), 0);
        for _ in 0..40 {
            let frame = Rc::new(session.frame(&Lens::default()));
            let (fences, routes) = fences_and_routes(&frame, &geometry);
            let routes = Rc::new(routes);
            let side = |id: NodeId| ground(&fences, geometry.spots[id.index()].center).flatten();
            for (flight, route) in frame.flights.iter().zip(routes.iter()) {
                let is_cut = frame.cuts.iter().any(|cut| (cut.from, cut.to) == (flight.from, flight.to));
                assert_eq!(is_cut, flight.fate != FlightFate::Arrives, "{flight:?}");
                for part in 0..=20 {
                    let (sent, lands) = (flight.sent_at.us() as f64, flight.arrives_at.us() as f64);
                    let at = route.at(sent + (lands - sent) * f64::from(part) / 20.0);
                    assert!(
                        !is_cut || ground(&fences, at).flatten() == side(flight.from),
                        "{flight:?} at {at:?}"
                    );
                }
            }
            ends.update(&frame, false, &geometry, &routes);
            for at in ends.endings.iter().filter_map(|ending| ending.died) {
                assert!(
                    distance_to_fence(&fences, at) < 20.0,
                    "{at:?} is {} off",
                    distance_to_fence(&fences, at)
                );
                broken += 1;
            }
            session.step();
        }
        assert!(broken > 3, "{broken}");
    }
}

#[test]
fn endings_move_with_the_nodes() {
    let (mut session, ring) = partitioned_opening(Placement::Ring);
    let mut ends = EndingTracker::default();
    let mut note = |session: &dyn Session, shown: Option<&Rc<Frame>>, geometry: &Rc<Geometry>| {
        let frame = shown.cloned().unwrap_or_else(|| Rc::new(session.frame(&Lens::default())));
        let routes = Rc::new(fences_and_routes(&frame, geometry).1);
        ends.update(&frame, false, geometry, &routes);
        let died: Vec<Point> = ends.endings.iter().filter_map(|ending| ending.died).collect();
        (frame, died)
    };
    let (frame, died) = loop {
        let (frame, died) = note(&*session, None, &ring);
        if !died.is_empty() {
            break (frame, died);
        }
        assert!(session.present() < 10_000 && session.step(), "no message dies");
    };
    let line = stage(&frame, Placement::Line, 1112.0, 513.0);
    let (_, moved) = note(&*session, Some(&frame), &line);
    let fences = Fences::of(&frame, &line);
    assert_eq!(moved.len(), died.len());
    assert!(moved.iter().all(|at| distance_to_fence(&fences, *at) < 20.0), "{moved:?}");
    assert_ne!(moved, died);
    assert_eq!(note(&*session, Some(&frame), &ring).1, died, "and back");
}

#[test]
fn a_bundle_of_messages_of_cut_links_stops_at_the_fence() {
    let params = vec![("n".into(), 31)];
    let mut session = find("pbft").unwrap().open(&Recipe { params, ..Recipe::new("pbft") }).unwrap();
    let ask = Command::Operate { node: NodeId(31), operation: 0, args: vec![0, 1, 0] };
    session.command(ask).unwrap();
    while session.frame(&Lens::default()).flights.len() < 400 {
        assert!(session.present() < 10_000 && session.step(), "too few messages are sent");
    }
    let frame = session.frame(&Lens::default());
    let geometry = stage(&frame, Placement::Ring, 1440.0, 546.0);
    let left = |id: &NodeId| geometry.spots[id.index()].center.x < geometry.center.x;
    let (from, to) = (0..31).map(NodeId).partition(left);
    session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
    let (mut marks, mut stopped) = (0, 0);
    for _ in 0..20 {
        let frame = session.frame(&Lens::default());
        let fences = Fences::of(&frame, &geometry);
        let (_, bundles) = routes(&frame, &geometry, &fences, &vec![false; frame.flights.len()]);
        for bundle in &bundles {
            let first = &frame.flights[bundle.first];
            let is_cut = frame.cuts.iter().any(|cut| (cut.from, cut.to) == (first.from, first.to));
            let route = bundle.route(first.from, &geometry);
            let end = route.at(f64::INFINITY);
            let side = |at: Point| ground(&fences, at).flatten();
            let is_home = side(end) == side(geometry.spots[first.from.index()].center);
            assert!(
                !is_cut || is_home || distance_to_fence(&fences, end) < 20.0,
                "{bundle:?} ends at {end:?}"
            );
            (marks, stopped) = (marks + 1, stopped + usize::from(is_cut));
        }
        session.step();
    }
    assert!(marks > 200 && stopped > 80 && stopped < marks, "{stopped} of {marks}");
}
