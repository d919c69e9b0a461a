//! The catalogue as JSON.

use crate::error::Result;
use playground_core::param::{ParamKind, ParamSpec};
use playground_core::protocol::{ArgSpec, OperationSpec, Twin};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::scenario::Scenario;
use playground_core::session::Session;
use playground_core::view::MeasureView;
use playground_program::listing::is_liveness;
use serde_json::{Value, json};

/// Returns the object of one protocol.
pub(super) fn entry(entry: &Entry) -> Result<Value> {
    let meta = entry.meta;
    let session = entry.open(&Recipe::of(meta))?;
    let anomalies = session.anomaly_specs().into_iter();
    let anomalies =
        anomalies.map(|kind| json!({"id": kind.id(), "title": kind.title(), "condition": kind.condition()}));
    let vocabulary = session.vocabulary();
    let situations = vocabulary.situations.iter();
    let situations = situations
        .map(|own| json!({"condition": own.names[0], "synonyms": own.names[1..], "meaning": own.meaning}));
    let values =
        vocabulary.values.iter().map(|own| json!({"label": own.label, "rows": own.rows, "forms": own.forms}));
    let sources = meta.sources.iter().map(|source| json!({"title": source.title, "url": source.url}));
    Ok(json!({
        "slug": meta.slug,
        "title": meta.title,
        "group": meta.group,
        "sources": sources.collect::<Value>(),
        "params": meta.params.iter().map(param).collect::<Value>(),
        "operations": meta.operations.iter().map(operation).collect::<Value>(),
        "properties": properties(&session),
        "anomalies": anomalies.collect::<Value>(),
        "situations": situations.collect::<Value>(),
        "values": values.collect::<Value>(),
        "simplifications": entry.meta.simplifications,
        "twins": meta.twins.iter().map(twin).collect::<Value>(),
        "scenarios": entry.scenarios.iter().map(|own| scenario(entry, own)).collect::<Result<Value>>()?,
        "measures": session.measures().values.iter().map(measure).collect::<Value>(),
    }))
}

fn properties(session: &Session) -> Value {
    let checked = session.findings().properties.into_iter().map(|property| {
        let assumptions: Value =
            property.assumptions.iter().map(|own| json!({"id": own.id, "text": own.text})).collect();
        let mut object =
            json!({"id": property.id, "kind": "safety", "text": property.text, "assumptions": assumptions});
        if is_liveness(session, &property) {
            (object["kind"], object["liveness"]) = ("liveness".into(), true.into());
        }
        object
    });
    let goals = session.goals().into_iter();
    checked.chain(goals.map(|goal| json!({"id": goal.id, "kind": "liveness", "text": goal.text}))).collect()
}

fn twin(twin: &Twin) -> Value {
    let params: Value = twin.params.iter().copied().collect();
    json!({"id": twin.id, "title": twin.title, "params": params, "breaks": twin.breaks})
}

fn scenario(entry: &Entry, scenario: &Scenario) -> Result<Value> {
    let link = entry.scenario(scenario.id)?.session.recipe().to_link();
    Ok(json!({"id": scenario.id, "title": scenario.title, "caption": scenario.caption, "link": link}))
}

fn measure(measure: &MeasureView) -> Value {
    json!({"id": measure.id, "title": measure.title, "unit": measure.unit.name(), "formula": measure.formula})
}

fn param(spec: &ParamSpec) -> Value {
    let (min, max) = spec.bounds();
    let (kind, choices) = match spec.kind {
        ParamKind::Number { .. } => ("number", json!([])),
        ParamKind::Flag { .. } => ("flag", json!(["off", "on"])),
        ParamKind::Choice { options, .. } => ("choice", json!(options)),
    };
    let mut param = json!({
        "id": spec.id,
        "title": spec.title,
        "kind": kind,
        "default": spec.default_value(),
        "min": min,
        "max": max,
        "choices": choices,
    });
    if let Some(none) = spec.none_value() {
        param["none"] = none.into();
    }
    param
}

fn operation(spec: &OperationSpec) -> Value {
    let arg = |arg: &ArgSpec| json!({"id": arg.id, "max": arg.max, "words": arg.words, "words_from": arg.words_from});
    json!({"id": spec.id, "title": spec.title, "kind": spec.kind.name(), "args": spec.args.iter().map(arg).collect::<Vec<_>>()})
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_liveness_property_of_a_program_has_the_kind_liveness() {
        let chord = entry(crate::protocols::catalogue().find("chord").unwrap()).ok().unwrap();
        let live = chord["properties"].as_array().unwrap().iter().filter(|own| own["kind"] != "safety");
        let live: Value = live.map(|own| json!([own["id"], own["kind"]])).collect();
        assert_eq!(live, json!([["liveness", "liveness"]]));
    }
}
