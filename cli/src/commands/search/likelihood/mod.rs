//! `quorum likelihood`.

mod report;

use super::{BadRun, explain};
use crate::args::values::{self, choice, within};
use crate::error::{Result, Status};
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Partial, Threads, TimeLimit};
use playground_core::search::{Batch, LaterActions, SAMPLES_MAX};
use playground_core::time::Time;
use playground_service::likelihood::{self, Request, SAMPLES_DEFAULT};
use playground_service::{Parallel, Task};
use std::sync::{Mutex, mpsc};
use std::time::Duration;

const EXAMPLES: &str = "\
Examples:
  quorum likelihood primary-backup/ok-and-lost
  quorum likelihood my-run.txt --later all --samples 10000";

const LATER_ACTIONS: [(&str, LaterActions, &str); 3] = [
    ("all", LaterActions::All, "repeat them at their times"),
    ("no-faults", LaterActions::NoFaults, "repeat operations and repairs only"),
    ("none", LaterActions::None, "repeat none"),
];

/// Show when a run's bad outcome became likely
///
/// Rewinds the run to many steps, continues each under other seeds, and prints the share that still ends badly, with 95 %
/// confidence intervals. It samples more densely where the share jumps, and gives two links from there: a continuation
/// that ends badly, and one that does not.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Likelihood {
    #[command(flatten)]
    bad_run: BadRun,
    /// What a continuation does with the run's later actions [default: the first choice that leaves the outcome open at step 0]
    #[arg(long, value_name = "WHICH", value_parser = choice(LATER_ACTIONS.into()))]
    later: Option<LaterActions>,
    /// The simulated time at which a continuation ends: 5s, 800ms [default: a while after the run went bad]
    #[arg(long, value_name = "TIME", value_parser = values::duration)]
    horizon: Option<Duration>,
    /// Continuations in all
    #[arg(long, value_name = "N", default_value_t = SAMPLES_DEFAULT, value_parser = within(100, SAMPLES_MAX))]
    samples: u32,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    format: FormatOptions,
}

impl Likelihood {
    pub(in crate::commands) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let (run, aliases) = self.bad_run.open(console)?;
        let horizon =
            self.horizon.map(|horizon| Time(horizon.as_micros().min(Time::NEVER.us().into()) as u64));
        let (outcome, later, samples) = (self.bad_run.outcome(), self.later, self.samples);
        let request = Request { run: run.clone(), outcome, aliases, later, horizon, samples };
        let mut task = likelihood::Likelihood::start(catalogue(), request).map_err(explain)?;
        let partial = self.sample(&mut task, Monitor::start(console.environment, &self.time_limit));
        let result = task.report();
        console.offer(|| Some(Page::run(&run)));
        if self.format.wants_summary(console) {
            let entry = catalogue().entry_of(&run)?;
            console.report(|out| report::summarize(out, entry, &result, &task.jump_steps(), partial))?;
        } else {
            console.print_json(report::to_json(&run, &result, partial))?;
        }
        Ok(work::status(partial))
    }

    /// Plays the task's batches on worker threads, each with a sampler of its own.
    fn sample(&self, task: &mut likelihood::Likelihood, monitor: Monitor) -> Option<Partial> {
        let ((batch_sender, batches), (tally_sender, tallies)) = (mpsc::channel::<Batch>(), mpsc::channel());
        let (batches, threads) = (Mutex::new(batches), self.threads.count());
        let next_batch = || batches.lock().ok()?.recv().ok();
        monitor.phase("continuations [{bar:30}] {human_pos}/{human_len}, {eta} left");
        std::thread::scope(|scope| {
            for tally_sender in std::iter::repeat_n(tally_sender, threads) {
                let request = task.helper_request();
                scope.spawn(move || {
                    let sampler = likelihood::Likelihood::start(catalogue(), request);
                    let mut sampler = sampler.expect("the command has opened the same run");
                    while next_batch().is_some_and(|batch| tally_sender.send(sampler.play(batch)).is_ok()) {}
                });
            }
            // Dropping `batch_sender` at the end of this closure ends the threads.
            let (batch_sender, mut pending) = (batch_sender, 0);
            while !task.is_done() && monitor.stop().is_none() {
                for batch in std::iter::from_fn(|| task.next_batch()).take(threads - pending) {
                    pending += usize::from(batch_sender.send(batch).is_ok());
                }
                task.add(tallies.recv().expect("a thread ends only when there are no more batches"));
                pending -= 1;
                monitor.show(task.progress().samples().into(), self.samples.into(), String::new);
            }
        });
        monitor.stop().filter(|_| !task.is_done())
    }
}
