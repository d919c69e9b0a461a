//! `quorum grade`.

mod files;
mod report;

use crate::error::{Error, Result, Status, error};
use crate::output::{Console, FormatOptions};
use crate::work::{self, Monitor, Threads, TimeLimit};
use playground_core::registry::catalogue;
use playground_course::homework::{Assignment, Choice, Input, Platform, Purpose, Results};
use playground_course::lesson;
use playground_service::Task;
use playground_service::grade::{Grading, Progress, Request, Verdict};
use report::Outcome;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  quorum grade week1.md answers.csv
  quorum grade week1.md answers.csv --task lose-write --csv > results.csv
  quorum grade week1.md worksheet.csv --marks moodle > marks.csv
  quorum grade week1.md submissions.zip --roster gradebook.csv --marks canvas > marks.csv";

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
    /// The answers: CSV, .xlsx, a list of links, a ZIP or folder of files, or - for standard input
    answers: PathBuf,
    /// Grade only this task [default: each link against the task whose start it continues]
    #[arg(long, value_name = "ID")]
    task: Option<String>,
    /// The column with the students' links, by number or heading; repeat it for several [default: found, if certain]
    #[arg(long, value_name = "COLUMN")]
    answer_column: Vec<String>,
    /// The column with the ids for variants, in the roster if there is one [default: found, if certain]
    #[arg(long, value_name = "COLUMN")]
    id_column: Option<String>,
    /// The list of the class, such as Moodle's grading worksheet or Canvas's gradebook
    #[arg(long, value_name = "FILE")]
    roster: Option<PathBuf>,
    /// Print each student's points as CSV
    #[arg(long, value_name = "FORMAT", conflicts_with_all = ["json", "text", "csv"], help_heading = "Output")]
    marks: Option<MarksFormat>,
    /// Print each answer's result as CSV
    #[arg(long, conflicts_with_all = ["json", "text"], help_heading = "Output")]
    csv: bool,
    #[command(flatten)]
    format: FormatOptions,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum MarksFormat {
    /// For “Upload grading worksheet”
    Moodle,
    /// For the gradebook's “Import”
    Canvas,
    /// For a spreadsheet, with the points for each task
    Totals,
}

impl Grade {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let request = self.request(console)?;
        let grading = Grading::start(catalogue(), request).map_err(|why| error!("{why}"))?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        replay(&grading, self.threads.count(), &monitor)?;
        let report = grading.report().map_err(|choice| unclear(&choice))?;
        let partial = monitor.stop().filter(|_| report.verdict == Verdict::Partial);
        drop(monitor);
        let outcome = Outcome { results: report.results, sentence: report.sentence, partial };
        if self.csv || self.marks.is_some() {
            let (csv, notes) = match self.marks {
                Some(format) => marks(&outcome.results, format)?,
                None => (outcome.results.to_csv(""), vec![]),
            };
            console.print_user_text(&csv)?;
            let notes = outcome
                .results
                .notes
                .into_iter()
                .chain(notes)
                .chain(partial.map(|partial| partial.notice().into()));
            notes.for_each(|note| console.note(note));
        } else if self.format.wants_summary(console) {
            console.report(|report| outcome.summarize(report))?;
        } else {
            console.print_json(format_args!("{:#}", outcome.json()))?;
        }
        Ok(work::status(partial))
    }

    fn request(&self, console: &mut Console<'_>) -> Result<Request> {
        let piped = [
            ("lesson", Some(&self.lesson)),
            ("answers", Some(&self.answers)),
            ("roster", self.roster.as_ref()),
        ];
        let mut piped = piped.iter().filter(|(_, path)| path.is_some_and(|path| path == Path::new("-")));
        if let Some(((one, _), (other, _))) = piped.next().zip(piped.next()) {
            return Err(error!("only one of the {one} and the {other} can be standard input"));
        }
        let assignment = Assignment { selected: self.task.clone(), ..read_lesson(&self.lesson, console)? };
        let input = Input {
            answers: files::read_source(&self.answers, console.input)?,
            roster: self.roster.as_ref().map(|path| files::read_file(path, console.input)).transpose()?,
            answer_columns: self.answer_column.clone(),
            id_column: self.id_column.clone(),
        };
        Ok(Request { assignment, input })
    }
}

fn read_lesson(file: &Path, console: &mut Console<'_>) -> Result<Assignment> {
    let markdown = super::lesson::read(file, console)?;
    let checked = lesson::check(catalogue(), &markdown, &mut |_| ());
    checked.lesson.as_ref().map(|lesson| Assignment::new(lesson, &markdown)).ok_or_else(|| {
        let mistake = checked.first_error().map(|own| format!(":{}:{}: {}", own.line, own.column, own.text));
        error!("the lesson has a mistake: {}{}", file.display(), mistake.unwrap_or_default())
    })
}

fn unclear(choice: &Choice) -> Error {
    let (content, advice) = match choice.purpose {
        Purpose::Answers => ("the students' own links", "--answer-column NUMBER, once for each that does"),
        Purpose::Ids => {
            ("the ids that the students entered", "--id-column NUMBER, or a --roster that has them")
        }
    };
    error!("it is not certain which column holds {content}: {}; give {advice}", choice.describe())
}

/// Returns the marks as CSV, and the notes about them.
fn marks(results: &Results, format: MarksFormat) -> Result<(String, Vec<String>)> {
    let (platform, list) = match format {
        MarksFormat::Totals => return Ok((results.totals_csv(), vec![])),
        MarksFormat::Moodle => {
            (Platform::Moodle, "the unedited grading worksheet of an assignment with points")
        }
        MarksFormat::Canvas => (Platform::Canvas, "the gradebook's export"),
    };
    let import = results.import().filter(|import| import.platform == platform);
    let import = import.ok_or_else(|| {
        error!("{} needs its own ids for the students: give {list} as --roster", platform.name())
    })?;
    Ok((import.csv, import.notes))
}

/// Replays the links on several threads, until all are done or the monitor says to stop.
fn replay(grading: &Grading, threads: usize, monitor: &Monitor) -> Result<()> {
    monitor.phase("Grading [{bar:30}] {human_pos}/{human_len} runs, {eta} left");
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
