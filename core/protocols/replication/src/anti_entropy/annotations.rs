//! The subject of a step, the cards of the topology, and the labels of messages.

use super::AntiEntropy;
use super::message::Msg;
use super::properties::store;
use super::state::{Key, Pair};
use playground_engine::id::NodeId;
use playground_engine::protocol::Past;
use playground_engine::value::{Phrase, Say, Value};
use playground_engine::view::{Epoch, Frame, Rank, StepSubject};

/// Returns the two replicas that the current step concerns. During a hash tree comparison, the initiator comes first.
pub(super) fn subject(past: &Past<'_, AntiEntropy>) -> StepSubject {
    let mut pair = [NodeId(0), NodeId(1)];
    for step in past.steps {
        let Some(node) = step.change.as_ref().map(|change| change.node) else { continue };
        let message = step.message.as_ref().map(|(from, _, msg)| (*from, &**msg));
        pair = match (message, step.reasons.iter().find_map(|why| why.value("peer"))) {
            (Some((from, Msg::Ask { .. } | Msg::Give { .. })), _) => [from, node],
            (Some((from, Msg::Write { .. })), _) if pair == [from, node] => pair,
            (Some((peer, _)), _) | (None, Some(Value::Node(peer))) => [node, peer],
            _ if pair.contains(&node) || step.rules.is_empty() => pair,
            _ => [node, pair[0]],
        };
    }
    StepSubject::new("replica", pair[0]).and("peer", pair[1])
}

/// Returns the two replicas that the current step concerns, as recorded in `past.subject`. Defaults to the first two nodes.
pub(super) fn replicas(past: &Past<'_, AntiEntropy>) -> [NodeId; 2] {
    match past.subject.parts() {
        [(_, Value::Node(replica)), (_, Value::Node(peer))] => [*replica, *peer],
        _ => [NodeId(0), NodeId(1)],
    }
}

pub(super) fn annotate(past: &Past<'_, AntiEntropy>, frame: &mut Frame) {
    for (id, _) in past.nodes.iter() {
        let store = store(past.nodes, id);
        let pairs: Vec<_> = Key::ALL.iter().filter_map(|key| Some(Pair(*key, store.get(*key)?))).collect();
        let card = frame.card_mut(id);
        (card.rank, card.value) = (Rank::Plain, past.nodes.say(brief(&pairs)));
        if let [Pair(_, entry)] = pairs[..] {
            card.epoch = Some(Epoch::new(past.nodes.say(("version ", entry.version)), None, false));
        }
    }
}

/// Summarises `pairs` for a label: `key: value` for a single pair, otherwise a count such as `3 keys, 1 deleted`.
fn brief(pairs: &[Pair]) -> Phrase {
    match (pairs, pairs.iter().filter(|pair| pair.1.value.is_none()).count()) {
        ([], _) => "no keys".phrase(),
        ([Pair(key, entry)], 0) => (*key, ": ", entry.value).phrase(),
        ([Pair(key, _)], _) => (*key, ": deleted").phrase(),
        (_, 0) => (pairs.len(), " keys").phrase(),
        (_, deleted) => (pairs.len(), " keys, ", deleted, " deleted").phrase(),
    }
}

pub(super) fn message_label(msg: &Msg) -> Phrase {
    match msg {
        Msg::Ask { place, hash, .. } => {
            (if *place == 1 { "root hash " } else { "hash " }, hash.phrase()).phrase()
        }
        Msg::Same { .. } => "same hash".phrase(),
        Msg::Below { .. } => "hash differs".phrase(),
        Msg::Return { pairs, .. } if pairs.is_empty() => "newer keys: none".phrase(),
        Msg::Give { pairs, .. } | Msg::Return { pairs, .. } => match pairs[..] {
            [Pair(_, entry)] if entry.value.is_some() => (brief(pairs), " v", entry.version).phrase(),
            _ => brief(pairs),
        },
        Msg::Write { key, entry } => {
            (if entry.value.is_some() { "write " } else { "delete " }, key.phrase()).phrase()
        }
    }
}
