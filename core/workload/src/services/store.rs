//! The data of one key-value service. The rules are those of `src/maelstrom/service.clj` in jepsen-io/maelstrom.
//!
//! `seq-kv` keeps its last 32 states. It tries each request on a random state that is no older than the last state that the sender used.
//! If the request leaves that state unchanged, the answer stands, even for a `write` or a `cas`. Otherwise the request is applied to the
//! newest state instead. So the order of the states is a total order that explains all answers, and keeps each sender's own order.
//!
//! `lww-kv` has two replicas, and applies each request to a random one. Maelstrom's guide says that the replicas merge their values, but
//! its code discards the result of each merge. So a write never reaches the other replica.

use super::{Answer, Service, ServiceRules};
use crate::Object;
use playground_engine::id::NodeId;
use playground_engine::internal::read_json;
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};

/// Maximum number of writes that a request to `seq-kv` can miss.
const LAG_MAX: usize = 31;
/// Maximum number of writes that a request can miss under [`ServiceRules::Stricter`].
const STRICTER_LAG_MAX: usize = 8;
/// The number of replicas of `lww-kv`.
const REPLICA_COUNT: usize = 2;

/// A replica's index and a key. A store without replicas uses index 0.
type Slot = (usize, String);

/// Keys and values, as JSON.
#[derive(Debug, Clone, Default, Hash)]
pub struct Store {
    /// The result of the writes that every request to a replica sees.
    stable: BTreeMap<Slot, String>,
    /// The writes that are not yet in `stable`, oldest first.
    recent: VecDeque<(Slot, String)>,
    /// How many of the `recent` writes each sender has seen.
    seen: BTreeMap<NodeId, usize>,
}

impl Store {
    /// Answers a `read`, `write` or `cas` in compact JSON. `choose` returns a random number below its argument.
    pub fn answer(
        &mut self,
        service: Service,
        rules: ServiceRules,
        from: NodeId,
        request: &Object,
        choose: &mut dyn FnMut(usize) -> usize,
    ) -> Answer {
        let kind: String = request.get("type").unwrap_or_default();
        let has_replicas = service.has_replicas(rules);
        let replica = if has_replicas { choose(REPLICA_COUNT) } else { 0 };
        let slot = (replica, canonical(request.json("key").unwrap_or("null")));
        let may_create = !has_replicas && request.json("create_if_not_exists") == Some("true");

        // A state is identified by the number of recent writes that it includes.
        let (seen, newest) = (self.seen.get(&from).copied().unwrap_or(0), self.recent.len());
        let (oldest, lag_max) = match (service, rules) {
            (Service::Sequential, ServiceRules::Maelstrom) => (seen, LAG_MAX),
            (Service::Sequential, ServiceRules::Stricter) => {
                (if kind == "read" { seen } else { newest }, STRICTER_LAG_MAX)
            }
            (Service::LastWriteWins, ServiceRules::Stricter) => {
                (if kind == "write" { newest } else { 0 }, STRICTER_LAG_MAX)
            }
            _ => (newest, 0),
        };
        let mut state = oldest + if oldest < newest { choose(newest - oldest + 1) } else { 0 };
        let old = self.value(&slot, state);
        let (mut answer, mut new) = apply(&kind, request, may_create, old);
        if (service, rules) == (Service::Sequential, ServiceRules::Maelstrom)
            && let Some(value) = new
        {
            if old.is_some_and(|old| is_equal(old, value)) {
                new = None;
            } else {
                // Changing an old state would contradict the states that follow it.
                state = newest;
                (answer, new) = apply(&kind, request, may_create, self.value(&slot, newest));
            }
        }

        if service == Service::Sequential {
            self.seen.insert(from, state + usize::from(new.is_some()));
        }
        self.recent.extend(new.map(|value| (slot, value.to_owned())));
        if self.recent.len() > lag_max {
            self.stable.extend(self.recent.pop_front());
            self.seen.values_mut().for_each(|count| *count = count.saturating_sub(1));
        }
        answer
    }

    /// Returns whether [`Self::converge`] has nothing left to do.
    pub fn has_converged(&self) -> bool {
        self.recent.is_empty()
    }

    /// Discards the old states, so that a request sees all writes to its replica so far. Replicas are not merged.
    pub fn converge(&mut self) {
        self.stable.extend(self.recent.drain(..));
        self.seen.clear();
    }

    /// Returns the result of all writes, by the replica's index and the key.
    pub fn newest(&self) -> BTreeMap<(usize, String), String> {
        let mut values = self.stable.clone();
        values.extend(self.recent.clone());
        values
    }

    pub(super) fn stable_bytes(&self) -> usize {
        self.stable.iter().map(|((_, key), value)| key.len() + value.len()).sum()
    }

    /// Returns the value in `slot` after the first `write_count` recent writes.
    fn value(&self, slot: &Slot, write_count: usize) -> Option<&str> {
        let written = self.recent.range(..write_count).rfind(|(own, _)| own == slot).map(|(_, value)| value);
        written.or_else(|| self.stable.get(slot)).map(String::as_str)
    }
}

/// Returns the answer to a request whose key has the value `old`, and the value that the request stores, if any.
fn apply<'a>(
    kind: &str,
    request: &Object<'a>,
    may_create: bool,
    old: Option<&str>,
) -> (Answer, Option<&'a str>) {
    let field = |name| request.json(name).unwrap_or("null");
    match (kind, old) {
        ("write", _) => (Answer::Written, Some(field("value"))),
        ("read", Some(value)) => (Answer::Read(value.into()), None),
        ("cas", Some(value)) if is_equal(value, field("from")) => (Answer::Swapped, Some(field("to"))),
        ("cas", None) if may_create => (Answer::Swapped, Some(field("to"))),
        (_, Some(value)) => (Answer::Mismatch(value.into()), None),
        (_, None) => (Answer::Missing, None),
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
