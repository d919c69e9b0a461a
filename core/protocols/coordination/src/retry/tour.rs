//! The guided tour of retries, for beginners.

use super::SERVER;
use playground_engine::action::Command;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::time::MS;
use playground_engine::toolkit::load::GOODPUT;
use playground_engine::tour::{Tour, TourContext};
use playground_engine::tour_steps;
use playground_engine::trace::MarkKind;
use playground_engine::value::Phrase;
use playground_engine::view::{NodeFrame, Panel};

/// In the tour, a server is slow for a second, and its clients' retries keep it overloaded.
pub(super) static TOUR: Tour =
    Tour { params: &[("line", 18)], seed: 1, tempo: 200, charts: &["Load"], ..Tour::of(STEPS) };

/// Index of the operation that slows the server down.
const SLOW: u8 = 1;
/// Index of the operation by which the server advises its clients to use a defence.
const ADVISE: u8 = 4;
/// The argument of `ADVISE` that selects a retry budget.
const BUDGET: u64 = 1;

/// Message latency in microseconds, long enough for a message to be visible at the tour's speed.
const LATENCY_US: u32 = 40_000;
/// Time after the server's recovery from which an overload counts as lasting, in microseconds.
const MOMENT_US: u64 = 700 * MS;
/// Maximum queue length at which the tour says that the queue shrinks, in requests.
const SHORTER: i64 = 13;
/// Maximum queue length at which the tour calls the queue nearly empty, in requests.
const SHORT: i64 = 3;

tour_steps! { list STEPS;
    |_| Some(SERVER) =>
        "Retries can turn a hiccup into an outage. Six clients keep ordering tickets from {who}, which answers quickly.", does slow_down_links;
    |seen| seen.frame.nodes.iter().any(has_ticket).then_some(SERVER) =>
        "Your turn: make {who} slow, for one second only.",
        turn "Make {who} slow" then "{who} is slow now, and requests pile up in its queue.", |_| vec![ask(SLOW, 1)];
    |seen| seen.frame.nodes.iter().find(|node| asks_again(node)).map(|node| node.id) =>
        "{who} stops waiting: a timeout. It sends its order again: a retry. Soon the others do the same.";
    |seen| recovered_ago_us(seen).is_some().then_some(SERVER) =>
        "{who} is back to full speed, but its queue is now long.";
    |seen| is_storm(seen).then_some(SERVER) =>
        "Most queued requests have already timed out. {who} works flat out, yet its goodput, the answers given in time, collapses.";
    |_| Some(SERVER) =>
        "This retry storm feeds itself. Your turn: give each client a retry budget, a small allowance of retries.",
        turn "Limit the retries" then "{who} tells its clients to use a retry budget.", |_| vec![ask(ADVISE, BUDGET)];
    |seen| Some(SERVER).filter(|id| seen.node(*id).is_some_and(|node| number(node) <= SHORTER)) =>
        "Now the load falls, and the queue of {who} shrinks.";
    |seen| is_calm(seen).then_some(SERVER) =>
        "The queue is nearly empty, and answers arrive in time again.";
    |_| Some(SERVER) =>
        "Retries can sustain an overload after its cause has gone: a metastable failure. So limit them with a retry budget.";
}

fn ask(operation: u8, arg: u64) -> Command {
    Command::Operate { node: SERVER, operation, args: vec![arg] }
}

fn slow_down_links(_: &TourContext<'_>) -> Vec<Command> {
    let latency = Latency(vec![(1, Shape::Constant { us: LATENCY_US })]);
    vec![Command::Link { from: None, to: None, profile: LinkProfile { latency, ..LinkProfile::default() } }]
}

/// Returns the number in a node's headline.
fn number(node: &NodeFrame) -> i64 {
    node.view.headline.as_ref().and_then(|fact| fact.value.numbers().first().copied()).unwrap_or(0)
}

fn has_ticket(node: &NodeFrame) -> bool {
    node.id != SERVER && number(node) > 0
}

/// Returns whether a client has sent a request more than once.
fn asks_again(node: &NodeFrame) -> bool {
    let is_second = |row: &Vec<Phrase>| row.get(1).is_some_and(|attempt| attempt.numbers()[0] > 1);
    let has_second = |panel: &Panel| matches!(panel, Panel::Table { title, rows, .. } if title == "Pending orders" && rows.iter().any(is_second));
    node.view.panels.iter().any(has_second)
}

/// Returns the time since the server recovered, in microseconds.
fn recovered_ago_us(seen: &TourContext<'_>) -> Option<u64> {
    let recovered = seen.session.marks().iter().rfind(|mark| mark.kind == MarkKind::NewTerm)?;
    Some(seen.frame.now.since(recovered.at))
}

/// Returns whether the server has recovered but most of its queued requests have timed out.
fn is_storm(seen: &TourContext<'_>) -> bool {
    recovered_ago_us(seen).is_some_and(|ago_us| ago_us > MOMENT_US)
        && seen.node(SERVER).is_some_and(|node| node.view.belief.is_some() && number(node) > SHORTER)
}

fn is_calm(seen: &TourContext<'_>) -> bool {
    seen.node(SERVER).is_some_and(|node| node.view.belief.is_none() && number(node) <= SHORT)
        && goodput(seen) > Some(0)
}

/// Returns the latest goodput value plotted in the chart, which lags behind changes in the queue.
fn goodput(seen: &TourContext<'_>) -> Option<i64> {
    let Panel::Series(load) = TOUR.charts_in(seen.frame).next()? else { return None };
    Some(load.curves.iter().find(|curve| curve.label == GOODPUT)?.points.last()?.1)
}
