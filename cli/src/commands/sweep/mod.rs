//! `quorum sweep`.

mod outcome;
mod play;
mod seeds;
mod summary;
mod table;
mod theory;

pub(super) use outcome::{Outcome, ShardRecord};
pub(super) use seeds::Shard;

use crate::error::{Error, Result, Status, error};
use crate::input::run::RUN_FORMS;
use crate::input::setup::{Setup, title};
use crate::output::{Console, FormatOptions};
use crate::work::{self, Monitor, Threads, TimeLimit};
use outcome::Identity;
use playground_service::metrics::Table;
use playground_service::sweep::{Measure, Plan, Verdict};
use seeds::Seeds;

const EXAMPLES: &str = "\
Examples:
  quorum sweep my-run.txt --seeds 0..100 --text
  quorum sweep raft/leader-crash --seeds 0..1000 --measure recovery
  quorum sweep raft --set client-load-ms=50 --seeds 0..200 --measure command-latency
  quorum sweep nakamoto --measure reversed-paper --theory-only --vary z=1..=6
  quorum sweep chord --measure hops --theory-only --set bits=160 --vary n=1024,1000000
  quorum sweep my-run.txt --seeds 0..1000000 --measure takeover --shard 2/8 --output shard-2.json";

/// Play a run under many seeds and print a table of all measures, or the distribution of one
///
/// A protocol by itself runs for ten seconds of simulated time, without faults. A scenario or a run text is played as it is
/// written under each seed. The commands of a link are given at the same simulated times.
///
/// Ctrl-C prints the result for the seeds so far.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES, override_usage = "quorum sweep [OPTIONS] <RUN> --seeds <A..B>")]
pub(crate) struct Sweep {
    #[arg(help = format!("What to play\n{RUN_FORMS}"))]
    run: String,
    // `run` checks that this is given, so that a mistake in RUN is reported first.
    /// The seeds from A up to, but not including, B (required, except with --theory-only)
    #[arg(long, value_name = "A..B", value_parser = Seeds::parse)]
    seeds: Option<Seeds>,
    /// Print the distribution of this measure, and not the table; `quorum catalogue PROTOCOL` lists the measures
    #[arg(long, value_name = "ID")]
    measure: Option<String>,
    /// Print the table as CSV; its summary is Markdown
    #[arg(long, conflicts_with_all = ["measure", "json", "text"], help_heading = "Output")]
    csv: bool,
    /// Play this scenario of the protocol
    #[arg(long, value_name = "ID")]
    scenario: Option<String>,
    /// Set parameters over those of the run, as after “with” in a run text. Can be repeated
    #[arg(long, value_name = "K=V")]
    set: Vec<String>,
    /// Play every N-th seed, from the I-th on; `quorum merge` adds up the JSON of the N shards
    #[arg(long, value_name = "I/N", value_parser = Shard::parse, requires = "measure")]
    shard: Option<Shard>,
    /// Print the measure's formula and its value, without playing any run
    #[arg(long, conflicts_with = "shard")]
    theory_only: bool,
    /// With --theory-only, print a row for each value of a parameter: z=1,2,6 or z=1..=10, or z=0..=50:5 for every fifth
    #[arg(long, value_name = "K=VALUES", requires = "theory_only")]
    vary: Option<String>,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    format: FormatOptions,
}

impl Sweep {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let mut setup = Setup::new(&self.run, self.scenario.as_deref(), console)?;
        if self.theory_only {
            setup.use_formula_ranges();
        }
        self.set.iter().try_for_each(|text| theory::set_with_hint(&mut setup, text))?;
        let measure = self.measure.as_deref();
        if self.theory_only {
            let measure = measure.ok_or_else(|| error!("--theory-only wants --measure ID"))?;
            theory::print(&setup, measure, self.vary.as_deref(), &self.format, console)?;
            return Ok(work::status(None));
        }
        let seeds = self.seeds.ok_or_else(|| error!("sweep wants --seeds A..B"))?;
        let (start, source, source_hash) = play::source(&setup, console)?;
        let system = title(setup.entry, &start);
        let plan = Plan::new(setup.entry, start, source, measure).map_err(Error::Message)?;
        let shard = self.shard.unwrap_or(Shard::WHOLE);
        let monitor = Monitor::start(console.environment, &self.time_limit);
        let mut report = play::on_threads(&plan, seeds, shard, self.threads.count(), &monitor);
        let partial = monitor.stop().filter(|_| report.verdict() == Verdict::Unfinished);
        drop(monitor);
        if let Some(reason) = report.failure() {
            return Err(Error::Message(reason.into()));
        }
        report.notes().for_each(|note| console.note(note.into()));
        if measure.is_none() {
            table::print(
                &Table::of_sweep(system, &report),
                report.runs,
                partial,
                self.csv,
                &self.format,
                console,
            )?;
            return Ok(work::status(partial));
        }
        let Measure { id, text, formula, unit, tally, .. } = report.measures.remove(0);
        let (version, run) = (env!("CARGO_PKG_VERSION").into(), format!("{source_hash:016x}"));
        let sweep = Identity { version, system, run, seeds, measure: id, measure_text: text, formula, unit };
        let outcome = Outcome { sweep, shard: self.shard, tally, partial };
        outcome.print(console, &self.format)?;
        Ok(work::status(partial))
    }
}
