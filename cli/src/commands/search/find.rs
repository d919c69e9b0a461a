//! `quorum find`.

use super::{explain, print_run};
use crate::args::values::{choice, within};
use crate::error::{Result, Status};
use crate::input::run::RUN_FORMS;
use crate::input::setup::{Setup, title};
use crate::output::report::{FAINT, GOOD, Report, STRONG, WARNING};
use crate::output::text::grouped;
use crate::output::{Console, FormatOptions};
use crate::work::{self, Monitor, Partial, TimeLimit};
use playground_core::registry::catalogue;
use playground_core::search::{FaultKind, FindPhase, FindQuery, NoProof, STATES_MAX};
use playground_service::Task;
use playground_service::find::{self, FoundRun, Request, Verdict};
use serde_json::{Value, json};

const EXAMPLES: &str = "\
Examples:
  quorum find raft --until 'there are two leaders' --faults 1
  quorum find primary-backup --set mode=async --until 'a write is lost' --faults 2 --count 3
  quorum find raft --set n=3 --until 'election-safety has failed' --faults 0 --operations 0";

/// Find a run in which a condition becomes true
///
/// Continues a protocol from its beginning, or a run from the step at which it opens: first in random runs, then with the
/// model checker. The answer is “found”, with a shortened run and its link; “impossible” within the bounds, which is
/// proved; or “not-found”, which is no proof. The exit status is 0 for all three.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Find {
    #[arg(help = format!("Where the search begins\n{RUN_FORMS}"))]
    run: String,
    /// The condition, as after “until” in a run text
    #[arg(long, value_name = "CONDITION")]
    until: String,
    /// Switch off a rule of the protocol. Can be repeated
    #[arg(long, value_name = "ID")]
    twin: Vec<String>,
    /// Set parameters, as after “with” in a run text: n=3, 'pre-vote on'. Can be repeated
    #[arg(long, value_name = "K=V")]
    set: Vec<String>,
    /// Find up to this many runs that differ in more than names and timing
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = within(1_usize, 100))]
    count: usize,
    #[command(flatten)]
    bounds: FindBounds,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    format: FormatOptions,
}

#[derive(clap::Args)]
struct FindBounds {
    /// Faults in one run; repairs are free
    #[arg(long, value_name = "N", default_value_t = defaults().faults, value_parser = within(0_u8, 255), help_heading = "Bounds")]
    faults: u8,
    /// The kinds of fault, separated by commas [default: all]
    #[arg(long, value_name = "KINDS", value_delimiter = ',', value_parser = choice(FaultKind::ALL.map(|kind| (kind.id(), kind, "")).into()), help_heading = "Bounds")]
    allow: Vec<FaultKind>,
    /// Client operations in one run
    #[arg(long, visible_alias = "commands", value_name = "N", default_value_t = defaults().operations, value_parser = within(0_u8, 255), help_heading = "Bounds")]
    operations: u8,
    /// Timeouts on one path of the model checker
    #[arg(long, value_name = "N", default_value_t = defaults().timers, value_parser = within(0_u8, 255), help_heading = "Bounds")]
    timers: u8,
    /// Random runs
    #[arg(long, alias = "runs", value_name = "N", default_value_t = defaults().runs, value_parser = within(0, u32::MAX), help_heading = "Bounds")]
    random_runs: u32,
    /// Steps in one random run
    #[arg(long, value_name = "N", default_value_t = defaults().steps, value_parser = within(1, u64::MAX), help_heading = "Bounds")]
    steps: u64,
    /// States of the model checker; 0 turns it off
    #[arg(long, value_name = "N", default_value_t = defaults().states, value_parser = within(0, STATES_MAX), help_heading = "Bounds")]
    max_states: u64,
}

fn defaults() -> FindQuery {
    FindQuery::new("")
}

impl Find {
    pub(in crate::commands) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let mut setup = Setup::new(&self.run, None, console)?;
        self.twin.iter().try_for_each(|id| setup.twin(id))?;
        self.set.iter().try_for_each(|text| setup.set(text))?;
        let start = setup.start(console)?;
        let heading =
            format!("{}, from step {}: “{}”", title(setup.entry, &start.params), start.length, self.until);
        let request = Request { count: self.count, ..Request::new(start, self.bounds.query(&self.until)) };
        let mut task = find::Find::start(catalogue(), request).map_err(explain)?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        monitor.phase("{msg} [{bar:30}] {human_pos}/{human_len}");
        let partial = work::drive(&mut task, &monitor, Task::advance, |progress| match progress.phase {
            FindPhase::Checking => monitor.show(progress.states, self.bounds.max_states, || "states".into()),
            _ => monitor.show(progress.runs.into(), self.bounds.random_runs.into(), || "random runs".into()),
        });
        drop(monitor);
        let result = task.report();
        if self.format.wants_summary(console) {
            console.report(|report| summarize(report, &heading, &result, partial))?;
        } else {
            console.print_json(to_json(&self.until, &result, partial))?;
        }
        Ok(work::status(partial))
    }
}

impl FindBounds {
    fn query(&self, condition: &str) -> FindQuery {
        FindQuery {
            condition: condition.into(),
            faults: self.faults,
            kinds: if self.allow.is_empty() { defaults().kinds } else { self.allow.clone() },
            operations: self.operations,
            timers: self.timers,
            runs: self.random_runs,
            steps: self.steps,
            states: self.max_states,
        }
    }
}

fn summarize(report: &mut Report, heading: &str, result: &find::Report, partial: Option<Partial>) {
    let find::Report { verdict, headline, sentence, no_proof, found, progress } = result;
    report.paragraph(STRONG, heading);
    report.facts([("random runs", grouped(progress.runs.into())), ("states", grouped(progress.states))]);
    for run in found {
        report.blank();
        report.paragraph(GOOD, &run.sentence);
        print_run(report, &run.text, &run.recipe);
    }
    if *verdict == Verdict::Impossible {
        report.blank();
        report.paragraph(GOOD, &format!("{headline}."));
        report.paragraph(FAINT, sentence);
    } else if no_proof.is_some() {
        report.blank();
        report.paragraph(WARNING, &format!("{headline}. {sentence}"));
    }
    if let Some(partial) = partial {
        report.paragraph(WARNING, partial.notice());
    }
}

fn to_json(condition: &str, result: &find::Report, partial: Option<Partial>) -> Value {
    let run = |run: &FoundRun| {
        json!({
            "link": run.recipe.to_link(), "step": run.recipe.length, "text": run.text,
            "faults": run.faults, "operations": run.operations, "early_timers": run.early_timers,
        })
    };
    json!({
        "condition": condition,
        "verdict": result.verdict,
        "link": result.found.first().map(|run| run.recipe.to_link()),
        "found": result.found.iter().map(run).collect::<Value>(),
        "bounds": result.proof_bounds(),
        "reason": result.no_proof.map(NoProof::reason),
        "runs": result.progress.runs,
        "states": result.progress.states,
        "partial": partial,
    })
}
