//! The guided tour of Raft, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::toolkit::registers::value_of;
use playground_engine::tour::{Notation, Tour, TourContext, ask, cut_off};
use playground_engine::tour_steps;
use playground_engine::view::{CellState, LogCell, Panel, Rank, Status};

/// The tour shows an election, a write, a crash, a partition, and the harmless loss of an uncommitted entry.
pub(super) static TOUR: Tour = Tour {
    params: &[("clients", 2)],
    seed: 33,
    tempo: 50,
    recovery_steps: RECOVERY_STEPS,
    notation: NOTATION,
    ..Tour::of(STEPS)
};

/// What the tour hides, and the term that reveals it.
pub(super) const NOTATION: &[(Notation, &str)] = &[
    (Notation::Figures, "log"),
    (Notation::MessageLabels, "no-op"),
    (Notation::MessageLabels, "heartbeat"),
    (Notation::Epochs, "term"),
    (Notation::LogMarks, "commit index"),
];

/// Indices of the tour steps at which the user writes, the leader is crashed, that server restarts, a leader is partitioned, and the
/// majority side writes.
const FIRST_WRITE: usize = 5;
const CRASH: usize = 8;
const RESTART: usize = 11;
const CUT_OFF: usize = 13;
const OTHERS: usize = 16;

tour_steps! { list STEPS;
    |_| Some(NodeId(0)) =>
        "To keep their data the same, five servers elect a leader. Each has a timer of random length: watch the bars race.";
    |seen| seen.servers().find(|node| node.view.rank == Rank::Tries).map(|node| node.id) =>
        "{who} times out first. It becomes a candidate, votes for itself, and asks the others for their votes.";
    |seen| seen.leader() =>
        "{who} has the 3 votes that it needs. More than half of the five is a majority, so {who} leads.";
    |seen| seen.leader().filter(|_| are_all_up_to_date(seen)) =>
        "The leader keeps sending heartbeats. Each one refills a follower’s timer, so nobody starts another election.";
    |seen| seen.leader() =>
        "Each server keeps a list of entries, its log. A new leader begins with an empty entry, a no-op.";
    |seen| seen.leader() =>
        "The servers store one value, x. Your turn: let a client set x to “fox”.",
        turn "Write fox", |seen| write(seen, seen.who(FIRST_WRITE), "fox");
    |seen| seen.leader().filter(|id| log(seen, *id).len() > 1 && !seen.session.operations().is_empty()) =>
        "{who} adds the write to its log (dashed), and sends a copy to each follower.";
    |seen| seen.leader().filter(|_| are_all_answered(seen)) =>
        "A majority has stored the entry, so it is committed (solid). It is final, and {who} answers the client.";
    |seen| seen.leader().filter(|_| are_all_up_to_date(seen)) =>
        "All five servers agree. What if the leader fails? Your turn: crash {who}.",
        turn "Crash {who}", |seen| vec![Command::Crash(seen.who(CRASH))];
    |seen| Some(seen.who(CRASH)).filter(|id| is(seen, *id, Status::Crashed) && seen.frame.flights.iter().all(|flight| flight.from != *id)) =>
        "Nobody hears from {who} any more. Its heartbeats have stopped, so the next timer to run out starts an election.";
    |seen| seen.leader().filter(|id| *id != seen.who(CRASH)) =>
        "{who} wins. Each election starts a new term. A server votes once per term, so a term has at most one leader.";
    |seen| Some(seen.who(CRASH)) =>
        "{who} comes back. It will hear of the new term, and follow.", does |seen| vec![Command::Restart(seen.who(CRASH))];
    |seen| seen.leader().filter(|_| are_all_up_to_date(seen) || cut_off_leader(seen).is_some()) =>
        "Now cut the network in two, a partition: draw a line around {who} and one other server, or press the button.",
        turn "Cut the network", cut;
    cut_off_leader =>
        "A client asks {who} to write cat.", does write_apart;
    |seen| Some(seen.who(CUT_OFF)).filter(|id| has_spread(seen, *id) || seen.leader().is_some_and(|leader| leader != *id)) =>
        "No majority has cat, so the entry stays uncommitted, and the client gets no answer.";
    |seen| seen.leader().filter(|id| *id != seen.who(CUT_OFF)) =>
        "The side with the majority elects {who} in a later term. The old leader does not know, but it can commit nothing.";
    |seen| seen.leader().filter(|id| *id != seen.who(CUT_OFF)) =>
        "The other client asks {who} to write dog.", does |seen| write(seen, seen.who(OTHERS), "dog");
    |seen| seen.client_of(seen.who(OTHERS)).filter(|client| seen.is_answered(*client)).map(|_| seen.who(CUT_OFF)) =>
        "A majority has stored dog, so it is committed, and cat (struck out) has lost. Now let {who} back in.",
        turn "Heal the partition", |_| vec![Command::HealAll];
    |seen| Some(seen.who(CUT_OFF)).filter(|id| has_let_go(seen, *id)) =>
        "{who} follows the new leader, and drops cat. That is safe: cat was never committed, and its client will retry.";
    |seen| seen.leader().filter(|_| are_all_answered(seen) && are_all_up_to_date(seen)) =>
        "The client has retried cat, and all five servers agree again. In Raft, every later leader has every committed entry.";
}

