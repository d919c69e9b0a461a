//! Looks for the cause of a wrong count in the nodes' use of the key-value services: a stale answer, a failed compare-and-swap, or a
//! lost update. A cause is given only if its numbers fit the count.

use super::Counter;
use crate::check::causes::Cause;
use crate::check::causes::calls::{Call, Key, Seen};
use crate::check::causes::stale::Stale;
use crate::check::operations::{clause, end_us, is_read};
use playground_recording::{Operation, Recording, text};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

impl Counter<'_> {
    /// Explains why the final `read` returned the wrong `count`.
    pub(super) fn service_cause(&self, keys: &[Key<'_>], read: &Operation, count: i128) -> Option<Cause> {
        self.stale_answers(keys, read, count)
            .or_else(|| self.failed_swaps(keys, count))
            .or_else(|| keys.iter().find_map(|key| lost_update(self.recording, key, count)))
    }

    /// Names one of the reading node's stale answers, if together they account for the whole error.
    fn stale_answers(&self, keys: &[Key<'_>], read: &Operation, count: i128) -> Option<Cause> {
        let lags = Vec::from_iter(keys.iter().filter_map(|key| {
            let stale = Stale::at(key, key.last_answer(self.recording, read)?)?;
            let lag = total(stale.missed.stored?)? - seen_total(stale.answer)?;
            (lag != 0).then_some((stale, lag))
        }));
        let (example, _) = lags.first()?;
        let lag: i128 = lags.iter().map(|(_, lag)| *lag).sum();
        self.allowed.contains(count + lag).then(|| example.cause(self.recording))
    }

    /// Names an add that was acknowledged after a failed compare-and-swap and without a write, if such adds account for the whole error.
    fn failed_swaps(&self, keys: &[Key<'_>], count: i128) -> Option<Cause> {
        let calls = || keys.iter().flat_map(|key| key.calls.iter().map(move |call| (key, call)));
        let writes = calls().filter(|(_, call)| call.stored.is_some());
        let writes = BTreeSet::from_iter(writes.map(|(_, call)| (call.node, call.time_us)));
        let failures = calls().filter(|(_, call)| call.is_failed_swap());
        let failures =
            BTreeMap::from_iter(failures.map(|(key, call)| ((call.node, call.time_us), (key, call))));
        let adds = self.successes().filter(|(_, add, delta)| !is_read(add) && *delta != 0);
        let dropped = Vec::from_iter(adds.filter_map(|(_, add, delta)| {
            let period = (add.node, add.invoked_us)..=(add.node, end_us(add).max(add.invoked_us));
            let (_, &(key, swap)) = failures.range(period.clone()).next_back()?;
            writes.range(period).next().is_none().then_some((add, key, swap, delta))
        }));
        let sum: i128 = dropped.iter().map(|(.., delta)| *delta).sum();
        let &(add, key, swap, delta) = dropped.first().filter(|_| self.allowed.contains(count + sum))?;
        let text = format!(
            "{}, although its compare-and-swap of {} in {} had failed",
            clause(self.recording, add, &format!("acknowledged an add of {delta}")),
            text::excerpt(key.name),
            key.service
        );
        let cause = Cause { text, time_us: swap.time_us, messages: vec![swap.request, swap.reply] };
        Some(with_stale_basis(self.recording, key, swap, cause))
    }
}

/// Finds an overwritten value in a key that ends with the wrong count.
fn lost_update(recording: &Recording, key: &Key<'_>, count: i128) -> Option<Cause> {
    total(key.stored(key.last_write)?).filter(|last| *last == count)?;
    key.calls.iter().find_map(|write| {
        let (read, lost) = (&key.calls[write.basis?], &key.calls[write.previous_write?]);
        let (written, overwritten) = (write.stored?, lost.stored?);
        if lost.node == write.node || seen_total(read)? >= total(overwritten)? {
            return None;
        }
        // `seq-kv` may have ordered a write of the value that was read before the other write, and then nothing was overwritten.
        if key.is_sequential() && seen_total(read) == total(written) {
            return None;
        }
        let seen = if let Some(Seen::Value(json)) = read.seen { json } else { "no value" };
        let text = format!(
            "{} {} {} from {} in {} and wrote {} at {}, over the {} that {} had stored",
            recording.name(write.node),
            if read.is_swap { "expected" } else { "read" },
            text::excerpt(seen),
            text::excerpt(key.name),
            key.service,
            text::excerpt(written),
            text::time(write.time_us),
            text::excerpt(overwritten),
            recording.name(lost.node)
        );
        let messages = vec![read.reply, lost.request, write.request];
        Some(with_stale_basis(recording, key, write, Cause { text, time_us: write.time_us, messages }))
    })
}

/// Extends `cause` with the answer on which `call` was based, if that answer was stale.
fn with_stale_basis(recording: &Recording, key: &Key<'_>, call: &Call<'_>, mut cause: Cause) -> Cause {
    if let Some(stale) = call.basis.and_then(|position| Stale::at(key, position)) {
        let Cause { text, messages, .. } = stale.cause(recording);
        cause.text += &format!(". {text}");
        cause.messages.extend(messages);
        cause.messages.sort_unstable();
        cause.messages.dedup();
    }
    cause
}

/// Returns the count that an answer shows. A missing key counts as 0.
fn seen_total(call: &Call<'_>) -> Option<i128> {
    match call.seen? {
        Seen::Value(json) => total(json),
        Seen::Missing => Some(0),
        Seen::OtherThan(_) => None,
    }
}

/// Returns the count in a stored value: an integer, or the sum of a list or an object of integers.
fn total(json: &str) -> Option<i128> {
    let integer = |value: &Value| value.as_i64().map(i128::from);
    match serde_json::from_str::<Value>(json).ok()? {
        Value::Array(items) => items.iter().map(integer).sum(),
        Value::Object(fields) => fields.values().map(integer).sum(),
        value => integer(&value),
    }
}
