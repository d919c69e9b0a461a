//! The verdict on transactions as JSON.

use super::Outcome;
use playground_service::transactions::Report;
use playground_transactions::{Anomaly, CycleStep, Participant, Verdict};
use serde_json::{Value, json};

pub(super) fn result(outcome: &Outcome) -> Value {
    let Report { result, ok, failed, open, notes } = &outcome.report;
    let valid = match result.verdict {
        Verdict::Valid => Some(true),
        Verdict::Invalid => Some(false),
        Verdict::Unknown | Verdict::NothingToCheck => None,
    };
    let mut json = json!({
        "valid": valid,
        "sentence": result.sentence,
        "workload": result.workload,
        "models": result.models,
        "anomalies": Value::from_iter(result.anomalies.iter().map(anomaly)),
        "allowed": Value::from_iter(result.allowed.iter().map(anomaly)),
        "ruled_out": result.ruled_out,
        "transactions": ok + failed + open,
        "ok": ok,
        "failed": failed,
        "open": open,
        "seconds": outcome.seconds,
        "notes": notes,
    });
    if let Some(partial) = outcome.partial {
        json["partial"] = json!(partial);
    }
    json
}

fn anomaly(anomaly: &Anomaly) -> Value {
    let transaction = |own: &Participant| json!({ "name": own.name, "line": own.line, "process": own.process, "text": own.text });
    let step = |step: &CycleStep| json!({ "dependency": step.dependency, "reason": step.reason });
    json!({
        "kind": anomaly.kind.to_string(),
        "count": anomaly.count,
        "sentence": anomaly.sentence,
        "transactions": Value::from_iter(anomaly.transactions.iter().map(transaction)),
        "cycle": anomaly.cycle.as_ref().map(|cycle| Value::from_iter(cycle.steps.iter().map(step))),
        "search_cut_short": anomaly.is_search_cut_short,
    })
}
