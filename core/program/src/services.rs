//! The key-value stores that Maelstrom offers to nodes, with its requests and error codes.

use crate::workload::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use playground_core::id::NodeId;
use playground_core::time::MS;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};

/// The types of the requests and replies.
pub(crate) const MESSAGE_TYPES: [&str; 7] =
    ["read", "read_ok", "write", "write_ok", "cas", "cas_ok", "error"];
/// The most writes that a stale read misses.
const LAG_MAX: usize = 8;
/// The longest time for which a request to `lww-kv` misses a write.
pub(crate) const CONVERGE_US: u64 = 500 * MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub(crate) enum Service {
    /// Every request sees all earlier writes.
    #[serde(rename = "lin-kv")]
    Linearizable,
    /// A read may miss recent writes, but none that its node has made or seen.
    #[serde(rename = "seq-kv")]
    Sequential,
    /// Any request may miss recent writes, so two compare-and-swaps from one value can both succeed. The later write wins.
    #[serde(rename = "lww-kv")]
    LastWriteWins,
}

impl Service {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "lin-kv",
            Self::Sequential => "seq-kv",
            Self::LastWriteWins => "lww-kv",
        }
    }
}

/// The data of a service. Keys and values are JSON.
#[derive(Debug, Clone, Default, Hash)]
pub(crate) struct Store {
    /// The result of the writes that every request sees.
    stable: BTreeMap<String, String>,
    /// The later writes, oldest first.
    recent: VecDeque<(String, String)>,
    /// How many of those each node has seen.
    seen: BTreeMap<NodeId, usize>,
}

impl Store {
    /// Returns the type and the JSON of the reply to a request. `choose` returns a random number below its argument.
    pub(crate) fn answer(
        &mut self,
        service: Service,
        from: NodeId,
        request: &str,
        choose: &mut dyn FnMut(usize) -> usize,
    ) -> (&'static str, String) {
        let request: Value = serde_json::from_str(request).unwrap_or_default();
        let key = request["key"].to_string();
        let oldest = match service {
            Service::Sequential if request["type"] == "read" => self.seen.get(&from).copied().unwrap_or(0),
            Service::LastWriteWins if request["type"] != "write" => 0,
            _ => self.recent.len(),
        };
        let visible =
            oldest + if oldest < self.recent.len() { choose(self.recent.len() - oldest + 1) } else { 0 };
        let written = self.recent.range(..visible).rfind(|(own, _)| *own == key).map(|(_, value)| value);
        let value =
            written.or(self.stable.get(&key)).and_then(|json| serde_json::from_str::<Value>(json).ok());
        let error = |code, text| ("error", json!({ "code": code, "text": text }), None);
        let (kind, mut reply, new) = match (request["type"].as_str(), value) {
            (Some("write"), _) => ("write_ok", json!({}), Some(&request["value"])),
            (Some("read"), Some(value)) => ("read_ok", json!({ "value": value }), None),
            (Some("cas"), Some(value)) if value == request["from"] => {
                ("cas_ok", json!({}), Some(&request["to"]))
            }
            (Some("cas"), None) if request["create_if_not_exists"] == true => {
                ("cas_ok", json!({}), Some(&request["to"]))
            }
            (_, Some(_)) => error(PRECONDITION_FAILED, "the key has another value"),
            (_, None) => error(KEY_DOES_NOT_EXIST, "the key does not exist"),
        };
        if service == Service::Sequential {
            self.seen.insert(from, visible + usize::from(new.is_some()));
        }
        self.recent.extend(new.map(|value| (key, value.to_string())));
        if self.recent.len() > if service == Service::Linearizable { 0 } else { LAG_MAX } {
            self.stable.extend(self.recent.pop_front());
            self.seen.values_mut().for_each(|count| *count = count.saturating_sub(1));
        }
        reply["type"] = kind.into();
        if let Some(id) = request.get("msg_id") {
            reply["in_reply_to"] = id.clone();
        }
        (kind, reply.to_string())
    }

    /// Returns whether every request sees all writes.
    pub(crate) fn has_converged(&self) -> bool {
        self.recent.is_empty()
    }

    /// Lets every request see all writes so far.
    pub(crate) fn converge(&mut self) {
        self.stable.extend(self.recent.drain(..));
        self.seen.clear();
    }

    /// Returns the result of all writes.
    pub(crate) fn newest(&self) -> BTreeMap<String, String> {
        let mut values = self.stable.clone();
        values.extend(self.recent.clone());
        values
    }
}
