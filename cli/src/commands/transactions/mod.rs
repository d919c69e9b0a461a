//! `quorum transactions`.

mod json;
mod summary;

use crate::error::{Result, Status, error};
use crate::input::history::{HistoryOptions, read_history};
use crate::output::{Console, FormatOptions};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Partial, TimeLimit};
use playground_service::Task;
use playground_service::transactions::{BYTES_MAX, Check, Report, Request};
use playground_transactions::{Kind, Model, Options, Verdict};
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  quorum transactions history.edn
  quorum transactions history.edn --consistency-models snapshot-isolation
  quorum transactions history.edn --init '{:x 5, :y 7}'
  quorum transactions ops.jsonl --consistency-models read-committed | jq -e .valid";

const BAR: &str = "Checking [{bar:30}] {elapsed}";

/// Check a history of transactions for isolation anomalies
///
/// The exit status is 0 for any verdict. It is 2 for unusable input, which includes a history without a committed read.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(after_long_help = format!("Models:\n  {}\n\n{EXAMPLES}", names(&Model::ALL)))]
pub(crate) struct Transactions {
    /// Jepsen's history.edn, history.txt or jepsen.log, or events in JSON, of list-append or rw-register transactions; - reads
    /// standard input, and a folder means its history.edn
    file: PathBuf,
    /// The models that must hold, separated by commas [default: strict-serializable]
    #[arg(long, value_name = "MODELS", value_delimiter = ',', value_parser = model)]
    consistency_models: Vec<Model>,
    /// What the keys held at first, in EDN or JSON: one value for all, or a map such as '{:x 5, :y 7}' [default: nil]
    #[arg(long, value_name = "VALUES", allow_negative_numbers = true)]
    init: Option<String>,
    /// Assume that a write to a register follows the version that its transaction first read, even under read-uncommitted
    #[arg(long)]
    writes_follow_reads: bool,
    #[command(flatten)]
    history: HistoryOptions,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    output: FormatOptions,
}

/// A check that has ended or was stopped.
struct Outcome {
    report: Report,
    seconds: f64,
    partial: Option<Partial>,
}

impl Transactions {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let name = self.path().display().to_string();
        let outcome = self.check(&name, console)?;
        let Report { result, ok, failed, open, .. } = &outcome.report;
        if result.verdict == Verdict::NothingToCheck {
            return Err(error!(
                "{name}: wanted a committed transaction that reads, found none ({ok} ok, {failed} failed, {open} open)"
            ));
        }
        if self.output.wants_summary(console) {
            console.report(|report| summary::write(report, &name, &outcome))?;
        } else {
            console.print_json(json::result(&outcome))?;
        }
        Ok(work::status(outcome.partial))
    }

    fn path(&self) -> PathBuf {
        if self.file.is_dir() { self.file.join("history.edn") } else { self.file.clone() }
    }

    fn check(&self, name: &str, console: &mut Console<'_>) -> Result<Outcome> {
        let request = Request {
            bytes: read_history(&self.path(), console.input, BYTES_MAX)?,
            format: self.history.format_of(&self.path()),
            order: self.history.order,
            options: Options {
                models: self.consistency_models.clone(),
                writes_follow_reads: self.writes_follow_reads,
                initial: self.init.clone(),
            },
        };
        let mut task = Check::start(catalogue(), request).map_err(|error| error!("{name}: {error}"))?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        monitor.phase(BAR);
        let partial = work::drive(&mut task, &monitor, Task::advance, |progress| {
            monitor.show(progress.done, progress.total, String::new);
        });
        let mut report = task.report();
        if let Some(anomaly) = report.result.anomalies.iter_mut().find(|own| own.kind == Kind::GarbageRead) {
            anomaly.sentence += " Use --init for that.";
        }
        Ok(Outcome { report, seconds: monitor.elapsed().as_secs_f64(), partial })
    }
}

fn model(name: &str) -> Result<Model, String> {
    Model::named(name.trim()).ok_or_else(|| format!("a supported model ({})", names(&Model::ALL)))
}

fn names(models: &[Model]) -> String {
    models.iter().map(|model| model.name()).collect::<Vec<_>>().join(", ")
}
