//! Runs of PBFT that no scenario shows: precisely timed faults, and the frames and measures that result.

use super::frames::{broken, certificates, registers};
use crate::support::{LoopBound, fact, measure_of, open_with, recipe_with};
use all_systems::open;
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::kernel::LinkProfile;
use playground_core::recipe::Recipe;
use playground_core::scenario::Director;
use playground_core::time::{MS, Time};
use playground_core::trace::MarkKind;
use playground_core::view::{FlightFrame, Frame, Kept, Panel};

/// §4.4: a backup's timer waits for one particular request. Executing c2's requests does not reset the timer for c1's request.
#[test]
fn a_primary_that_starves_one_client_and_serves_another_is_deposed() {
    let mut session = open_with("pbft", &[("clients", 2)]);
    let mut d = Director::new(&mut session);
    let (n1, c1, c2) = (NodeId(0), NodeId(4), NodeId(5));
    d.operate(c1, 0, &[0, 7, 0]);
    let (mut answered_at, mut gaps_us) = (Time(0), vec![]);
    let mut bound = LoopBound::default();
    while fact(&d.frame(), 1, "view") == "0, active" {
        bound.count();
        d.drop_messages(|flight| flight.to == n1 && flight.summary.starts_with("request 1 from c1"));
        let frame = d.frame();
        if fact(&frame, 5, "outstanding") == "none" {
            gaps_us.push(frame.now.since(answered_at));
            answered_at = frame.now;
            d.operate(c2, 0, &[1, gaps_us.len() as u64, 0]);
        }
        assert!(frame.now < Time(700 * MS), "n1 is still primary");
        d.step();
    }
    // c1 broadcasts its request after 250 ms, and the backups time out 300 ms later. c2 was served throughout.
    assert!(d.frame().now > Time(550 * MS) && gaps_us.len() == 8, "{gaps_us:?}");
    assert!(gaps_us.iter().all(|us| *us < 80 * MS), "{gaps_us:?}");
    d.until("c1's answer", |frame| fact(frame, 4, "last answer") == "x ← 7: ok");
    assert_eq!(fact(&d.frame(), 1, "view"), "1, active");
}

/// Prepared certificates are seen while no view is active, at a replica that is down, and without a pre-prepare.
#[test]
fn certificates_are_shown_when_they_matter() {
    let mut session = open_with("pbft", &[("status-ms", 0)]);
    let mut d = Director::new(&mut session);
    d.command(Command::Manual(true));
    d.operate(NodeId(4), 0, &[0, 5, 0]);
    let to =
        |node: u16, kind: u8| move |flight: &FlightFrame| flight.to == NodeId(node) && flight.kind == kind;
    d.deliver(to(0, 0));
    d.deliver(|flight| flight.kind == 1 && flight.to != NodeId(3));
    assert_eq!(d.deliver(to(2, 2)) + d.deliver(to(1, 2)) + d.deliver(to(3, 2)), 4);
    // n4 has two prepares and no pre-prepare.
    let lines = certificates(&d.frame(), 3);
    assert_eq!(lines, ["no pre-prepare here: 86aa prepared at 1 in view 0 (needs 3): 2", "?"]);
    let whole = "86aa prepared at 1 in view 0 (needs 3, n1’s is the pre-prepare): 3";
    assert_eq!(certificates(&d.frame(), 2)[0], whole);
    // n3 moves to view 1, and then crashes. n3 keeps the certificate of view 0 for its view-change message.
    d.fire(NodeId(2), "view change");
    let was = "86aa was prepared at 1 in view 0, kept for view changes: 3";
    assert_eq!(certificates(&d.frame(), 2), ["view-changes to view 1: 1", was, "?"]);
    // Prepared certificates are on disk and survive a crash; the view-changes of others do not.
    let kept = |frame: &Frame| -> Vec<Kept> {
        let panels = frame.nodes[2].view.panels.iter();
        panels
            .filter_map(|panel| if let Panel::Quorum(ring) = panel { Some(ring.kept) } else { None })
            .collect()
    };
    assert_eq!(kept(&d.frame()), [Kept::Volatile, Kept::Durable]);
    d.command(Command::Crash(NodeId(2)));
    assert_eq!(kept(&d.frame()), [Kept::Durable]);
    assert_eq!(certificates(&d.frame(), 2), [was, "?"]);
    d.command(Command::Crash(NodeId(1)));
    assert_eq!(certificates(&d.frame(), 1)[0], whole);
}

