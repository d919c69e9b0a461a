//! `quorum check`.

mod evidence;
mod lab;

use crate::args::values;
use crate::error::{Result, Status, error};
use crate::input::file::read_program;
use crate::input::program;
use crate::input::setup::{Setup, title};
use crate::output::report::{BAD, GOOD, LITERAL, PLAIN, Report, STRONG, WARNING};
use crate::output::text::grouped;
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Partial, TimeLimit, WorkLimit};
use playground_core::recipe::Recipe;
use playground_program::catalogue::is_built_in_program;
use playground_service::check::{self, Fault, Progress, Request, Verdict};
use playground_service::watchdog::Watchdog;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::sync::Arc;

const EXAMPLES: &str = "\
Examples:
  quorum check broadcast.js
  quorum check raft.js --set n=5 --faults partition,crash --runs 1000
  quorum check raft.js --lab lab-raft.md";

/// Test a program in JavaScript under many seeds and faults
///
/// Prints the verdict, the evidence of a failure, and the failing run without the actions that it does not need. The exit status is 0 if the program
/// passes, 1 if it fails or the test is inconclusive, and 2 if it cannot be loaded.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("work_limit", |own| own.requires("lab")))]
pub(crate) struct Check {
    /// The program: a file that ends in .js or .mjs, or a system that is a program, such as swim
    file: String,
    /// Set a parameter; repeat it for several
    #[arg(long, value_name = "K=V")]
    set: Vec<String>,
    /// Some of partition, delay, loss, duplication, crash, pause and clock, or none [default: the program's own]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    faults: Option<Vec<String>>,
    /// The number of runs [default: 200, or more if they are short]
    #[arg(long, value_name = "N", value_parser = values::within(1_u64, 1_000_000_000))]
    runs: Option<u64>,
    /// Test it against the stages of the lab in this lesson
    #[arg(long, value_name = "FILE", conflicts_with_all = ["set", "faults", "runs"])]
    lab: Option<PathBuf>,
    /// Test only the stages with these numbers, from 1
    #[arg(long, value_name = "LIST", value_delimiter = ',', requires = "lab")]
    stage: Vec<usize>,
    /// Print the hints of each stage that does not pass
    #[arg(long, requires = "lab")]
    hints: bool,
    /// The seed of the first run
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = values::within(0, u64::MAX))]
    seed: u64,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    work: WorkLimit,
    #[command(flatten)]
    format: FormatOptions,
}

impl Check {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let is_built_in = self.lab.is_none() && is_built_in_program(&self.file);
        if !is_built_in && !program::is_file_name(&self.file) {
            return Err(error!("wanted a program's file, which ends in .js or .mjs, not “{}”", self.file));
        }
        if let Some(lesson) = &self.lab {
            return self.run_lab(lesson, console);
        }
        let (title, result, partial) = self.test(is_built_in, console)?;
        console.offer(|| result.failure.as_ref().map(|failure| Page::run(&failure.recipe)));
        if self.format.wants_summary(console) {
            console.report(|report| self.summarize(&title, &result, report))?;
        } else {
            let failure = result.failure.as_ref().map(|own| {
                json!({
                    "property": own.property, "witness": own.witness, "step": own.recipe.length,
                    "link": own.recipe.to_link(), "text": own.text(catalogue()),
                })
            });
            console.print_json(json!({
                "verdict": result.verdict, "sentence": result.sentence, "faults": result.faults,
                "tried": result.progress, "failure": failure, "partial": partial,
            }))?;
        }
        Ok(match work::status(partial) {
            Status::Success if result.verdict != Verdict::Passed => Status::TestFailed,
            status => status,
        })
    }

    /// Tests the program. Returns its title, the test report and, if the test was stopped early, the reason.
    fn test(
        &self,
        is_built_in: bool,
        console: &mut Console<'_>,
    ) -> Result<(String, check::Report, Option<Partial>)> {
        let file = (!is_built_in).then(|| read_program(Path::new(&self.file), console.input));
        let monitor = Monitor::start(console.environment, &self.time_limit);
        let watchdog = Watchdog::new(Arc::new(monitor.stop_test()));
        // Loading runs the program's code too. `Setup` then finds the program loaded, or reports the error.
        if let Some(Ok(source)) = file
            && let Err(why) = watchdog.run(move || _ = catalogue().load(&source), || ())
        {
            return Ok((self.file.clone(), check::Report::abandoned(why), monitor.stop()));
        }
        let mut setup = Setup::new(&self.file, None, console)?;
        self.set.iter().try_for_each(|text| setup.set(text))?;
        let start = Recipe { seed: self.seed, ..setup.start(console)? };
        let title = title(setup.entry, &start);
        let request =
            Request { start, runs: self.runs, faults: self.faults.as_deref().map(faults).transpose()? };
        monitor.phase("[{bar:30}] {human_pos} of {human_len} runs");
        let show = |progress: Progress| {
            monitor.show(progress.runs, self.runs.unwrap_or(progress.expected_runs()), String::new)
        };
        let (report, has_ended) = check::Check::run_watched(catalogue(), request, &watchdog, show)
            .map_err(|why| error!("{why}"))?;
        Ok((title, report, monitor.stop().filter(|_| !has_ended)))
    }

    fn summarize(&self, title: &str, result: &check::Report, report: &mut Report) {
        let Progress { runs, requests, faults, .. } = result.progress;
        let kinds =
            if result.faults.is_empty() { String::new() } else { format!(" ({})", result.faults.join(", ")) };
        report.paragraph(STRONG, title);
        report.facts([
            ("runs", grouped(runs)),
            ("requests", grouped(requests)),
            ("faults", grouped(faults) + &kinds),
        ]);
        report.blank();
        report.paragraph(style_of(result.verdict), &result.sentence);
        let Some(failure) = &result.failure else { return };
        evidence::add(&failure.recipe, None, report);
        report.blank();
        failure.text(catalogue()).lines().for_each(|line| report.line(&[(PLAIN, "  "), (PLAIN, line)]));
        report.blank();
        let run = format!("{}#{}", self.file.replace('\'', r"'\''"), failure.recipe.to_link());
        report.line(&[(PLAIN, "  "), (LITERAL, &format!("quorum replay --all-steps '{run}'"))]);
    }
}

fn style_of(verdict: Verdict) -> clap::builder::styling::Style {
    match verdict {
        Verdict::Passed => GOOD,
        Verdict::Failed => BAD,
        Verdict::Inconclusive => WARNING,
    }
}

fn faults(names: &[String]) -> Result<Vec<Fault>> {
    let names = names.iter().map(|name| name.trim()).filter(|name| *name != "none");
    names.map(|name| Fault::named(name).map_err(|why| error!("{why}, or none"))).collect()
}
