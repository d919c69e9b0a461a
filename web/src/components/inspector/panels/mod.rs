//! Renders the panels that a protocol describes its state with, one module for each kind.
//!
//! A renderer that is also given the panel of the previous step highlights what has changed.

mod facts;
mod log;
mod quorum;
mod table;

pub(super) use log::LogPanel;

use super::sentence::linked_sentence;
use crate::components::charts::Chart;
use crate::state::Scene;
use playground_engine::value::Phrase;
use playground_engine::view::{LogView, Panel};
use std::borrow::Cow;
use yew::prelude::*;

/// The previous value of something that did not exist at the previous step.
pub(super) static EMPTY: Phrase = Phrase::Text(Cow::Borrowed(""));

/// Renders a panel. A log renders as nothing: it needs its node, so use [`LogPanel`].
pub(super) fn render(scene: &Scene, panel: &Panel, previous: Option<&Panel>) -> Html {
    match panel {
        Panel::Facts { title, facts, .. } => {
            let previous = match previous {
                Some(Panel::Facts { facts, .. }) => Some(facts.as_slice()),
                _ => None,
            };
            facts::render(scene, title, facts, previous)
        }
        Panel::Table { title, columns, rows, leads, .. } => {
            let previous = match previous {
                Some(Panel::Table { rows, .. }) => Some(rows.as_slice()),
                _ => None,
            };
            table::render(scene, &table::Table { title, columns, rows, leads }, previous)
        }
        Panel::Quorum(quorum) => quorum::render(scene, quorum),
        Panel::Series(_) | Panel::Spans(_) | Panel::Graph(_) => html! { <Chart panel={panel.clone()} /> },
        Panel::Log(_) => Html::default(),
    }
}

/// Returns the panel's log; `None` for any other kind of panel.
pub(super) fn as_log(panel: &Panel) -> Option<&LogView> {
    match panel {
        Panel::Log(log) => Some(log),
        _ => None,
    }
}

/// Returns the candidate that has the same kind and title as `panel`; `None` for quorums and charts, which highlight no changes.
pub(super) fn find_counterpart<'a>(panel: &Panel, candidates: &'a [Panel]) -> Option<&'a Panel> {
    candidates.iter().find(|other| match (panel, other) {
        (Panel::Facts { title: a, .. }, Panel::Facts { title: b, .. })
        | (Panel::Table { title: a, .. }, Panel::Table { title: b, .. }) => a == b,
        (Panel::Log(a), Panel::Log(b)) => a.title == b.title,
        _ => false,
    })
}

/// Renders `current`, with node names as links. If `previous` differs, it is shown struck through before the new value.
pub(super) fn value(scene: &Scene, current: &Phrase, previous: Option<&Phrase>) -> Html {
    let content = |phrase: &Phrase| {
        let sentence = phrase.sentence(scene.frame.roster());
        if sentence.plain().is_empty() { "–".into() } else { linked_sentence(&sentence, &scene.dispatcher) }
    };
    let Some(previous) = previous.filter(|previous| *previous != current) else {
        return html! { <span class="value">{ content(current) }</span> };
    };
    // A struck-through dash would look like a minus sign.
    let was_dash = matches!(previous, Phrase::Text(text) if text.is_empty() || text == "–");
    html! {
        <span class="value changed">
            if !was_dash {
                <del><span class="hidden">{ "was " }</span>{ content(previous) }</del>
            }
            { " " }
            <ins>{ content(current) }</ins>
        </span>
    }
}
