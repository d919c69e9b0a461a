//! Long work: its progress bar, its time limit, and Ctrl-C.

use crate::args::values;
use crate::error::{Result, Status, error};
use crate::output::Environment;
use crate::protocols::catalogue;
use indicatif::{ProgressBar, ProgressStyle};
use playground_core::explore::Job;
use playground_service::Task;
use playground_service::lab::Tester;
use serde::{Deserialize, Serialize};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

/// Work that ends sooner shows no progress bar, which would only flicker.
const BAR_DELAY: Duration = Duration::from_millis(200);

/// Whether Ctrl-C has been pressed.
static IS_INTERRUPTED: AtomicBool = AtomicBool::new(false);
/// Whether Ctrl-C is handled. The first use installs the handler.
static HAS_HANDLER: LazyLock<bool> = LazyLock::new(|| ctrlc::set_handler(on_interrupt).is_ok());

/// The option `--time-limit`.
#[derive(clap::Args)]
pub(crate) struct TimeLimit {
    /// Stop after this long and print the partial result: 90, 500ms, 10m, 2h
    #[arg(long, value_name = "TIME", value_parser = values::duration, help_heading = "Resources")]
    time_limit: Option<Duration>,
}

impl TimeLimit {
    /// For work that has no partial result.
    pub(crate) const NONE: Self = Self { time_limit: None };
}

/// The option `--threads`.
#[derive(clap::Args)]
pub(crate) struct Threads {
    /// Worker threads; the result does not depend on their number [default: all cores]
    #[arg(long, value_name = "N", value_parser = values::within(1_usize, 1_024), help_heading = "Resources")]
    threads: Option<usize>,
}

impl Threads {
    pub(crate) fn count(&self) -> usize {
        self.threads.unwrap_or_else(|| std::thread::available_parallelism().map_or(1, usize::from))
    }

    /// Like [`Self::count`], but capped at twice the number of CPU cores, because time spent waiting for a core counts against a job's time limit.
    pub(crate) fn count_within_cores(&self) -> usize {
        self.count().min(2 * Self { threads: None }.count())
    }
}

/// The option `--work-limit`.
#[derive(clap::Args)]
pub(crate) struct WorkLimit {
    /// The work that a program may take in a lab's stage, relative to the usual limit [default: 100]
    #[arg(long, value_name = "PERCENT", value_parser = values::within(1_u32, 1_000_000), help_heading = "Resources")]
    pub(crate) work_limit: Option<u32>,
}

impl WorkLimit {
    /// Returns a tester that stops when the monitor says so.
    pub(crate) fn tester(&self, seed: u64, monitor: &Monitor) -> Tester {
        let usual = Tester::new(catalogue());
        Tester {
            seed,
            work_percent: self.work_limit.unwrap_or(usual.work_percent),
            should_stop: Arc::new(monitor.stop_test()),
            ..usual
        }
    }
}

/// Why a result is partial. It is the value of the JSON field `partial`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Partial {
    Interrupted,
    TimeLimit,
    /// `merge` was given too few shards, or partial ones.
    IncompleteShards,
}

impl Partial {
    /// Returns the line that marks a summary as partial.
    pub(crate) fn notice(self) -> &'static str {
        match self {
            Self::Interrupted => "Partial result: interrupted.",
            Self::TimeLimit => "Partial result: the time limit was reached.",
            Self::IncompleteShards => "Partial result: shards are missing or unfinished.",
        }
    }
}

/// Returns the exit status of a command that has printed its result.
pub(crate) fn status(partial: Option<Partial>) -> Status {
    if partial == Some(Partial::Interrupted) { Status::Interrupted } else { Status::Success }
}

/// Runs `task` to completion and returns `None`, or returns the reason if Ctrl-C or the time limit stops it early.
///
/// `advance` does one slice of work: [`Task::advance`] or a multi-threaded equivalent. `show` updates the progress bar after each slice.
pub(crate) fn drive<T: Task>(
    task: &mut T,
    monitor: &Monitor,
    mut advance: impl FnMut(&mut T) -> playground_service::Status,
    mut show: impl FnMut(T::Progress),
) -> Option<Partial> {
    while advance(task) == playground_service::Status::Running {
        show(task.progress());
        if let Some(partial) = monitor.stop().filter(|_| !task.is_finishing()) {
            return Some(partial);
        }
    }
    None
}

