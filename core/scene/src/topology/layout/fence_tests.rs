//! Checks over many cuts that shaded areas show only real partitions, that every cut is marked, and that no message passes a cut.

use super::fences::Fences;
use super::geometry::Geometry;
use super::voronoi::{Voronoi, links_within_sides};
use crate::Subject;
use crate::geometry::Point;
use crate::topology::Placement;
use crate::topology::routes::routes;
use playground_core::registry::find;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::{CutLink, Frame, Lens, MemberKind};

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

fn stage(frame: &Frame, placement: Placement, w: f64, h: f64) -> Geometry {
    Geometry::of(frame, frame.annotations.topology_place, placement, w, h)
}

fn distance_to_fence(fences: &Fences, at: Point) -> f64 {
    fences
        .lines
        .iter()
        .flat_map(|fence| &fence.segments)
        .map(|ends| at.distance_to_polyline(ends))
        .fold(f64::INFINITY, f64::min)
}

/// Asserts that a link is drawn as cut if and only if `frame` cuts it. Returns the number of directed links that cross a partition line.
fn check(frame: &Frame, geometry: &Geometry, context: &str) -> usize {
    let fences = Fences::of(frame, geometry);
    let has = |from, to| frame.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
    // A client that reaches several sides is in no side's area.
    let drawn_side =
        |id: NodeId| fences.sides.side(id).and(fences.voronoi.side_at(geometry.spots[id.index()].center));
    let ids = || frame.nodes.iter().map(|node| node.id);
    let mut fenced = 0;
    for (a, b) in ids().flat_map(|a| ids().map(move |b| (a, b))).filter(|(a, b)| geometry.is_linked(*a, *b)) {
        let is_apart = drawn_side(a).zip(drawn_side(b)).is_some_and(|(x, y)| x != y);
        let is_marked = fences
            .cut_marks
            .iter()
            .any(|mark| mark.link == (a, b) || !mark.is_one_way && mark.link == (b, a));
        assert_eq!(is_apart || is_marked, has(a, b), "{context}: {a:?} to {b:?}: {:?}", frame.cuts);
        if is_apart {
            let lane = geometry.lane(a, b);
            let stop = fences.open_fraction(a, b, &lane);
            // A partition line may touch a card.
            assert!(
                stop == 0.0 || fences.voronoi.side_at(lane.at(stop)) == drawn_side(a),
                "{context}: {a:?} to {b:?}"
            );
            assert!(distance_to_fence(&fences, lane.at(stop)) < 60.0, "{context}: {a:?} to {b:?}");
            fenced += 1;
        }
    }
    fenced
}

#[test]
fn exactly_the_cut_links_are_marked_and_their_messages_stop_at_the_fence() {
    let mut rng = Rng(11);
    for (slug, n) in [("raft", 2), ("raft", 3), ("raft", 5), ("raft", 7), ("paxos", 3)] {
        let recipe = Recipe { params: vec![("n".into(), n)], ..Recipe::new(slug) };
        let mut frame = find(slug).unwrap().open(&recipe).unwrap().frame(&Lens::default());
        for (placement, w, h) in [
            (Placement::Ring, 1440.0, 546.0),
            (Placement::Ring, 390.0, 357.0),
            (Placement::Line, 1040.0, 480.0),
            (Placement::Line, 390.0, 480.0),
        ] {
            let mut fenced = 0;
            for round in 0..150 {
                frame.cuts = cuts(&mut rng, &frame).into();
                fenced += check(
                    &frame,
                    &stage(&frame, placement, w, h),
                    &format!("{slug} of {n}, {placement:?} on {w}×{h}, round {round}"),
                );
            }
            assert!(fenced > 80, "{slug} of {n}, {placement:?}: {fenced}");
        }
    }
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
    let fences = |session: &Session| {
        let frame = session.frame(&Lens::default());
        let geometry = stage(&frame, Placement::Ring, 1440.0, 533.0);
        (Fences::of(&frame, &geometry), frame)
    };
    let (three, _) = fences(&session);
    assert_eq!(three.lines.len(), 3, "three sides");
    let between = three
        .lines
        .iter()
        .find(|fence| fence.subject == Subject::Partition(1, 2))
        .expect("a fence between two of them");
    session.command(three.heal(between.subject).unwrap()).unwrap();
    let (two, frame) = fences(&session);
    assert!(two.lines.iter().all(|fence| fence.subject == Subject::Partition(0, 1)));
    assert!(frame.cuts.iter().all(|cut| cut.from == NodeId(0) || cut.to == NodeId(0)), "n1 is still alone");
    session.command(two.heal(two.lines[0].subject).unwrap()).unwrap();
    // Cut one direction of one link.
    let one =
        Command::Cut { from: vec![NodeId(3)], to: vec![NodeId(1)], ways: Ways::Forth, fate: CutFate::Lose };
    session.command(one).unwrap();
    let (one_link, frame) = fences(&session);
    assert_eq!((one_link.lines.len(), one_link.cut_marks.len(), frame.cuts.len()), (0, 1, 1));
    let (from, to) = one_link.cut_marks[0].link;
    session.command(one_link.heal(Subject::CutLink(from, to)).unwrap()).unwrap();
    assert!(session.frame(&Lens::default()).cuts.is_empty());
    assert_eq!(one_link.heal(Subject::Link(from, to)), None, "a link is no fence");
}

