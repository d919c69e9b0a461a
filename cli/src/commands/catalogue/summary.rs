//! The catalogue for a reader.

use crate::output::report::{Cell, FAINT, LITERAL, PLAIN, Report, STRONG, cell};
use crate::protocols::catalogue;
use playground_core::param::{ParamGroup, ParamKind, ParamSpec, node_numbers};
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::PropertyView;
use playground_program::listing::{cited_text, is_liveness, listed_findings, lists_assumption};

/// Lists all protocols, by group.
pub(super) fn overview(report: &mut Report) {
    let slug_width = catalogue().all().map(|entry| entry.meta.slug.len()).max().unwrap_or(0);
    let mut groups = vec![];
    for entry in catalogue().all() {
        if !groups.contains(&entry.meta.group) {
            groups.push(entry.meta.group);
        }
    }
    for group in groups {
        report.paragraph(STRONG, group);
        let members = catalogue().all().map(|entry| entry.meta).filter(|meta| meta.group == group);
        report.table(members.map(|meta| row(&format!("{:slug_width$}", meta.slug), meta.question)));
        report.blank();
    }
    report.paragraph(FAINT, "“quorum catalogue raft” shows the scenarios, parameters and properties of one.");
}

/// Describes one protocol. `session` is a run of it with the default parameters.
pub(super) fn details(report: &mut Report, entry: &Entry, session: &Session) {
    let meta = entry.meta;
    report.paragraph(STRONG, meta.title);
    report.paragraph(PLAIN, meta.summary);
    section(report, "Scenarios", entry.scenarios.iter().map(|scenario| row(scenario.id, scenario.title)));
    let params = meta.params.iter().filter(|spec| spec.group != ParamGroup::Twin);
    section(report, "Parameters, with their defaults (--set)", params.map(param));
    let twins =
        meta.twins.iter().map(|twin| row(twin.id, &format!("{} (breaks {})", twin.title, twin.breaks)));
    section(report, "Faulty variants (--twin)", twins);
    let findings = listed_findings(meta.slug, &session.findings());
    let (liveness, safety): (Vec<_>, Vec<_>) =
        findings.properties.into_iter().partition(|own| is_liveness(session, own));
    let rows = |property: PropertyView| {
        let assumptions = property.assumptions.into_iter().filter(move |own| lists_assumption(entry, own));
        let assumptions =
            assumptions.map(|own| [cell(PLAIN, ""), cell(FAINT, format!("Assumes that {}.", own.text))]);
        [row(property.id, &cited_text(entry, property.id, property.text))].into_iter().chain(assumptions)
    };
    section(report, "Safety properties", safety.into_iter().flat_map(rows));
    let goals = session.goals().into_iter().map(|goal| row(goal.id, goal.text));
    section(report, "Liveness goals", liveness.into_iter().flat_map(rows).chain(goals));
    section(report, "Anomalies", session.anomaly_specs().iter().map(|spec| row(spec.id(), spec.condition())));
    section(
        report,
        "Situations",
        session.vocabulary().situations.iter().map(|own| row(own.names[0], own.meaning)),
    );
    section(report, "Operations", meta.operations.iter().map(|spec| row(spec.id, spec.title)));
    let measures = session.measures().values;
    section(report, "Measures (--measure)", measures.iter().map(|measure| row(measure.id, measure.title)));
    section(report, "Simplifications", entry.meta.simplifications.iter().map(|text| item(text)));
    section(
        report,
        "Sources",
        meta.sources.iter().map(|source| item(&format!("{} {}", source.title, source.url))),
    );
}

/// Adds a heading and a table, unless there are no rows.
fn section(report: &mut Report, title: &str, rows: impl Iterator<Item = [Cell; 2]>) {
    let mut rows = rows.peekable();
    if rows.peek().is_some() {
        report.heading(title);
        report.table(rows);
    }
}

fn row(id: &str, text: &str) -> [Cell; 2] {
    [cell(LITERAL, id), cell(PLAIN, text)]
}

fn item(text: &str) -> [Cell; 2] {
    [cell(FAINT, "-"), cell(PLAIN, text)]
}

fn param(spec: &ParamSpec) -> [Cell; 2] {
    let values = match spec.kind {
        ParamKind::Number { min, max, .. } if node_numbers::is_taken_by(spec) => {
            format!("{min} to {max}, or their numbers: nodes=3,19,35")
        }
        _ if spec.kind == node_numbers::EXTRA => "a node's number, or none".into(),
        ParamKind::Number { min, max, unit, .. } => format!("{min} to {max} {unit}"),
        ParamKind::Flag { .. } => "off | on".into(),
        ParamKind::Choice { options, .. } => options.join(" | "),
    };
    let setting = format!("{}={}", spec.id, spec.show(spec.default_value()));
    row(&setting, &format!("{} ({})", spec.title, values.trim_end()))
}
