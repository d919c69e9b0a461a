//! A node's keyed timers and open calls. They stay outside the interpreter, so a handler costs the same however many there are.

use crate::call_ids::Placeholders;
use serde::Deserialize;
use serde_json::Value as Json;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Maximum number of keyed timers and open calls of a node.
const ENTRIES_MAX: usize = 1_000;
/// Maximum size of the JSON of a node's keyed timers and open calls, in bytes.
pub(crate) const PENDING_BYTES_MAX: usize = 1 << 20;

/// A node's keyed timers and open calls. The simulator knows each as a timer with a slot number.
#[derive(Debug, Clone, Default)]
pub(crate) struct Pending {
    /// The entry of each slot, from slot 1. The last element is never `None`.
    entries: Vec<Option<Arc<Entry>>>,
    /// The number of the node's calls so far.
    pub(crate) call_count: u64,
}

/// A keyed timer or an open call.
#[derive(Debug)]
pub(crate) struct Entry {
    /// The path of the timer's handler, such as `timers.retry` or `timeouts.append`.
    pub(crate) path: &'static str,
    /// The JSON of the timer's key, or the call's id.
    id: String,
    /// The JSON of the list of arguments that the timer's handler gets after the node.
    pub(crate) values: String,
    /// The JSON of the call's context.
    pub(crate) context: Option<String>,
}

/// One use of `node.setTimer`, `node.clearTimer` or `node.call`. The string fields have the same meaning as in [`Entry`].
#[derive(Debug, Default, PartialEq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct TimerRequest {
    pub(crate) path: String,
    /// Minimum and maximum delay, in microseconds; `None` to clear the timer.
    pub(crate) delay_us: Option<(u64, u64)>,
    /// See [`Entry::id`]. `None` sets the timer without a key, or clears all timers of the handler.
    id: Option<String>,
    values: String,
    context: Option<String>,
    /// Whether `node.clearTimer` was called with a key that is not an object.
    has_wrong_key: bool,
}

impl Pending {
    /// Returns what survives a crash: the number of calls, so that no id is used twice.
    pub(crate) fn after_crash(&self) -> Self {
        Self { entries: vec![], call_count: self.call_count }
    }

    /// Returns the size of the entries' JSON, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.entries.iter().flatten().map(|entry| entry.id.len() + entry.values.len()).sum()
    }

    /// Returns the slot of the open call with this id.
    pub(crate) fn slot_of_call(&self, id: &str) -> Option<u16> {
        self.slots(|entry| entry.id == id).next()
    }

    /// Removes and returns the entry of a slot.
    pub(crate) fn take(&mut self, slot: u16) -> Option<Arc<Entry>> {
        let entry = self.entries.get_mut(usize::from(slot).checked_sub(1)?)?.take();
        while self.entries.pop_if(|last| last.is_none()).is_some() {}
        entry
    }

    /// Applies a request for the handler at `path`. Returns the slots of the timers to set or to clear.
    pub(crate) fn apply(
        &mut self,
        path: &'static str,
        request: &TimerRequest,
        placeholders: &Placeholders<'_>,
    ) -> Result<Vec<u16>, String> {
        match (request.delay_us, &request.id) {
            (Some(_), None) => Ok(vec![0]),
            (Some(_), Some(id)) => {
                let id = placeholders.fill(id).into_owned();
                let entry =
                    Entry { path, id, values: request.values.clone(), context: request.context.clone() };
                Ok(vec![self.insert(entry)?])
            }
            (None, id) => {
                let is_cleared = |entry: &Entry| entry.path == path && id.iter().all(|id| *id == entry.id);
                let keyed = Vec::from_iter(self.slots(is_cleared));
                if request.has_wrong_key && !keyed.is_empty() {
                    return Err(r#"a key is an object, as in node.clearTimer("retry", { peer })"#.into());
                }
                keyed.iter().for_each(|slot| _ = self.take(*slot));
                Ok(id.is_none().then_some(0).into_iter().chain(keyed).collect())
            }
        }
    }

    /// Replaces the entry with the same path and id, or else stores `entry` in the first free slot. Returns the slot.
    fn insert(&mut self, entry: Entry) -> Result<u16, String> {
        let same = self.slots(|other| other.id == entry.id && other.path == entry.path).next();
        let free = || self.entries.iter().position(Option::is_none).unwrap_or(self.entries.len());
        let index = same.map_or_else(free, |slot| usize::from(slot) - 1);
        if index == ENTRIES_MAX {
            return Err(format!("it has more than {ENTRIES_MAX} keyed timers and open calls"));
        }
        self.entries.resize(self.entries.len().max(index + 1), None);
        self.entries[index] = Some(entry.into());
        if self.bytes() > PENDING_BYTES_MAX {
            return Err(format!(
                "its keyed timers and open calls hold more than {} MiB",
                PENDING_BYTES_MAX >> 20
            ));
        }
        Ok(index as u16 + 1)
    }

    fn slots(&self, matches: impl Fn(&Entry) -> bool) -> impl Iterator<Item = u16> {
        (1..).zip(&self.entries).filter_map(move |(slot, entry)| matches(entry.as_deref()?).then_some(slot))
    }
}

/// Released fingerprints hash the entries as this JSON.
impl Hash for Pending {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.entries.is_empty() && self.call_count == 0 {
            return;
        }
        let entries = self.entries.iter().map(|entry| match entry.as_deref() {
            Some(Entry { path, id, values, .. }) => {
                format!(r#"{{"path":"{path}","id":{},"values":{values}}}"#, Json::from(id.as_str()))
            }
            None => "null".into(),
        });
        (Vec::from_iter(entries).join(","), self.call_count).hash(hasher);
    }
}