#[test]
fn a_message_sent_before_the_cut_also_stops_at_the_fence() {
    let mut session = find("raft").unwrap().scenario("partitioned-leader").unwrap().session;
    session.seek(174);
    let sent = session.frame(&Lens::BARE).flights[0].clone();
    let (from, to) = (0..5).map(NodeId).partition(|id| *id == sent.to);
    session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
    let frame = session.frame(&Lens::BARE);
    for placement in [Placement::Ring, Placement::Line] {
        let geometry = stage(&frame, placement, 1440.0, 546.0);
        let fences = Fences::of(&frame, &geometry);
        let end = routes(&frame, &geometry, &fences, &vec![true; frame.flights.len()]).0[0].at(f64::INFINITY);
        assert_eq!(fences.voronoi.side_at(end), fences.sides.side(sent.from));
        assert!(distance_to_fence(&fences, end) < 40.0);
    }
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
    let left = |id: &NodeId| geometry.spots[id.index()].center.x < geometry.center().x;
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
            let side = |at: Point| fences.voronoi.side_at(at);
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

#[test]
fn a_partition_moves_no_node_and_keeps_the_first_client_beside_the_first_servers() {
    let mut session = find("raft").unwrap().scenario("partitioned-leader").unwrap().session;
    for (w, h) in [(366.0, 330.0), (610.0, 620.0), (860.0, 400.0)] {
        let [(whole, _), (cut, fences)] = [0, 130].map(|step| {
            session.seek(step);
            let frame = session.frame(&Lens::BARE);
            let geometry = stage(&frame, Placement::Ring, w, h);
            (geometry.spots.clone(), Fences::of(&frame, &geometry))
        });
        assert_eq!(whole, cut);
        assert_eq!(fences.lines[0].label, "partition", "each side is in one piece at {w} px");
    }
}

#[test]
fn the_mark_of_a_cut_link_is_on_no_working_link() {
    let mut session = find("quorum").unwrap().scenario("abd").unwrap().session;
    session.seek(33);
    let frame = session.frame(&Lens::BARE);
    let geometry = stage(&frame, Placement::Ring, 480.0, 600.0);
    let fences = Fences::of(&frame, &geometry);
    assert_eq!(fences.cut_marks.len(), 4);
    for mark in &fences.cut_marks {
        for lane in fences.working_lanes(&geometry) {
            assert!(mark.line.at(mark.at).distance_to_polyline(&lane) > 10.0, "{:?}", mark.link);
        }
    }
}

#[test]
fn many_sides_share_one_label() {
    let mut session = find("raft").unwrap().scenario("figure-7").unwrap().session;
    session.seek(346);
    let frame = session.frame(&Lens::BARE);
    let geometry = stage(&frame, Placement::Ring, 610.0, 620.0);
    let fences = Fences::of(&frame, &geometry);
    assert_eq!(fences.lines.iter().filter(|line| line.sign.is_some()).count(), 1);
}

#[test]
fn a_side_in_two_pieces_is_named_by_the_label() {
    let label = |side: [u16; 2]| {
        let mut session = find("raft").unwrap().scenario("first-election").unwrap().session;
        let (from, to) = (0..5).map(NodeId).partition(|id| side.contains(&id.0));
        session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
        let frame = session.frame(&Lens::BARE);
        let lines = Fences::of(&frame, &stage(&frame, Placement::Ring, 610.0, 620.0)).lines;
        lines.into_iter().find(|line| line.sign.is_some()).unwrap().label
    };
    assert_eq!([[0, 1], [0, 2]].map(label), ["partition", "same side: n1, n3"]);
}

#[test]
fn a_side_is_widened_around_a_link_that_would_cross_the_partition_line() {
    let mut session = find("two-phase-commit").unwrap().scenario("one-no").unwrap().session;
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    let geometry = stage(&frame, Placement::Ring, 490.0, 575.0);
    let side = |name: &str| usize::from(["r2", "r3"].contains(&name));
    let nodes =
        Vec::from_iter(geometry.spots.iter().zip(&frame.nodes).map(|(spot, node)| (*spot, side(&node.name))));
    let crossings =
        |voronoi: &Voronoi| links_within_sides(&nodes).iter().filter(|link| voronoi.is_left_by(link)).count();
    let plain = Voronoi::of(&nodes, geometry.w, geometry.h);
    assert_eq!([crossings(&plain), crossings(&plain.clone().with_corridors(&nodes))], [1, 0]);
}
