//! The cards of the topology, and the labels of messages. Replicas have no rounds, so a step has no subject.

use super::Crdt;
use super::message::Msg;
use super::properties::replica;
use playground_engine::protocol::Past;
use playground_engine::value::{Phrase, Say};
use playground_engine::view::Annotations;

/// The most letters of a value. The figure has all of it.
const LETTERS_MAX: usize = 12;

pub(super) fn annotate(past: &Past<'_, Crdt>, annotations: &mut Annotations) {
    for (id, _) in past.nodes.iter() {
        let value = replica(past.nodes, id).data.as_ref().map_or("nothing".phrase(), Say::phrase);
        annotations.card(id).value = past.nodes.say(brief("has ", &value));
    }
}

/// Returns a value after its name, cut short at a space if it is long. Values name no nodes.
fn brief(name: &'static str, value: &Phrase) -> Phrase {
    let mut text = value.say(&[]);
    if let Some((end, _)) = text.char_indices().nth(LETTERS_MAX) {
        text.truncate(text[..end].rfind(' ').unwrap_or(end));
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
        Msg::Confirm { .. } => "ack".phrase(),
    }
}
