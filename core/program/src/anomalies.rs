//! The anomalies that a program detects. Unlike properties, they are not part of a run's state or its fingerprint.

use crate::call::read_json;
use crate::error::one_line;
use crate::example::Witness;
use crate::observers::{self, Observer};
use crate::protocol::Interpreted;
use playground_engine::protocol::{Member, Observation};
use playground_engine::view::ExampleDetails;
use serde_json::Value as Json;
use std::sync::{Arc, OnceLock};

/// The results of all detectors at one step. They are computed together, when the engine asks for the first result.
#[derive(Debug, Clone, Default)]
pub(crate) struct Detections(OnceLock<Arc<[Option<Witness>]>>);

/// Returns what the detector at `index` of this mode's anomalies finds in `step`, or an error message if the detector fails.
pub(crate) fn occurrence(step: &Observation<'_, Interpreted>, index: usize) -> Option<String> {
    witness(step, index).map(|found| found.text.clone())
}

/// Returns the nodes and the data of [`occurrence`].
pub(crate) fn details(step: &Observation<'_, Interpreted>, index: usize) -> Option<ExampleDetails> {
    witness(step, index).map(|found| found.details.clone())
}

fn witness<'a>(step: &Observation<'a, Interpreted>, index: usize) -> Option<&'a Witness> {
    let Detections(results) = &step.ghost.detections.0;
    results.get_or_init(|| detect_all(step))[index].as_ref()
}

fn detect_all(step: &Observation<'_, Interpreted>) -> Arc<[Option<Witness>]> {
    let Interpreted { program, roster, tables, .. } = step.protocol;
    let answered = Json::from(step.ghost.clients.answered.0.as_slice()).to_string();
    let seen = step.ghost.detectors_input(step.protocol, step.nodes);
    let ids = tables.checks.anomalies.iter().map(|anomaly| Json::from(anomaly.spec().id()));
    let detectors = Vec::from_iter(ids.map(|id| Observer { key: id.to_string(), argument: &answered }));
    let results = observers::call_each(program, "detect", &detectors, &seen, |_, output| read_json(output));
    let witnesses = results.into_iter().map(|result| match result {
        Ok(result) => read(&result, roster),
        Err(error) => Some(described(&format!("“detect” fails: {error}"))),
    });
    witnesses.collect()
}

fn read(result: &Json, roster: &[Member]) -> Option<Witness> {
    Some(match result {
        Json::Null | Json::Bool(false) => return None,
        Json::String(text) => described(text),
        Json::Object(_) => Witness::read(result, roster)
            .unwrap_or_else(|error| described(&format!("“detect” fails: {error}"))),
        other => described(&format!("“detect” returns {other}")),
    })
}

fn described(text: &str) -> Witness {
    Witness { text: one_line(text), details: ExampleDetails::default() }
}
