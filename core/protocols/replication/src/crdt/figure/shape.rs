//! The value and the metadata of each data type, as the figure shows them.

use crate::crdt::Crdt;
use crate::crdt::data::{Data, Kind, Word};
use playground_engine::id::NodeId;
use playground_engine::protocol::Nodes;
use playground_engine::time::Time;
use playground_engine::toolkit::crdt::{LwwRegister, Tag};
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::view::figure::cards::{Item, Look, Row};

/// Maximum number of words shown of a text.
const WORDS_MAX: usize = 8;
/// Maximum number of tags listed for an element.
const TAGS_MAX: usize = 2;

/// Returns the figure's title for a type, and its merge rule.
pub(super) fn title_and_rule(kind: Kind) -> (&'static str, &'static str) {
    match kind {
        Kind::OrSet => (
            "CRDT: observed-remove set (OR-set)",
            "Each add gets a unique tag. A merge drops a tag only if one replica has seen it and removed it.",
        ),
        Kind::GSet => ("CRDT: grow-only set (G-set)", "A merge takes the union of the two sets."),
        Kind::TwoPhaseSet => (
            "CRDT: two-phase set (2P-set)",
            "Value = added − tombstones. A merge takes the union of each, so a removed element never returns.",
        ),
        Kind::GCounter => (
            "CRDT: grow-only counter (G-counter)",
            "Value = the sum of the entries. A merge takes the maximum of each entry.",
        ),
        Kind::PnCounter => (
            "CRDT: positive-negative counter (PN-counter)",
            "Value = sum of P − sum of N. A merge takes the maximum of each entry.",
        ),
        Kind::Lww => {
            ("CRDT: last-writer-wins register", "A merge keeps the write with the higher timestamp.")
        }
        Kind::Mv => (
            "CRDT: multi-value register",
            "A merge drops a value whose version vector is dominated by another, and keeps concurrent ones as siblings.",
        ),
        Kind::LwwMap => {
            ("CRDT: last-writer-wins map", "For each key, a merge keeps the write with the higher timestamp.")
        }
        Kind::Text => (
            "CRDT: replicated text (RGA)",
            "Each word has a unique id and follows the word it was typed after. An erased word stays as a tombstone.",
        ),
    }
}

/// Returns the value that a read of the replica gives.
pub(super) fn value(nodes: &Nodes<Crdt>, data: &Data) -> String {
    let join = |words: Vec<Word>, separator: &str| {
        words.into_iter().map(|word| nodes.say(word)).collect::<Vec<_>>().join(separator)
    };
    match data {
        Data::OrSet(set) => format!("{{{}}}", join(set.elements().into_iter().collect(), ", ")),
        Data::GSet(set) => format!("{{{}}}", join(set.iter().copied().collect(), ", ")),
        Data::TwoPhaseSet(set) => format!("{{{}}}", join(set.iter().copied().collect(), ", ")),
        Data::LwwMap(map) if map.is_empty() => "{}".into(),
        Data::LwwMap(_) => format!("{{{}}}", nodes.say(data.clone())),
        Data::Text(text) => {
            let more = if text.values().count() > WORDS_MAX { " …" } else { "" };
            format!("“{}{more}”", join(text.values().take(WORDS_MAX).collect(), " "))
        }
        Data::GCounter(_) | Data::PnCounter(_) | Data::Lww(_) | Data::Mv(_) => nodes.say(data.clone()),
    }
}

/// Returns the figure rows for a replica's merge metadata. A type always has the same rows.
pub(super) fn rows(nodes: &Nodes<Crdt>, data: &Data) -> Vec<Row> {
    let ids = || (0..nodes.len()).map(NodeId::at);
    let vector = |label: &str, clock: &VectorClock| {
        Row::vector(label, ids().map(|id| Item::new(clock.get(id).to_string(), nodes.say(id))))
    };
    let element = |word: &Word| Item::new(nodes.say(*word), "");
    let tag = |(count, by): Tag| format!("{}:{count}", nodes.say(by));
    match data {
        Data::OrSet(set) => {
            let tagged = set.elements().into_iter().map(|word| {
                let tags = set.tags(word);
                let mut shown: Vec<String> =
                    tags.iter().rev().take(TAGS_MAX).rev().copied().map(tag).collect();
                shown.extend((tags.len() > TAGS_MAX).then(|| format!("+{}", tags.len() - TAGS_MAX)));
                Item::new(nodes.say(word), shown.join(" "))
            });
            vec![Row::new("Elements and their tags", tagged), vector("Highest tag seen", set.seen())]
        }
        Data::GSet(set) => vec![Row::new("Elements", set.iter().map(element))],
        Data::TwoPhaseSet(set) => vec![
            Row::new("Added", set.added.iter().map(element)),
            Row::new("Tombstones", set.removed.iter().map(element)),
        ],
        Data::GCounter(counter) => vec![vector("Increments by replica", counter.counts())],
        Data::PnCounter(counter) => {
            vec![vector("P: increments", counter.up.counts()), vector("N: decrements", counter.down.counts())]
        }
        Data::Lww(own) => vec![Row::new("Value and timestamp", register(nodes, None, own))],
        Data::Mv(own) => {
            let siblings = own.versions().iter().map(|(clock, word)| {
                let entries: Vec<String> = ids().map(|id| clock.get(id).to_string()).collect();
                Item::new(nodes.say(*word), format!("[{}]", entries.join(", ")))
            });
            vec![Row::new("Siblings and their version vectors", siblings)]
        }
        Data::LwwMap(map) => {
            let entries = map.iter().filter_map(|(key, own)| register(nodes, Some(*key), own));
            vec![Row::new("Entries and timestamps", entries)]
        }
        Data::Text(text) => {
            let words = text.pieces().iter().map(|piece| {
                let look = if piece.is_erased() { Look::Removed } else { Look::Plain };
                Item::new(nodes.say(piece.value), tag(piece.id())).marked(look, "")
            });
            vec![Row::new("Words and their ids", words)]
        }
    }
}

/// Returns the item for a last-writer-wins register, if it has been written.
pub(super) fn register(nodes: &Nodes<Crdt>, key: Option<Word>, own: &LwwRegister<Word>) -> Option<Item> {
    let (word, (at_us, by)) = (nodes.say(own.value?), own.at);
    let text = key.map_or_else(|| word.clone(), |key| format!("{}: {word}", nodes.say(key)));
    Some(Item::new(text, format!("{}, {}", Time(at_us), nodes.say(by))))
}
