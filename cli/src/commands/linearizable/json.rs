//! The verdict on a history as JSON.
//!
//! The fields keep their order, and a history's values their spelling, so this does not go through `serde_json::Value`,
//! which would sort the fields and round the values.

use super::check::Check;
use playground_core::history::{NoteKind, Value};
use playground_service::history::{Note, Verdict, Violation, WeakerModel};

pub(super) fn result(check: &Check) -> String {
    let report = &check.report;
    let (linearizable, stuck) = match &report.verdict {
        Verdict::Linearizable(_) => ("true", "null".into()),
        Verdict::NotLinearizable(violation) => ("false", stuck(check, violation)),
        Verdict::NothingToCheck | Verdict::Unknown(_) => ("null", "null".into()),
    };
    let notes: Vec<String> = report.notes.iter().map(note).collect();
    let weaker: Vec<String> = check.weaker.models.iter().map(weaker_model).collect();
    let order = check.weaker.order.as_ref().map(|order| Vec::from_iter(order.iter().map(|index| index + 1)));
    let mut fields = vec![
        ("linearizable", linearizable.into()),
        ("operations", report.operations().to_string()),
        ("ok", report.ok.to_string()),
        ("failed", report.failed.to_string()),
        ("open", report.open.to_string()),
        ("seconds", format!("{:.6}", check.seconds)),
        ("stuck", stuck),
        ("skipped_lines", report.count(NoteKind::SkippedLines).to_string()),
        ("reordered_events", report.count(NoteKind::ReorderedEvents).to_string()),
        ("ignored_nil_reads", report.count(NoteKind::NilReads).to_string()),
        ("notes", format!("[{}]", notes.join(","))),
        ("weaker_models", format!("[{}]", weaker.join(","))),
        ("order", serde_json::json!(order).to_string()),
    ];
    fields.extend(check.partial.map(|partial| ("partial", serde_json::json!(partial).to_string())));
    object(&fields)
}

fn stuck(check: &Check, stuck: &Violation) -> String {
    let operation = &check.task.history().operations()[stuck.operation as usize];
    object(&[
        ("operation", (stuck.operation + 1).to_string()),
        ("line", operation.source.to_string()),
        ("process", check.task.history().processes()[operation.process as usize].to_json()),
        ("f", string(&operation.f)),
        ("value", operation.output().unwrap_or(&operation.input).to_json()),
        ("text", string(&stuck.text)),
        ("key", stuck.key_json.clone()),
        ("state", string(&stuck.state)),
        ("placed", stuck.order.len().to_string()),
        ("hint", check.hint(stuck).map_or("null".into(), |hint| string(&hint))),
        ("stale_read", check.weaker.stale_read.is_some().to_string()),
    ])
}

fn weaker_model(model: &WeakerModel) -> String {
    let holds = serde_json::json!(model.holds).to_string();
    object(&[("id", string(&model.id)), ("holds", holds), ("text", string(&model.text))])
}

fn note(note: &Note) -> String {
    object(&[
        ("id", string(&note.id)),
        ("count", note.count.to_string()),
        ("line", note.line.to_string()),
        ("text", string(&note.text)),
    ])
}

fn string(text: &str) -> String {
    Value::text(text).to_json()
}

/// Joins field names and JSON texts to an object.
fn object(fields: &[(&str, String)]) -> String {
    let fields: Vec<String> = fields.iter().map(|(name, json)| format!("\"{name}\":{json}")).collect();
    format!("{{{}}}", fields.join(","))
}
