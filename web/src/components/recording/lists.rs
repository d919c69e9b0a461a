//! The lists of events and of operations.

use super::details::note;
use super::state::{Action, Tab, ViewerHandle};
use crate::ui::rows::{EventRow, ROWS_MAX, spacer, use_rendered_rows};
use playground_recording::follow::{Trail, caveat};
use playground_recording::timeline::{Item, operation_text};
use playground_recording::{Recording, text};
use yew::prelude::*;

/// Lists the recording's steps. In the Operations tab, lists only the steps at which an operation completes.
#[component]
pub(super) fn StepList(handle: &ViewerHandle) -> Html {
    let (viewer, list) = (&handle.viewer, use_node_ref());
    let completions = (viewer.tab == Tab::Operations).then(|| viewer.timeline.completions());
    let (label, total, current) = match completions {
        Some(steps) => {
            ("Operations", steps.len(), steps.partition_point(|step| *step <= viewer.step).saturating_sub(1))
        }
        None => ("Events", viewer.timeline.events().len(), viewer.step),
    };
    // Of a longer list, the part around the current row is shown.
    let (count, stride) = (total.min(ROWS_MAX as usize), ROWS_MAX as usize / 4);
    let first = (current - current % stride).saturating_sub(stride).min(total - count);
    let (rows, onscroll) =
        use_rendered_rows(&list, (current - first) as u64, count as u64, viewer.is_playing, ());
    let steps =
        rows.clone().map(|row| first + row as usize).map(|row| completions.map_or(row, |steps| steps[row]));
    html! {
        <>
            if let Some((value, trail)) = viewer.followed.as_deref() {
                { note(&describe(trail, caveat(viewer.recording().setup.workload, value))) }
            }
            if total == 0 {
                { note("There are no operations.") }
            }
            <section class="events" aria-label={label}>
                <div ref={list} class="event-list" tabindex="0" role="group" aria-label={label} {onscroll}>
                    { spacer(rows.start) }
                    <ul>{ for steps.map(|step| row(handle, step).render(viewer.step as u64)) }</ul>
                    { spacer(count as u64 - rows.end) }
                </div>
            </section>
        </>
    }
}

/// Returns an operation with its node and its outcome.
pub(super) fn operation_title(recording: &Recording, index: u32) -> String {
    let operation = &recording.operations[index as usize];
    let last = if operation.is_final { "final " } else { "" };
    format!(
        "{}: {last}{}",
        recording.name(operation.node),
        operation_text(recording.setup.workload, operation)
    )
}

fn describe(trail: &Trail, caveat: &str) -> String {
    let (messages, operations) =
        (text::counted(trail.messages.len(), "message"), text::counted(trail.operations.len(), "operation"));
    let uncertain = match trail.uncertain_messages.len() {
        0 => String::new(),
        count => {
            format!(" Left out: {} with it in a field of unknown meaning.", text::counted(count, "message"))
        }
    };
    format!("The value is in {messages} and {operations}.{uncertain} {caveat}")
}

fn row(handle: &ViewerHandle, step: usize) -> EventRow {
    let viewer = &handle.viewer;
    let event = viewer.timeline.events()[step];
    let title = match event.item {
        Item::Operation(index) if viewer.tab == Tab::Operations => operation_title(viewer.recording(), index),
        _ => viewer.sentence(event),
    };
    EventRow {
        step: step as u64,
        label: text::time(event.time_us),
        text: title,
        tooltip: None,
        is_marked: matches!(event.item, Item::Fault(_)),
        onclick: handle.callback(Action::Seek(step)),
    }
}
