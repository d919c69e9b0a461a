//! The progress and the result of a search.

use super::Verdict;
use playground_engine::explore::Bounds;
use serde::{Deserialize, Serialize};

/// The result of a search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// What the search has shown.
    pub verdict: Verdict,
    /// The verdict as a sentence, in [`Wording::PLAIN`](super::Wording::PLAIN).
    pub sentence: String,
    /// The ids of the properties that had failed before the search began.
    pub failed_before: Vec<String>,
    /// The sentence that names those properties, if there are any.
    pub failed_before_sentence: Option<String>,
    /// Whether the model checker ran out of states without skipping any random choice. A proof needs more: see the verdict.
    pub is_complete: bool,
    /// The bounds that were used.
    pub bounds: Bounds,
    /// The work done.
    pub progress: Progress,
    /// The number of renamings that each state stands for; 1 without symmetry.
    pub renamings: u64,
    /// The approximate memory per state, in bytes.
    pub bytes_per_state: u64,
    /// If the run has a twin switched on, a scenario that shows its failure. The search may miss that.
    pub twin_scenario: Option<TwinScenario>,
}

/// How far a search has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// Distinct states found.
    pub states: u64,
    /// Transitions tried.
    pub transitions: u64,
    /// The greatest depth reached, in transitions.
    pub depth: u32,
    /// States that were found but not yet expanded.
    pub frontier: u64,
    /// Random runs played. They begin when the model checker has ended.
    pub random_runs: u32,
    /// Paths to a failure that timing or an assumption of the property rules out.
    pub discarded_paths: u32,
    /// Whether a random run has failed, and is being shortened.
    pub is_shortening: bool,
}

/// A scenario that shows the failure of a twin.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TwinScenario {
    /// The title of the twin.
    pub rule: String,
    /// The title of the scenario.
    pub title: String,
    /// Its address: `raft/figure-8-twin`.
    pub address: String,
}
