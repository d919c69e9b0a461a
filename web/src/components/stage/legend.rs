//! The legend under the stage. It also lists the message kinds that were recently in flight, so that it does not flicker.

use crate::state::{NoticeAction, Scene};
use crate::ui::paint;
use playground_scene::topology::View;
use playground_scene::topology::legend::{Entry, kind_entry, positions, symbol_entries};
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

/// How many steps a message kind stays in the legend after it was last in flight.
const STEPS_KEPT: u64 = 60;
/// The number of rows that are reserved from the start.
const ROWS_MIN: usize = 2;

/// What the legend remembers between steps.
#[derive(Default)]
pub(super) struct Legend {
    /// The system and the width of the last render.
    shown: (&'static str, f64),
    /// For each recent message kind, the last step at which one was in flight.
    last_seen: BTreeMap<u8, u64>,
    /// The most rows so far. The legend keeps their height, or the nodes would move whenever an entry comes or goes.
    rows: usize,
}

impl Legend {
    /// Draws the legend.
    pub(super) fn draw(&mut self, scene: &Scene, view: Option<&View<'_>>) -> Html {
        let entries = view.map_or(vec![], |view| self.entries(view));
        // A touch screen shows no tooltips, so a click shows the same text as a hint.
        let dispatcher = scene.dispatcher.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let entry = event.target_dyn_into::<Element>().and_then(|target| target.closest("li").ok()?);
            if let Some(tooltip) = entry.and_then(|entry| entry.get_attribute("title")) {
                dispatcher.send(NoticeAction::hint(tooltip));
            }
        });
        html! {
            <ul class="legend" data-rows={self.rows.max(ROWS_MIN).to_string()} aria-label="Legend" {onclick}>
                { for entries.into_iter().map(|entry| html! { <Item {entry} /> }) }
            </ul>
        }
    }

    /// Returns the entries. Message kinds that are no longer in flight are listed only if they need no further row.
    fn entries(&mut self, view: &View<'_>) -> Vec<Entry> {
        let (now, width) = (view.frame.step, view.drawing.geometry.w);
        if self.shown != (view.meta.slug, width) {
            *self = Self { shown: (view.meta.slug, width), last_seen: BTreeMap::new(), rows: ROWS_MIN };
        }
        self.last_seen.retain(|_, step| *step < now && *step + STEPS_KEPT > now);
        self.last_seen.extend(view.frame.flights.iter().map(|flight| (flight.kind, now)));
        let kinds =
            self.last_seen.iter().filter_map(|(kind, step)| Some((kind_entry(view.meta, *kind)?, *step)));
        let (mut entries, mut steps): (Vec<Entry>, Vec<u64>) = kinds.unzip();
        entries.extend(symbol_entries(view));
        let rows = |entries: &[Entry]| positions(entries, width).last().map_or(0, |(row, _)| row + 1);
        while rows(&entries) > self.rows {
            match (0..steps.len()).filter(|index| steps[*index] < now).min_by_key(|index| steps[*index]) {
                Some(oldest) => {
                    entries.remove(oldest);
                    steps.remove(oldest);
                }
                None => self.rows += 1,
            }
        }
        entries
    }
}

#[derive(Properties, PartialEq)]
struct ItemProps {
    entry: Entry,
}

#[component]
fn Item(ItemProps { entry }: &ItemProps) -> Html {
    html! {
        <li title={entry.explanation.map(|explanation| format!("“{}”: {explanation}", entry.label))}>
            if let Some(symbol) = &entry.symbol {
                <span class="legend-mark" aria-hidden="true">{ paint::picture(symbol) }</span>
            }
            { &entry.label }
        </li>
    }
}
