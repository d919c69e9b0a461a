//! A replicated log as a table, one page at a time.

use super::as_log;
use crate::state::Scene;
use crate::ui::{Section, focus};
use playground_engine::id::NodeId;
use playground_engine::view::{CellState, Lens, LogCell, LogView};
use playground_scene::words::counted;
use yew::prelude::*;

/// How many entries a page has.
const PAGE_ENTRIES: u64 = 12;

/// Properties of [`LogPanel`].
#[derive(Properties, PartialEq)]
pub(crate) struct LogPanelProps {
    /// The current scene.
    pub scene: Scene,
    /// The node that has the log.
    pub node: NodeId,
    /// The log's position among the node's logs.
    pub log_index: usize,
    /// The log with its newest entries.
    pub log: LogView,
    /// The log at the previous step.
    pub previous: Option<LogView>,
    /// The index of the first entry to show; `None` for the newest page.
    pub first_entry: Option<u64>,
    /// Called with the new `first_entry` when the user turns the page.
    pub on_page: Callback<Option<u64>>,
}

/// A page of a log, with buttons for the other pages if there are any.
#[component]
pub(crate) fn LogPanel(props: &LogPanelProps) -> Html {
    let log = &props.log;
    let newest_page_start = (log.last_index + 1).saturating_sub(PAGE_ENTRIES).max(1);
    let older_page_start = props.first_entry.filter(|first| *first < newest_page_start);
    let older_page = older_page_start.and_then(|first| load_page(props, first));
    let page = older_page.as_ref().unwrap_or(log);
    let previous = props.previous.as_ref().filter(|_| older_page_start.is_none());
    let first = older_page_start.unwrap_or(newest_page_start);

    let page_button = |label: &'static str, first_entry: Option<u64>| {
        let onclick = props.on_page.reform(move |_| {
            focus::release_after_click();
            first_entry
        });
        html! { <button class="quiet" type="button" {onclick}>{ label }</button> }
    };
    let length = if log.last_index == 0 { "empty".into() } else { counted(log.last_index as usize, "entry") };
    html! {
        <Section title={format!("{} · {length}", log.title)}>
            if !page.cells.is_empty() {
                { entry_table(page, previous) }
            }
            if newest_page_start > 1 {
                <p class="pager">
                    if first > 1 {
                        { page_button("First", Some(1)) }
                        { page_button("Earlier", Some(first.saturating_sub(PAGE_ENTRIES).max(1))) }
                    }
                    if older_page_start.is_some() {
                        { page_button("Later", Some(first + PAGE_ENTRIES).filter(|next| *next < newest_page_start)) }
                        { page_button("Newest", None) }
                    }
                </p>
            }
        </Section>
    }
}

/// Asks the session for the page that starts at an entry.
fn load_page(props: &LogPanelProps, first_entry: u64) -> Option<LogView> {
    let lens = Lens { log_entries_max: PAGE_ENTRIES as usize, log_from: Some(first_entry), panels: false };
    let node = props.scene.session.borrow().node(props.node, &lens)?;
    node.view.panels.iter().filter_map(as_log).nth(props.log_index).cloned()
}

fn entry_table(log: &LogView, previous: Option<&LogView>) -> Html {
    let removed = previous
        .map_or(0, |previous| previous.cells.iter().filter(|cell| cell.index > log.last_index).count());
    html! {
        <div class="scroll" tabindex="0" role="group" aria-label={log.title}>
            <table class="values log">
                <thead>
                    <tr>
                        for heading in ["index", log.number, "entry", "state"] {
                            <th scope="col">{ heading }</th>
                        }
                    </tr>
                </thead>
                <tbody>{ for log.cells.iter().map(|cell| entry_row(log, cell, previous)) }</tbody>
            </table>
            if removed > 0 {
                <p class="lost">{ format!("This step removed {removed} of its entries") }</p>
            }
        </div>
    }
}

fn entry_row(log: &LogView, cell: &LogCell, previous: Option<&LogView>) -> Html {
    let state_class = match cell.state {
        CellState::Committed | CellState::Unaware => "committed",
        CellState::Uncommitted => "uncommitted",
        CellState::Doomed | CellState::Betrayed => "doomed",
        CellState::Gap => "gap",
    };
    let has_changed = previous.is_some_and(|previous| {
        previous.last_index < cell.index
            || previous.cells.iter().any(|old| old.index == cell.index && old != cell)
    });
    html! {
        <tr class={classes!(state_class, has_changed.then_some("changed"))}>
            <th scope="row">{ cell.index }</th>
            <td>
                if cell.state != CellState::Gap {
                    { cell.term }
                }
            </td>
            <td>{ cell.text.clone() }</td>
            <td>
                { log.meaning(cell.state) }
                for flag in log.flags.iter().filter(|flag| flag.index == cell.index) {
                    <span class="flag">{ flag.label }</span>
                }
            </td>
        </tr>
    }
}
