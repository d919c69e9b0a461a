//! The legend under the stage.

use crate::state::{NoticeAction, Scene};
use crate::ui::paint;
use playground_scene::topology::View;
use playground_scene::topology::legend::{Entry, entries, positions};
use web_sys::Element;
use yew::prelude::*;

/// What the legend remembers between steps.
#[derive(Default)]
pub(super) struct Legend {
    /// The system and the width of the last render.
    shown: (&'static str, f64),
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
            <ul class="legend" data-rows={self.rows.max(1).to_string()} aria-label="Legend" {onclick}>
                { for entries.into_iter().map(|entry| html! { <Item {entry} /> }) }
            </ul>
        }
    }

    /// Returns the legend's entries, and updates `self.rows`, the number of rows reserved for them.
    fn entries(&mut self, view: &View<'_>) -> Vec<Entry> {
        let (entries, shown) = (entries(view), (view.meta.slug, view.drawing.geometry.w));
        let rows = positions(&entries, shown.1).last().map_or(0, |(row, _)| row + 1);
        *self = Self { shown, rows: if shown == self.shown { rows.max(self.rows) } else { rows } };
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
