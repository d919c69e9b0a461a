//! The verdict on transactions for a reader.

use super::{Outcome, names};
use crate::output::report::{BAD, FAINT, GOOD, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::counted;
use playground_service::transactions;
use playground_transactions::{Anomaly, TOLD_STEPS_MAX, Verdict};

pub(super) fn write(report: &mut Report, name: &str, outcome: &Outcome) {
    let transactions::Report { result, ok, failed, open, notes } = &outcome.report;
    report.paragraph(STRONG, if name == "-" { "Standard input" } else { name });
    let mut facts = vec![
        ("workload", result.workload.name().into()),
        ("models", names(&result.models)),
        ("transactions", format!("{} ({ok} ok, {failed} failed, {open} open)", ok + failed + open)),
        ("time", format!("{:.2} s", outcome.seconds)),
    ];
    facts.extend(notes.iter().map(|note| ("note", note.text.clone())));
    report.facts(facts);
    report.blank();
    if let Some(partial) = outcome.partial {
        report.paragraph(WARNING, partial.notice());
    }
    let style = match result.verdict {
        Verdict::Valid => GOOD,
        Verdict::Invalid => BAD,
        Verdict::Unknown | Verdict::NothingToCheck => WARNING,
    };
    report.paragraph(style, &result.sentence);
    result.anomalies.iter().for_each(|anomaly| example(report, anomaly));
    if !result.allowed.is_empty() {
        report.heading("Allowed here, but forbidden by other models");
        report.table(result.allowed.iter().map(|anomaly| [cell(PLAIN, title(anomaly))]));
    }
    if !result.ruled_out.is_empty() {
        report.heading("Models ruled out");
        report.table([[cell(PLAIN, names(&result.ruled_out))]]);
    }
}

fn title(Anomaly { kind, count, .. }: &Anomaly) -> String {
    format!("{kind}: {} ({})", kind.meaning(), counted(*count as u64, "case"))
}

fn example(report: &mut Report, anomaly: &Anomaly) {
    report.heading(&title(anomaly));
    let header =
        [cell(FAINT, ""), number_cell(FAINT, "line"), cell(FAINT, "process"), cell(FAINT, "transaction")];
    let rows = anomaly.transactions.iter().take(TOLD_STEPS_MAX + 1).map(|own| {
        [
            cell(STRONG, &own.name),
            number_cell(PLAIN, own.line.to_string()),
            cell(PLAIN, &own.process),
            cell(PLAIN, &own.text),
        ]
    });
    report.table(std::iter::once(header).chain(rows));
    report.blank();
    report.table([[cell(PLAIN, &anomaly.sentence)]]);
}
