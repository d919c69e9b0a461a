//! The guided tour of Paxos, for beginners.

use super::message::Word;
use super::proposer::PROPOSE;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::tour::{Notation, Tour, TourContext, ask};
use playground_engine::tour_steps;
use playground_engine::value::{Phrase, Value};
use playground_engine::view::{Fact, Panel, Status};

/// In the tour, a value is chosen and its proposer crashes. The next proposer discovers the value and must adopt it.
pub(super) static TOUR: Tour = Tour {
    params: &[("proposers", 2), ("learners", 0), ("propose-within-ms", 0)],
    seed: 201,
    tempo: 15,
    notation: NOTATION,
    ..Tour::of(STEPS)
};

/// What the tour hides, and the term that reveals it.
pub(super) const NOTATION: &[(Notation, &str)] = &[
    (Notation::Epochs, "ballot"),
    (Notation::MessageLabels, "prepare"),
    (Notation::Figures, "promises"),
    (Notation::Counters, "promises"),
];

/// The two proposers.
const FIRST: NodeId = NodeId(0);
const SECOND: NodeId = NodeId(1);

/// Indices of the values that they propose.
const APPLE: u64 = 0;
const BANANA: u64 = 1;

tour_steps! { list STEPS;
    |_| Some(FIRST) =>
        "Paxos makes nodes agree on one value. The proposers p1 and p2 suggest values, and three acceptors vote.";
    |_| Some(FIRST) =>
        "{who} wants apple. Your turn: let it propose.",
        turn "Propose apple", |_| vec![ask(FIRST, PROPOSE, &[APPLE])];
    |seen| (!seen.session.operations().is_empty()).then_some(FIRST) =>
        "{who} starts a numbered attempt, called a ballot. Ballot 1.p1 is round 1 of p1.";
    |seen| Some(FIRST).filter(|id| is_heard(seen, *id)) =>
        "Phase 1: {who} asks the acceptors to prepare. An acceptor promises to refuse all lower ballots.";
    |seen| Some(FIRST).filter(|id| fact(seen, *id, "proposes").is_some()) =>
        "Two promises have arrived: a majority of three. Neither reports an accepted value, so {who} may propose its own.";
    |seen| (have_apple(seen).count() > 1).then_some(FIRST) =>
        "Phase 2: {who} asks them to accept apple. A majority has accepted it, so apple is chosen.";
    |_| Some(FIRST) =>
        "Nobody knows that yet. Your turn: crash {who} before it finds out.",
        turn "Crash {who}", |_| vec![Command::Crash(FIRST)];
    |seen| seen.node(FIRST).filter(|node| node.status == Status::Crashed).map(|_| SECOND) =>
        "{old} and its last message are gone. Can another value be chosen now? Let {who} propose banana.", does drop_first_proposers_messages,
        turn "Propose banana" then "{who} starts phase 1 with a higher ballot.",
            |_| vec![ask(SECOND, PROPOSE, &[BANANA])];
    |seen| Some(SECOND).filter(|id| is_heard(seen, *id)) =>
        "{who} also needs promises from a majority. Any two majorities overlap, so one of these acceptors has apple.";
    |seen| have_apple(seen).find(|id| has_promised(seen, *id, SECOND)).filter(|_| has_heard_of_apple(seen)) =>
        "{who} promises, and its promise reports the value that it has accepted: apple.";
    |seen| Some(SECOND).filter(|id| fact(seen, *id, "proposes").is_some()) =>
        "Apple may already be chosen, so {who} must adopt it. It proposes apple instead of banana.";
    |seen| Some(SECOND).filter(|id| seen.is_answered(*id)) =>
        "Apple is chosen again. A proposer always adopts the value of the highest ballot reported to it, so a chosen value never \
         changes.";
}

/// Drops the first proposer's messages in flight, so that their receivers never accept apple.
fn drop_first_proposers_messages(seen: &TourContext<'_>) -> Vec<Command> {
    let flights = seen.frame.flights.iter().filter(|flight| flight.from == FIRST);
    flights.map(|flight| Command::Drop(flight.id)).collect()
}

/// Returns the value that a node shows under a label, if any.
fn fact<'a>(seen: &'a TourContext<'_>, id: NodeId, label: &str) -> Option<&'a Phrase> {
    let facts =
        |panel: &'a Panel| if let Panel::Facts { facts, .. } = panel { facts.as_slice() } else { &[] };
    let mut all = seen.node(id)?.view.panels.iter().flat_map(facts);
    all.find(|fact: &&Fact| fact.label == label).map(|fact| &fact.value)
}

/// Returns whether a node's promised ballot belongs to this proposer.
fn has_promised(seen: &TourContext<'_>, id: NodeId, proposer: NodeId) -> bool {
    matches!(fact(seen, id, "promised"), Some(Phrase::Value(Value::Ballot(_, owner))) if *owner == Some(proposer))
}

/// Returns whether any running node's promised ballot belongs to this proposer.
fn is_heard(seen: &TourContext<'_>, proposer: NodeId) -> bool {
    seen.servers().any(|node| has_promised(seen, node.id, proposer))
}

/// Returns whether a reply has reported apple to the second proposer.
fn has_heard_of_apple(seen: &TourContext<'_>) -> bool {
    let tells = |label| fact(seen, SECOND, label).is_some_and(|value| value.has(Word::Apple));
    tells("promises report") || tells("proposes")
}

/// Returns the acceptors that have accepted apple.
fn have_apple<'a>(seen: &'a TourContext<'_>) -> impl Iterator<Item = NodeId> + use<'a> {
    let has = |id: &NodeId| fact(seen, *id, "accepted").is_some_and(|value| value.has(Word::Apple));
    seen.servers().map(|node| node.id).filter(has)
}
