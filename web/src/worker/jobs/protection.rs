//! Searches for a play that wins a challenge with its protecting rule on.

use playground_core::registry::Entry;
use playground_core::search::FindProgress;
use playground_course::lesson::{self, ProtectionCheck, ProtectionVerdict};
use playground_service::{Status, Task};

/// The search as a task. It has no verdict until it is finished.
pub struct CheckProtection {
    check: ProtectionCheck,
    verdict: Option<ProtectionVerdict>,
}

impl Task for CheckProtection {
    type Request = lesson::Task;
    type Error = String;
    type Progress = FindProgress;
    type Report = Option<ProtectionVerdict>;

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

    fn report(&self) -> Self::Report {
        self.verdict.clone()
    }
}
