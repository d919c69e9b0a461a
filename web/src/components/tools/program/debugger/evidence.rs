//! The evidence of a failure: a time line, the nodes' fields and timers, and the steps that help to explain the failure.

use super::links::{link, on_go};
use super::time_line::TimeLine;
use crate::ui::Fold;
use crate::ui::hooks::use_focus_fallback;
use playground_program::trace::{Event, Evidence, FieldValue, Origin};
use yew::prelude::*;

/// Maximum number of background events (those that only lead up to the failure) to list directly.
/// If there are more, they are collapsed to leave room for the current step.
const LISTED_BACKGROUND_MAX: usize = 2;
/// Columns with a value longer than this many characters are placed last, because a narrow screen shows only the first columns.
const SHORT_VALUE_CHARS_MAX: usize = 40;

#[derive(Properties, PartialEq)]
pub(super) struct EvidencePaneProps {
    pub(super) evidence: Option<Evidence>,
    pub(super) go_to: Callback<Origin>,
}

#[component]
pub(super) fn EvidencePane(EvidencePaneProps { evidence, go_to }: &EvidencePaneProps) -> Html {
    let pane = use_focus_fallback();
    html! {
        <div ref={pane} class="debug-evidence" tabindex="0" role="group" aria-label="Evidence of the failure">
            { evidence.as_ref().map(|evidence| content(evidence, go_to)) }
        </div>
    }
}

fn content(evidence: &Evidence, go_to: &Callback<Origin>) -> Html {
    let Evidence { title, step, rows, fields, events, timers, explanation, .. } = evidence;
    let must_fold = events.iter().filter(|event| event.is_background).count() > LISTED_BACKGROUND_MAX;
    let (folded, listed): (Vec<_>, Vec<_>) =
        events.iter().partition(|event| must_fold && event.is_background);
    html! {
        <>
            <header><h2>{ title }</h2>{ link(format!("Fails at step {step}"), Origin::at(*step), go_to) }</header>
            if !rows.is_empty() {
                <TimeLine rows={rows.clone()} failed_at={*step} {go_to} />
            }
            if !fields.is_empty() {
                { field_table(fields, *step, go_to) }
            }
            if !timers.is_empty() {
                <p class="debug-note">{ timers.join(". ") + "." }</p>
            }
            if !listed.is_empty() {
                { event_list(&listed, go_to) }
            }
            <p class="debug-note">{ explanation }</p>
            if must_fold {
                <Fold title="Faults and earlier steps">{ event_list(&folded, go_to) }</Fold>
            }
        </>
    }
}

fn event_list(events: &[&Event], go_to: &Callback<Origin>) -> Html {
    html! {
        <ol class="debug-events">
            for event in events {
                <li class={event.is_background.then_some("is-background")}>
                    <button type="button" class="item debug-row" onclick={on_go(Origin::at(event.step), go_to)}>
                        <span class="debug-link">{ format!("step {}", event.step) }</span>
                        <span>{ &event.text }</span>
                    </button>
                </li>
            }
        </ol>
    }
}

/// Renders a table with a row for each node and a column for each field. Clicking a value jumps to the step that last changed it.
fn field_table(fields: &[FieldValue], failed_at: u64, go_to: &Callback<Origin>) -> Html {
    let columns = column_names(fields);
    let button = |FieldValue { value, origin, .. }: &FieldValue| {
        let class = classes!("item", (origin.step == failed_at).then_some("is-changed"));
        let title = format!("{value}\nLast changed at {origin}");
        html! { <button type="button" {class} {title} onclick={on_go(*origin, go_to)}>{ value }</button> }
    };
    html! {
        <div class="scroll">
            <table class="debug-read">
                <tr>
                    <th scope="col">{ "node" }</th>
                    for name in &columns {
                        <th scope="col">{ *name }</th>
                    }
                </tr>
                for row in fields.chunk_by(|one, other| one.node == other.node) {
                    <tr>
                        <th scope="row">{ &row[0].node }</th>
                        for name in &columns {
                            <td>{ row.iter().find(|cell| cell.field == *name).map(button) }</td>
                        }
                    </tr>
                }
            </table>
        </div>
    }
}

/// Returns the distinct field names, ordered so that fields with long values come last.
fn column_names(fields: &[FieldValue]) -> Vec<&str> {
    let mut names = vec![];
    for FieldValue { field, .. } in fields {
        if !names.contains(&field.as_str()) {
            names.push(field.as_str());
        }
    }
    let (long, short): (Vec<_>, Vec<_>) = names.into_iter().partition(|name| {
        fields.iter().any(|cell| cell.field == *name && cell.value.chars().count() > SHORT_VALUE_CHARS_MAX)
    });
    [short, long].concat()
}
