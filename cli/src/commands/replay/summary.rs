//! A replay for a reader: the steps, then the verdicts and the anomalies.

use super::Played;
use crate::commands::steps;
use crate::error::Result;
use crate::input::setup::title;
use crate::output::Console;
use crate::output::report::{BAD, Cell, FAINT, GOOD, PLAIN, Report, STRONG, WARNING, cell};
use crate::output::text::{counted, grouped};
use crate::protocols::catalogue;
use playground_core::session::Session;
use playground_core::view::{Findings, PropertyView, Standing, StepKind, StepView};
use playground_program::listing::{GoalState, goal_state, listed_findings, why_undecided};

/// The most steps that are listed without `--all-steps`.
const LISTED_STEPS_MAX: usize = 40;

pub(super) fn print(console: &mut Console<'_>, played: &mut Played, lists_all: bool) -> Result<()> {
    let session = &played.session;
    let recipe = session.recipe();
    let findings = listed_findings(&recipe.protocol, &session.findings());
    let mut rows = Vec::from_iter(findings.properties.iter().flat_map(|own| verdict(session, own)));
    let unanswered = session.describe_unanswered();
    rows.extend(unanswered.map(|text| [cell(WARNING, Session::UNANSWERED), cell(PLAIN, text)]));
    let title = title(catalogue().entry_of(&recipe)?, &recipe);
    let (steps, time, fingerprint) =
        (counted(session.present(), "step"), session.now(), session.fingerprint());
    console.report(|report| {
        report.paragraph(STRONG, &title);
        let facts = format!(
            "{steps} in {time} of simulated time, seed {}, fingerprint {fingerprint:016x}",
            recipe.seed
        );
        report.paragraph(PLAIN, &facts);
        if let Some((step, _)) = &played.past {
            report.paragraph(PLAIN, &format!("Only the causal past of step {step} is listed."));
        }
    })?;
    if lists_all {
        played
            .visit_steps(|_, steps| console.report(|report| step_table(report, &recipe.protocol, &steps)))?;
    } else {
        print_some_steps(console, played, &findings)?;
    }
    console.report(|report| verdicts(report, rows, &findings))
}

/// Lists all steps if they are few, and otherwise the first notable ones and those at which a check failed.
fn print_some_steps(console: &mut Console<'_>, played: &mut Played, findings: &Findings) -> Result<()> {
    let slug = played.session.meta().slug;
    let failures = findings.properties.iter().filter_map(|property| property.failure.as_ref());
    let anomalies = findings.anomalies.iter().map(|anomaly| &anomaly.first);
    let failed_steps: Vec<u64> = failures.chain(anomalies).map(|occurrence| occurrence.step).collect();
    let (mut first, mut notable, mut count, mut notable_count) = (vec![], vec![], 0, 0);
    played.visit_steps(|_, steps| {
        for step in steps {
            count += 1;
            if count <= LISTED_STEPS_MAX {
                first.push(step.clone());
            }
            let has_failed = failed_steps.contains(&step.step);
            if has_failed
                || !step.marks.is_empty()
                || matches!(step.kind, StepKind::Fault | StepKind::Operated)
            {
                notable_count += 1;
                if has_failed || notable.len() < LISTED_STEPS_MAX {
                    notable.push(step);
                }
            }
        }
        Ok(())
    })?;
    console.report(|report| {
        if count <= LISTED_STEPS_MAX {
            return step_table(report, slug, &first);
        }
        step_table(report, slug, &notable);
        let listed = match notable.len() {
            listed if listed < notable_count => {
                format!("{listed} of the {}", counted(notable_count as u64, "notable step"))
            }
            listed => counted(listed as u64, "notable step"),
        };
        report.blank();
        report.paragraph(
            FAINT,
            &format!("Listed: {listed}. --all-steps lists all {} steps.", grouped(count as u64)),
        );
    })
}

fn step_table(report: &mut Report, slug: &str, steps: &[StepView]) {
    if !steps.is_empty() {
        report.blank();
        steps::table(report, slug, steps);
    }
}

fn verdicts(report: &mut Report, property_rows: Vec<[Cell; 2]>, findings: &Findings) {
    if !property_rows.is_empty() {
        report.heading("Properties at the end of the run");
        report.table(property_rows);
    }
    if !findings.anomalies.is_empty() {
        report.heading("Anomalies");
        report.table(findings.anomalies.iter().flat_map(|anomaly| {
            [
                [cell(WARNING, anomaly.spec.title()), cell(PLAIN, anomaly.first.to_string())],
                [cell(PLAIN, ""), cell(FAINT, anomaly.note)],
            ]
        }));
    }
}

/// Returns the table rows for `property`: its status, followed by its violated assumption and its failure, if any.
fn verdict(session: &Session, property: &PropertyView) -> Vec<[Cell; 2]> {
    let undecided = why_undecided(session, property);
    let standing = match property.standing() {
        Standing::Holds => match goal_state(session, property) {
            Some(state) => cell(if state == GoalState::Reached { GOOD } else { WARNING }, state.label()),
            None => cell(GOOD, "holds"),
        },
        Standing::NotGuaranteed => cell(WARNING, "not guaranteed"),
        Standing::Broken => cell(BAD, "broken"),
    };
    let caveat = property.caveat().or(undecided).map(|caveat| format!("→ {caveat}"));
    let failure = property.failure.as_ref().map(|failure| format!("→ failed: {failure}"));
    let details = caveat.into_iter().chain(failure).map(|text| [cell(PLAIN, ""), cell(PLAIN, text)]);
    [[standing, cell(PLAIN, property.id)]].into_iter().chain(details).collect()
}
