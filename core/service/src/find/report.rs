//! The result of a search.

use crate::questions::Question;
use crate::text::counted;
use playground_analysis::search::{FindProgress, NoProof};
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};

/// The clause added to the headline and the answer if [`Report::is_beyond_assumptions`] is set.
pub(super) const BEYOND_ASSUMPTIONS: &str =
    ", although the search was not limited to the system's assumptions";

/// The result of a search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The system's predefined question that was asked, if any.
    pub question: Option<Question>,
    /// The condition as the parser understood it.
    #[serde(default)]
    pub reading: String,
    /// Whether a run reaches the condition.
    pub verdict: Verdict,
    /// How the search ended, in a few words and without a full stop.
    pub headline: String,
    /// What follows the headline: the last run found, the bounds of the proof, or why there is no proof.
    pub sentence: String,
    /// Explanations of how ambiguous words in the condition were interpreted.
    pub meanings: Vec<String>,
    /// If nothing was found and nothing proved: what to try next, in whole sentences.
    pub advice: Option<String>,
    /// If nothing was found or proved: the start and bounds of a predefined question, or the assumptions that the search kept to.
    pub scope: Option<String>,
    /// Whether nothing was found although the user has allowed faults without regard to the system's assumptions.
    #[serde(default)]
    pub is_beyond_assumptions: bool,
    /// If fewer runs were found than requested: why the search does not prove that no further run exists.
    pub no_proof: Option<NoProof>,
    /// The parts of the condition that were never true, if that is why there is no verdict.
    #[serde(default)]
    pub unseen: Vec<String>,
    /// The runs found, in the order of discovery.
    pub found: Vec<FoundRun>,
    /// The work done.
    pub progress: FindProgress,
}

impl Report {
    /// Merges the report of a later shard of the same search. The order matters, because only the first shard runs the model
    /// checker. Keeps the found runs of a single shard, since runs from different shards may be duplicates.
    pub fn add(&mut self, later: Self) {
        let mut progress = self.progress;
        progress.runs = progress.runs.saturating_add(later.progress.runs);
        progress.runs_max = progress.runs_max.saturating_add(later.progress.runs_max);
        // A run that matches only by negating a never-true part is not an answer, but it rules out a proof.
        let rules_out_proof = self.found.is_empty() && later.no_proof == Some(NoProof::UnseenNegation);
        if later.found.len() > self.found.len() || rules_out_proof {
            *self = later;
        }
        self.progress = progress;
    }

    /// Returns the answer in one sentence: `Yes: n1 leads term 1 while n3 leads term 2.`
    pub fn answer(&self) -> String {
        match self.found.last() {
            Some(run) => run.answer(),
            None if self.verdict == Verdict::Impossible => {
                "No: that is impossible within the bounds of this search.".into()
            }
            None if self.is_vacuous() => "No verdict: a part of the condition was never true.".into(),
            None if self.progress.runs == 0 => "Not found.".into(),
            None => {
                let expected = if self.explanation().is_some() { " The expected answer is no." } else { "" };
                let beyond = if self.is_beyond_assumptions { BEYOND_ASSUMPTIONS } else { "" };
                format!(
                    "Not found in {}{beyond}.{expected}",
                    counted(self.progress.runs.into(), "random run")
                )
            }
        }
    }

    /// Returns the predefined question's explanation of the verdict; `None` if the search was stopped or has no verdict.
    pub fn explanation(&self) -> Option<&str> {
        let question = self.question.as_ref()?;
        match self.verdict {
            Verdict::Found => question.yes.as_deref(),
            _ if self.no_proof == Some(NoProof::Unfinished) || self.is_vacuous() => None,
            Verdict::Impossible | Verdict::NotFound => question.no.as_deref(),
        }
    }

    const fn is_vacuous(&self) -> bool {
        matches!(self.no_proof, Some(NoProof::UnseenNegation | NoProof::UnseenPart))
    }

    /// Returns the bounds of the proof in words, if the condition was proved impossible.
    pub fn proof_bounds(&self) -> Option<&str> {
        (self.verdict == Verdict::Impossible).then_some(&self.sentence)
    }
}

/// Whether a run reaches the condition. Its JSON is `found`, `impossible` or `not-found`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// At least one run reaches the condition.
    Found,
    /// It is proved that no run within the bounds reaches the condition.
    Impossible,
    /// No run was found, but such a run may exist.
    NotFound,
}

/// A run that reaches the condition, shortened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundRun {
    /// The run. The condition holds at its last step.
    pub recipe: Recipe,
    /// The run in the run language. It opens at the step where the search began.
    pub text: String,
    /// The number of faults that the search added, without early timers.
    pub faults: u32,
    /// The number of timers that the search fired before they were due.
    pub early_timers: u32,
    /// The number of operations that the search added.
    pub operations: u32,
    /// The number of servers, if the search chose a smaller cluster than the default.
    pub smaller_cluster: Option<u64>,
    /// A summary such as `Found at step 40: 1 fault, 2 operations.`
    pub sentence: String,
    /// See [`FoundRun::answer`]. Empty if the run was read from a shard that an earlier release wrote.
    #[serde(default)]
    pub(super) answer: String,
    /// A sentence that names an assumption that the run violates, if the answer may depend on the violation.
    pub caveat: Option<String>,
    /// The run's operations, faults and repairs, each as its step and a sentence.
    #[serde(default)]
    pub actions: Vec<(u64, String)>,
}

impl FoundRun {
    /// Returns the answer that this run gives, in one sentence.
    pub fn answer(&self) -> String {
        if self.answer.is_empty() { "This can happen.".into() } else { self.answer.clone() }
    }
}
