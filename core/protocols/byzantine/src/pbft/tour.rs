//! The guided tour of PBFT, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::tour::{Tour, TourContext, ask};
use playground_engine::tour_steps;
use playground_engine::view::{CellState, LogView, MemberKind, NodeFrame, Panel, QuorumView, Rank};

/// In the tour, the primary sends different orders to different replicas, and the correct replicas still agree.
pub(super) static TOUR: Tour = Tour {
    params: &[("clients", 2), ("view-change-timeout-ms", 120)],
    seed: 188,
    tempo: 25,
    // The tour explains only one certificate, and the faulty primary's count proves nothing.
    shows_ring: |node, ring| {
        node.id != FAULTY
            && !ring.purpose.contains(" prepared at ")
            && !ring.purpose.starts_with("view-changes")
    },
    ..Tour::of(STEPS)
};

/// The first primary, which becomes Byzantine.
const FAULTY: NodeId = NodeId(0);
/// Its behaviour, counted from 1: it sends a different order to every second node.
const EQUIVOCATES: u8 = 2;
/// Number of requests, and so of entries in each log.
const REQUESTS: usize = 2;

tour_steps! { list STEPS;
    |_| Some(FAULTY) =>
        "In PBFT, four servers called replicas store the same x. The primary, {who}, puts requests in order.";
    |_| Some(FAULTY) =>
        "A replica that may lie is called Byzantine. Your turn: make {who} lie.",
        turn "Make {who} lie", |_| vec![lie()];
    |seen| seen.node(FAULTY).filter(|node| node.behaviour.is_some()).map(|node| node.id) =>
        "c1 writes x = 3, and c2 writes x = 7. The last write wins, so the order matters.",
        does |seen| [vec![lie()], write(seen)].concat();
    |seen| Some(FAULTY).filter(|_| are_told_two_orders(seen)) =>
        "{who} proposes an order in pre-prepare messages, but it lies: n3 gets one order, n2 and n4 the other.";
    |seen| honest(seen).find(|node| is_short_of_one(node)).map(|node| node.id) =>
        "Replicas vote twice: prepare, then commit. Committing takes a quorum, three matching votes. There are only two.";
    |_| Some(FAULTY) =>
        "Why three? {who} can vote for both orders, a correct replica for only one. So both cannot get three.";
    |seen| honest(seen).find(|node| node.view.rank == Rank::Leads).map(|node| node.id) =>
        "Nothing commits, so the others time out and replace {old}. After this view change, {who} is the primary.";
    |seen| honest(seen).next().filter(|_| honest(seen).all(has_written)).map(|node| node.id) =>
        "n2, n3 and n4 agree. With 3f + 1 replicas and quorums of 2f + 1, PBFT tolerates f Byzantine replicas.";
}

fn lie() -> Command {
    Command::Byzantine { node: FAULTY, behaviour: EQUIVOCATES }
}

/// Each client asks the primary to write x.
fn write(seen: &TourContext<'_>) -> Vec<Command> {
    let clients = seen.frame.nodes.iter().filter(|node| node.kind == MemberKind::Client);
    clients.zip([3, 7]).map(|(node, value)| ask(node.id, 0, &[0, value, 0])).collect()
}

fn honest<'a>(seen: &'a TourContext<'_>) -> impl Iterator<Item = &'a NodeFrame> + use<'a> {
    seen.servers().filter(|node| node.id != FAULTY)
}

fn log(node: &NodeFrame) -> Option<&LogView> {
    node.view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

/// Returns the requests in a node's log in order, or `None` until it has all of them.
fn order(node: &NodeFrame) -> Option<Vec<&str>> {
    let cells = log(node)?.cells.iter().filter(|cell| cell.state != CellState::Gap);
    let order: Vec<&str> = cells.map(|cell| cell.text.as_str()).collect();
    (order.len() >= REQUESTS).then_some(order)
}

fn are_told_two_orders(seen: &TourContext<'_>) -> bool {
    let orders: Option<Vec<_>> = honest(seen).map(order).collect();
    orders.is_some_and(|orders| orders.iter().any(|order| *order != orders[0]))
}

/// Returns whether a node's commit certificate lacks exactly one vote.
fn is_short_of_one(node: &NodeFrame) -> bool {
    let counts = |ring: &QuorumView| ring.purpose.contains(" committed at ") && ring.count() == 2;
    node.view.quorum.as_ref().is_some_and(counts)
}

fn has_written(node: &NodeFrame) -> bool {
    let is_done = |log: &LogView| {
        log.flags.iter().any(|flag| flag.label == "executed" && flag.index >= REQUESTS as u64)
    };
    log(node).is_some_and(is_done)
}