/// The phase displayed for a request counts only correct replicas, and only their progress in the latest view that has begun.
#[test]
fn a_request_prepared_in_a_view_that_is_over_is_to_be_prepared_again() {
    let mut session = open_with("pbft", &[("status-ms", 0)]);
    let mut d = Director::new(&mut session);
    d.command(Command::Manual(true));
    d.operate(NodeId(4), 0, &[0, 5, 0]);
    let phase =
        |d: &Director<'_>| d.frame().phases.iter().map(|track| track.current.unwrap()).collect::<Vec<_>>();
    let kind = |kind: u8| move |flight: &FlightFrame| flight.kind == kind;
    assert_eq!(phase(&d), [0]);
    d.deliver(kind(0));
    assert_eq!(phase(&d), [1]);
    d.deliver(kind(1));
    assert_eq!(phase(&d), [2]);
    d.deliver(|flight| flight.kind == 2 && flight.to == NodeId(3));
    assert_eq!(phase(&d), [3]);
    // Only n4 has prepared the request, and a Byzantine replica's progress does not count.
    d.command(Command::Byzantine { node: NodeId(3), behaviour: 1 });
    assert_eq!(phase(&d), [2]);
    d.deliver(|flight| flight.kind == 2 && flight.to == NodeId(2));
    assert_eq!(phase(&d), [3]);
    d.drop_messages(kind(3));
    for node in [1, 2] {
        d.fire(NodeId(node), "view change");
    }
    d.deliver(kind(6));
    d.deliver(kind(6));
    // View 1 has begun at its primary, which proposes the request again.
    assert_eq!(phase(&d), [1, 1]);
}

/// Lost checkpoint messages must be retransmitted, or the watermarks never advance and the primary runs out of sequence numbers.
#[test]
fn a_full_window_empties_once_checkpoints_come_again() {
    const CHECKPOINT: u8 = 5;
    let small = [("checkpoint-interval", 2), ("window", 2)];
    let mut session = open_with("pbft", &small);
    let mut d = Director::new(&mut session);
    (1..=3).for_each(|value| d.operate(NodeId(4), 0, &[0, value, 0]));
    // The client sends its third request after the second answer, when n1's window has no sequence number left.
    let mut bound = LoopBound::default();
    while d.frame().now < Time(700 * MS) {
        bound.count();
        d.drop_messages(|flight| flight.kind == CHECKPOINT);
        d.step();
    }
    let (executed, low) = ("last executed", "watermarks");
    assert!((0..4).all(|replica| fact(&d.frame(), replica, executed) == "2"));
    assert!((0..4).all(|replica| fact(&d.frame(), replica, low) == "h = 0, H = 2"));
    d.until("the third answer", |frame| fact(frame, 4, "last answer") == "x ← 3: ok");
    d.run_for(2_000 * MS);
    assert!((0..4).all(|replica| fact(&d.frame(), replica, executed) == "3"));
    assert!((0..4).all(|replica| fact(&d.frame(), replica, low) == "h = 2, H = 4"));
}

/// n1 is the primary from the start, so its crash begins an outage. n2, the primary of view 1, is Byzantine and silent, so view 1 does
/// not end the outage.
#[test]
fn recovery_is_from_the_crash_of_the_first_primary_to_the_first_view_of_an_honest_one() {
    let mut session = open_with("pbft", &[("n", 7)]);
    let mut d = Director::new(&mut session);
    d.command(Command::Byzantine { node: NodeId(1), behaviour: 1 });
    d.command(Command::Crash(NodeId(0)));
    d.operate(NodeId(7), 0, &[0, 5, 0]);
    d.until("the answer", |frame| fact(frame, 7, "last answer") == "x ← 5: ok");
    let marks = |kind: MarkKind| session.marks().iter().filter(move |mark| mark.kind == kind);
    let begun: Vec<_> = marks(MarkKind::Elected).map(|mark| (mark.node.unwrap(), mark.number)).collect();
    assert_eq!(begun, [(NodeId(2), 2)]);
    let at = marks(MarkKind::Elected).next_back().unwrap().at;
    let moved = marks(MarkKind::NewTerm).find(|mark| mark.number == 2).unwrap().at;
    assert_eq!(measure_of(&session, "recovery").value, Some(at.us() as f64));
    assert_eq!(measure_of(&session, "view-change-time").value, Some(at.since(moved) as f64));
    assert!(marks(MarkKind::NewTerm).any(|mark| mark.number == 1 && mark.at < moved));
}

