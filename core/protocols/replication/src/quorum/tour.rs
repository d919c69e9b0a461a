//! The guided tour of quorum storage, for beginners.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::tour::{Notation, Tour, TourContext, ask};
use playground_engine::tour_steps;
use playground_engine::view::{MemberKind, Status};

/// In the tour, one of three replicas misses a write. A read of two replicas still returns it; a read of one may not.
pub(super) static TOUR: Tour = Tour {
    // Read repair is off, so that the stale replica stays stale.
    params: &[("load-ms", 0), ("read-repair", 0)],
    seed: 1,
    tempo: 15,
    notation: NOTATION,
    ..Tour::of(STEPS)
};

/// What the tour hides, and the term that reveals it.
pub(super) const NOTATION: &[(Notation, &str)] = &[
    (Notation::Figures, "write quorum"),
    (Notation::Counters, "write quorum"),
    (Notation::LowerSet, "read quorum"),
    (Notation::Details, "timestamp"),
    (Notation::Formulas, "R + W > N"),
];

/// Index of the tour step that crashes the replica that then misses the write.
const MISSES: usize = 2;
/// Index of the tour step that crashes a replica that has the write.
const KNOWS: usize = 6;

/// Index of the write operation.
const PUT: u8 = 0;
/// Index of the read operation.
const GET: u8 = 1;
/// Index of the operation that changes a client's R and W.
const TURN: u8 = 2;

/// The price after the first write, as displayed.
const OLD: &str = "20";
/// The price after the second write, as displayed.
const NEW: &str = "25";

tour_steps! { list STEPS;
    |_| Some(NodeId(0)) =>
        "Three servers, called replicas, each keep a copy of a ticket price, x. There is no leader.";
    |seen| client(seen, 0) =>
        "A client sends a write to all replicas. Your turn: let {who} write 20.",
        turn "Write 20", |seen| ask_client(seen, 0, PUT, &[0, 20]);
    |seen| with(seen, OLD).last().filter(|_| with(seen, OLD).count() == 3 && is_answered(seen, 0)) =>
        "All three replicas store 20. Your turn: crash {who}, so that it misses the next write.",
        turn "Crash {who}", |seen| vec![Command::Crash(seen.who(MISSES))];
    |seen| crashed(seen).next() =>
        "Now client c1 writes 25. It does not wait for all three replicas, so it can do without {who}.", does |seen| ask_client(seen, 0, PUT, &[0, 25]);
    |seen| crashed(seen).next().filter(|_| with(seen, NEW).count() == 2 && is_answered(seen, 0)) =>
        "Two replicas have acknowledged 25. These W = 2 replicas form a write quorum, so the write is complete.";
    |seen| crashed(seen).next() =>
        "{who} restarts. It has missed the write, and still has 20.",
        does |seen| crashed(seen).map(Command::Restart).collect();
    |seen| with(seen, NEW).next().filter(|_| with(seen, OLD).count() == 1) =>
        "Can a reader be misled? Make it harder: crash {who}, which has the new price.",
        turn "Crash {who}", |seen| vec![Command::Crash(seen.who(KNOWS))];
    |seen| {
        with(seen, NEW).next().filter(|_| with(seen, OLD).count() == 1 && crashed(seen).count() == 1)
    } =>
        "Of the running replicas, only {who} has 25. Client c2 reads, and waits for R = 2 replies: a read quorum.",
        does |seen| ask_client(seen, 1, GET, &[0]);
    |seen| client(seen, 1).filter(|id| seen.shows(*id, NEW)) =>
        "{who} receives 20 and 25. Each value carries a version, here a timestamp, so {who} returns the newer one.";
    |seen| with(seen, NEW).next() =>
        "That was no accident. Two groups of two out of three always overlap, so one reply had the latest write.";
    |seen| with(seen, NEW).next() =>
        "What if c2 uses R = 1, and trusts the first reply? Crash {who}, which has the new price.",
        does |seen| ask_client(seen, 1, TURN, &[1, 2]),
        turn "Crash {who}", |seen| with(seen, NEW).map(Command::Crash).collect();
    |seen| with(seen, OLD).next().filter(|_| with(seen, NEW).next().is_none()) =>
        "Only {who} is still running, and it has the old price. c2 reads again.", does |seen| ask_client(seen, 1, GET, &[0]);
    |seen| client(seen, 1).filter(|id| seen.shows(*id, OLD)) =>
        "{who} returns 20, although the write of 25 is complete. This is a stale read: the two quorums do not overlap.";
    |seen| client(seen, 1) =>
        "With N replicas, the rule is R + W > N. Then every read quorum overlaps every write quorum, so a read sees the latest completed write.";
}

/// Returns the running replicas that show this price.
fn with<'a>(seen: &'a TourContext<'_>, price: &'static str) -> impl Iterator<Item = NodeId> + 'a {
    seen.servers().map(|node| node.id).filter(move |id| seen.shows(*id, price))
}

fn crashed(seen: &TourContext<'_>) -> impl Iterator<Item = NodeId> {
    seen.frame.nodes.iter().filter(|node| node.status == Status::Crashed).map(|node| node.id)
}

/// Returns the client with this index.
fn client(seen: &TourContext<'_>, at: usize) -> Option<NodeId> {
    seen.frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).nth(at).map(|node| node.id)
}

fn ask_client(seen: &TourContext<'_>, at: usize, operation: u8, args: &[u64]) -> Vec<Command> {
    client(seen, at).map(|client| ask(client, operation, args)).into_iter().collect()
}

fn is_answered(seen: &TourContext<'_>, at: usize) -> bool {
    client(seen, at).is_some_and(|client| seen.is_answered(client))
}
