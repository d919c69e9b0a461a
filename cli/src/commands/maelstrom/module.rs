//! `quorum maelstrom test` with a WebAssembly module: runs [`TestModule`] on threads, and reads and writes the files.

use super::destination::Destination;
use super::outcome::{Outcome, Seeds};
use crate::commands::sweep::Shard;
use crate::error::{Result, error};
use crate::input::file::{read_bytes, read_text, read_whole};
use crate::output::Console;
use crate::output::text::shell_word;
use crate::protocols::catalogue;
use crate::work::{Monitor, Threads, TimeLimit, pooled_jobs};
use playground_maelstrom::harness::Options;
use playground_module::{BYTES_MAX, Case, DEFAULT_SEED_COUNT, Run};
use playground_module_native::NativeEngine;
use playground_recording::file::SUFFIX;
use playground_service::Task;
use playground_service::module::{self, Input, Plan, Progress, Request, TestModule};
use std::cell::RefCell;
use std::path::{Path, PathBuf};

const CASE_BYTES_MAX: usize = 64 << 20;

#[derive(clap::Args)]
#[command(next_help_heading = "Modules")]
pub(super) struct ModuleOptions {
    /// Play a shortened failure again, instead of any seeds. Give the other options of its test too
    #[arg(long, value_name = "FILE")]
    pub case: Option<PathBuf>,
    /// Record a failing seed's whole run
    #[arg(long)]
    no_shorten: bool,
    /// Test every N-th seed of a module, from the I-th on
    #[arg(long, value_name = "I/N", value_parser = Shard::parse, help_heading = "Resources")]
    shard: Option<Shard>,
    #[command(flatten)]
    threads: Threads,
}

impl ModuleOptions {
    pub(super) fn refuse_for_process(&self) -> Result<()> {
        if self.case.is_some() || self.shard.is_some() {
            return Err(error!("--case and --shard need a WebAssembly module as --bin"));
        }
        Ok(())
    }

    pub(super) fn seeds(&self, first: Option<u64>, count: Option<u64>) -> Result<Vec<u64>> {
        let count = count.unwrap_or(if first.is_some() { 1 } else { DEFAULT_SEED_COUNT });
        let own = (0..count).filter(|index| self.shard.unwrap_or(Shard::WHOLE).has(*index as usize));
        let seeds = Vec::from_iter(own.map(|index| first.unwrap_or(1).wrapping_add(index)));
        if seeds.is_empty() { Err(error!("this shard has no seed: raise --test-count")) } else { Ok(seeds) }
    }
}

/// Returns whether a file has the header of a WebAssembly module, or the extension `.wasm`.
pub(super) fn is_module(path: &Path) -> bool {
    let has_header =
        || read_bytes(path, &mut std::io::empty(), 4).is_ok_and(|own| playground_module::is_module(&own));
    path.extension().is_some_and(|own| own == "wasm") || path.is_file() && has_header()
}

pub(super) struct ModuleTest<'a> {
    pub path: &'a Path,
    pub arguments: Vec<String>,
    pub options: Options,
    pub seeds: Vec<u64>,
    pub flags: &'a ModuleOptions,
}

