//! What a history says only indirectly: how an operation ended, which worker ran it, and whether it is final.

use super::edn::{elements, field, first_form, integer, json, word};
use super::history::History;
use playground_engine::history::Value;
use playground_recording::file::NODES_MAX;
use playground_recording::text::excerpt;
use playground_recording::{Operation, Outcome, Workload};
use playground_workload::error;
use std::collections::BTreeMap;

/// Stands for any error code that Maelstrom has no name for, because a history keeps only the name.
pub(super) const UNNAMED_CODE: u64 = 1_000;
const ABORT: u64 = 14;
/// Maelstrom waits 10 s before the final reads. This allows for an early timer.
const RECOVERY_MIN_US: u64 = 9_900_000;

/// Returns the outcome that a completion of the type `ok`, `fail` or `info` reports.
pub(super) fn outcome(kind: &str, event: &Value) -> Outcome {
    if kind == "ok" {
        return Outcome::Ok(json(field(event, "value")));
    }
    let reply = |code: Option<u64>, text: &Value| Outcome::Error {
        code: code.unwrap_or(UNNAMED_CODE),
        text: word(text).unwrap_or_default().into(),
    };
    let reason = field(event, "error");
    let text = word(reason).unwrap_or_default();
    if let [name, text] = elements(reason) {
        reply(word(name).and_then(error::named), text)
    } else if let Some(thrown) = text.strip_prefix("indeterminate: throw+: ").map(first_form) {
        // The clients of sets and counters do not catch error replies.
        reply(integer(field(&thrown, "code")), field(field(&thrown, "body"), "text"))
    } else if text.contains("Malformed RPC response") {
        Outcome::Malformed(malformed_reply(text))
    } else if kind == "fail" && !text.contains("timeout") {
        reply(Some(ABORT), reason)
    } else {
        Outcome::NoReply
    }
}

/// Shortens Maelstrom's complaint about a reply to the rest of a sentence that begins with the node's name.
pub(super) fn malformed_reply(complaint: &str) -> String {
    let reason =
        complaint.split_once("This is malformed because:").and_then(|(_, rest)| rest.split_once("See doc"));
    let detail = reason.map_or(String::new(), |(reason, _)| {
        format!(": {}", excerpt(&reason.split_whitespace().collect::<Vec<_>>().join(" ")))
    });
    format!("sent a reply that Maelstrom refused as malformed{detail}")
}

/// Returns whether an operation is a successful poll without its messages. For kafka's final operations, Maelstrom
/// writes the generator's values to `history.edn`, instead of the real ones.
pub(super) fn lacks_poll_result(operation: &Operation) -> bool {
    matches!(&operation.outcome, Outcome::Ok(value) if &**value == r#"[["poll"]]"#)
}

/// Fills in missing poll results and the keys of `assign` operations from `copies`, which are the same operations from another source.
pub(super) fn restore_polls(operations: &mut [Operation], copies: Vec<Operation>) {
    for (operation, copy) in operations.iter_mut().zip(copies) {
        if (operation.process, &operation.function) != (copy.process, &copy.function) {
            return;
        }
        let is_assignment = &*operation.function == "assign" && operation.completed_us.is_some();
        if is_assignment || lacks_poll_result(operation) {
            (operation.input, operation.outcome) = (copy.input, copy.outcome);
        }
    }
}

/// Returns the smallest number of workers that explains the process numbers. Worker `w` of `n` begins as process `w`,
/// and adds `n` after each operation of unknown outcome.
pub(super) fn worker_count(history: &History) -> Option<usize> {
    let first_us: BTreeMap<_, _> =
        history.operations.iter().rev().map(|own| (own.process, own.invoked_us)).collect();
    let fits = |count: &u32| {
        first_us.range(count..).all(|(process, first_us)| {
            history.retired_us.get(&(process - count)).is_some_and(|retired_us| retired_us < first_us)
        })
    };
    (1..=NODES_MAX as u32).find(fits).map(|count| count as usize)
}

/// Infers which operations belong to the test's final phase and sets their `is_final`, unless Maelstrom has already flagged any.
pub(super) fn mark_final(history: &mut History, workload: Workload, worker_count: usize) {
    use Workload::{Broadcast, GCounter, GSet, Kafka, PnCounter};
    let operations = &mut history.operations;
    let has_final_phase = matches!(workload, Broadcast | GSet | GCounter | PnCounter | Kafka);
    if !has_final_phase || !history.is_complete || operations.iter().any(|operation| operation.is_final) {
        return;
    }
    let is_write = |operation: &Operation| matches!(&*operation.function, "broadcast" | "add" | "send");
    let mut after_writes = operations.iter().rposition(is_write).map_or(0, |last| last + 1)..operations.len();
    let start = if !history.is_untimed {
        after_writes.rfind(|index| {
            let previous_us = operations[..*index].last().and_then(|previous| previous.completed_us);
            operations[*index].invoked_us >= previous_us.unwrap_or(0) + RECOVERY_MIN_US
        })
    } else if workload == Kafka {
        after_writes.find(|index| &*operations[*index].function == "crash")
    } else {
        after_writes.nth_back(worker_count - 1)
    };
    for operation in start.map_or(&mut [][..], |start| &mut operations[start..]) {
        operation.is_final = true;
    }
}
