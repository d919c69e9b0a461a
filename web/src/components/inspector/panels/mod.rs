//! One renderer for each kind of panel. A new kind is a change of the boundary, made on purpose: this `match` finds it.
//!
//! Each renderer gets the panel as it was one step before, if there was one, and shows what the step changed on a tint
//! with the old value struck beside it.

mod facts;
mod log;
mod quorum;
mod table;

pub(crate) use log::draw as draw_log;

use crate::inspect::told;
use crate::scene::Scene;
use crate::shelf;
use crate::tag::{Tag, div, tag};
use playground_core::value::Phrase;
use playground_core::view::Panel;
use std::borrow::Cow;
use yew::prelude::*;

/// Draws a panel.
pub fn draw(panel: &Panel, before: Option<&Panel>, scene: &Scene) -> Html {
    match (panel, before) {
        (Panel::Facts { title, facts, .. }, before) => {
            let old = match before {
                Some(Panel::Facts { facts, .. }) => facts.as_slice(),
                _ => &[],
            };
            facts::draw(scene, title, facts, before.is_some().then_some(old))
        }
        // A log knows its node: see `draw_log`.
        (Panel::Log(_), _) => Html::default(),
        (Panel::Quorum(quorum), _) => quorum::draw(quorum, &scene.frame),
        (Panel::Series(_) | Panel::Spans(_) | Panel::Graph(_), _) => shelf::chart(panel),
        (Panel::Table { title, columns, rows, leads, .. }, before) => {
            let old = match before {
                Some(Panel::Table { rows, .. }) => rows.as_slice(),
                _ => &[],
            };
            let own = table::Rows { scene, rows, leads };
            table::draw(title, columns, own, before.map(|_| old))
        }
    }
}

/// The panel of a list that is the same thing as this one: same kind, same heading.
pub fn counterpart<'a>(panel: &Panel, among: &'a [Panel]) -> Option<&'a Panel> {
    among.iter().find(|other| match (panel, other) {
        (Panel::Facts { title: a, .. }, Panel::Facts { title: b, .. })
        | (Panel::Table { title: a, .. }, Panel::Table { title: b, .. }) => a == b,
        (Panel::Log(a), Panel::Log(b)) => a.title == b.title,
        (Panel::Quorum(_), Panel::Quorum(_)) => true,
        (Panel::Series(a), Panel::Series(b)) => a.title == b.title,
        (Panel::Spans(a), Panel::Spans(b)) => a.title == b.title,
        (Panel::Graph(a), Panel::Graph(b)) => a.title == b.title,
        _ => false,
    })
}

/// The value of what was not there yet.
pub static NOTHING: Phrase = Phrase::Text(Cow::Borrowed(""));

/// A value whose nodes are links, and, if it has just changed, the old one struck beside it.
pub fn value(scene: &Scene, new: &Phrase, old: Option<&Phrase>) -> Html {
    let told = |tag: Tag, value: &Phrase| match value.sentence(scene.frame.roster()) {
        empty if empty.plain().is_empty() => tag.text("–"),
        sentence => told(tag, &sentence, &scene.intent),
    };
    match old.filter(|old| *old != new) {
        None => told(div("span", "value"), new).done(),
        Some(old) => {
            let was = div("span", "hidden").text("was ").done();
            // A struck dash would be read as a minus.
            let is_dash = matches!(old, Phrase::Text(text) if text.is_empty() || text == "–");
            let struck = (!is_dash).then(|| told(tag("del").put(was), old));
            div("span", "value changed").put_if(struck).text(" ").put(told(tag("ins"), new)).done()
        }
    }
}

/// A table under its column headings, which scrolls within its box. Of the bits of `numbers` each is a column of numbers.
fn table(
    title: &'static str,
    class: &'static str,
    (columns, numbers): (&[&'static str], u32),
    rows: Vec<Html>,
) -> Tag {
    let head = |(at, column): (usize, &&'static str)| {
        tag("th").set("scope", "col").set_if(numbers >> at & 1 == 1, "class", "number").text(*column).done()
    };
    let heads = columns.iter().enumerate().map(head);
    let head = tag("thead").put(tag("tr").all(heads)).done();
    let table = div("table", class).put(head).put(tag("tbody").all(rows)).done();
    div("div", "scroll").set("tabindex", "0").set("role", "group").set("aria-label", title).put(table)
}
