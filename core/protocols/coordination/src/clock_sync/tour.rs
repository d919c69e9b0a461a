//! The guided tour of clock synchronisation, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::time::{MS, S};
use playground_engine::tour::{Tour, TourContext};
use playground_engine::tour_steps;
use playground_engine::view::{Panel, Rank, Tint};

/// In the tour, a clock is set from four servers, and then one of those servers has the wrong time.
pub(super) static TOUR: Tour = Tour {
    params: &[
        ("n", 1),
        ("falsetickers", 0),
        ("wrong-ms", 0),
        ("samples", 1),
        ("every-ms", 200),
        ("correct", 2),
    ],
    seed: 1,
    tempo: 50,
    charts: &["Where the true time should lie"],
    ..Tour::of(STEPS)
};

/// The node that asks for the time.
const ASKER: NodeId = NodeId(0);
/// The server whose clock the tour sets ahead.
const SERVER: NodeId = NodeId(1);

/// The injected clock error, in microseconds.
const MINUTE_US: i64 = 60 * S.cast_signed();
/// The error above which the tour calls a clock wrong, in microseconds.
const WRONG_US: u64 = 50 * MS;
/// The error below which the tour calls a clock right, in microseconds.
const RIGHT_US: u64 = 20 * MS;

tour_steps! { list STEPS;
    |_| Some(ASKER) =>
        "NTP keeps computer clocks in sync. All five are right now. Your turn: set {who}’s clock a minute ahead.",
        turn "Set {who} ahead" then "{who} is a minute ahead now, and does not know it.", |_| set_ahead(ASKER);
    |seen| Some(ASKER).filter(|id| error_us(seen, *id) > WRONG_US && asks(seen)) =>
        "{who} cannot see its own error, called the offset. So it asks four time servers, and notes when it asked: T1.";
    |seen| Some(ASKER).filter(|id| error_us(seen, *id) < RIGHT_US) =>
        "A reply is old when it arrives. {who} allows half the round trip for that, and corrects its clock.";
    |_| Some(SERVER) =>
        "But what if a server is wrong? Set {who}’s clock a minute ahead.",
        turn "Set {who} ahead" then "{who} is a minute ahead now. Will n1 believe it?", |_| set_ahead(SERVER);
    |seen| wrong_server(seen).filter(|_| asks(seen)) =>
        "A server with the wrong time, like {who}, is a falseticker. n1 asks all four again.";
    |seen| wrong_server(seen).filter(|id| !asks(seen) && is_left_out(seen, *id)) =>
        "A majority of the servers agree, and {who} does not. So n1 rejects it, and stays right.";
    |_| Some(ASKER) =>
        "NTP measures each offset to within half the round trip, and follows the majority of its servers.";
}

fn set_ahead(node: NodeId) -> Vec<Command> {
    vec![Command::ClockJump { node, by_us: MINUTE_US }]
}

fn error_us(seen: &TourContext<'_>, id: NodeId) -> u64 {
    seen.node(id).map_or(0, |node| node.clock_error_us.unsigned_abs())
}

/// Returns whether the asking node is waiting for replies.
fn asks(seen: &TourContext<'_>) -> bool {
    seen.node(ASKER).is_some_and(|node| node.view.rank == Rank::Tries)
}

fn wrong_server(seen: &TourContext<'_>) -> Option<NodeId> {
    seen.servers().map(|node| node.id).find(|id| error_us(seen, *id) > WRONG_US)
}

/// Returns whether a server's reply was rejected.
fn is_left_out(seen: &TourContext<'_>, id: NodeId) -> bool {
    let (Some(asker), Some(server)) = (seen.node(ASKER), seen.node(id)) else { return false };
    asker.view.panels.iter().any(|panel| match panel {
        Panel::Spans(spans) => spans
            .rows
            .iter()
            .any(|row| row.label == server.name && row.spans.iter().any(|span| span.tint == Tint::Wrong)),
        _ => false,
    })
}
