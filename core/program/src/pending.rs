//! A node's keyed timers and open calls. They stay outside the interpreter, so a handler costs the same however many there are.

use crate::call_ids::Placeholders;
use serde::Deserialize;
use std::sync::Arc;

/// Maximum combined number of keyed timers and unanswered `node.call`s for one node.
const ENTRIES_MAX: usize = 1_000;
/// Maximum total size of a node's keyed timers and unanswered `node.call`s, in bytes of JSON.
pub(crate) const PENDING_BYTES_MAX: usize = 1 << 20;

/// A node's keyed timers (those set with a key such as `{ peer }`) and unanswered `node.call`s.
/// Each is backed by a simulator timer, which is identified by a slot number.
#[derive(Debug, Clone, Default, Hash)]
pub(crate) struct Pending {
    /// `entries[i]` holds the timer or call in slot `i + 1`, or `None` if that slot is free. The last element is never `None`.
    entries: Vec<Option<Arc<Entry>>>,
    /// How many times the node has used `node.call`. New call ids are generated from this count.
    pub(crate) call_count: u64,
}

/// A running timer that was set with a key, or a `node.call` that is waiting for its reply.
#[derive(Debug, Hash)]
pub(crate) struct Entry {
    /// The path of the timer's handler, such as `timers.retry` or `timeouts.append`.
    pub(crate) path: &'static str,
    /// For a timer, its key as JSON; for a `node.call`, its call id.
    id: String,
    /// The arguments to pass to the timer's handler after `node`, as a JSON array.
    pub(crate) values: String,
    /// The context that was passed to `node.call`, as JSON. The handler of the reply receives it.
    pub(crate) context: Option<String>,
}

/// One use of `node.setTimer`, `node.clearTimer` or `node.call`. The string fields have the same meaning as in [`Entry`].
#[derive(Debug, Default, PartialEq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct TimerRequest {
    pub(crate) path: String,
    /// Minimum and maximum delay, in microseconds; `None` to clear the timer.
    pub(crate) delay_us: Option<(u64, u64)>,
    /// The timer's key or the call's id, as in [`Entry::id`].
    /// If `None`, a request to set affects the handler's unkeyed timer, and a request to clear affects all of the handler's timers.
    id: Option<String>,
    pub(crate) values: String,
    context: Option<String>,
    /// Whether `node.clearTimer` was called with a key that is not an object.
    has_wrong_key: bool,
}

impl Pending {
    /// Returns the state after a crash: all timers and calls are dropped, but `call_count` is kept, so that no call id is reused.
    pub(crate) fn after_crash(&self) -> Self {
        Self { entries: vec![], call_count: self.call_count }
    }

    /// Returns the total size of the ids and handler arguments of all pending timers and calls, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.entries.iter().flatten().map(|entry| entry.id.len() + entry.values.len()).sum()
    }

    /// Returns the timer slot of the unanswered `node.call` with the given `id`, if any.
    pub(crate) fn slot_of_call(&self, id: &str) -> Option<u16> {
        self.slots(|entry| entry.id == id).next()
    }

    /// Removes and returns the timer or call in `slot`, if any.
    pub(crate) fn take(&mut self, slot: u16) -> Option<Arc<Entry>> {
        let entry = self.entries.get_mut(usize::from(slot).checked_sub(1)?)?.take();
        while self.entries.pop_if(|last| last.is_none()).is_some() {}
        entry
    }

    /// Adds or removes timers of the handler at `path`, as `request` asks.
    /// Returns the slots of the simulator timers to set or clear, where slot 0 is the handler's unkeyed timer.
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
