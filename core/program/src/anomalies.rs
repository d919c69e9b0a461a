//! The anomalies that a program detects. Unlike properties, they are not part of a run's state or its fingerprint.

use crate::call::query;
use crate::error::one_line;
use crate::protocol::Interpreted;
use playground_engine::protocol::Observation;
use serde_json::Value as Json;

/// Runs the `detect` function of the program's anomaly at `index` on `step`.
/// Returns a description of what it found, an error message if it failed, or `None` if it found nothing.
pub(crate) fn occurrence(step: &Observation<'_, Interpreted>, index: usize) -> Option<String> {
    let Interpreted { program, roster, .. } = step.protocol;
    let (definition, clients) = (program.definition, &step.ghost.clients);
    let calls = clients.to_json(definition.is_timed, roster);
    let run = format!(r#"{{"calls":{calls},"spans":{}}}"#, clients.spans());
    let seen = step.ghost.what_properties_see(step.protocol, step.nodes);
    match query(program, &["anomalies", definition.anomalies[index].kind.id(), "detect"], &seen, &run)
        .as_deref()
    {
        Ok(Json::Null | Json::Bool(false)) => None,
        Ok(Json::String(witness)) => Some(one_line(witness)),
        Ok(other) => Some(one_line(&format!("“detect” returns {other}"))),
        Err(error) => Some(format!("“detect” fails: {error}")),
    }
}
