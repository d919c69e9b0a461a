//! The list of the run's steps, and the console: the log lines of all steps.

use super::links::on_go;
use crate::components::tools::program::debugger_state::ListFilter;
use crate::ui::hooks::{use_element_size, use_focus_fallback};
use crate::ui::{Select, SelectOption};
use playground_program::trace::{Origin, Trace, TracedStep};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Maximum number of rows in a [`RowGroup`].
const GROUP_ROWS: usize = 50;
const ALL_NODES: &str = "All nodes";

#[derive(Properties, PartialEq)]
pub(super) struct StepListProps {
    pub(super) trace: Rc<Trace>,
    pub(super) step: u64,
    /// The last step to list.
    pub(super) head: u64,
    pub(super) filter: ListFilter,
    pub(super) set_filter: UseStateSetter<ListFilter>,
    pub(super) go_to: Callback<Origin>,
}

/// Lists the steps or the log lines, of all nodes or of one node, and keeps the current step in view.
#[component]
pub(super) fn StepList(
    StepListProps { trace, step, head, filter, set_filter, go_to }: &StepListProps,
) -> Html {
    let node = trace.nodes.iter().position(|name| *name == filter.node);
    let is_console = filter.is_console;
    let listing =
        use_memo((trace.clone(), *head, node, is_console), |_| Listing::of(trace, *head, node, is_console));
    let list = use_focus_fallback();
    let size = use_element_size(&list);
    use_effect_with((list.clone(), listing.clone(), *step, size), |(list, ..)| {
        list.cast::<Element>().iter().for_each(scroll_to_current_row)
    });
    let tab = |label: String, is_console: bool| {
        let set_filter = set_filter.clone();
        let chosen = ListFilter { is_console, ..filter.clone() };
        let onclick = move |_| set_filter.set(chosen.clone());
        html! { <button type="button" class="quiet" aria-pressed={(is_console == filter.is_console).to_string()} {onclick}>{ label }</button> }
    };
    let console_label = match listing.log_count {
        0 => "Console".into(),
        count => format!("Console ({count})"),
    };
    let names = [ALL_NODES.to_owned()].into_iter().chain(trace.nodes.clone());
    let options = Vec::from_iter(names.map(|name| SelectOption::new(name.clone(), name)));
    let value = node.map_or(ALL_NODES, |_| &filter.node).to_owned();
    let set_filter = set_filter.clone();
    let on_change = move |node| set_filter.set(ListFilter { node, is_console });
    html! {
        <div class="debug-list">
            <header>
                <div class="debug-nodes">{ tab("Steps".into(), false) }{ tab(console_label, true) }</div>
                <Select label="Show only one node" {options} {value} {on_change} />
            </header>
            <ol ref={list} class="debug-rows" tabindex="0" aria-label="Steps and log lines">
                { for listing.groups.iter().enumerate().map(|(index, rows)| {
                    let current = rows.iter().any(|row| row.origin.step == *step).then_some(*step);
                    html! { <RowGroup key={index} rows={rows.clone()} {current} {is_console} {go_to} /> }
                }) }
            </ol>
            <p class="debug-note">{ &listing.note }</p>
        </div>
    }
}

/// Scrolls the current step's first row to the middle of the list, unless that row is fully visible already.
fn scroll_to_current_row(list: &Element) {
    let Ok(Some(row)) = list.query_selector("[aria-current]") else { return };
    let row: HtmlElement = row.unchecked_into();
    let top = row.offset_top() - list.scroll_top();
    if top < 0 || top + row.offset_height() > list.client_height() {
        list.set_scroll_top(row.offset_top() - list.client_height() / 2);
    }
}

/// The rows and the footnote that `StepList` displays for the current filter.
#[derive(PartialEq, Eq)]
struct Listing {
    groups: Vec<Rc<Vec<Row>>>,
    /// Number of lines that the listed nodes have logged.
    log_count: usize,
    /// Explanatory text shown below the list.
    note: String,
}

#[derive(Clone, PartialEq, Eq)]
struct Row {
    origin: Origin,
    text: String,
    is_dimmed: bool,
}

impl Listing {
    fn of(trace: &Trace, head: u64, node: Option<usize>, is_console: bool) -> Self {
        let has_failed = trace.evidence_by(head).is_some();
        let mut rows = vec![];
        let mut log_count = 0;
        for step in
            trace.steps.iter().filter(|step| step.step <= head && (node.is_none() || step.node == node))
        {
            let row =
                |text| Row { origin: step.origin(None), text, is_dimmed: has_failed && !step.is_relevant };
            log_count += step.logs.len();
            if is_console {
                rows.extend(
                    step.logs
                        .iter()
                        .map(|line| row(format!("{}: {line}", trace.nodes[step.node.unwrap_or(0)]))),
                );
            } else if step.step > 0 || step.handler.is_some() {
                rows.push(row(title_with_changes(trace, step)));
            }
        }
        let mut notes = vec![];
        if let Some(first) = trace.steps.first().filter(|first| first.step > 0) {
            notes.push(format!("The lists begin at step {}.", first.step));
        }
        if is_console && rows.is_empty() {
            let note =
                node.map_or("Lines of console.log() appear here.", |_| "This node has logged nothing.");
            notes.push(note.into());
        }
        if rows.iter().any(|row| row.is_dimmed) {
            notes.push("No chain of messages leads from a dimmed step to the failure.".into());
        }
        let groups = rows.chunks(GROUP_ROWS).map(|rows| Rc::new(rows.to_vec())).collect();
        Self { groups, log_count, note: notes.join(" ") }
    }
}

fn title_with_changes(trace: &Trace, step: &TracedStep) -> String {
    if step.step == 0 || step.changes.is_empty() {
        return step.title.clone();
    }
    let fields = Vec::from_iter(step.changes.iter().map(|change| trace.fields[change.field].0.as_str()));
    format!("{} (changes {})", step.title, fields.join(", "))
}

#[derive(Properties, PartialEq)]
struct RowGroupProps {
    rows: Rc<Vec<Row>>,
    /// The current step, if it is among these rows.
    current: Option<u64>,
    is_console: bool,
    go_to: Callback<Origin>,
}

/// A chunk of consecutive rows. Moving to another step re-renders only the affected chunks, which keeps a list of thousands of rows fast.
#[component]
fn RowGroup(RowGroupProps { rows, current, is_console, go_to }: &RowGroupProps) -> Html {
    Html::from_iter(rows.iter().enumerate().map(|(index, row)| {
        let is_current = *current == Some(row.origin.step);
        // Tab skips the other steps, which the arrow keys reach.
        let tabindex = if *is_console || is_current { "0" } else { "-1" };
        let class = classes!("item", "debug-row", row.is_dimmed.then_some("is-dimmed"));
        html! {
            <li key={index}>
                <button type="button" {class} {tabindex} aria-current={is_current.then_some("step")} onclick={on_go(row.origin, go_to)}>
                    <span class="debug-number">{ row.origin.step }</span>
                    <span>{ &row.text }</span>
                </button>
            </li>
        }
    }))
}