impl ModuleTest<'_> {
    pub(super) fn run(&self, destination: &Destination, console: &mut Console<'_>) -> Result<Outcome> {
        let refusal = |why: String| error!("“{}” can't be tested: {why}", self.path.display());
        let request = self.request(console)?;
        if console.environment.is_error_terminal && cfg!(feature = "wasmtime") {
            console.log("Compiling the module");
        }
        let mut task = TestModule::<NativeEngine>::start(catalogue(), request).map_err(refusal)?;
        let monitor = Monitor::start(console.environment, &TimeLimit::NONE);
        monitor.phase("Testing [{bar:20}] {pos} of {len} seeds  {wide_msg}");
        let should_stop = monitor.stop_test();
        let threads = self.flags.threads.count_within_cores();
        let show = |valid_count, progress| self.show(&monitor, valid_count, progress);
        let module::Outcome { valid_count, sentence, input, run } =
            task.finish_on(threads, &pooled_jobs(threads)?, &should_stop, &show).map_err(refusal)?;
        // Only the recorded run is logged. The logs of all runs together would be unreadable.
        if self.options.log_stderr || self.options.log_net_send || self.options.log_net_recv {
            let console = RefCell::new(&mut *console);
            let print = |line: &str| monitor.suspend(|| console.borrow_mut().log(line));
            task.log(&input, &should_stop, &print).map_err(refusal)?;
        }
        let partial = monitor.stop();
        drop(monitor);
        let file = destination.write(&run.recording).inspect_err(|why| console.warn(why)).ok();
        let seeds = self.flags.case.is_none().then(|| {
            let case = match (&input, &file) {
                (Input::Case(case), Some(file)) => write_case(case, file, console),
                _ => None,
            };
            let replay_command = self.replay_command(case.as_deref(), &run).filter(|_| !run.is_valid());
            Seeds { valid: valid_count, sentence, case, replay_command }
        });
        let mut outcome = Outcome::new(run.recording, run.report, file, partial);
        outcome.seeds = seeds;
        Ok(outcome)
    }

    fn request(&self, console: &mut Console<'_>) -> Result<Request> {
        let plan = match &self.flags.case {
            Some(path) => Plan::Replay(Input::Case(read_case(path, console)?)),
            None => Plan::Seeds { seeds: self.seeds.clone(), should_shorten: !self.flags.no_shorten },
        };
        let wasm = read_whole(self.path, console.input, BYTES_MAX, "a module")?;
        Ok(Request { wasm, arguments: self.arguments.clone(), options: self.options.clone(), plan })
    }

    fn show(&self, monitor: &Monitor, valid_count: usize, progress: Progress) {
        match progress {
            Progress::Seed { seed, second } => {
                let message = || format!("seed {seed} is at {second} s");
                monitor.show(valid_count as u64, self.seeds.len() as u64, message);
            }
            Progress::Shortening(None) => monitor.phase("Shortening the failure  {wide_msg}"),
            Progress::Shortening(Some(size)) => monitor.show(0, 0, || size),
            Progress::Case | Progress::Finished => {}
        }
    }

    /// Returns the command that replays a failure: this test's command line, with `--case` or the failing seed added.
    fn replay_command(&self, case: Option<&str>, run: &Run) -> Option<String> {
        let more = match (case, self.flags.shard) {
            (Some(file), _) => format!(" --case {}", shell_word(file)),
            (None, shard) => format!(
                " --seed {} --test-count 1{}",
                run.recording.setup.seed?,
                shard.map_or("", |_| " --shard 1/1")
            ),
        };
        let mut command = self.options.setup.command.clone();
        command.insert_str(command.find(" -- ").unwrap_or(command.len()), &more);
        Some(command)
    }
}

fn read_case(path: &Path, console: &mut Console<'_>) -> Result<Case> {
    let name = path.to_string_lossy();
    let case = read_text(path, console.input, CASE_BYTES_MAX, "a case")
        .and_then(|(text, _)| Case::from_json(&text).map_err(|why| error!("“{name}” is not a case: {why}")));
    case.map_err(|error| {
        let beside = case_path(&name);
        if Path::new(&beside).is_file() {
            error!("“{name}” is not a case: give --case “{beside}”")
        } else if path.is_file() && name.ends_with(SUFFIX) {
            error!("“{name}” is a recording: --case wants the .case.json that is written beside a shortened failure")
        } else {
            error
        }
    })
}

/// Returns the path of the `.case.json` file (the shortened failing test case) for the recording at path `recording`.
fn case_path(recording: &str) -> String {
    format!("{}.case.json", recording.trim_end_matches(SUFFIX))
}

/// Saves the shortened test case next to `recording` and returns its path.
/// Returns `None` if `recording` is not a regular file, or if writing fails, which prints a warning.
fn write_case(case: &Case, recording: &Path, console: &mut Console<'_>) -> Option<String> {
    let path = case_path(recording.to_str().filter(|_| recording.is_file())?);
    let written = std::fs::write(&path, case.to_json());
    written
        .inspect_err(|why| console.warn(&format!("the case can't be written to “{path}”: {why}")))
        .ok()
        .map(|()| path)
}
