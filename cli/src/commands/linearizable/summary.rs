//! The verdict on a history for a reader.

use super::check::Check;
use crate::output::report::{BAD, FAINT, GOOD, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::counted;
use playground_service::history::{self, Verdict, Violation};

/// The most operations that are listed before the one that can't be placed.
const LISTED_MAX: usize = 8;

pub(super) fn write(report: &mut Report, check: &Check) {
    let history::Report { verdict, sentence, ok, failed, open, notes } = &check.report;
    report.paragraph(STRONG, if check.name == "-" { "Standard input" } else { &check.name });
    let mut facts = vec![
        ("model", check.task.spec().model.id().into()),
        ("operations", format!("{} ({ok} ok, {failed} failed, {open} open)", check.report.operations())),
        ("time", format!("{:.2} s", check.seconds)),
    ];
    facts.extend(notes.iter().map(|note| ("note", note.text.clone())));
    report.facts(facts);
    report.blank();
    match (verdict, check.partial) {
        (Verdict::Linearizable(_), _) => report.paragraph(GOOD, sentence),
        (Verdict::NotLinearizable(stuck), _) => violation(report, check, stuck),
        (_, Some(partial)) => {
            report.paragraph(WARNING, &format!("{} There is no verdict.", partial.notice()))
        }
        (_, None) => report.paragraph(WARNING, sentence),
    }
}

fn violation(report: &mut Report, check: &Check, stuck: &Violation) {
    let operation = |position: u32| &check.task.history().operations()[position as usize];
    let line = operation(stuck.operation).source;
    report.paragraph(BAD, &format!("Not linearizable: no order explains the operation at line {line}."));
    let of_key = stuck.key.as_ref().map(|key| format!(" on key {key}")).unwrap_or_default();
    let (placed, skipped) =
        (counted(stuck.order.len() as u64, "operation"), stuck.order.len().saturating_sub(LISTED_MAX));
    let state = &stuck.state;
    report.paragraph(PLAIN, &format!("After a valid order of {placed}{of_key}, the state is {state}."));
    report.blank();
    let row = |style, position: u32, remark: &str| {
        let operation = operation(position);
        let process = &check.task.history().processes()[operation.process as usize];
        let text = format!("{operation}{remark}");
        [
            number_cell(style, operation.source.to_string()),
            cell(style, process.to_string()),
            cell(style, text),
        ]
    };
    let mut rows = vec![[number_cell(FAINT, "line"), cell(FAINT, "process"), cell(FAINT, "operation")]];
    if skipped > 0 {
        rows.push([
            number_cell(FAINT, "…"),
            cell(FAINT, ""),
            cell(FAINT, counted(skipped as u64, "earlier operation")),
        ]);
    }
    rows.extend(stuck.order[skipped..].iter().map(|placed| row(PLAIN, placed.operation, "")));
    rows.push(row(BAD, stuck.operation, "  (can't be placed)"));
    report.table(rows);
    if let Some(hint) = check.hint(stuck) {
        report.blank();
        report.paragraph(PLAIN, &format!("Hint: {hint}"));
    }
}
