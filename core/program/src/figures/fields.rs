//! A card for each node, with its fields and what the step has changed.

use super::{field, status, text};
use crate::protocol::Interpreted;
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::figure::cards::{Card, Cards, Item, Look, Mood, Row};
use playground_engine::view::figure::{Figure, FigureBody};
use serde_json::Value as Json;

/// An array or object of up to this many characters is drawn as one value.
const SHORT_CHARS_MAX: usize = 16;
/// About how many characters of an array or object are drawn.
const ROW_CHARS_MAX: usize = 70;
/// The room that an item takes besides its text, in characters.
const ITEM_PADDING_CHARS: usize = 4;

pub(super) fn draw(protocol: &Interpreted, past: &Past<'_, Interpreted>, nodes: &[NodeId]) -> Figure {
    let cards = nodes.iter().map(|id| card(protocol, past, *id)).collect();
    Figure::new("The state of each node", FigureBody::Cards(Cards { cards, footnote: String::new() }))
}

/// Returns a card with one row for all short values, and one for each longer array or object.
fn card(protocol: &Interpreted, past: &Past<'_, Interpreted>, id: NodeId) -> Card {
    let (before, after) = (past.states(id)[0].1, past.nodes.cell(id));
    let (mut values, mut rows) = (vec![], vec![]);
    for (name, _) in &protocol.program.definition.state {
        let Some(new) = field(protocol, after, name) else { continue };
        let old = field(protocol, before, name).unwrap_or_else(|| new.clone());
        if (new.is_array() || new.is_object()) && text(&new).chars().count() > SHORT_CHARS_MAX {
            rows.push(row(name, &old, &new));
        } else {
            values.push(item(name, Some(&old), &new));
        }
    }
    rows.splice(0..0, (!values.is_empty()).then(|| Row::vector("fields", values)));
    let mood = match past.nodes.state(id) {
        None => Mood::Limited,
        Some(state) if state.error.is_some() => Mood::Harmful,
        Some(_) => Mood::Neutral,
    };
    let unreachable =
        Vec::from_iter(past.cuts.iter().filter(|cut| cut.from == id).map(|cut| past.name(cut.to)));
    let note = if unreachable.is_empty() {
        String::new()
    } else {
        format!("cannot reach {}", unreachable.join(", "))
    };
    Card { note, title: past.name(id), badge: status(protocol, past, id), mood, rows, ..Card::default() }
}

fn item(key: &str, old: Option<&Json>, new: &Json) -> Item {
    let item = Item::new(text(new), key);
    match old {
        Some(old) if old == new => item,
        Some(old) => item.marked(Look::Changed, format!("was {}", text(old))),
        None => item.marked(Look::Changed, "new"),
    }
}

fn row(name: &str, old: &Json, new: &Json) -> Row {
    let (mut unmatched, mut items) = (entries(old), vec![]);
    for (key, value) in entries(new) {
        let is_same =
            |(old_key, old): &(Option<&str>, &Json)| *old_key == key && (key.is_some() || *old == value);
        let old = unmatched.iter().position(is_same).map(|index| unmatched.remove(index).1);
        items.push(item(&label(key), old, value));
    }
    items.extend(
        unmatched.iter().map(|(key, old)| Item::new(text(old), label(*key)).marked(Look::Removed, "removed")),
    );
    // In an array of the same length, such as a vector clock, a position means more than a value.
    if let Some((old, new)) = old.as_array().zip(new.as_array()).filter(|(old, new)| old.len() == new.len()) {
        items = old.iter().zip(new).map(|(old, new)| item("", Some(old), new)).collect();
    }
    let widest = items.iter().map(|item| item.text.chars().count()).max().unwrap_or(0);
    let kept = items.iter().position(|item| item.look != Look::Plain).unwrap_or(items.len());
    let mut row = if new.is_object() { Row::vector(name, items) } else { Row::new(name, items) };
    row.shorten(ROW_CHARS_MAX / (widest + ITEM_PADDING_CHARS), kept);
    row
}

/// Returns the values of an array, or those of an object with their keys.
fn entries(value: &Json) -> Vec<(Option<&str>, &Json)> {
    let elements = value.as_array().into_iter().flatten().map(|own| (None, own));
    elements
        .chain(value.as_object().into_iter().flatten().map(|(key, own)| (Some(key.as_str()), own)))
        .collect()
}

fn label(key: Option<&str>) -> String {
    key.map(|key| text(&key.into())).unwrap_or_default()
}
