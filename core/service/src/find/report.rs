//! The result of a search.

use crate::questions::{Question, Theorem};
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
    /// The settled answer to `question`, unless the search has found a counterexample. The theorem does not affect `verdict`.
    pub theorem: Option<Theorem>,
    /// The search condition, restated to show the user how it was parsed.
    pub reading: String,
    /// Whether a run that satisfies the condition was found, was proved not to exist, or neither.
    pub verdict: Verdict,
    /// How the search ended, in a few words and without a full stop.
    pub headline: String,
    /// The details shown after `headline`: a summary of the last run found, the bounds within which the proof holds, or why there is no proof.
    pub sentence: String,
    /// Explanations of how ambiguous words in the condition were interpreted.
    pub meanings: Vec<String>,
    /// Suggestions for what the user can try next, if the search neither found a run nor proved that none exists.
    pub advice: Option<String>,
    /// A description of what was searched, if the search found no run: a predefined question's initial commands and bounds, or the
    /// assumptions to which the search was restricted and a warning that the system is simplified. A proof has only that warning.
    pub scope: Option<String>,
    /// Whether no run was found even though the user allowed faults that may violate the system's assumptions.
    pub is_beyond_assumptions: bool,
    /// If fewer runs were found than requested: why the search does not prove that no further run exists.
    pub no_proof: Option<NoProof>,
    /// The subexpressions of the condition that were never true during the search, if that is why it is inconclusive.
    pub unseen: Vec<String>,
    /// The runs found, in the order of discovery.
    pub found: Vec<FoundRun>,
    /// Counts of the search's work so far, such as the number of random runs tried.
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

    /// Returns a short answer for the user, such as `Yes: n1 leads term 1 while n3 leads term 2.`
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

    /// Like [`Report::answer`], but worded to follow a theorem: says only what the search has established.
    pub fn evidence(&self) -> String {
        match self.verdict {
            Verdict::Impossible => "No counterexample exists within the bounds of this search.".into(),
            Verdict::NotFound if self.progress.runs > 0 && !self.is_vacuous() => {
                format!("No counterexample in {}.", counted(self.progress.runs.into(), "random run"))
            }
            Verdict::Found | Verdict::NotFound => self.answer(),
        }
    }

    /// For a predefined question, returns its author's explanation of the “yes” or “no” answer.
    /// Returns `None` if no run was found and the search was stopped, or a part of the condition was never true.
    pub fn explanation(&self) -> Option<&str> {
        let question = self.question.as_ref()?;
        match self.verdict {
            Verdict::Found => question.yes.as_deref(),
            _ if self.no_proof == Some(NoProof::Unfinished) || self.is_vacuous() => None,
            Verdict::Impossible | Verdict::NotFound => question.no.as_deref(),
        }
    }

    /// Returns a warning if the author of a predefined question explains only the opposite answer.
    pub fn contradiction(&self) -> Option<&'static str> {
        let question = self.question.as_ref()?;
        match (self.verdict, &question.yes, &question.no) {
            (Verdict::Found, None, Some(_)) => Some("The question's author expects the answer no."),
            (Verdict::Impossible | Verdict::NotFound, Some(_), None) => {
                Some("The question's author expects the answer yes.")
            }
            _ => None,
        }
    }

    const fn is_vacuous(&self) -> bool {
        matches!(self.no_proof, Some(NoProof::UnseenNegation | NoProof::UnseenPart))
    }

    /// If the condition was proved impossible, returns a description of the search bounds within which that proof holds.
    pub fn proof_bounds(&self) -> Option<&str> {
        (self.verdict == Verdict::Impossible).then_some(&self.sentence)
    }
}

/// Whether some run satisfies the search condition. Serialised as `found`, `impossible` or `not-found`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// The search found at least one run that satisfies the condition.
    Found,
    /// The search proved that no run within its bounds satisfies the condition.
    Impossible,
    /// The search found no run that satisfies the condition, but did not prove that none exists.
    NotFound,
}

/// A run that satisfies the search condition, after unnecessary commands have been removed from it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundRun {
    /// The run. The condition holds at its last step.
    pub recipe: Recipe,
    /// The run as a script in the run language. When opened, it is positioned at the step from which the search began.
    pub text: String,
    /// The number of faults that the search injected, not counting timers fired before they were due.
    pub faults: u32,
    /// The number of timers that the search fired before they were due.
    pub early_timers: u32,
    /// The number of operations that the search added.
    pub operations: u32,
    /// The number of servers, if the search chose a smaller cluster than the default.
    pub smaller_cluster: Option<u64>,
    /// The ids of the limits that the search set to their least values, such as `entries-max`.
    pub lowered_limits: Vec<String>,
    /// The id of the scenario whose commands gave the run, if a scenario did.
    pub scenario: Option<String>,
    /// A summary such as `Found at step 40: 1 fault, 2 operations.`
    pub sentence: String,
    /// The text that [`FoundRun::answer`] returns.
    pub(super) answer: String,
    /// A warning that the run violates one of the system's assumptions, if that violation may affect the answer.
    pub caveat: Option<String>,
    /// The `(step, description)` of each client operation, fault and repair in the run.
    pub actions: Vec<(u64, String)>,
}

impl FoundRun {
    /// Returns a one-sentence answer to the user's question, based on this run, such as `This can happen: …`.
    pub fn answer(&self) -> String {
        if self.answer.is_empty() { "This can happen.".into() } else { self.answer.clone() }
    }
}
