//! Raft, told to somebody who has never heard of it.

use crate::action::Command;
use crate::beats;
use crate::id::NodeId;
use crate::tale::{Seen, Tale, ask, cut_off};
use crate::toolkit::registers::value_of;
use crate::view::{CellState, Panel, Rank, Status};

/// The tale: an election, a crash, a cut, and an entry that is lost without harm.
pub(super) static TALE: Tale = Tale {
    params: &[("clients", 2)],
    seed: 19,
    tempo: 50,
    shows_leaders_ring: false,
    ..Tale::of(BEATS)
};

/// The beat at which the leader is to be crashed, the one at which it is cut off, and the one at which the others write.
const CRASH: usize = 3;
const CUT_OFF: usize = 7;
const OTHERS: usize = 9;

beats! { list BEATS;
    |_| Some(NodeId(0)) =>
        "Five computers must keep the same list. Someone has to decide the order.";
    |seen| seen.servers().find(|node| node.view.rank == Rank::Tries).map(|node| node.id) =>
        "{who} lost patience first. It asks the others: may I lead?";
    |seen| seen.leader() =>
        "Three of five said yes. More than half: {who} leads.";
    |seen| seen.leader() =>
        "What if a leader fails? Your turn: crash {who}.",
        turn "Crash {who}", |seen| vec![Command::Crash(seen.who(CRASH))];
    |seen| Some(seen.who(CRASH)).filter(|id| is(seen, *id, Status::Crashed)) =>
        "Nobody hears from {who} any more. Soon somebody else asks.";
    |seen| seen.leader().filter(|id| *id != seen.who(CRASH)) =>
        "{who} leads now. {old} comes back, and follows.", does |seen| vec![Command::Restart(seen.who(CRASH))];
    |seen| seen.leader().filter(|_| seen.servers().count() == seen.frame.nodes.len() - 2) =>
        "Now cut the network: draw a line around {who} and one other, or press the button.",
        turn "Cut {who} off", cut;
    cut_off_leader =>
        "A client asks {who} to write cat.", does write_apart;
    |seen| Some(seen.who(CUT_OFF)).filter(|id| has_cat(seen, *id) || seen.leader().is_some_and(|leader| leader != *id)) =>
        "Too few others can hear of cat, so the client gets no answer.";
    |seen| seen.leader().filter(|id| *id != seen.who(CUT_OFF)) =>
        "The others are more than half. They choose {who}, and write dog.", does |seen| write(seen, seen.who(OTHERS), "dog");
    |seen| seen.client_of(seen.who(OTHERS)).filter(|client| seen.is_answered(*client)) =>
        "Three of five have dog. That is enough: {who} hears that it is done. Now mend the network.",
        turn "Mend the network", |_| vec![Command::HealAll];
    |seen| Some(seen.who(CUT_OFF)).filter(|_| seen.frame.cuts.is_empty()) =>
        "Too few had cat, so {who} must drop it. What must go is red.";
    |seen| Some(seen.who(CUT_OFF)).filter(|id| has_let_go(seen, *id)) =>
        "{who} hears who leads, and drops cat from its list. Nobody was promised it.";
    |seen| seen.leader().filter(|_| are_all_answered(seen)) =>
        "The client that wanted cat asked again, and now more than half have it. So nothing that was promised is ever lost.";
}

fn is(seen: &Seen<'_>, id: NodeId, status: Status) -> bool {
    seen.node(id).is_some_and(|node| node.status == status)
}

/// The leader, one other and a client on one side.
fn cut(seen: &Seen<'_>) -> Vec<Command> {
    let Some(leader) = seen.leader() else { return vec![] };
    let other = seen.servers().map(|node| node.id).find(|id| *id != leader);
    let client = NodeId::at(seen.frame.nodes.len() - 2);
    cut_off(seen.frame, &[Some(leader), other, Some(client)].into_iter().flatten().collect::<Vec<_>>())
}

/// The servers that a leader reaches, itself among them, and the others.
fn sides(seen: &Seen<'_>, leader: NodeId) -> (Vec<NodeId>, Vec<NodeId>) {
    seen.servers().map(|node| node.id).partition(|id| *id == leader || seen.are_joined(*id, leader))
}

/// The leader, if it reaches less than half of the others.
fn cut_off_leader(seen: &Seen<'_>) -> Option<NodeId> {
    let leader = seen.leader()?;
    let (near, far) = sides(seen, leader);
    Some(leader).filter(|_| near.len() < far.len())
}

/// A client asks the leader that is cut off. Wherever the viewer drew the line, each side then has a client of its own.
fn write_apart(seen: &Seen<'_>) -> Vec<Command> {
    let leader = seen.who(CUT_OFF);
    let (mut near, far) = sides(seen, leader);
    let others = far.first().and_then(|id| seen.client_of(*id));
    let own = seen.client_of(leader).filter(|id| Some(*id) != others);
    if own.is_some() && others.is_some() {
        return write(seen, leader, "cat");
    }
    let client = NodeId::at(seen.frame.nodes.len() - 2);
    near.push(client);
    let mut commands = cut_off(seen.frame, &near);
    commands.push(put(client, "cat", leader));
    commands
}

/// A client that reaches a server asks it to write x.
fn write(seen: &Seen<'_>, server: NodeId, value: &str) -> Vec<Command> {
    seen.client_of(server).map(|client| put(client, value, server)).into_iter().collect()
}

/// Puts a value into x, by way of a server.
fn put(client: NodeId, value: &str, server: NodeId) -> Command {
    ask(client, 0, &[0, value_of(value).unwrap_or(0), u64::from(server.0) + 1])
}

/// Whether cat has come into a server's log.
fn has_cat(seen: &Seen<'_>, id: NodeId) -> bool {
    let has = |panel: &Panel| matches!(panel, Panel::Log(log) if log.cells.iter().any(|cell| cell.value() == "cat"));
    seen.node(id).is_some_and(|node| node.view.panels.iter().any(has))
}

/// Whether a server follows, and nothing that will be lost is left in its log.
fn has_let_go(seen: &Seen<'_>, id: NodeId) -> bool {
    let is_lost = |panel: &Panel| matches!(panel, Panel::Log(log) if log.cells.iter().any(|cell| cell.state == CellState::Doomed));
    let lets_go = |panels: &[Panel]| !panels.iter().any(is_lost);
    seen.frame.cuts.is_empty()
        && seen.node(id).is_some_and(|node| node.view.rank == Rank::Plain && lets_go(&node.view.panels))
}

fn are_all_answered(seen: &Seen<'_>) -> bool {
    seen.session.operations().iter().all(|own| own.returned.is_some())
}
