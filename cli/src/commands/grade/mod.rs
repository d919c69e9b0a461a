//! `quorum grade`.

mod report;

use crate::error::{Result, Status, error};
use crate::input::file::read_bytes;
use crate::output::{Console, FormatOptions};
use crate::work::{self, Monitor, Threads, TimeLimit};
use playground_core::registry::catalogue;
use playground_course::homework::LIST_BYTES_MAX;
use playground_course::lesson::{self, Lesson, Severity};
use playground_service::Task;
use playground_service::grade::{Grading, Progress, Request, Verdict};
use report::Outcome;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  quorum grade week1.md answers.csv
  quorum grade week1.md answers.csv --task lose-write --csv > marks.csv";

/// Grade the links that students handed in against the tasks of a lesson
///
/// Each link is replayed. The goal, the budget of faults and the start come from the lesson, never from the link. The exit
/// status is 0 whatever the marks.
///
/// Ctrl-C prints the results so far.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Grade {
    /// The teacher's lesson in Markdown, or - for standard input
    lesson: PathBuf,
    /// The answers: a CSV export or a list of links, or - for standard input
    answers: PathBuf,
    /// Grade only this task [default: each link against the task whose start it continues]
    #[arg(long, value_name = "ID")]
    task: Option<String>,
    /// Print CSV for a spreadsheet
    #[arg(long, conflicts_with_all = ["json", "text"], help_heading = "Output")]
    csv: bool,
    #[command(flatten)]
    format: FormatOptions,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
}

impl Grade {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        if self.lesson == Path::new("-") && self.answers == Path::new("-") {
            return Err(error!("only one of the lesson and the answers can be standard input"));
        }
        let lesson = read_lesson(&self.lesson, console)?;
        let request = Request {
            tasks: lesson.tasks().cloned().collect(),
            selected: self.task.clone(),
            name: format!("“{}”", self.answers.display()),
            bytes: read_answers(&self.answers, console)?,
        };
        let grading = Grading::start(catalogue(), request).map_err(|why| error!("{why}"))?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        replay(&grading, self.threads.count(), &monitor)?;
        let report = grading.report();
        let partial = monitor.stop().filter(|_| report.verdict == Verdict::Partial);
        drop(monitor);
        let outcome =
            Outcome { title: lesson.title, results: report.results, sentence: report.sentence, partial };
        if self.csv {
            console.print_user_text(&outcome.results.to_csv(""))?;
            let notes =
                outcome.results.notes.into_iter().chain(partial.map(|partial| partial.notice().into()));
            notes.for_each(|note| console.note(note));
        } else if self.format.wants_summary(console) {
            console.report(|report| outcome.summarize(report))?;
        } else {
            console.print_json(format_args!("{:#}", outcome.json()))?;
        }
        Ok(work::status(partial))
    }
}

fn read_lesson(file: &Path, console: &mut Console<'_>) -> Result<Lesson> {
    let checked = lesson::check(catalogue(), &super::lesson::read(file, console)?, &mut |_| ());
    checked.lesson.ok_or_else(|| {
        let first = checked.diagnostics.iter().find(|own| own.severity == Severity::Error);
        let mistake = first.map(|own| format!(":{}:{}: {}", own.line, own.column, own.text));
        error!("the lesson has a mistake: {}{}", file.display(), mistake.unwrap_or_default())
    })
}

fn read_answers(file: &Path, console: &mut Console<'_>) -> Result<Vec<u8>> {
    let name = file.display();
    read_bytes(file, console.input, LIST_BYTES_MAX).map_err(|error| match error.kind() {
        std::io::ErrorKind::NotFound => error!("there is no file “{name}”"),
        _ => error!("“{name}” can't be read: {error}"),
    })
}

/// Replays the links on several threads, until all are done or the monitor says to stop.
fn replay(grading: &Grading, threads: usize, monitor: &Monitor) -> Result<()> {
    monitor.phase("Grading [{bar:30}] {human_pos}/{human_len} links, {eta} left");
    let should_stop = |Progress { done, total }| {
        monitor.show(done as u64, total as u64, String::new);
        monitor.stop().is_some()
    };
    std::thread::scope(|scope| {
        for job in grading.jobs(threads, &should_stop) {
            std::thread::Builder::new()
                .spawn_scoped(scope, job)
                .map_err(|error| error!("a thread can't be started: {error}; try fewer --threads"))?;
        }
        Ok(())
    })
}
