//! The guided tour of leader election, for beginners.

use super::state::Timer;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::time::MS;
use playground_engine::toolkit::sliders::CLOCK_SPEED;
use playground_engine::tour::{Tour, TourContext, cut_off};
use playground_engine::tour_steps;
use playground_engine::view::Rank;

/// In the tour, a partitioned leader steps down before another is elected. A leader with a slow clock does not.
pub(super) static TOUR: Tour = Tour {
    params: &[("lease-ms", 500)],
    seed: 1,
    tempo: 90,
    charts: &["Who acts as leader"],
    ..Tour::of(STEPS)
};

/// The store that grants the lease.
const STORE: NodeId = NodeId(3);

/// Index of the tour step that shows the partitioned leader.
const CUT_OFF: usize = 3;
/// Index of the tour step that slows the next leader's clock.
const SLOW: usize = 7;

/// Remaining time above which a lease counts as fresh, in microseconds. With a fresh lease a slow clock soon has an effect.
const FRESH_US: u64 = 300 * MS;

tour_steps! { list STEPS;
    |_| Some(NodeId(0)) =>
        "Leader election picks one node for a job, such as sending out bills. With two leaders, everybody would pay twice.";
    |seen| seen.leader() =>
        "s1 makes {who} the leader, but only for a limited time: a lease. {who} must renew it before it expires.";
    |seen| seen.leader() =>
        "What if it cannot renew? Your turn: cut {who} off.",
        turn "Cut {who} off", cut;
    cut_off_leader =>
        "Nobody can tell {who} to stop. Picking another node now would make two leaders, so s1 waits.";
    |seen| Some(seen.who(CUT_OFF)).filter(|id| !leads(seen, *id)) =>
        "{who} checks its own clock and steps down a little early. This margin allows for clocks that drift apart.";
    |seen| seen.leader() =>
        "Only after the lease expires does {who} become leader. There were never two. Now heal the network.",
        turn "Heal the network" then "The partition is healed.", |_| vec![Command::HealAll];
    |seen| Some(seen.who(CUT_OFF)).filter(|id| follows(seen, *id)) =>
        "{who} asks s1, learns that {old} holds the lease, and becomes a follower.";
    fresh_leader =>
        "{who} relies on its own clock. What if that runs slow? Your turn: set it to half speed.",
        turn "Slow {who}’s clock" then "{who}’s clock now runs at half speed, and {who} cannot tell.",
        |seen| vec![Command::ClockSpeed { node: seen.who(SLOW), percent: 50 }], slider CLOCK_SPEED;
    |seen| seen.leader().filter(|id| *id != seen.who(SLOW) && leads(seen, seen.who(SLOW))) =>
        "At s1 the lease has expired, so {who} is leader. But {old} still acts as leader too: a split brain.";
    |_| Some(STORE) =>
        "The rule: a lease guarantees a single leader only as long as clock drift stays within the margin.";
}

fn cut(seen: &TourContext<'_>) -> Vec<Command> {
    seen.leader().map_or(vec![], |leader| cut_off(seen.frame, &[leader]))
}

/// Returns the leader if it cannot reach the store.
fn cut_off_leader(seen: &TourContext<'_>) -> Option<NodeId> {
    seen.leader().filter(|id| !seen.are_joined(*id, STORE))
}

/// Returns the leader if its lease is fresh.
fn fresh_leader(seen: &TourContext<'_>) -> Option<NodeId> {
    let leader = seen.node(seen.leader()?)?;
    let stops = leader.timers.iter().find(|timer| timer.label == Timer::Stop.label())?;
    (stops.due.since(seen.frame.now) > FRESH_US).then_some(leader.id)
}

fn leads(seen: &TourContext<'_>, id: NodeId) -> bool {
    seen.node(id).is_some_and(|node| node.view.rank == Rank::Leads)
}

/// Returns whether the network is healed and the node is a follower.
fn follows(seen: &TourContext<'_>, id: NodeId) -> bool {
    seen.frame.cuts.is_empty() && seen.node(id).is_some_and(|node| node.view.rank == Rank::Plain)
}
