//! `quorum grade`.

mod assignment;
mod csv;
mod files;
mod lab;
mod lab_report;
mod report;

pub(super) use files::read_file;

pub(super) use csv::CsvOptions;
pub(super) use lab::ShardRecord;

use crate::error::{Error, Result, Status, error};
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Threads, TimeLimit};
use playground_course::homework::{Assignment, Choice, Input, Purpose};
use playground_course::lesson::Lab;
use playground_service::Task;
use playground_service::grade::{Grading, Progress, Request, Verdict};
use report::Outcome;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  quorum grade week1.md answers.csv
  quorum grade week1.md answers.csv --task lose-write --csv --output results.csv
  quorum grade homework-link.txt answers.csv --marks class --output class.csv
  quorum grade week1.md worksheet.csv --marks moodle --output marks.csv
  quorum grade week1.md submissions.zip --roster gradebook.csv --marks canvas --output marks.csv
  quorum grade lab-raft.md submissions.zip --seed 48151 --csv --output results.csv";

/// Grade students' links against a lesson's tasks, or their programs against its lab
///
/// Each link is replayed. The goal, the budget of faults and the start come from the lesson, never from an answer. The exit
/// status is 0 whatever the marks.
///
/// Ctrl-C prints the results so far.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Grade {
    /// The teacher's lesson in Markdown, a homework link in quotes, or - for standard input
    lesson: PathBuf,
    /// The answers: CSV, .xlsx, a list of links, a ZIP or folder of files, or - for standard input
    answers: PathBuf,
    /// Grade only this task [default: each link against the task whose start it continues]
    #[arg(long, value_name = "ID")]
    task: Option<String>,
    /// Grade the tasks of a lesson that also has a lab
    #[arg(long)]
    tasks: bool,
    /// The column with the students' links, by number or heading; repeat it for several [default: found, if certain]
    #[arg(long, value_name = "COLUMN")]
    answer_column: Vec<String>,
    /// The column with the ids for variants, in the roster if there is one, or “links” for the ids in the links [default: found, if certain]
    #[arg(long, value_name = "COLUMN")]
    id_column: Option<String>,
    /// The list of the class, such as Moodle's grading worksheet or Canvas's gradebook
    #[arg(long, value_name = "FILE")]
    roster: Option<PathBuf>,
    #[command(flatten)]
    programs: lab::LabOptions,
    #[command(flatten)]
    csv: CsvOptions,
    #[command(flatten)]
    format: FormatOptions,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
}

impl Grade {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let confinement = self.programs.confine(console);
        let (request, lab, link_prefix) = self.request(console)?;
        if let Some(lab) = self.lab_to_grade(&request.assignment, lab)? {
            // Tasks can do without confinement, because a link is replayed only with the lesson's own protocol.
            confinement?;
            return self.run_lab(request, &lab, console);
        }
        let grading = Grading::start(catalogue(), request).map_err(|why| error!("{why}"))?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        replay(&grading, self.threads.count_within_cores(), &monitor)?;
        let report = grading.report().map_err(|choice| unclear(&choice))?;
        let partial = monitor.stop().filter(|_| report.verdict == Verdict::Partial);
        drop(monitor);
        let outcome = Outcome { results: report.results, sentence: report.sentence, partial };
        console.offer(|| outcome.results.answers.iter().find_map(|own| own.link.clone()).map(Page::link));
        if self.csv.is_wanted() {
            self.csv.print(
                &outcome.results,
                || outcome.results.to_csv(&link_prefix),
                &link_prefix,
                partial,
                console,
            )?;
        } else if self.format.wants_summary(console) {
            console.report(|report| outcome.summarize(report))?;
        } else {
            console.print_json(format_args!("{:#}", outcome.json()))?;
        }
        Ok(work::status(partial))
    }

    fn request(&self, console: &mut Console<'_>) -> Result<(Request, Option<Lab>, String)> {
        let piped = [
            ("lesson", Some(&self.lesson)),
            ("answers", Some(&self.answers)),
            ("roster", self.roster.as_ref()),
        ];
        let mut piped = piped.iter().filter(|(_, path)| path.is_some_and(|path| path == Path::new("-")));
        if let Some(((one, _), (other, _))) = piped.next().zip(piped.next()) {
            return Err(error!("only one of the {one} and the {other} can be standard input"));
        }
        let (assignment, lab, link_prefix) = assignment::read(&self.lesson, console)?;
        let assignment = Assignment { selected: self.task.clone(), ..assignment };
        let input = Input {
            answers: files::read_source(&self.answers, console.input)?,
            roster: self.roster.as_ref().map(|path| files::read_file(path, console.input)).transpose()?,
            answer_columns: self.answer_column.clone(),
            id_column: self.id_column.clone(),
        };
        Ok((Request { assignment, input }, lab, link_prefix))
    }
}

fn unclear(choice: &Choice) -> Error {
    let (content, advice) = match choice.purpose {
        Purpose::Answers => ("the students' own links", "--answer-column NUMBER, once for each that does"),
        Purpose::Ids => (
            "the ids that the students entered",
            "--id-column NUMBER, --id-column links, or a --roster that has them",
        ),
    };
    error!("it is not certain which column holds {content}: {}; give {advice}", choice.describe())
}

/// Replays the links on several threads, until all are done or the monitor says to stop.
fn replay(grading: &Grading, threads: usize, monitor: &Monitor) -> Result<()> {
    monitor.phase("Grading [{bar:30}] {human_pos}/{human_len} runs, {eta} left");
    let should_stop = |Progress { done, total }| {
        monitor.show(done as u64, total as u64, String::new);
        monitor.stop().is_some()
    };
    work::pooled_jobs(threads)?(grading.jobs(threads, &should_stop));
    Ok(())
}
