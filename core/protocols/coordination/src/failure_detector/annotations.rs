//! The subject of a step, and what the topology says about the nodes.

use super::FailureDetector;
use super::message::Msg;
use super::state::{Detector, Key, Pair, Word};
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::rule::Weight;
use playground_engine::toolkit::pictures::fitting;
use playground_engine::view::{Frame, StepSubject};

/// Returns the observer and peer if the current step changes whether that peer is suspected.
/// For routine steps, returns the first running node as the observer, so that the figure does not keep switching between nodes.
pub(super) fn subject(past: &Past<'_, FailureDetector>) -> StepSubject {
    let peer =
        past.reason.filter(|why| why.rule.weight != Weight::Background).and_then(|why| why.value("node"));
    if let Some((observer, peer)) = past.actor().zip(peer) {
        return StepSubject::new("observer", observer).and("peer", peer);
    }
    let first = past.statuses.iter().position(|status| *status == Status::Up);
    StepSubject::new("observer", NodeId::at(first.unwrap_or(0)))
}

/// Labels each running node with the peers that its timeout or phi detector suspects or, if there are none, with its stored data.
pub(super) fn annotate(past: &Past<'_, FailureDetector>, frame: &mut Frame) {
    for (id, node) in past.nodes.up() {
        let suspects: Vec<_> =
            node.peers.iter().filter(|peer| peer.suspected != [false; 2]).map(|peer| peer.node).collect();
        let orders: Vec<_> =
            Key::ALL.iter().filter_map(|key| Some(order(*key, node.data.get(*key)?.value))).collect();
        frame.card_mut(id).value = match (suspects.len(), orders.len()) {
            (0, 0) => "suspects nobody".into(),
            (0, count) => fitting(orders.join(", ")).unwrap_or_else(|| format!("stores {count} orders")),
            (count, _) if !node.peers.iter().any(|peer| peer.is_suspected(Detector::Phi)) => {
                fitting(format!("timeout on {}", past.nodes.say(suspects)))
                    .unwrap_or_else(|| format!("timeout on {count} peers"))
            }
            (count, _) => fitting(format!("suspects {}", past.nodes.say(suspects)))
                .unwrap_or_else(|| format!("suspects {count} peers")),
        };
    }
}

/// Formats a stored order with its key: `grace = water`.
fn order(key: Key, value: Word) -> String {
    format!("{} = {}", Key::WORDS[key as usize], Word::WORDS[value as usize])
}

pub(super) fn label(msg: &Msg) -> String {
    let Msg::Data { pairs } = msg else { return "heartbeat".into() };
    match pairs[..] {
        [Pair(key, entry)] => {
            format!("{} for {}", Word::WORDS[entry.value as usize], Key::WORDS[key as usize])
        }
        _ => format!("{} orders", pairs.len()),
    }
}
