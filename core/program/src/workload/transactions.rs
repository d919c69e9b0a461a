//! The workloads of transactions. `playground_transactions` judges their histories.

use super::checks::{Problem, clients_of, events_of};
use super::clients::Call;
use super::{Workload, query, update};
use crate::isolation::history_value;
use playground_engine::history::{self, History};
use playground_engine::protocol::{ArgSpec, Operation, OperationSpec};
use playground_engine::value::Say;
use playground_transactions::{Anomaly, Checker, Model, Options, Verdict};
use playground_workload::rules::transaction::check_steps;
use serde_json::{Value, json};

const KEYS: u64 = 3;
/// The possible micro-operations of a transaction: `r0` reads key 0, `w0` writes it, and `none` does nothing.
const STEPS: &[&str] = &["r0", "w0", "r1", "w1", "r2", "w2", "none"];

const fn step(id: &'static str, default: u64) -> ArgSpec {
    ArgSpec::named(id, 2 * KEYS, default, STEPS)
}

/// The operations of both transaction workloads. A `read` is a transaction that reads every key.
pub(super) const OPERATIONS: &[OperationSpec] = &[
    update(
        "txn",
        "Transaction",
        &[step("first", 0), step("second", 1), step("third", 2 * KEYS), step("fourth", 2 * KEYS)],
    ),
    query("read", "Read all keys", &[]),
];

/// Returns a transaction's micro-operations as JSON, such as `[["r", 0, null]]`. Written values are unique, as the checker requires.
pub(super) fn steps(workload: Workload, Operation { id, args, .. }: &Operation) -> Value {
    let write = if matches!(workload, Workload::TxnListAppend(_)) { "append" } else { "w" };
    let codes = if args.is_empty() { (0..KEYS).map(|key| 2 * key).collect() } else { args.clone() };
    let steps = (1..).zip(codes).filter(|(_, code)| *code < 2 * KEYS);
    steps
        .map(|(position, code)| match code % 2 {
            0 => json!(["r", code / 2, null]),
            _ => json!([write, code / 2, 10 * id.0 + position]),
        })
        .collect()
}

/// Checks that the transactions so far have no anomaly that `model` forbids.
pub(super) fn check(workload: Workload, model: Model, calls: &[&Call]) -> Result<(), Problem> {
    let Some(anomaly) = first_anomaly(workload, model, calls)? else { return Ok(()) };
    let places = anomaly
        .transactions
        .iter()
        .map(|own| (own.name.clone(), " is at ", calls[own.operation as usize].node));
    let text =
        format!("gives a reply that {} forbids ({}). {} ", model.name(), anomaly.kind, anomaly.sentence);
    Err(Problem::Invalid((text, Vec::from_iter(places)).phrase()))
}

/// Returns the most serious anomaly in `calls` that `model` forbids. The anomaly refers to transactions by their indices in `calls`.
pub(super) fn first_anomaly(
    workload: Workload,
    model: Model,
    calls: &[&Call],
) -> Result<Option<Anomaly>, Problem> {
    let (mut history, clients) = (History::default(), clients_of(calls));
    for (index, reply) in events_of(calls) {
        let operation = &calls[index].operation;
        match reply {
            None => {
                let client = history::Value::Int(clients[index] as i64);
                history.invoke(client, "txn", history_value(&steps(workload, operation)), operation.id.0);
            }
            Some(reply) if reply.is_refusal() => history.fail(index, history::Value::Nil),
            Some(reply) if reply.is_error() => history.info(index, history::Value::Nil),
            Some(reply) => history.ok(index, history_value(&reply.body["txn"])),
        }
    }
    // Maelstrom also assumes that writes follow reads.
    let options = Options { models: vec![model], writes_follow_reads: true, initial: None };
    let mut checker = Checker::new(&history, options).map_err(|_| Problem::Undecided)?;
    while !checker.advance() {}
    let report = checker.report();
    if report.verdict == Verdict::Unknown {
        Err(Problem::Undecided)
    } else {
        Ok(report.anomalies.into_iter().next())
    }
}

/// Returns whether `reply` has the same micro-operations as `request`, with a result of the right type for each read.
pub(super) fn is_well_formed(workload: Workload, request: &Value, reply: &Value) -> bool {
    let has_lists = matches!(workload, Workload::TxnListAppend(_));
    let has_only_integers = |step: &Value| match &step[2] {
        Value::Array(elements) => has_lists && elements.iter().all(Value::is_i64),
        value => value.is_null() || value.is_i64(),
    };
    request["txn"].as_array().zip(reply["txn"].as_array()).is_some_and(|(asked, answered)| {
        check_steps(asked, answered, has_lists).is_ok() && answered.iter().all(has_only_integers)
    })
}