/// Does work that cannot count its progress. Meanwhile a terminal shows `label` and the time so far.
pub(crate) fn with_spinner<T>(environment: Environment, label: &str, work: impl FnOnce() -> T) -> T {
    if !environment.is_error_terminal {
        return work();
    }
    let (is_running, has_ended) = mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            let (started, mut spinner) = (Instant::now(), None);
            while has_ended.recv_timeout(BAR_DELAY) == Err(RecvTimeoutError::Timeout) {
                let message = format!("{label}: {} s", started.elapsed().as_secs());
                let spinner = spinner.get_or_insert_with(ProgressBar::new_spinner);
                spinner.set_message(message);
                spinner.tick();
            }
            spinner.inspect(ProgressBar::finish_and_clear);
        });
        // Dropping the sender ends the thread, also after a panic.
        let _is_running = is_running;
        work()
    })
}

/// Starts a thread pool, and returns a function that runs jobs on the pool and waits for them all.
/// The threads outlive the jobs, so each thread's JavaScript interpreter and call cache are reused.
pub(crate) fn pooled_jobs(threads: usize) -> Result<impl Fn(Vec<Job<'_>>)> {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build();
    let pool = pool.map_err(|error| error!("a thread can't be started: {error}; try fewer --threads"))?;
    Ok(move |jobs: Vec<Job<'_>>| {
        pool.in_place_scope(|scope| jobs.into_iter().for_each(|job| scope.spawn(|_| job())));
    })
}

/// Watches one piece of work. Dropping it removes the progress bar.
pub(crate) struct Monitor {
    started: Instant,
    time_limit: Option<Duration>,
    is_interruptible: bool,
    bar: Option<ProgressBar>,
}

impl Monitor {
    /// Starts the clock. From here on Ctrl-C asks the work to stop; until here, as while input is read, it ends the process.
    pub(crate) fn start(environment: Environment, limit: &TimeLimit) -> Self {
        let is_interruptible = environment.handles_interrupts && *HAS_HANDLER;
        let bar = environment.is_error_terminal.then(ProgressBar::no_length);
        Self { started: Instant::now(), time_limit: limit.time_limit, is_interruptible, bar }
    }

    pub(crate) fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }

    /// Returns `slice`, or no limit at all if nothing could stop the work or show its progress.
    pub(crate) fn slice(&self, slice: u64) -> u64 {
        let is_watched = self.is_interruptible || self.time_limit.is_some() || self.bar.is_some();
        if is_watched { slice } else { u64::MAX }
    }

    /// Returns why the work must stop now, if it must.
    pub(crate) fn stop(&self) -> Option<Partial> {
        stop(self.started, self.time_limit)
    }

    /// Returns a function that says whether the work must stop, and that borrows nothing.
    pub(crate) fn stop_test(&self) -> impl Fn() -> bool + Send + Sync + use<> {
        let (started, time_limit) = (self.started, self.time_limit);
        move || stop(started, time_limit).is_some()
    }

    /// Begins a phase of the work, with the indicatif template of its progress bar.
    pub(crate) fn phase(&self, template: &str) {
        if let Some(bar) = &self.bar {
            let style = ProgressStyle::with_template(template).expect("the template is a valid constant");
            bar.set_style(style.progress_chars("=> "));
            bar.reset_eta();
        }
    }

    /// Hides the progress bar while `print` writes to the terminal.
    pub(crate) fn suspend<T>(&self, print: impl FnOnce() -> T) -> T {
        match self.bar.as_ref().filter(|bar| bar.length().is_some()) {
            Some(bar) => bar.suspend(print),
            None => print(),
        }
    }

    /// Shows that `done` of `total` units are done. `message` fills the template's `{msg}`.
    pub(crate) fn show(&self, done: u64, total: u64, message: impl FnOnce() -> String) {
        if let Some(bar) = self.bar.as_ref().filter(|_| self.elapsed() >= BAR_DELAY) {
            bar.update(|state| {
                state.set_len(total);
                state.set_pos(done);
            });
            bar.set_message(message());
        }
    }
}

impl Drop for Monitor {
    fn drop(&mut self) {
        if let Some(bar) = self.bar.as_ref().filter(|bar| bar.length().is_some()) {
            bar.finish_and_clear();
        }
    }
}

fn stop(started: Instant, time_limit: Option<Duration>) -> Option<Partial> {
    if IS_INTERRUPTED.load(Ordering::Relaxed) {
        return Some(Partial::Interrupted);
    }
    time_limit.is_some_and(|limit| started.elapsed() >= limit).then_some(Partial::TimeLimit)
}

/// The first Ctrl-C asks for the result so far. The second does not wait for it.
fn on_interrupt() {
    if IS_INTERRUPTED.swap(true, Ordering::Relaxed) {
        std::process::exit(Status::Interrupted.code().into());
    }
}
