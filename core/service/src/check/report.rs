//! The verdict of a program's test.

use super::{Check, Failure, Fault, Progress};
use crate::text::{counted, grouped};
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
