//! The summary of `test`: the outcome and duration of each step.

use std::time::Duration;

/// The outcome of one step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outcome {
    /// Number of tests that passed; 1 for a passed check that has no tests.
    pub(crate) passed: u64,
    /// Number of tests that failed; at least 1 if the step failed.
    pub(crate) failed: u64,
    /// Why the step failed or was skipped, or what it measured.
    pub(crate) note: String,
}

impl Outcome {
    /// Returns the outcome of a check that passed.
    pub(crate) fn pass() -> Self {
        Self { passed: 1, failed: 0, note: String::new() }
    }

    /// Returns the outcome of a check that this machine cannot run.
    pub(crate) fn skip(why: &str) -> Self {
        Self { passed: 0, failed: 0, note: format!("SKIPPED: {why}") }
    }

    /// Returns the outcome of a check that failed.
    pub(crate) fn fail(why: impl Into<String>) -> Self {
        Self { passed: 0, failed: 1, note: why.into() }
    }
}

/// The steps that have run.
#[derive(Debug, Default)]
pub(crate) struct Report {
    rows: Vec<(String, Outcome, Duration)>,
}

impl Report {
    /// Adds a step.
    pub(crate) fn push(&mut self, name: &str, outcome: Outcome, duration: Duration) {
        self.rows.push((name.to_owned(), outcome, duration));
    }

    /// Returns the steps of this report, and then those of another.
    pub(crate) fn followed_by(mut self, other: Self) -> Self {
        self.rows.extend(other.rows);
        self
    }

    /// Returns whether a step has run and passed.
    pub(crate) fn has_passed(&self, step: &str) -> bool {
        self.rows.iter().any(|(name, outcome, _)| name == step && outcome.failed == 0)
    }

    /// Returns whether no step failed.
    pub(crate) fn is_success(&self) -> bool {
        self.rows.iter().all(|(_, outcome, _)| outcome.failed == 0)
    }

    /// Returns the summary as a table. Its last line has the totals.
    pub(crate) fn table(&self) -> String {
        let mut out = format!("{:<30} {:>7} {:>7} {:>9}\n", "step", "passed", "failed", "seconds");
        for (name, outcome, duration) in &self.rows {
            let seconds = duration.as_secs_f64();
            let row = format!("{name:<30} {:>7} {:>7} {seconds:>9.1}", outcome.passed, outcome.failed);
            out += &row;
            if !outcome.note.is_empty() {
                out += "  ";
                // A step has one row, even if its error has several lines.
                out += &outcome.note.replace('\n', " ");
            }
            out += "\n";
        }
        let passed: u64 = self.rows.iter().map(|(_, outcome, _)| outcome.passed).sum();
        let failed: u64 = self.rows.iter().map(|(_, outcome, _)| outcome.failed).sum();
        out += &format!("\n{passed} passed, {failed} failed\n");
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_line_has_the_totals() {
        let mut report = Report::default();
        report.push(
            "tests",
            Outcome { passed: 41, failed: 2, note: "a, b".to_owned() },
            Duration::from_millis(1500),
        );
        report.push("clippy", Outcome::pass(), Duration::ZERO);
        assert_eq!(report.table().lines().last(), Some("42 passed, 2 failed"));
        assert!(!report.is_success());
        assert_eq!(["tests", "clippy", "e2e"].map(|step| report.has_passed(step)), [false, true, false]);
        assert!(report.table().contains("tests                               41       2       1.5  a, b\n"));
    }
}
