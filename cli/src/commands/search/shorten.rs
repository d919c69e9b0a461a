//! `quorum shorten`.

use super::{BadRun, explain, print_run};
use crate::error::{Result, Status};
use crate::output::report::{GOOD, STRONG, WARNING};
use crate::output::text::{counted, grouped};
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, TimeLimit};
use playground_service::Task;
use playground_service::shorten::{self, Request, describe_outcome};
use serde_json::json;

const EXAMPLES: &str = "\
Examples:
  quorum shorten primary-backup/ok-and-lost
  quorum shorten my-run.txt --until 'n3 is leader'";

/// Shorten a run until no single action can be removed
///
/// Removes faults, repairs and operations as long as the run still reaches its violation, its anomaly, or the condition.
/// The other actions keep their simulated times. Prints what is left as a run text, and its link.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Shorten {
    #[command(flatten)]
    bad_run: BadRun,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    format: FormatOptions,
}

impl Shorten {
    pub(in crate::commands) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let (run, aliases) = self.bad_run.open(console)?;
        let request = Request { run, outcome: self.bad_run.outcome(), aliases };
        let meta = catalogue().entry_of(&request.run)?.meta;
        let mut task = shorten::Shorten::start(catalogue(), request).map_err(explain)?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        monitor.phase("{human_pos} of {human_len} actions left, {msg}");
        let partial = work::drive(&mut task, &monitor, Task::advance, |progress| {
            let attempts = || counted(progress.attempts.into(), "attempt");
            monitor.show(progress.actions as u64, progress.actions_before as u64, attempts);
        });
        drop(monitor);
        let shorten::Report {
            sentence, recipe, text, outcome, reading, caveat, steps_before, progress, ..
        } = task.report();
        console.offer(|| Some(Page::run(&recipe)));
        if self.format.wants_summary(console) {
            console.report(|report| {
                report.paragraph(STRONG, &format!("{}: {}", meta.title, describe_outcome(meta, &reading)));
                let change = |before: u64, after: u64| format!("{} → {}", grouped(before), grouped(after));
                report.facts([
                    ("actions", change(progress.actions_before as u64, progress.actions as u64)),
                    ("steps", change(steps_before, recipe.length)),
                ]);
                report.blank();
                match partial {
                    Some(partial) => report.paragraph(WARNING, &format!("{} {sentence}", partial.notice())),
                    None => report.paragraph(if caveat.is_some() { WARNING } else { GOOD }, &sentence),
                }
                print_run(report, &text, &recipe);
            })?;
        } else {
            console.print_json(json!({
                "condition": outcome.condition, "at_end": outcome.at_end, "reading": reading.condition, "caveat": caveat,
                "link": recipe.to_link(), "text": text,
                "actions_before": progress.actions_before, "actions": progress.actions,
                "steps_before": steps_before, "steps": recipe.length,
                "attempts": progress.attempts, "minimal": progress.is_minimal, "partial": partial,
            }))?;
        }
        Ok(work::status(partial))
    }
}
