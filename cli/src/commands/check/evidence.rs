//! The evidence of a failure, in words.

use crate::output::report::{PLAIN, Report, STRONG};
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use playground_program::trace::Trace;

/// Adds what shows the failure at the end of a run, if a property fails there.
pub(super) fn add(run: &Recipe, report: &mut Report) {
    let Some(evidence) = Trace::of(catalogue(), run, run.length).ok().and_then(|trace| trace.evidence) else {
        return;
    };
    let lines = evidence.lines();
    if lines.is_empty() {
        return;
    }
    report.blank();
    report.paragraph(STRONG, &format!("{}:", evidence.title));
    lines.iter().for_each(|line| report.line(&[(PLAIN, "  "), (PLAIN, line)]));
    if !evidence.explanation.is_empty() {
        report.paragraph(PLAIN, &evidence.explanation);
    }
}