#[test]
fn a_request_takes_five_message_delays() {
    let mut session = open(&Recipe::new("pbft")).unwrap();
    let mut d = Director::new(&mut session);
    d.command(Command::Link { from: None, to: None, profile: LinkProfile::constant(10_000) });
    d.operate(NodeId(4), 0, &[0, 5, 0]);
    d.run_for(200 * MS);
    let five = Some(50_000.0);
    let time = measure_of(&session, "answer-time");
    assert_eq!((time.value, time.theory), (five, five));
}

/// n4 executes the agreed requests in another order, so its state differs at the checkpoint.
#[test]
fn a_state_reached_out_of_order_differs_at_the_checkpoint() {
    let params = [("clients", 2), ("twin-out-of-order", 1), ("checkpoint-interval", 2), ("status-ms", 0)];
    let mut session = open_with("pbft", &params);
    let mut d = Director::new(&mut session);
    d.operate(NodeId(4), 2, &[0, 1, 0]);
    d.until("the pre-prepares", |frame| frame.flights.iter().any(|flight| flight.kind == 1));
    for message in d.flights(|flight| flight.kind == 1 && flight.to == NodeId(3)) {
        d.command(Command::Delay { message, by_us: 150 * MS });
    }
    d.operate(NodeId(5), 0, &[0, 10, 0]);
    let mut bound = LoopBound::default();
    while d.frame().now < Time(400 * MS) && d.session().step() {
        bound.count();
    }
    assert_eq!([0, 3].map(|replica| registers(&d.frame(), replica)[0].clone()), ["10", "11"]);
    assert_eq!(broken(&d.frame()), ["in-order", "same-state"]);
}

/// A client sends a request to one backup and crashes. The backup's first relay to the primary is lost.
#[test]
fn a_request_whose_relay_is_lost_is_relayed_again() {
    for (status_ms, views) in
        [(200, ["0, active"; 4]), (800, ["0, active", "0, active", "1, waits for its new-view", "0, active"])]
    {
        let mut session = open_with("pbft", &[("status-ms", status_ms)]);
        let mut d = Director::new(&mut session);
        let (n1, n3, c1) = (NodeId(0), NodeId(2), NodeId(4));
        d.operate(c1, 0, &[0, 7, 3]);
        d.until("the request at n3", |frame| fact(frame, 2, "requests waiting") == "c1’s x ← 7");
        d.command(Command::Crash(c1));
        d.drop_messages(|flight| (flight.from, flight.to, flight.kind) == (n3, n1, 0));
        assert!(d.frame().flights.is_empty());
        d.run_for(5_000 * MS);
        assert!((0..4).all(|replica| registers(&d.frame(), replica) == ["7", "0", "0"]));
        assert_eq!([0, 1, 2, 3].map(|replica| fact(&d.frame(), replica, "view")), views);
        assert!(session.goals().iter().all(|goal| goal.reached), "{:?}", session.goals());
    }
}

/// In a partition, n1 to n3 execute one request and n4 another. The agreement check must ignore those that have since become Byzantine.
#[test]
fn nobody_is_compared_with_a_replica_that_is_no_longer_correct() {
    let disagreement = |liars: u16| {
        let params = [("n", 6), ("clients", 2), ("twin-2f-plus-1", 1), ("status-ms", 0)];
        let mut session = open(&Recipe { seed: 2, ..recipe_with("pbft", &params) }).unwrap();
        let mut d = Director::new(&mut session);
        let side = |nodes: [u16; 4]| nodes.map(NodeId).to_vec();
        let (this, that) = (side([0, 1, 2, 6]), side([3, 4, 5, 7]));
        d.command(Command::Cut { from: this, to: that, ways: Ways::Both, fate: CutFate::Lose });
        d.operate(NodeId(6), 0, &[0, 1, 0]);
        d.run_for(200 * MS);
        assert!((0..3).all(|replica| registers(&d.frame(), replica)[0] == "1"));
        (0..liars).for_each(|node| d.command(Command::Byzantine { node: NodeId(node), behaviour: 1 }));
        d.operate(NodeId(7), 0, &[0, 2, 0]);
        let mut bound = LoopBound::default();
        while registers(&d.frame(), 3)[0] != "2" {
            bound.count();
            d.step();
        }
        d.frame().verdicts.iter().filter(|v| !v.holds).map(|v| v.witness.clone().unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(disagreement(0), ["n4 and n1 executed different requests at sequence number 1"]);
    assert_eq!(disagreement(2), ["n4 and n3 executed different requests at sequence number 1"]);
    assert_eq!(disagreement(3), [""; 0]);
}
