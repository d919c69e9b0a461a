//! The table of steps that `replay` and `explore` print.

use crate::output::report::{FAINT, PLAIN, Report, cell, number_cell};
use playground_core::view::StepView;
use playground_program::catalogue::is_built_in_program;

/// Adds a row for each step of a run of the system `slug`: its number, its simulated time and its event. Under it stand the rules that fired.
pub(super) fn table(report: &mut Report, slug: &str, steps: &[StepView]) {
    let mut rows = vec![[number_cell(FAINT, "step"), number_cell(FAINT, "time"), cell(FAINT, "event")]];
    for step in steps {
        let time = format!("{}.{:03} ms", step.at.us() / 1_000, step.at.us() % 1_000);
        rows.push([
            number_cell(PLAIN, step.step.to_string()),
            number_cell(FAINT, time),
            cell(PLAIN, step.title.plain()),
        ]);
        for why in step.shown_whys(is_built_in_program(slug)) {
            rows.push([cell(PLAIN, ""), cell(PLAIN, ""), cell(FAINT, format!("→ {}", why.sentence.plain()))]);
        }
    }
    report.table(rows);
}
