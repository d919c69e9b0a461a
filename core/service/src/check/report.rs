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
    /// No run failed, each kind of operation succeeded at least once, and each “sometimes” property held at least once. This is not a proof.
    Passed,
    /// A run fails.
    Failed,
    /// No run failed, but the test was stopped early or its coverage was insufficient, for example because an operation never succeeded.
    Inconclusive,
}

impl Report {
    pub(super) fn of(check: &Check) -> Self {
        let failure = check.failed.as_ref().map(|failed| failed.failure.clone());
        let (verdict, sentence) = match (&check.failed, doubt(check)) {
            (Some(failed), _) => (Verdict::Failed, failed.sentence(check.program.entry.meta)),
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

/// For a test in which no run failed, returns the reason why it is inconclusive, as a sentence fragment; `None` if the test passes.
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
