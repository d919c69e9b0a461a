//! The cards of the topology, and the labels of messages.

use super::Crdt;
use super::data::{Data, Kind};
use super::message::Msg;
use super::properties::replica;
use playground_engine::protocol::Past;
use playground_engine::value::{Phrase, Say};
use playground_engine::view::Frame;

/// Maximum number of characters of a value shown in a node or message label; the figure shows the full value.
const LETTERS_MAX: usize = 12;

pub(super) fn annotate(protocol: &Crdt, past: &Past<'_, Crdt>, frame: &mut Frame) {
    let name = match protocol.kind {
        Kind::OrSet | Kind::GSet | Kind::TwoPhaseSet => "set: ",
        Kind::GCounter | Kind::PnCounter => "count: ",
        Kind::Lww | Kind::Mv => "value: ",
        Kind::Text => "text: ",
        // A map needs no prefix, because its keys label its values.
        Kind::LwwMap => "",
    };
    for (id, _) in past.nodes.iter() {
        let (replica, card) = (replica(past.nodes, id), frame.card_mut(id));
        let value = replica.data.as_ref().map_or_else(|| Data::of(protocol.kind).phrase(), Say::phrase);
        card.value = past.nodes.say(brief(name, &value));
        if !replica.bits.early.is_empty() {
            card.role = format!("{} held back", replica.bits.early.len());
        }
    }
}

/// Returns `name` followed by `value`, truncated at a word boundary if long. `value` must not refer to nodes, as no names are looked up.
fn brief(name: &'static str, value: &Phrase) -> Phrase {
    let mut text = value.say(&[]);
    if let Some((end, _)) = text.char_indices().nth(LETTERS_MAX) {
        text.truncate(text.match_indices(' ').map(|(at, _)| at).rfind(|at| *at <= end).unwrap_or(end));
        text.push('…');
    }
    (name, text).phrase()
}

pub(super) fn message_label(msg: &Msg) -> Phrase {
    match msg {
        Msg::State { data, .. } => brief("state: ", &data.phrase()),
        Msg::Delta { delta, .. } => brief("delta: ", &delta.phrase()),
        Msg::Operations { operations, .. } => match &operations[..] {
            [only] => only.phrase(),
            _ => (operations.len(), " operations").phrase(),
        },
        Msg::Confirm { upto: 0 } => "resend all".phrase(),
        Msg::Confirm { .. } => "ack".phrase(),
    }
}
