//! The data of one key-value service.
//!
//! In Maelstrom's `seq-kv`, a `write` or `cas` that changes nothing may use an old state. Here it uses the newest state, and repeated
//! reads bring a node up to date gradually. Maelstrom's `lww-kv` has two replicas; our `lww-kv` hides recent writes instead.

use super::{Answer, Service};
use crate::Object;
use playground_engine::id::NodeId;
use playground_engine::internal::read_json;
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};

/// Maximum number of writes by which a stale read can lag behind.
const LAG_MAX: usize = 8;

/// Keys and values, as JSON. Its hash is part of a program's fingerprint.
#[derive(Debug, Clone, Default, Hash)]
pub struct Store {
    /// The result of the writes that every request sees.
    stable: BTreeMap<String, String>,
    /// The writes that are not yet in `stable`, oldest first.
    recent: VecDeque<(String, String)>,
    /// How many of the `recent` writes each node has seen.
    seen: BTreeMap<NodeId, usize>,
}

impl Store {
    /// Answers a `read`, `write` or `cas` in compact JSON. `choose` returns a random number below its argument.
    pub fn answer(
        &mut self,
        service: Service,
        from: NodeId,
        request: &Object,
        choose: &mut dyn FnMut(usize) -> usize,
    ) -> Answer {
        let field = |name| request.json(name).unwrap_or("null");
        let kind: String = request.get("type").unwrap_or_default();
        let key = canonical(field("key"));
        let oldest = match service {
            Service::Sequential if kind == "read" => self.seen.get(&from).copied().unwrap_or(0),
            Service::LastWriteWins if kind != "write" => 0,
            _ => self.recent.len(),
        };
        let visible =
            oldest + if oldest < self.recent.len() { choose(self.recent.len() - oldest + 1) } else { 0 };
        let written = self.recent.range(..visible).rfind(|(own, _)| *own == key).map(|(_, value)| value);
        let may_create = field("create_if_not_exists") == "true";
        let (answer, new) = match (kind.as_str(), written.or(self.stable.get(&key))) {
            ("write", _) => (Answer::Written, Some(field("value"))),
            ("read", Some(value)) => (Answer::Read(value.clone()), None),
            ("cas", Some(value)) if is_equal(value, field("from")) => (Answer::Swapped, Some(field("to"))),
            ("cas", None) if may_create => (Answer::Swapped, Some(field("to"))),
            (_, Some(value)) => (Answer::Mismatch(value.clone()), None),
            (_, None) => (Answer::Missing, None),
        };
        if service == Service::Sequential {
            self.seen.insert(from, visible + usize::from(new.is_some()));
        }
        self.recent.extend(new.map(|value| (key, value.to_owned())));
        if self.recent.len() > if service == Service::Linearizable { 0 } else { LAG_MAX } {
            self.stable.extend(self.recent.pop_front());
            self.seen.values_mut().for_each(|count| *count = count.saturating_sub(1));
        }
        answer
    }

    /// Returns whether every request sees all writes.
    pub fn has_converged(&self) -> bool {
        self.recent.is_empty()
    }

    /// Lets every request see all writes so far.
    pub fn converge(&mut self) {
        self.stable.extend(self.recent.drain(..));
        self.seen.clear();
    }

    /// Returns the result of all writes.
    pub fn newest(&self) -> BTreeMap<String, String> {
        let mut values = self.stable.clone();
        values.extend(self.recent.clone());
        values
    }

    pub(super) fn stable_bytes(&self) -> usize {
        self.stable.iter().map(|(key, value)| key.len() + value.len()).sum()
    }
}

/// Returns a key with sorted fields and standard escapes. Other keys are not parsed, which would round long numbers.
fn canonical(key: &str) -> String {
    let parsed = key.contains(['{', '\\']).then(|| serde_json::from_str::<Value>(key).ok());
    parsed.flatten().map_or_else(|| key.to_owned(), |value| value.to_string())
}

/// Compares compact values, whatever the order of their fields. Without escapes, equal values have equal lengths.
fn is_equal(a: &str, b: &str) -> bool {
    let may_be_equal = a.len() == b.len() || a.contains('\\') || b.contains('\\');
    a == b || (may_be_equal && matches!((read_json(a), read_json(b)), (Ok(a), Ok(b)) if a == b))
}
