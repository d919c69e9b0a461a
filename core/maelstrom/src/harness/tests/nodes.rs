//! Small nodes, right and wrong.

use super::cluster::{Handler, Node};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Answers every request with a function of its body.
pub(super) fn answering(mut answer: impl FnMut(&Node, &Value) -> Value + Clone) -> impl Handler {
    move |node: &mut Node, kind: &str, body: &Value| {
        if kind != "tick" {
            node.reply(answer(node, body));
        }
    }
}

pub(super) fn silent(_: &mut Node, _: &str, _: &Value) {}

/// Sends each new element to all peers. If it gossips, it also sends its whole set on each tick.
pub(super) fn set(read_field: &'static str, gossips: bool) -> impl Handler {
    let mut elements = BTreeSet::new();
    move |node: &mut Node, kind: &str, body: &Value| match kind {
        "broadcast" | "add" => {
            let element = body["message"].as_u64().or(body["element"].as_u64()).unwrap();
            elements.insert(element);
            node.send_to_peers(&json!({ "type": "merge", "elements": [element] }));
            node.reply(json!({}));
        }
        "merge" => elements.extend(body["elements"].as_array().unwrap().iter().filter_map(Value::as_u64)),
        "read" => node.reply(json!({ read_field: elements })),
        _ if gossips => node.send_to_peers(&json!({ "type": "merge", "elements": elements })),
        _ => {}
    }
}

/// Sends each delta once to all peers, which add it whenever it arrives.
pub(super) fn relaying_counter() -> impl Handler {
    let mut sum = 0;
    move |node: &mut Node, kind: &str, body: &Value| {
        sum += body["delta"].as_i64().unwrap_or(0);
        match kind {
            "add" => {
                node.send_to_peers(&json!({ "type": "relay", "delta": body["delta"] }));
                node.reply(json!({}));
            }
            "read" => node.reply(json!({ "value": sum })),
            _ => {}
        }
    }
}

/// Keeps its state under one key of a service: it reads, applies a request, and swaps until that succeeds.
/// Unless it confirms reads, it skips the swap if the state is unchanged.
pub(super) fn stored_in(
    service: &'static str,
    confirms_reads: bool,
    apply: fn(&mut Value, &Value) -> Value,
) -> impl Handler {
    let mut requests = Vec::<(Value, Value)>::new();
    move |node: &mut Node, kind: &str, body: &Value| {
        let id = body["in_reply_to"].as_u64().map_or(requests.len(), |id| id as usize);
        let read = json!({ "type": "read", "key": "state", "msg_id": id });
        match (kind, requests.get_mut(id)) {
            ("tick", _) => {}
            (_, None) => {
                requests.push((node.message.clone(), Value::Null));
                node.send(service, read);
            }
            ("cas_ok", Some((request, reply))) => node.reply_to(request, reply.take()),
            _ if body["code"] == 22 => node.send(service, read),
            (_, Some((request, reply))) => {
                let mut state = body["value"].clone();
                *reply = apply(&mut state, &request["body"]);
                if state == body["value"] && !confirms_reads {
                    return node.reply_to(request, reply.take());
                }
                let swap = json!({
                    "type": "cas", "key": "state", "from": body["value"], "to": state,
                    "create_if_not_exists": true, "msg_id": id,
                });
                node.send(service, swap);
            }
        }
    }
}

/// Keeps its state to itself.
pub(super) fn local(apply: fn(&mut Value, &Value) -> Value) -> impl Handler {
    let mut state = Value::Null;
    answering(move |_, request| apply(&mut state, request))
}

/// Passes each request to a service under the client's name, so the service answers the client.
pub(super) fn proxy(service: &'static str) -> impl Handler {
    move |node: &mut Node, kind: &str, body: &Value| {
        if kind != "tick" {
            node.print(&json!({ "src": node.message["src"], "dest": service, "body": body }));
        }
    }
}

/// Takes each id from `lin-tso`.
pub(super) fn timestamp_ids() -> impl Handler {
    let mut requests = BTreeMap::new();
    move |node: &mut Node, kind: &str, body: &Value| match kind {
        "generate" => {
            requests.insert(node.message["id"].as_u64(), node.message.clone());
            node.send("lin-tso", json!({ "type": "ts", "msg_id": node.message["id"] }));
        }
        "ts_ok" => node.reply_to(&requests[&body["in_reply_to"].as_u64()], json!({ "id": body["ts"] })),
        _ => {}
    }
}

pub(super) fn apply_to_counter(state: &mut Value, request: &Value) -> Value {
    let sum = state.as_i64().unwrap_or(0);
    let Some(delta) = request["delta"].as_i64() else { return json!({ "value": sum }) };
    *state = json!(sum + delta);
    json!({})
}

/// Like [`apply_to_counter`], but every request changes the state, because the state also counts the requests.
pub(super) fn apply_to_versioned_counter(state: &mut Value, request: &Value) -> Value {
    state["version"] = json!(state["version"].as_u64().unwrap_or(0) + 1);
    apply_to_counter(&mut state["sum"], request)
}

pub(super) fn apply_transaction(state: &mut Value, request: &Value) -> Value {
    let mut steps = request["txn"].clone();
    for step in steps.as_array_mut().unwrap() {
        let key = step[1].to_string();
        let old = state.get(&key).cloned().unwrap_or_default();
        match step[0].as_str().unwrap() {
            "r" => step[2] = old,
            "w" => state[key] = step[2].clone(),
            _ => state[key] = old.as_array().into_iter().flatten().chain([&step[2]]).cloned().collect(),
        }
    }
    json!({ "txn": steps })
}
