//! The guided tour of failure detection, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::time::MS;
use playground_engine::tour::{Tour, TourContext};
use playground_engine::tour_steps;
use playground_engine::view::{NodeFrame, Status};

/// In the tour, one node crashes and another only pauses, and the rest cannot tell the difference.
pub(super) static TOUR: Tour =
    Tour { params: &[("acts-on", 0)], seed: 1, tempo: 50, charts: &["Suspicion"], ..Tour::of(STEPS) };

/// Index of the tour step that crashes a node.
const CRASH: usize = 1;
/// Index of the tour step that pauses a node.
const PAUSE: usize = 3;
/// Index of the tour step that resumes the paused node.
const RESUME: usize = 5;

/// Time for showing heartbeats before the first fault, in microseconds.
const CALM_US: u64 = 150 * MS;

tour_steps! { list STEPS;
    |_| Some(NodeId(0)) =>
        "Failure detection finds out who has crashed. Each node regularly tells the others “I am alive”: a heartbeat.";
    |seen| last_up(seen).filter(|_| seen.frame.now.us() > CALM_US) =>
        "What if one falls silent? Your turn: crash {who}.",
        turn "Crash {who}" then "{who} is silent now. Do the others notice?", |seen| vec![Command::Crash(seen.who(CRASH))];
    |seen| suspect(seen, Status::Crashed) =>
        "{who}’s heartbeats have stopped. After a set time, the timeout, it is suspected of having crashed. That is correct.";
    last_up =>
        "Now try something milder: pause {who}.",
        turn "Pause {who}" then "{who} is paused. Does anyone notice?", |seen| vec![Command::Pause(seen.who(PAUSE))];
    |seen| suspect(seen, Status::Paused) =>
        "{who} is only paused, but it is just as silent, so it is suspected too: a false suspicion.";
    |seen| suspect(seen, Status::Paused) =>
        "{who} is now treated as if it had crashed. Resume {who}.",
        turn "Resume {who}" then "{who} is running again.", |seen| vec![Command::Resume(seen.who(RESUME))];
    |seen| Some(seen.who(RESUME)).filter(|id| is_back(seen, *id)) =>
        "A heartbeat from {who} ends the suspicion. From now on, its timeout is a little longer.";
    |_| Some(NodeId(0)) =>
        "The rule: with unbounded delays, a failure detector cannot tell crashed from slow. It can only suspect, and may be wrong.";
}

/// Returns the node whose suspicions the tour follows: the first running server.
fn watcher<'a>(seen: &'a TourContext<'_>) -> Option<&'a NodeFrame> {
    seen.servers().next()
}

/// Returns the last running server other than the watcher.
fn last_up(seen: &TourContext<'_>) -> Option<NodeId> {
    let watcher = watcher(seen)?.id;
    seen.servers().map(|node| node.id).filter(|id| *id != watcher).last()
}

/// Returns whether `by` suspects `other`.
fn suspects(by: &NodeFrame, other: &NodeFrame) -> bool {
    by.view.headline.as_ref().is_some_and(|fact| fact.value.has(other.id))
}

/// Returns a node that has this status and that the watcher suspects.
fn suspect(seen: &TourContext<'_>, status: Status) -> Option<NodeId> {
    let watcher = watcher(seen)?;
    let mut nodes = seen.frame.nodes.iter().filter(|node| node.status == status);
    nodes.find(|node| suspects(watcher, node)).map(|node| node.id)
}

/// Returns whether a node is running and not suspected.
fn is_back(seen: &TourContext<'_>, id: NodeId) -> bool {
    seen.node(id)
        .is_some_and(|node| node.status == Status::Up && !seen.servers().any(|other| suspects(other, node)))
}
