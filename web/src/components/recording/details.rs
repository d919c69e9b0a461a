//! The contents of a message or an operation.

use super::state::{Action, Selection, ViewerHandle};
use crate::ui::{Fact, Section, side};
use playground_recording::timeline::{Item, followable_values, indented};
use playground_recording::{Delivery, EndpointId, EndpointKind, Outcome, text};
use yew::prelude::*;

/// The most characters that are shown of a body or a value.
const JSON_CHARS_MAX: usize = 10_000;

pub(super) fn details(handle: &ViewerHandle, item: Item) -> Html {
    let parts = match item {
        Item::Message(index) => message(handle, index),
        Item::Operation(index) => operation(handle, index),
        _ => vec![note(
            "This step has no message or operation. Take a step, or select a node to read its standard error.",
        )],
    };
    html! { <div class="inspected">{ for parts }</div> }
}

fn message(handle: &ViewerHandle, index: u32) -> Vec<Html> {
    let recording = handle.viewer.recording();
    let message = &recording.messages[index as usize];
    let [start, end] = Item::Message(index).events(recording);
    let time = |time_us, event: Option<_>| {
        handle.button(
            "name",
            &exact_time(time_us),
            event.map_or(Action::SeekTime(time_us), Action::ShowEvent),
        )
    };
    let mut rows = vec![
        ("From", endpoint(handle, message.from)),
        ("To", endpoint(handle, message.to)),
        ("Sent", time(message.sent_us, start.or(end))),
    ];
    match message.delivery {
        Delivery::Delivered { time_us } => rows.push(("Delivered", time(time_us, end.or(start)))),
        Delivery::Lost { time_us, cause } => {
            rows.extend([("Due", time(time_us, end)), ("Lost", text::loss(cause).into())])
        }
        Delivery::Pending => rows.push(("Delivered", "not before the test ended".into())),
    }
    let mut parts = vec![
        heading(handle, &handle.viewer.timeline.heading(index).name),
        facts(rows),
        json("Body", &message.body),
    ];
    parts.extend(message.is_duplicate.then(|| note("The network made this copy.")));
    parts.extend(
        message
            .is_truncated
            .then(|| note("The rest of this body was not recorded, to limit the file's size.")),
    );
    parts
}

fn operation(handle: &ViewerHandle, index: u32) -> Vec<Html> {
    let recording = handle.viewer.recording();
    let operation = &recording.operations[index as usize];
    let mut rows = vec![
        ("Node", endpoint(handle, operation.node)),
        ("Client process", operation.process.into()),
        (
            "Invoked",
            handle.button("name", &exact_time(operation.invoked_us), Action::SeekTime(operation.invoked_us)),
        ),
    ];
    rows.extend(
        operation.completed_us.map(|end_us| ("Took", text::duration(end_us - operation.invoked_us).into())),
    );
    let values = followable_values(recording.setup.workload, operation)
        .into_iter()
        .map(|value| follow_button(handle, &value));
    let mut parts = vec![heading(handle, &operation.function), facts(rows)];
    parts.extend((&*operation.input != "null").then(|| json("Request", &operation.input)));
    parts.push(match &operation.outcome {
        Outcome::Ok(value) if *value != operation.input => json("Result", value),
        Outcome::Malformed(why) => block("Result", &format!("{} {why}", recording.name(operation.node))),
        _ => block("Result", &text::outcome(operation)),
    });
    parts.push(html! { <div class="button-row">{ for values }</div> });
    parts
}

/// Renders the panel's heading. If something is selected, adds a button that clears the selection.
pub(super) fn heading(handle: &ViewerHandle, title: &str) -> Html {
    let close = ("Clear the selection", handle.callback(Action::Select(None)));
    side::heading(title.into(), handle.viewer.selection.map(|_| close))
}

pub(super) fn facts(rows: Vec<(&'static str, Html)>) -> Html {
    html! {
        <dl class="facts">
            for (label, value) in rows {
                <Fact {label}>{ value }</Fact>
            }
        </dl>
    }
}

pub(super) fn note(text: &str) -> Html {
    html! { <p class="fine">{ text }</p> }
}

pub(super) fn follow_button(handle: &ViewerHandle, value: &str) -> Html {
    handle.button("button", &format!("Follow {}", text::excerpt(value)), Action::Follow(value.into()))
}

/// Formats a time to the microsecond, since many steps share a millisecond.
pub(super) fn exact_time(time_us: u64) -> String {
    format!("{}.{:06} s", time_us / 1_000_000, time_us % 1_000_000)
}

/// Returns the start of a text, and a remark on the rest if there is any.
pub(super) fn bounded(whole: &str, chars_max: usize) -> (&str, String) {
    match whole.char_indices().nth(chars_max) {
        Some((end, _)) => (&whole[..end], format!("… ({} more)", text::counted(whole.len() - end, "byte"))),
        None => (whole, String::new()),
    }
}

fn endpoint(handle: &ViewerHandle, id: EndpointId) -> Html {
    let recording = handle.viewer.recording();
    match recording.kind(id) {
        EndpointKind::Node => {
            handle.button("name", recording.name(id), Action::Select(Some(Selection::Node(id))))
        }
        _ => recording.name(id).into(),
    }
}

fn json(title: &'static str, json: &str) -> Html {
    let (start, remark) = bounded(json, JSON_CHARS_MAX);
    block(title, &(indented(start) + &remark))
}

fn block(title: &'static str, text: &str) -> Html {
    html! { <Section {title}><pre translate="no" class="recording-text">{ text }</pre></Section> }
}
