//! `quorum explore`.

mod bounds;
mod json;
mod summary;

use crate::error::{Result, Status};
use crate::input::run::RUN_FORMS;
use crate::input::setup::Setup;
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Partial, Threads, TimeLimit};
use bounds::BoundOptions;
use clap::ArgMatches;
use playground_core::explore::{Bounds, NetworkKind};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_service::Task;
use playground_service::explore::{self, Progress, Report, Request};

/// The states that each thread expands between two checks for Ctrl-C and the time limit.
const SLICE_STATES: u64 = 2_048;
/// Caps a slice, in case there are far more threads than cores.
const SLICE_STATES_MAX: u64 = 32 * SLICE_STATES;

/// The bar shows the share of `--max-states`. The search may end at any time before that, so there is no estimate of the time.
const STATES_BAR: &str = "Exploring [{bar:20}] {human_pos} states{msg}, {elapsed}";
const RANDOM_RUNS_BAR: &str = "Random runs [{bar:20}] {human_pos}/{human_len}{msg}, {elapsed}";

const EXAMPLES: &str = "\
Examples:
  quorum explore paxos --timers 1 --symmetry
  quorum explore raft --set n=3 --twin twin-forget-vote --timers 2 --crashes 1
  quorum explore raft/figure-8 --max-states 50000 --random-runs 1000 --time-limit 1m";

/// Model-check a protocol: search for a run that breaks a safety property
///
/// Tries every order of messages, timers and faults within the bounds, from the beginning of a protocol or from the step
/// at which a run opens. It ends with a counterexample and its link, with all states checked, or at a limit.
///
/// Ctrl-C prints the result so far. The exit status is 0 with or without a counterexample.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Explore {
    #[arg(help = format!("Where the search begins\n{RUN_FORMS}"))]
    run: String,
    /// Begin where this scenario of the protocol opens
    #[arg(long, value_name = "ID")]
    scenario: Option<String>,
    /// Set parameters, as after “with” in a run text: n=3, 'pre-vote on'. Can be repeated
    #[arg(long, value_name = "K=V")]
    set: Vec<String>,
    /// Switch off a rule of the protocol; `quorum catalogue PROTOCOL` lists its faulty variants. Can be repeated
    #[arg(long, value_name = "ID")]
    twin: Vec<String>,
    /// `--set` and `--twin` in the order of the command line, since a later one overrides an earlier one.
    #[arg(skip)]
    overrides: Vec<Override>,
    #[command(flatten)]
    bounds: BoundOptions,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    format: FormatOptions,
}

/// One `--set` or `--twin`.
enum Override {
    Set(String),
    Twin(String),
}

impl Explore {
    /// Merges `--set` and `--twin` by their positions, which clap's derived parser drops.
    pub(crate) fn order_overrides(&mut self, matches: &ArgMatches) {
        let positions = |id| matches.indices_of(id).into_iter().flatten();
        let sets = positions("set").zip(self.set.drain(..).map(Override::Set));
        let twins = positions("twin").zip(self.twin.drain(..).map(Override::Twin));
        let mut all: Vec<_> = sets.chain(twins).collect();
        all.sort_by_key(|(position, _)| *position);
        self.overrides = all.into_iter().map(|(_, own)| own).collect();
    }

    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let mut setup = Setup::new(&self.run, self.scenario.as_deref(), console)?;
        for own in &self.overrides {
            match own {
                Override::Set(text) => setup.set(text)?,
                Override::Twin(id) => setup.twin(id)?,
            }
        }
        let bounds = self.bounds.to_bounds();
        if bounds.duplicates > 0 && bounds.network == NetworkKind::Set {
            let note = "--duplicates has no effect with --network set, which delivers every message any number of times";
            console.note(note.into());
        }
        let start = setup.start(console)?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        let search = Search::run(setup.entry, start, &bounds, self.threads.count(), monitor)?;
        console.offer(|| search.report.verdict.counterexample().map(|found| Page::run(&found.recipe)));
        if self.format.wants_summary(console) {
            summary::print(console, &search)?;
        } else {
            console.print_json(json::result(&search))?;
        }
        Ok(work::status(search.partial))
    }
}

/// A search that has ended or was stopped.
struct Search {
    entry: &'static Entry,
    /// The run up to the step from which the search began.
    start: Recipe,
    report: Report,
    seconds: f64,
    partial: Option<Partial>,
}

impl Search {
    fn run(
        entry: &'static Entry,
        start: Recipe,
        bounds: &Bounds,
        threads: usize,
        monitor: Monitor,
    ) -> Result<Self> {
        let request = Request { start: start.clone(), bounds: bounds.clone(), is_symmetry_optional: false };
        let mut task = explore::Explore::start(catalogue(), request)?;
        let is_program = entry.meta.is_program();
        let per_thread = if is_program { explore::PROGRAM_SLICE_STATES } else { SLICE_STATES };
        let slice = monitor.slice((per_thread * threads as u64).min(SLICE_STATES_MAX));
        let run_jobs = work::pooled_jobs(threads)?;
        monitor.phase(STATES_BAR);
        let mut is_random = false;
        let show = |progress: Progress| {
            if progress.random_runs == 0 {
                return monitor
                    .show(progress.states, bounds.states_max, || format!(", depth {}", progress.depth));
            }
            if !std::mem::replace(&mut is_random, true) {
                monitor.phase(RANDOM_RUNS_BAR);
            }
            let activity = if progress.is_shortening { ", shortening a counterexample" } else { "" };
            monitor.show(progress.random_runs.into(), bounds.random_runs.into(), || activity.into());
        };
        let partial =
            work::drive(&mut task, &monitor, |task| task.advance_on(slice, threads, &run_jobs), show);
        Ok(Self { entry, start, report: task.report(), seconds: monitor.elapsed().as_secs_f64(), partial })
    }
}
