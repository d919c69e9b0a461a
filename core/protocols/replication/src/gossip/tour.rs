//! The guided tour of gossip, for beginners.

use super::state::{News, Topic};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::tour::{Tour, TourContext, ask};
use playground_engine::tour_steps;
use playground_engine::view::{NodeFrame, Rank, Status};

/// In the tour, one node learns a rumour, passes it on, and crashes. The rumour still reaches all others.
pub(super) static TOUR: Tour = Tour {
    params: &[("begin", 0)],
    seed: 6,
    tempo: 60,
    charts: &["Spread of the update"],
    ..Tour::of(STEPS)
};

/// Index of the tour step at which the first node learns the rumour.
const FIRST: usize = 0;
/// Index of the tour step that crashes that node.
const CRASH: usize = 3;

/// Index of the operation that gives a node a rumour.
const HEARS: u8 = 0;

/// Number of infected nodes at which the tour says that the rumour is spreading faster.
const SOME: usize = 4;
/// Number of infected nodes at which the tour says that most nodes are infected.
const MOST: usize = 12;

tour_steps! { list STEPS;
    |_| Some(NodeId(0)) =>
        "Gossip spreads an update to sixteen nodes with nobody in charge. Tell {who} that it is raining.",
        turn "Tell {who}: rain", |seen| vec![tell(seen.who(FIRST))];
    |seen| informed(seen).next().map(|node| node.id) =>
        "{who} has the update: it is infected. In each round, it pushes the update to one random peer.";
    |seen| informed(seen).nth(SOME - 1).map(|node| node.id) =>
        "Nodes without the update are susceptible. Each newly infected node passes it on, so it spreads faster and faster.";
    |seen| Some(seen.who(1)) =>
        "It all began with {who}. What if {who} fails now? Your turn: crash it.",
        turn "Crash {who}", |seen| vec![Command::Crash(seen.who(CRASH))];
    |seen| seen.frame.nodes.iter().find(|node| node.status == Status::Crashed).map(|node| node.id) =>
        "{who} is no longer needed: every other infected node keeps spreading the update.";
    |seen| informed(seen).nth(MOST - 1).map(|node| node.id) =>
        "Most nodes are infected now, so most messages are redundant. The last few nodes take a while.";
    |seen| informed(seen).nth(seen.servers().count().saturating_sub(1)).map(|node| node.id) =>
        "All are infected. A gossip, or epidemic, protocol reaches n nodes in about log n rounds, and tolerates crashes.";
}

fn tell(node: NodeId) -> Command {
    ask(node, HEARS, &[Topic::Weather as u64, News::Rain as u64])
}

/// Returns the running nodes that know the rumour.
fn informed<'a>(seen: &'a TourContext<'_>) -> impl Iterator<Item = &'a NodeFrame> {
    seen.servers().filter(|node| node.view.rank == Rank::Leads)
}
