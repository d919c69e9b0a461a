//! The result of a search for a reader.

use super::Search;
use crate::commands::steps;
use crate::error::Result;
use crate::input::setup::title;
use crate::output::Console;
use crate::output::report::{BAD, FAINT, GOOD, LITERAL, PLAIN, Report, STRONG, WARNING};
use crate::output::text::{counted, grouped};
use playground_core::explore::{Bounds, NetworkKind};
use playground_core::view::StepView;
use playground_service::explore::{Counterexample, Verdict, Wording};

const WORDING: Wording = Wording { states_max: "--max-states", depth_max: "--max-depth", ..Wording::PLAIN };

pub(super) fn print(console: &mut Console<'_>, search: &Search) -> Result<()> {
    let Some(found) = search.report.verdict.counterexample() else {
        return console.report(|report| {
            statistics(report, search);
            no_counterexample(report, search);
        });
    };
    let steps = search.entry.open(&found.recipe)?.steps(search.start.length + 1..found.recipe.length + 1);
    console.report(|report| {
        statistics(report, search);
        counterexample(report, &search.report.verdict, found, &steps);
    })
}

fn statistics(report: &mut Report, search: &Search) {
    let progress = search.report.progress;
    let from = match search.start.length {
        0 => String::new(),
        step => format!(", from step {step}"),
    };
    report.paragraph(STRONG, &(title(search.entry, &search.start) + &from));
    let (states, transitions) =
        (counted(progress.states, "state"), counted(progress.transitions, "transition"));
    let mut facts = vec![
        ("bounds", bounds(&search.report.bounds)),
        ("searched", format!("{states}, {transitions}, depth {}", progress.depth)),
    ];
    if search.report.bounds.symmetry {
        let renamings = counted(search.report.renamings, "renaming");
        facts.push(("symmetry", format!("each state stands for its {renamings} of the nodes")));
    }
    if progress.random_runs > 0 {
        facts.push(("random runs", grouped(progress.random_runs.into())));
    }
    if progress.discarded_paths > 0 {
        let paths = counted(progress.discarded_paths.into(), "path");
        facts.push((
            "discarded",
            format!("{paths} to a failure, ruled out by timing or by an assumption of the property"),
        ));
    }
    facts.push(("time", format!("{:.2} s", search.seconds)));
    report.facts(facts);
    report.blank();
}

fn bounds(bounds: &Bounds) -> String {
    let budget = |budget: Option<u8>| budget.map_or("all".into(), |count| count.to_string());
    let (timers, drops) = (budget(bounds.timers), budget(bounds.drops));
    let network = match bounds.network {
        NetworkKind::Set => "set",
        NetworkKind::Multiset => "multiset",
        NetworkKind::Fifo => "fifo",
    };
    let Bounds { duplicates, crashes, commands, .. } = bounds;
    format!(
        "timers {timers}, drops {drops}, duplicates {duplicates}, crashes {crashes}, commands {commands}, network {network}"
    )
}

fn counterexample(report: &mut Report, verdict: &Verdict, found: &Counterexample, steps: &[StepView]) {
    report.paragraph(if verdict.caveat().is_some() { WARNING } else { BAD }, &verdict.sentence(&WORDING));
    report.facts([("property", found.text.clone()), ("violation", found.witness.clone())]);
    if !steps.is_empty() {
        report.blank();
        steps::table(report, &found.recipe.protocol, steps);
    }
    report.heading("Link");
    report.line(&[(PLAIN, "  "), (LITERAL, &found.recipe.to_link())]);
    if !found.recipe.link_lacks_source() {
        report.line(&[(FAINT, "  Pass it to “quorum replay”, or put it after # in the page's address.")]);
    }
}

fn no_counterexample(report: &mut Report, search: &Search) {
    if let Some(partial) = search.partial {
        report.paragraph(WARNING, partial.notice());
    }
    let (verdict, failed_before) = (&search.report.verdict, &search.report.failed_before_sentence);
    if let Some(sentence) = failed_before {
        report.paragraph(WARNING, sentence);
    }
    if *verdict != Verdict::Proved {
        return report.paragraph(WARNING, &verdict.sentence(&WORDING));
    }
    report.paragraph(if failed_before.is_none() { GOOD } else { PLAIN }, &verdict.sentence(&WORDING));
    report
        .paragraph(FAINT, &format!("{} In random runs (--random-runs), time passes.", Verdict::PROOF_CAVEAT));
}
