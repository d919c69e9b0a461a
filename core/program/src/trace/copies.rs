//! Shows each replica's copy of a key, and the steps at which a replica took or refused another copy.
//!
//! A program names its own fields. So a field counts as part of the store if it is indexed only by keys that clients have used, and
//! no handler removes the key from it. That finds `copies[key]` as well as `values[key]` beside `versions[key]`.

use super::player::Played;
use super::{Event, Evidence, FieldValue, Origin, Trace};
use crate::data;
use crate::display::phrase;
use playground_engine::id::NodeId;
use playground_engine::prelude::Say;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// A node's stored value for one key after a step. `copy` is `null` if the node has no value for the key.
struct Held {
    step: u64,
    node: NodeId,
    copy: Json,
    is_changed: bool,
}

/// Adds to `evidence` each replica's value for `key` at the failure, and the updates applied or rejected since its timeline begins.
pub(super) fn add(evidence: &mut Evidence, played: &Played, trace: &Trace, key: u64) {
    let since = evidence.rows.iter().flat_map(|row| &row.spans).map(|span| span.from).min().unwrap_or(0);
    for (field, (name, _)) in trace.fields.iter().enumerate() {
        let Some(history) = history(played, field, key, evidence.step) else { continue };
        let name = format!("{name}[{key}]");
        for node in played.node_ids() {
            let Some(last) = history.iter().rfind(|held| held.node == node && held.is_changed) else {
                continue;
            };
            let line = trace.last_change(node.index(), field, last.step).and_then(|(origin, _)| origin.line);
            evidence.fields.push(FieldValue {
                node: trace.nodes[node.index()].clone(),
                field: name.clone(),
                value: say(&last.copy),
                origin: Origin { step: last.step, node: Some(node.index()), line },
            });
        }
        evidence.events.extend(
            history
                .iter()
                .filter(|held| held.step >= since)
                .filter_map(|held| event(played, &name, key, held)),
        );
    }
}

/// Returns the acting node's value of `field[key]` after each step up to `until`; `None` if `field` does not look like a key-value store.
fn history(played: &Played, field: usize, key: u64, until: u64) -> Option<Vec<Held>> {
    let calls = &played.world().ghost().clients.calls;
    let keys = BTreeSet::from_iter(calls.iter().map(|call| call.operation.args[0].to_string()));
    let mut history = Vec::<Held>::new();
    for record in played.records.iter().take_while(|record| record.step <= until) {
        let Some((node, state, _)) = &record.node else { continue };
        let value = data::parse(state.fields.lines().nth(field)?)?;
        let copy = value[key.to_string()].clone();
        let before = history.iter().rfind(|held| held.node == *node).map(|held| &held.copy);
        let is_removed =
            record.call.is_some() && copy.is_null() && before.is_some_and(|copy| !copy.is_null());
        if is_removed || !value.as_object()?.keys().all(|key| keys.contains(key)) {
            return None;
        }
        history.push(Held { step: record.step, node: *node, is_changed: before != Some(&copy), copy });
    }
    history.iter().any(|held| !held.copy.is_null()).then_some(history)
}

/// Describes a step in which a replica changes its value for `key`, or keeps it although a request carries a different one.
fn event(
    played: &Played,
    name: &str,
    key: u64,
    Held { step, node, copy, is_changed }: &Held,
) -> Option<Event> {
    let title = played.view(*step)?.title.plain();
    let (call, _) = played.call_at(*step, *node)?;
    let text = if *is_changed {
        format!("{title}. Now {name} = {}", say(copy))
    } else {
        let message = data::parse(call.message.as_ref()?)?;
        let offered = copy_in(&message, key, copy).filter(|offered| offered != copy)?;
        // A reply only reports its sender's copy.
        if message["type"].as_str()?.ends_with("_ok") {
            return None;
        }
        format!("{title} with {}, but keeps {}", say(&offered), say(copy))
    };
    Some(Event { step: *step, is_background: *is_changed, text })
}

/// Searches `message` recursively for an object that has all the fields of `copy`, and returns those fields.
/// Skips objects that concern a key other than `key`.
fn copy_in(message: &Json, key: u64, copy: &Json) -> Option<Json> {
    if message.get("key").is_some_and(|other| *other != key) {
        return None;
    }
    let fields = copy.as_object()?.keys().map(|name| Some((name, message.get(name)?.clone())));
    let mut parts = message.as_object()?.iter().filter(|(name, _)| name.parse().unwrap_or(key) == key);
    fields.collect::<Option<Json>>().or_else(|| parts.find_map(|(_, part)| copy_in(part, key, copy)))
}

fn say(copy: &Json) -> String {
    if copy.is_null() { "none".into() } else { crate::error::one_line(&phrase(copy, &[]).say(&[])) }
}
