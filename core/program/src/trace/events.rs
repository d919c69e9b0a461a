//! Chooses the steps that help to explain a failure, and describes each with the content of its message.

use super::Event;
use super::excerpt::Focus;
use super::player::Played;
use crate::data;
use crate::display::ENVELOPE;
use playground_engine::id::NodeId;
use playground_engine::view::{StepKind, StepView};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of steps of one node that are listed as leading to a failure.
const LAST_STEPS_MAX: usize = 6;
/// Maximum number of steps listed for the node that sent the message received in the failing step.
const SENDER_STEPS_MAX: usize = 3;
/// Maximum JSON size, in bytes, of a field value that is included in a step's description.
const SHORT_BYTES_MAX: usize = 32;

/// Describes the most recent steps of the node that acts at `step`, and also those of the sender if `step` delivers a request.
pub(super) fn leading_to(played: &Played, step: u64, focus: &Focus<'_>) -> Vec<Event> {
    let Some((view, node)) = played.view(step).and_then(|view| Some((view, view.node?))) else {
        return vec![];
    };
    let is_own_reply = |sent: u64| {
        let cause = played.view(sent).and_then(|view| played.message_of(view));
        cause.is_some_and(|message| message.from == node)
            && played.view(sent).is_some_and(|view| view.sent.len() == 1)
    };
    let views = match played.message_of(view).filter(|message| !is_own_reply(message.sent_step)) {
        Some(message) => [
            last_steps(played, message.from, message.sent_step, SENDER_STEPS_MAX),
            last_steps(played, node, step, 2),
        ]
        .concat(),
        None => last_steps(played, node, step, LAST_STEPS_MAX),
    };
    views
        .into_iter()
        .map(|view| Event {
            is_background: view.step < step,
            ..describe(played, view, focus, &changes(played, view).unwrap_or_default())
        })
        .collect()
}

/// Returns up to `count` steps in which `node` ran a handler, going back from `until`. Skips routine steps, except `until` itself.
fn last_steps(played: &Played, node: NodeId, until: u64, count: usize) -> Vec<&StepView> {
    let matters = |view: &&StepView| {
        played
            .call_at(view.step, node)
            .is_some_and(|(call, _)| view.step == until || !call.handled.is_routine)
    };
    let views = played.views.iter().rev().filter(|view| view.step <= until && view.kind != StepKind::Fault);
    views.filter(matters).take(count).collect()
}

/// Describes the steps up to `until` that added one of the numbers in `focus` to the array in the given node's field.
pub(super) fn additions(
    played: &Played,
    (node, field): (usize, usize),
    until: u64,
    focus: &Focus<'_>,
) -> Vec<Event> {
    let name = &played.protocol.program.definition.state[field].0;
    let (mut events, mut before) = (vec![], vec![]);
    for (step, value) in played.values_of(NodeId::at(node), field, until) {
        let Json::Array(items) = value else { return vec![] };
        let Some(numbers) = items.iter().map(Json::as_u64).collect::<Option<Vec<_>>>() else { return vec![] };
        let count = |list: &[u64], number: u64| list.iter().filter(|own| **own == number).count();
        let added = numbers
            .iter()
            .find(|number| focus.has(**number) && count(&numbers, **number) > count(&before, **number));
        if let Some((number, view)) = added.zip(played.view(step)) {
            events.push(describe(played, view, focus, &format!(". This adds {number} to {name}")));
        }
        before = numbers;
    }
    events
}

/// Describes where an unanswered request stalled: the last step, up to `until`, of each causal chain that starts at the request.
/// Always includes the last step that the request caused at `node`.
pub(super) fn last_effects(
    played: &Played,
    (node, request): (NodeId, u64),
    until: u64,
    focus: &Focus<'_>,
) -> Vec<Event> {
    let (mut effects, mut causes) = (BTreeSet::from([request]), BTreeSet::new());
    for view in played.views.iter().filter(|view| view.step <= until) {
        if let Some(cause) = view.cause.filter(|cause| effects.contains(cause)) {
            effects.insert(view.step);
            causes.insert(cause);
        }
    }
    let is_at_node = |step: &&u64| {
        played.view(**step).is_some_and(|view| view.kind != StepKind::Dropped && view.node == Some(node))
    };
    if let Some(step) = effects.iter().rfind(is_at_node) {
        causes.remove(step);
    }
    last_of_each(played, effects.difference(&causes).filter_map(|step| played.view(*step)), focus)
}

/// Describes the latest delivery and loss of messages to `node` up to step `until`, for each sender and message type.
pub(super) fn messages_to(played: &Played, node: NodeId, until: u64, focus: &Focus<'_>) -> Vec<Event> {
    let is_to_node = |view: &&StepView| {
        view.step <= until && played.message_of(view).is_some_and(|message| message.to == node)
    };
    last_of_each(played, played.views.iter().filter(is_to_node), focus)
}