tour_steps! { list RECOVERY_STEPS;
    |seen| missing(seen).next() =>
        "{who} is down too. Raft needs only three servers, but this tour needs {who}.",
        turn "Bring {who} back", bring_back;
    |seen| seen.leader().filter(|_| seen.told.len() == CUT_OFF && !seen.frame.cuts.is_empty() && cut_off_leader(seen).is_none()) =>
        "{who} still reaches a majority, so this partition stops nothing. Leave it with only one other server.",
        turn "Cut the network", cut;
    |seen| Some(seen.who(CUT_OFF)).filter(|id| (CUT_OFF + 1..=OTHERS + 1).contains(&seen.told.len()) && !is_cut_off(seen, *id)) =>
        "{who} reaches a majority again. To see what a longer partition does, cut it off once more.",
        turn "Cut the network", |seen| cut_around(seen, seen.who(CUT_OFF));
}

/// Returns the servers that are not running, except the leader while the tour wants it crashed.
fn missing<'a>(seen: &'a TourContext<'_>) -> impl Iterator<Item = NodeId> + 'a {
    let is_meant = |id| id == seen.who(CRASH) && (CRASH + 1..=RESTART).contains(&seen.told.len());
    (0..5)
        .map(NodeId)
        .filter(move |id| seen.told.len() > CRASH && !is(seen, *id, Status::Up) && !is_meant(*id))
}

fn bring_back(seen: &TourContext<'_>) -> Vec<Command> {
    missing(seen)
        .map(|id| if is(seen, id, Status::Paused) { Command::Resume(id) } else { Command::Restart(id) })
        .collect()
}

fn is(seen: &TourContext<'_>, id: NodeId, status: Status) -> bool {
    seen.node(id).is_some_and(|node| node.status == status)
}

fn cut(seen: &TourContext<'_>) -> Vec<Command> {
    seen.leader().map_or(vec![], |leader| cut_around(seen, leader))
}

/// Partitions a server, its neighbour and one client from the rest.
fn cut_around(seen: &TourContext<'_>, id: NodeId) -> Vec<Command> {
    cut_off(seen.frame, &[id, NodeId((id.0 + 1) % 5), NodeId::at(seen.frame.nodes.len() - 2)])
}

/// Returns the running servers that a leader reaches, including itself, and those that it does not.
fn sides(seen: &TourContext<'_>, leader: NodeId) -> (Vec<NodeId>, Vec<NodeId>) {
    seen.servers().map(|node| node.id).partition(|id| *id == leader || seen.are_joined(*id, leader))
}

/// Returns the leader if it reaches fewer than half of the other servers.
fn cut_off_leader(seen: &TourContext<'_>) -> Option<NodeId> {
    seen.leader().filter(|leader| is_cut_off(seen, *leader))
}

fn is_cut_off(seen: &TourContext<'_>, id: NodeId) -> bool {
    let (near, far) = sides(seen, id);
    near.len() < far.len()
}

/// Makes a client write at the partitioned leader. Afterwards each side has a client, wherever the user put the partition.
fn write_apart(seen: &TourContext<'_>) -> Vec<Command> {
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

/// Makes a client that reaches the server ask it to write x.
fn write(seen: &TourContext<'_>, server: NodeId, value: &str) -> Vec<Command> {
    seen.client_of(server).map(|client| put(client, value, server)).into_iter().collect()
}

/// Returns the command that makes a client write `value` to x through `server`.
fn put(client: NodeId, value: &str, server: NodeId) -> Command {
    ask(client, 0, &[0, value_of(value).unwrap_or(0), u64::from(server.0) + 1])
}

/// Returns whether every server on `leader`'s side of the partition has the entry `cat` in its log, and has acknowledged it.
fn has_spread(seen: &TourContext<'_>, leader: NodeId) -> bool {
    let near = sides(seen, leader).0;
    let quorum = seen.node(leader).and_then(|node| node.view.quorum.as_ref());
    near.iter().all(|id| has(seen, *id, |cell| cell.value() == "cat"))
        && quorum.is_none_or(|quorum| quorum.count() >= near.len())
}

/// Returns the entries of a server's log.
fn log<'a>(seen: &'a TourContext<'_>, id: NodeId) -> &'a [LogCell] {
    let cells = |panel: &'a Panel| if let Panel::Log(log) = panel { Some(&log.cells[..]) } else { None };
    seen.node(id).and_then(|node| node.view.panels.iter().find_map(cells)).unwrap_or_default()
}

/// Returns whether a server's log has an entry that matches `is_such`.
fn has(seen: &TourContext<'_>, id: NodeId, is_such: fn(&LogCell) -> bool) -> bool {
    log(seen, id).iter().any(is_such)
}

/// Returns whether every running server has the leader's whole log, and knows that all of it is committed.
fn are_all_up_to_date(seen: &TourContext<'_>) -> bool {
    let is_final = |cell: &LogCell| cell.state == CellState::Committed;
    let Some(length) = seen.leader().map(|leader| log(seen, leader).len()) else { return false };
    seen.servers().map(|node| log(seen, node.id)).all(|own| own.len() == length && own.iter().all(is_final))
}

/// Returns whether a server is a follower and its log has no entry left that conflicts with the committed log.
fn has_let_go(seen: &TourContext<'_>, id: NodeId) -> bool {
    let follows = seen.node(id).is_some_and(|node| node.view.rank == Rank::Plain);
    seen.frame.cuts.is_empty() && follows && !has(seen, id, |cell| cell.state == CellState::Doomed)
}

fn are_all_answered(seen: &TourContext<'_>) -> bool {
    seen.session.operations().iter().all(|own| own.returned.is_some())
}
