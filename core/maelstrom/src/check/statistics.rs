//! Counts and latencies.
//!
//! A read that gets an error or times out counts as failed. For `g-set` and the counters, Maelstrom counts it as unknown. As in Maelstrom,
//! the crash of a `kafka` client counts as unknown. Server messages include the lost ones, but not the network's duplicates.

use super::operations::{end_us, is_ok, is_refused};
use super::{Quantiles, Statistics};
use playground_recording::follow::is_between_servers;
use playground_recording::{Message, Operation, Outcome, Recording, text};
use playground_workload::Object;
use std::cmp::Reverse;
use std::collections::BTreeMap;

impl Statistics {
    /// Returns all figures but the stable latency, which the check of a set measures.
    pub(super) fn of(recording: &Recording) -> Self {
        let Recording { operations, messages, .. } = recording;
        let successes = || operations.iter().filter(|operation| is_ok(operation));
        let (ok, failed) = (successes().count(), operations.iter().filter(|own| has_failed(own)).count());
        let sent = messages.iter().filter(|own| !own.is_duplicate && is_between_servers(recording, own));
        let server_messages = (!messages.is_empty()).then(|| sent.clone().count());
        Self {
            ok,
            failed,
            unknown: operations.len() - ok - failed,
            server_messages,
            commonest_messages: commonest_types(sent),
            messages_per_operation: server_messages
                .filter(|_| !operations.is_empty())
                .map(|count| count as f64 / operations.len() as f64),
            latency: Quantiles::of(successes().map(|own| end_us(own).saturating_sub(own.invoked_us))),
            stable_latency: None,
        }
    }

    /// Returns the label and text of each figure that the run has.
    pub fn rows(&self) -> Vec<(&'static str, String)> {
        let [ok, failed, unknown] =
            [self.ok, self.failed, self.unknown].map(|count| text::grouped(count as u64));
        let commonest = Vec::from_iter(
            self.commonest_messages
                .iter()
                .map(|(kind, count)| format!("{kind} {}", text::grouped(*count as u64))),
        );
        let rows = [
            ("Operations", Some(format!("{ok} ok, {failed} failed, {unknown} unknown"))),
            ("Server messages", self.server_messages.map(|count| text::grouped(count as u64))),
            ("Commonest types", (!commonest.is_empty()).then(|| commonest.join(", "))),
            ("Messages per operation", self.messages_per_operation.map(|ratio| format!("{ratio:.2}"))),
            ("Reply latency", self.latency.map(Quantiles::text)),
            ("Stable latency", self.stable_latency.map(Quantiles::text)),
        ];
        rows.into_iter().filter_map(|(label, text)| Some((label, text?))).collect()
    }
}

impl Quantiles {
    /// Returns the quantiles of some times. As in Jepsen, quantile q of n times is the one at index ⌊nq⌋.
    pub(super) fn of(times_us: impl Iterator<Item = u64>) -> Option<Self> {
        let mut times_us = Vec::from_iter(times_us);
        times_us.sort_unstable();
        let max_us = *times_us.last()?;
        let [min_us, median_us, p95_us, p99_us] =
            [0, 50, 95, 99].map(|percent| times_us[times_us.len() * percent / 100]);
        Some(Self { min_us, median_us, p95_us, p99_us, max_us })
    }

    fn text(self) -> String {
        let [median, p95, p99, max] =
            [self.median_us, self.p95_us, self.p99_us, self.max_us].map(text::duration);
        format!("median {median}, 95% {p95}, 99% {p99}, maximum {max}")
    }
}

fn commonest_types<'a>(messages: impl Iterator<Item = &'a Message>) -> Vec<(String, usize)> {
    let mut counts = BTreeMap::<String, usize>::new();
    for kind in messages.filter_map(|message| Object::parse(&message.body).ok()?.get("type")) {
        *counts.entry(kind).or_default() += 1;
    }
    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, count)| Reverse(*count));
    counts.iter().take(3).map(|(kind, count)| (text::excerpt(kind), *count)).collect()
}

/// Returns whether an operation ended without a result, and certainly had no effect.
fn has_failed(operation: &Operation) -> bool {
    let only_reads = matches!(&*operation.function, "read" | "assign");
    let is_unserved = matches!(operation.outcome, Outcome::Error { .. } | Outcome::NoReply);
    is_refused(operation) || (only_reads && is_unserved && operation.completed_us.is_some())
}