/// Describes the latest delivery and loss, for each link and message type, of messages in which an array contains a number in `focus`.
pub(super) fn messages_in_focus(played: &Played, until: u64, focus: &Focus<'_>) -> Vec<Event> {
    let is_in_focus = |view: &&StepView| {
        let body = played.message_of(view).and_then(|message| data::parse(played.content(message)?.0));
        view.step <= until && body.is_some_and(|body| focus.is_listed_in(&body))
    };
    last_of_each(played, played.views.iter().filter(is_in_focus), focus)
}

/// Describes a fault. For a crash, lists the lost and the kept fields, except fields that still had their initial value.
pub(super) fn fault(played: &Played, view: &StepView) -> Event {
    let mut text = view.title.plain();
    if let Some(node) = view.node.filter(|node| played.crashes_at(view.step, *node)) {
        let definition = played.protocol.program.definition;
        let before = played.state_before(view.step, node).map_or("", |state| &state.fields);
        let used = definition.state.iter().zip(before.lines()).filter(|((_, initial), json)| initial != json);
        let (kept, lost): (Vec<_>, Vec<_>) =
            used.partition(|((name, _), _)| definition.durable.contains(name));
        for (label, fields) in [("Lost", lost), ("Kept", kept)] {
            let list =
                Vec::from_iter(fields.iter().map(|((name, _), json)| assignment(name, json))).join(", ");
            text.extend((!list.is_empty()).then(|| format!(". {label}: {list}")));
        }
    }
    Event { step: view.step, is_background: true, text }
}

/// Formats a field as `name = value`, or just `name` if the value is long.
fn assignment(name: &str, json: &str) -> String {
    match data::parse(json).filter(|_| json.len() <= SHORT_BYTES_MAX) {
        Some(value) => format!("{name} = {}", Focus::of("").excerpt(&value)),
        None => name.into(),
    }
}

/// Returns a suffix such as `. Sets term = 3` that lists the fields changed by the step's handler; `None` if no field changed.
fn changes(played: &Played, view: &StepView) -> Option<String> {
    let (call, _) = played.call_at(view.step, view.node?)?;
    let values = played.state_before(view.step, call.node)?.fields.lines().zip(call.handled.fields.lines());
    let changed =
        played.protocol.program.definition.state.iter().zip(values).filter(|(_, (old, new))| old != new);
    let list = Vec::from_iter(changed.map(|((name, _), (_, new))| assignment(name, new))).join(", ");
    (!list.is_empty()).then(|| format!(". Sets {list}"))
}

/// Groups `views` by title and describes only the last step of each group, so that retries are listed once.
fn last_of_each<'a>(
    played: &Played,
    views: impl Iterator<Item = &'a StepView>,
    focus: &Focus<'_>,
) -> Vec<Event> {
    let mut by_title = BTreeMap::<String, Vec<&StepView>>::new();
    views.for_each(|view| by_title.entry(view.title.plain()).or_default().push(view));
    let events = by_title.values().map(|views| {
        let view = views[views.len() - 1];
        let mut remark = String::new();
        // A reply to a client is not among the step's messages.
        let call = view.node.and_then(|node| played.call_at(view.step, node));
        let has_sent = !view.sent.is_empty() || call.is_some_and(|(call, _)| !call.sent.is_empty());
        if view.kind != StepKind::Dropped && !has_sent {
            remark += ", and sends nothing";
        }
        if views.len() > 1 {
            remark += &format!(" (the last of {} such steps)", views.len());
        }
        describe(played, view, focus, &remark)
    });
    events.collect()
}

/// Describes a step, followed by `remark`. For a delivery, includes the message's fields, the step that sent it, and any RPC context.
fn describe(played: &Played, view: &StepView, focus: &Focus<'_>, remark: &str) -> Event {
    let mut text = view.title.plain();
    if let Some(message) = played.message_of(view)
        && let Some((call, _)) = played.call_at(view.step, message.to)
    {
        if let Some(Json::Object(mut fields)) = call.message.as_deref().and_then(data::parse) {
            fields.retain(|name, _| !ENVELOPE.contains(&name.as_str()));
            text.extend((!fields.is_empty()).then(|| format!(" with {}", focus.excerpt(&fields.into()))));
        }
        let mut notes = vec![format!("sent at step {}", message.sent_step)];
        notes.extend(message.is_duplicate.then(|| "a copy made by the network".into()));
        notes.extend(call.handled.is_late_reply.then(|| "its call has ended".into()));
        let context = call.handled.context.as_deref().and_then(data::parse);
        notes.extend(context.map(|context| format!("context {}", focus.excerpt(&context))));
        text += &format!(" ({})", notes.join("; "));
    }
    Event { step: view.step, is_background: false, text: text + remark }
}
