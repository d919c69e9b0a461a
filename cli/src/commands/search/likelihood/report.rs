//! The summary and the JSON of `quorum likelihood`.

use super::LATER_ACTIONS;
use crate::commands::steps;
use crate::output::report::{BAD, FAINT, LITERAL, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::counted;
use crate::work::Partial;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::search::{Experiment, Jump, Point};
use playground_core::time::Time;
use playground_core::view::StepView;
use playground_service::likelihood::{self, Continuation, percent, percent_range};
use playground_service::shorten::describe_outcome;
use serde_json::{Value, json};

/// The width of the bar for a share of 1, in columns.
const BAR_COLUMNS: f64 = 30.0;

pub(super) fn summarize(
    report: &mut Report,
    entry: &Entry,
    result: &likelihood::Report,
    jump_steps: &[StepView],
    partial: Option<Partial>,
) {
    let Experiment { step, later, until, .. } = &result.experiment;
    let outcome = describe_outcome(entry.meta, &result.reading);
    report.paragraph(STRONG, &format!("{}: {outcome}, at step {step}", entry.meta.title));
    let samples = counted(result.curve.samples().into(), "continuation");
    report.paragraph(FAINT, &format!("{samples}, each until {until}. {}", later.describe()));
    report.blank();
    let header = ["step", "time", "bad", "share", "95 % interval", ""].map(|title| number_cell(FAINT, title));
    let rows = result.curve.points.iter().zip(&result.times).map(|(point, time)| {
        let (bad, interval) = if point.is_exact {
            ("all".to_owned(), "exact".to_owned())
        } else {
            (format!("{}/{}", point.bad, point.samples), percent_range(point.interval()))
        };
        [
            number_cell(PLAIN, point.step.to_string()),
            number_cell(FAINT, time.to_string()),
            number_cell(PLAIN, bad),
            number_cell(PLAIN, percent(point.share())),
            number_cell(FAINT, interval),
            cell(BAD, "█".repeat((point.share() * BAR_COLUMNS).round() as usize)),
        ]
    });
    report.table([header].into_iter().chain(rows));
    report.blank();
    if let Some(note) = likelihood::describe_exact(&result.curve) {
        report.paragraph(FAINT, &note);
    }
    report.paragraph(STRONG, &result.sentence);
    if !jump_steps.is_empty() {
        steps::table(report, entry.meta.slug, jump_steps);
    }
    for (title, continuation) in
        [("A continuation that ends badly", &result.bad), ("One that does not", &result.good)]
    {
        if let Some(continuation) = continuation {
            report.heading(title);
            report.line(&[(PLAIN, "  "), (LITERAL, &continuation.address())]);
        }
    }
    for warning in result.caveat.as_deref().into_iter().chain(partial.map(Partial::notice)) {
        report.paragraph(WARNING, warning);
    }
}

pub(super) fn to_json(run: &Recipe, result: &likelihood::Report, partial: Option<Partial>) -> Value {
    let Experiment { outcome, step, later, until, .. } = &result.experiment;
    let point = |(point, time): (&Point, &Time)| {
        let (low, high) = point.interval();
        json!({
            "step": point.step, "time_us": time.us(), "samples": point.samples, "bad": point.bad, "undecided": point.undecided,
            "share": point.share(), "low": low, "high": high, "exact": point.is_exact,
        })
    };
    let [bad, good] = [&result.bad, &result.good].map(|own| own.as_ref().map(Continuation::address));
    let jump = result.curve.jump.map(|Jump { before, after, .. }| {
        json!({ "from_step": before.step, "step": after.step, "from_share": before.share(), "share": after.share(), "bad": bad, "good": good })
    });
    json!({
        "link": run.to_link(), "condition": outcome.condition, "at_end": outcome.at_end, "step": step,
        "reading": result.reading.condition, "caveat": result.caveat,
        "later": LATER_ACTIONS.iter().find(|(_, own, _)| own == later).map(|(word, ..)| word),
        "horizon_us": until.us(),
        "samples": result.curve.samples(),
        "points": result.curve.points.iter().zip(&result.times).map(point).collect::<Value>(),
        "jump": jump,
        "partial": partial,
    })
}
