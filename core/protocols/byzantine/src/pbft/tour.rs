//! The guided tour of PBFT, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::tour::{Notation, Tour, TourContext, ask};
use playground_engine::tour_steps;
use playground_engine::view::{CellState, LogFlag, LogView, NodeFrame, Panel, QuorumView, Rank};

/// The tour follows an honest request through its phases. Then the primary sends different orders to different replicas, and the correct replicas still agree.
pub(super) static TOUR: Tour = Tour {
    params: &[("clients", 2), ("view-change-timeout-ms", 120)],
    seed: 188,
    tempo: 25,
    notation: NOTATION,
    ..Tour::of(STEPS)
};

/// What the tour hides, and the term that reveals it.
pub(super) const NOTATION: &[(Notation, &str)] = &[
    (Notation::Figures, "phases"),
    (Notation::Counters, "matching"),
    (Notation::Details, "digest"),
    (Notation::Epochs, "view change"),
    (Notation::Formulas, "2f + 1"),
    (Notation::LogStrip, "watermark"),
];

/// The first primary, which becomes Byzantine.
const FAULTY: NodeId = NodeId(0);
/// The 1-based index of the Byzantine behaviour that sends a different request order to every second node.
const EQUIVOCATES: u8 = 2;
/// The number of requests before the primary equivocates. It is even, because equivocation swaps an odd sequence number with the next.
const HONEST_REQUESTS: usize = 2;
/// The total number of requests in the tour, which is also the final length of each log.
const REQUESTS: usize = HONEST_REQUESTS + 2;
const CLIENTS: [NodeId; 2] = [NodeId(4), NodeId(5)];

tour_steps! { list STEPS;
    |_| Some(FAULTY) =>
        "In PBFT, four servers called replicas store the same x. The primary, {who}, puts requests in order.";
    |_| Some(CLIENTS[0]) =>
        "First, everyone is honest. Your turn: let the client {who} write x = 5.",
        turn "Write 5", |_| vec![write(CLIENTS[0], 5)];
    |seen| seen.servers().find(|node| order(node, 1).is_some()).map(|node| node.id) =>
        "This request, A, passes through three phases. In the first, pre-prepare, the primary tells all that A is number 1.";
    |seen| honest(seen).find(|node| order(node, 1).is_some()).map(|node| node.id) =>
        "The primary could be lying. So {who} repeats the number to all other replicas, in a prepare.";
    |seen| seen.servers().find(|node| has_quorum(node)).map(|node| node.id) =>
        "{who} has 2 matching prepares. With the primary, three replicas agree: a quorum. So it sends a commit.";
    |seen| seen.servers().find(|node| has_executed(node, 1)).map(|node| node.id) =>
        "{who} has 3 matching commits, so it executes the request and replies.";
    |seen| Some(CLIENTS[0]).filter(|client| has_result(seen, *client)) =>
        "One reply could be a lie. {who} has 2 that match, so it accepts the result.";
    |_| Some(CLIENTS[1]) =>
        "Now {who} reads x. Watch its request pass through the same phases.",
        does |_| vec![ask(CLIENTS[1], 1, &[0, 0])];
    |seen| (has_result(seen, CLIENTS[1]) && all_executed(seen, HONEST_REQUESTS)).then_some(FAULTY) =>
        "A replica that may lie is called Byzantine. Your turn: make {who} lie.",
        turn "Make {who} lie", |_| vec![lie()];
    |seen| seen.node(FAULTY).filter(|node| node.behaviour.is_some()).map(|node| node.id) =>
        "c1 writes x = 3, and c2 writes x = 7. The last write wins, so the order matters.",
        does |_| vec![lie(), write(CLIENTS[0], 3), write(CLIENTS[1], 7)];
    |seen| are_told_two_orders(seen).then_some(FAULTY) =>
        "{who} lies in its pre-prepares: n3 gets one order, n2 and n4 the other.";
    |seen| honest(seen).find(|node| is_short_of_one(node)).map(|node| node.id) =>
        "The votes are split. {who} has only 2 of the 3 matching commits that it needs.";
    |_| Some(FAULTY) =>
        "Why three? {who} can vote for both orders, a correct replica for only one. So both cannot get three.";
    |seen| honest(seen).find(|node| node.view.rank == Rank::Leads).map(|node| node.id) =>
        "Nothing commits, so the others time out and replace {old}. After this view change, {who} is the primary.";
    |seen| honest(seen).next().filter(|_| all_executed(seen, REQUESTS)).map(|node| node.id) =>
        "n2, n3 and n4 have executed both writes in the same order. They agree, despite the lie.";
    |seen| honest(seen).next().map(|node| node.id) =>
        "To tolerate f Byzantine replicas, PBFT needs 3f + 1 replicas and quorums of 2f + 1. Here f is 1.";
}

fn lie() -> Command {
    Command::Byzantine { node: FAULTY, behaviour: EQUIVOCATES }
}

/// Returns the command that makes `client` ask the primary to write `value` to `x`.
fn write(client: NodeId, value: u64) -> Command {
    ask(client, 0, &[0, value, 0])
}

fn honest<'a>(seen: &'a TourContext<'_>) -> impl Iterator<Item = &'a NodeFrame> + use<'a> {
    seen.servers().filter(|node| node.id != FAULTY)
}

fn log(node: &NodeFrame) -> Option<&LogView> {
    node.view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

/// Returns the requests in a node's log in order, or `None` until it has `count` of them.
fn order(node: &NodeFrame, count: usize) -> Option<Vec<&str>> {
    let cells = log(node)?.cells.iter().filter(|cell| cell.state != CellState::Gap);
    let order: Vec<&str> = cells.map(|cell| cell.text.as_str()).collect();
    (order.len() >= count).then_some(order)
}

fn are_told_two_orders(seen: &TourContext<'_>) -> bool {
    let orders: Option<Vec<_>> = honest(seen).map(|node| order(node, REQUESTS)).collect();
    orders.is_some_and(|orders| orders.iter().any(|order| *order != orders[0]))
}

/// Returns whether a node's commit certificate lacks exactly one vote.
fn is_short_of_one(node: &NodeFrame) -> bool {
    let counts = |ring: &QuorumView| ring.purpose.contains(" committed at ") && ring.count() == 2;
    node.view.quorum.as_ref().is_some_and(counts)
}

/// Returns whether the quorum displayed for `node` is reached. A replica first collects prepares; a client collects replies.
fn has_quorum(node: &NodeFrame) -> bool {
    node.view.quorum.as_ref().is_some_and(QuorumView::is_reached)
}

fn has_result(seen: &TourContext<'_>, client: NodeId) -> bool {
    seen.node(client).is_some_and(has_quorum)
}

fn has_executed(node: &NodeFrame, count: usize) -> bool {
    let is_done = |log: &LogView| {
        log.flags.iter().any(|flag| flag.label == LogFlag::EXECUTED && flag.index >= count as u64)
    };
    log(node).is_some_and(is_done)
}

fn all_executed(seen: &TourContext<'_>, count: usize) -> bool {
    honest(seen).all(|node| has_executed(node, count))
}
