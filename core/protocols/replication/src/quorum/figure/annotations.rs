//! The cards of the topology, ABD's phases, and the labels of messages.

use super::rounds::{self, PastRound, clients};
use super::values;
use crate::quorum::message::Msg;
use crate::quorum::state::{Client, Held, TOMBSTONE};
use crate::quorum::{Quorum, Versions};
use playground_engine::protocol::{Past, Tone};
use playground_engine::toolkit::registers::Call;
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Counter, Frame, NodeCard, PhaseTrack, StepSubject};

pub(in crate::quorum) fn annotate(quorum: &Quorum, past: &Past<'_, Quorum>, frame: &mut Frame) {
    for (id, _) in past.nodes.iter() {
        let (card, held) = (frame.card_mut(id), quorum.store(past.nodes, id));
        if quorum.client_at(id).is_some() {
            *card = NodeCard::new("client");
            continue;
        }
        card.value = match (quorum.is_home(id), held.0.is_empty()) {
            (true, true) => "no value".into(),
            (true, false) if held.is_deleted() => "x is deleted".into(),
            (true, false) => format!("x = {}", brief(held)),
            (false, true) => "no hint".into(),
            (false, false) => format!("hint: {}", brief(held)),
        };
    }
    for (id, client) in clients(past) {
        frame.card_mut(id).value = activity(client);
    }
    let rounds = rounds::recent(past);
    // A client that has lowered R or W may have enough replies, and still waits for the next one.
    let is_counting = |round: &&PastRound| {
        if round.is_complete {
            round.active == past.step
        } else {
            round.replies.len() < usize::from(round.needed)
        }
    };
    // A round that has just begun replaces the one that its client has just completed.
    for round in rounds.iter().filter(is_counting) {
        let (what, tone) = if round.stores { ("acks", Tone::B) } else { ("replies", Tone::A) };
        let counter =
            Counter::new(what, round.replies.iter().map(|(from, _)| *from).collect(), round.needed.into());
        frame.card_mut(round.client).counters =
            vec![counter.about(StepSubject::new("client", round.client), tone)];
    }
    let focus = rounds::in_focus(past, &rounds).filter(|_| quorum.versions == Versions::Abd);
    frame.annotations.phases = focus.map(|round| phases(quorum, past, round));
}

fn phases(quorum: &Quorum, past: &Past<'_, Quorum>, round: &PastRound) -> PhaseTrack {
    let (operation, phases): (_, &[_]) = match (round.is_of_read, quorum.skips_write_back) {
        (true, true) => ("read", &["query", "returned"]),
        (true, false) => ("read", &["query", "write-back", "returned"]),
        (false, _) => ("write", &["query", "write", "returned"]),
    };
    let current = Some(usize::from(round.stores) + usize::from(round.has_returned));
    PhaseTrack::new(format!("{}’s {operation}", past.name(round.client)), phases, current)
}

/// Returns a client's status text: its pending operation (`writing 7…`), or else its last result (`wrote 7`).
fn activity(client: &Client) -> String {
    let Some(round) = client.round.as_ref().or(client.done.as_ref()) else { return String::new() };
    match (round.wish.1, client.round.is_some()) {
        (Call::Put { value: TOMBSTONE, .. }, true) => "deleting x…".into(),
        (Call::Put { value: TOMBSTONE, .. }, false) => "deleted x".into(),
        (Call::Put { value, .. }, true) => format!("writing {value}…"),
        (Call::Put { value, .. }, false) => format!("wrote {value}"),
        (_, true) if round.stores => "writing back…".into(),
        (_, true) => "reading…".into(),
        (_, false) if round.held.0.is_empty() => "read 0".into(),
        (_, false) => format!("read {}", brief(&round.held)),
    }
}

/// Formats stored values as a short label, such as `7`, `tombstone` or `3 siblings`.
pub(super) fn brief(held: &Held) -> String {
    match held.0.len() {
        _ if held.is_deleted() => "tombstone".into(),
        0..=2 => values(held, ", "),
        count => format!("{count} siblings"),
    }
}

pub(in crate::quorum) fn message_label(msg: &Msg) -> Phrase {
    let (name, held) = match msg {
        Msg::Ask { .. } => return "read?".phrase(),
        Msg::Stored { .. } => return "ack".phrase(),
        Msg::Taken { .. } => return "handoff ack".phrase(),
        Msg::Tell { held, .. } => ("has ", held),
        Msg::Store { held, .. } => ("write ", held),
        Msg::Repair { held } => ("repair ", held),
        Msg::Hand { held } => ("handoff ", held),
    };
    (name, brief(held)).phrase()
}
