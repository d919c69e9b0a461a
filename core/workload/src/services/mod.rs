//! The key-value stores and the timestamp oracle that Maelstrom offers to nodes.

mod store;
#[cfg(test)]
mod tests;

pub use store::Store;

use crate::Object;
use crate::error::{KEY_DOES_NOT_EXIST, NOT_SUPPORTED, PRECONDITION_FAILED};
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_engine::time::MS;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The longest time for which a request to `lww-kv` misses a write, under [`ServiceRules::Stricter`].
pub const CONVERGE_US: u64 = 500 * MS;

/// One of the services.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum Service {
    /// Every request sees all earlier writes.
    #[serde(rename = "lin-kv")]
    Linearizable,
    /// A request that changes nothing may miss recent writes, but none that its sender has made or seen.
    #[serde(rename = "seq-kv")]
    Sequential,
    /// Any request may miss any write, so two compare-and-swaps from one value can both succeed.
    #[serde(rename = "lww-kv")]
    LastWriteWins,
    /// Each request gets the next number. A program in JavaScript cannot declare it.
    #[serde(skip)]
    Timestamps,
}

impl Service {
    /// All services.
    pub const ALL: [Self; 4] = [Self::Linearizable, Self::Sequential, Self::LastWriteWins, Self::Timestamps];

    /// Returns the name by which nodes address the service, such as `lin-kv`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "lin-kv",
            Self::Sequential => "seq-kv",
            Self::LastWriteWins => "lww-kv",
            Self::Timestamps => "lin-tso",
        }
    }

    /// Returns the service with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|own| own.name() == name)
    }

    /// Returns whether the service keeps its values in independent replicas.
    pub fn has_replicas(self, rules: ServiceRules) -> bool {
        (self, rules) == (Self::LastWriteWins, ServiceRules::Maelstrom)
    }
}

/// How stale the answers of `seq-kv` and `lww-kv` can be.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ServiceRules {
    /// The services are as weak as Maelstrom's.
    #[default]
    Maelstrom,
    /// A request misses at most 8 writes. `seq-kv` applies each `write` and `cas` to its newest state. `lww-kv` has no replicas, hides a
    /// write for at most [`CONVERGE_US`], and supports `create_if_not_exists`.
    ///
    /// Stored links and cases depend on the answers and the random draws of these rules.
    Stricter,
}

/// The result of a request to a service. Values are JSON.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer {
    /// A read found this value.
    Read(String),
    /// A write took effect.
    Written,
    /// A compare-and-swap took effect.
    Swapped,
    /// The key has no value.
    Missing,
    /// A compare-and-swap found this other value.
    Mismatch(String),
    /// The oracle's next number.
    Timestamp(u64),
    /// The service does not know the request's type.
    Unsupported,
}

impl Answer {
    /// Returns the type of the reply.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Read(_) => "read_ok",
            Self::Written => "write_ok",
            Self::Swapped => "cas_ok",
            Self::Timestamp(_) => "ts_ok",
            Self::Missing | Self::Mismatch(_) | Self::Unsupported => "error",
        }
    }

    /// Returns the body of the reply. Some nodes match the texts of errors, so those are worded as in Maelstrom.
    pub fn body(&self, request: &Object) -> String {
        let field = |name| request.json(name).unwrap_or("null");
        let error = |code: u64, text: &str| format!(r#","code":{code},"text":{}"#, Value::from(text));
        let fields = match self {
            Self::Read(value) => format!(r#","value":{value}"#),
            Self::Written | Self::Swapped => String::new(),
            Self::Timestamp(number) => format!(r#","ts":{number}"#),
            Self::Missing => error(KEY_DOES_NOT_EXIST, "key does not exist"),
            Self::Mismatch(value) => error(
                PRECONDITION_FAILED,
                &format!("current value {value:.200} is not {:.200}", field("from")),
            ),
            Self::Unsupported => error(NOT_SUPPORTED, &format!("unknown type {:.200}", field("type"))),
        };
        let id = request.json("msg_id").map(|id| format!(r#","in_reply_to":{id}"#)).unwrap_or_default();
        format!(r#"{{"type":"{}"{fields}{id}}}"#, self.kind())
    }
}

/// All services of one test of processes.
#[derive(Debug)]
pub struct Services {
    rules: ServiceRules,
    stores: BTreeMap<Service, Store>,
    next_timestamp: u64,
    /// When `lww-kv` next converges, under [`ServiceRules::Stricter`].
    converge_us: u64,
    random: Stream,
}

impl Services {
    /// Returns empty services. The stream decides how stale each answer is.
    pub fn new(rules: ServiceRules, random: Stream) -> Self {
        Self { rules, stores: BTreeMap::new(), next_timestamp: 0, converge_us: 0, random }
    }

    /// Answers a message in compact JSON. A stray reply gets no answer, or two endpoints could exchange errors for ever.
    pub fn answer(
        &mut self,
        now_us: u64,
        service: Service,
        from: NodeId,
        request: &Object,
    ) -> Option<Answer> {
        let kind: String = request.get("type").unwrap_or_default();
        match (service == Service::Timestamps, kind.as_str()) {
            (true, "ts") => {
                self.next_timestamp += 1;
                Some(Answer::Timestamp(self.next_timestamp - 1))
            }
            (false, "read" | "write" | "cas") => {
                let store = self.stores.entry(service).or_default();
                if service == Service::LastWriteWins && now_us >= self.converge_us {
                    store.converge();
                    self.converge_us = now_us + CONVERGE_US;
                }
                Some(store.answer(service, self.rules, from, request, &mut |count| {
                    self.random.below(count as u32) as usize
                }))
            }
            _ if kind == "error" || request.get::<u64>("in_reply_to").is_some() => None,
            _ => Some(Answer::Unsupported),
        }
    }

    /// Returns the size of the keys and values, except for the last few writes. It visits each key.
    pub fn stored_bytes(&self) -> usize {
        self.stores.values().map(Store::stable_bytes).sum()
    }
}
