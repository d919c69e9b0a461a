//! The subject of a step, the cards of the topology, and the labels of messages.

use super::Gossip;
use super::message::Msg;
use super::state::{Known, Node, Topic};
use playground_engine::protocol::{Cell, Past, Tone};
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Epoch, Frame, Rank, StepSubject};

/// The `StepSubject` key for the gossip topic that a step concerns.
const TOPIC: &str = "update on";

fn known(cell: &Cell<Node, [Known; 3]>, topic: Topic) -> Known {
    let (Cell::Up(Node { known, .. }) | Cell::Down(known)) = cell;
    known[topic as usize]
}

/// Returns the highest version of `topic` at any node, including versions that a node has since overwritten with an older one.
fn newest(past: &Past<'_, Gossip>, topic: Topic) -> u32 {
    past.nodes.iter().map(|(_, cell)| known(cell, topic).version).fold(past.ghost.newest(topic), u32::max)
}

/// Returns the topic named in the current step's explanation, or else the topic with the highest version.
pub(super) fn subject(past: &Past<'_, Gossip>) -> StepSubject {
    let latest = || Topic::ALL.iter().rev().copied().max_by_key(|topic| newest(past, *topic)).into();
    StepSubject::new(TOPIC, past.reason.and_then(|why| why.value("topic")).unwrap_or_else(latest))
}

/// Labels each node with its version and value of the topic that the current step concerns.
pub(super) fn annotate(past: &Past<'_, Gossip>, frame: &mut Frame) {
    let Some(&topic) = Topic::ALL.iter().find(|topic| past.subject.value(TOPIC) == Some((**topic).into()))
    else {
        return;
    };
    // A small card has no room for the role beside a long value.
    let is_only_topic = Topic::ALL.iter().all(|other| *other == topic || newest(past, *other) == 0);
    let newest = newest(past, topic);
    let holders = Vec::from_iter(
        past.nodes.iter().map(|(_, cell)| known(cell, topic)).filter(|own| own.version == newest),
    );
    if let Some(news) = holders.first().and_then(|own| own.news) {
        let (news, all) = (past.nodes.say(news), past.nodes.iter().count());
        frame.annotations.conclusion =
            format!("The news “{news}” has reached {} of the {all} nodes.", holders.len());
    }
    for (id, cell) in past.nodes.iter() {
        let Known { version, news, is_hot, .. } = known(cell, topic);
        let card = frame.card_mut(id);
        card.rank = Rank::Plain;
        if version < newest && Topic::ALL.iter().any(|topic| known(cell, *topic).version > 0) {
            // The node is infected, but not with the update that the step is about.
            card.role = "out of date".into();
        } else if version > 0 {
            // The node's own role is about its newest update, which may be on another topic.
            card.role = if is_hot { "infected" } else { "lost interest" }.into();
        }
        card.epoch = news.map(|_| Epoch::new(format!("version {version}"), Some(Tone::A), version < newest));
        card.value = match (past.nodes.state(id).map_or(0, |node| node.claims[topic as usize]), news) {
            (claimed, _) if claimed > version => format!("claims version {claimed}"),
            (_, Some(news)) if is_only_topic => past.nodes.say(news),
            (_, Some(news)) => past.nodes.say((topic, ": ", news)),
            (_, None) => String::new(),
        };
    }
}

pub(super) fn message_label(msg: &Msg) -> Phrase {
    let (name, news) = match msg {
        Msg::Know { .. } => return "I know".phrase(),
        Msg::Ask { .. } => return "any news?".phrase(),
        Msg::Tell { news } => ("push ", news),
        Msg::Answer { news } => ("news: ", news),
    };
    match &news[..] {
        [only] => (name, only.news.phrase()).phrase(),
        _ => (name, news.len(), " updates").phrase(),
    }
}
