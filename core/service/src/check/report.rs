//! The verdict of a program's test.

use super::{Check, Fault, Progress};
use crate::text::{counted, grouped, property_name};
use playground_engine::recipe::Recipe;
use playground_engine::script;
use playground_engine::view::PropertyView;
use playground_program::{Catalogue, NO_ERRORS};
use serde::{Deserialize, Serialize};

/// The result of a test.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the program has passed.
    pub verdict: Verdict,
    /// The verdict, with its reason.
    pub sentence: String,
    /// The names of the kinds of fault.
    pub faults: Vec<String>,
    /// How much was tried.
    pub progress: Progress,
    /// The run that fails.
    pub failure: Option<Failure>,
}

/// Whether a program has passed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// No run fails, every operation has succeeded, and every “sometimes” property has held. This is not a proof.
    Passed,
    /// A run fails.
    Failed,
    /// No run fails, but the runs cover too little, or the test was stopped.
    Inconclusive,
}

/// A run in which a property fails.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The property's id.
    pub property: String,
    /// What is wrong, without a full stop.
    pub witness: String,
    /// The run. The property fails at its last step.
    pub recipe: Recipe,
}

impl Report {
    pub(super) fn of(check: &Check) -> Self {
        let failure = check.failed.as_ref().map(|failed| failed.failure.clone());
        let (verdict, sentence) = match (&check.failed, doubt(check)) {
            (Some(failed), _) => (Verdict::Failed, failed.sentence()),
            (None, Some(doubt)) => {
                (Verdict::Inconclusive, format!("Inconclusive: no run fails, but {doubt}."))
            }
            (None, None) => (
                Verdict::Passed,
                format!("Passed {}. Random runs are no proof.", counted(check.progress.runs, "run")),
            ),
        };
        let faults = Fault::ALL
            .iter()
            .filter(|(fault, _)| check.planner.settings().faults.contains(fault))
            .map(|(_, name)| (*name).into());
        Self { verdict, sentence, faults: faults.collect(), progress: check.progress, failure }
    }
}

impl Failure {
    /// Returns the run in the run language.
    pub fn text(&self, catalogue: Catalogue) -> String {
        let entry = catalogue.find(&self.recipe.protocol).expect("the test has loaded this program");
        script::write(entry, &self.recipe, self.recipe.length).expect("the test has played this run")
    }
}

/// Returns how a property has failed, and the assumption that the run has violated before, if any.
pub(super) fn witness_of(property: &PropertyView) -> Option<String> {
    let mut text = property.failure.as_ref()?.text.trim_end_matches('.').to_owned();
    text.extend(property.caveat().map(|caveat| format!(". It is not guaranteed here: {caveat}")));
    Some(text)
}

pub(crate) fn failure_sentence(property: &str, step: u64, witness: &str) -> String {
    let what = if property == NO_ERRORS {
        "Error".into()
    } else {
        format!("Failed: {} is violated", property_name(property))
    };
    format!("{what} at step {step}: {}.", witness.trim_end_matches('.'))
}

/// Returns why a test without a failure is inconclusive, as a clause; `None` if the test passes.
fn doubt(check: &Check) -> Option<String> {
    let runs = counted(check.progress.runs, "run");
    let stop = check.has_runs_left().then(|| format!("the test was stopped after {runs}"));
    if let Some(first) = &check.endless.first {
        Some(stop.map_or_else(|| first.clone(), |stop| format!("{first}, and {stop}")))
    } else if stop.is_some() {
        stop
    } else if let Some(first) = &check.outside_assumptions.first {
        Some(format!(
            "an assumption is violated in {} of {runs}. {first}",
            grouped(check.outside_assumptions.count)
        ))
    } else if let Some(id) = check.unanswered.first() {
        Some(format!("no “{id}” has ever succeeded"))
    } else if let Some(name) = check.unreached.first() {
        Some(format!("“{name}” has never held"))
    } else {
        (!check.program.has_requirements())
            .then(|| "the program has no workload and no property to check".into())
    }
}
