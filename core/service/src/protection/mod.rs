//! Searches for a play that wins a challenge with its protecting rule on.

use crate::{Status, Task};
use playground_core::registry::Entry;
use playground_core::search::FindProgress;
use playground_course::lesson::{self, ProtectionCheck, ProtectionVerdict};
use serde::{Deserialize, Serialize};

/// The search. It has no report until it is finished.
pub struct CheckProtection {
    check: ProtectionCheck,
    verdict: Option<ProtectionVerdict>,
}

impl Task for CheckProtection {
    type Request = lesson::Task;
    type Error = String;
    type Progress = FindProgress;
    type Report = Option<Report>;

    fn start(protocols: &'static [Entry], challenge: lesson::Task) -> Result<Self, String> {
        Ok(Self { check: ProtectionCheck::new(protocols, &challenge)?, verdict: None })
    }

    fn advance(&mut self) -> Status {
        if self.verdict.is_none() {
            self.verdict = self.check.advance();
        }
        if self.verdict.is_some() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> FindProgress {
        self.check.progress()
    }

    fn report(&self) -> Option<Report> {
        let verdict = self.verdict.clone()?;
        let (headline, sentence) = match &verdict {
            ProtectionVerdict::Proved(bounds) => ("No play within these bounds wins", bounds.clone()),
            ProtectionVerdict::Sampled(reason) => {
                ("No play that was tried wins", format!("This is no proof: {reason}."))
            }
            ProtectionVerdict::Wins(_) => ("A play still wins", WINNING_PLAY.into()),
        };
        Some(Report { verdict, headline: headline.into(), sentence })
    }
}

const WINNING_PLAY: &str =
    "The rule does not protect against this goal. The play may need another seed or order of delivery.";

/// The result of a search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the challenge can be won.
    pub verdict: ProtectionVerdict,
    /// The verdict in a few words, without a full stop.
    pub headline: String,
    /// What follows the headline: the bounds of the proof, why there is no proof, or what a winning play means.
    pub sentence: String,
}
