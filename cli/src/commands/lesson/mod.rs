//! `quorum lesson`.

mod mutants;
mod printed;
mod report;
mod sheets;
mod slides;
mod variants;

use crate::error::{Result, Status, error};
use crate::input::file::read_text;
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use crate::work::with_spinner;
use playground_course::assignment::with_homework_variants;
use playground_course::lesson::{
    self, Help, LESSON_BYTES_MAX, ProtectionVerdict, Severity, StudentId, Task, VariantCheck,
};
use playground_service::Task as _;
use playground_service::lab::{Tester, validate};
use playground_service::protection::{self, CheckProtection};
use report::FileResult;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  quorum lesson check week1.md
  quorum lesson check --strict lessons/*.md
  quorum lesson check lab.md --mutants
  quorum lesson handout week1.md --output week1-students.md
  quorum lesson slides week1.md --output week1.pdf
  quorum lesson sheets exam.md --roster class.csv --output exam.pdf";

/// Check lessons, or write a lesson's slides, problem sheets or students' copy
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Lesson {
    #[command(subcommand)]
    command: LessonCommand,
}

#[derive(clap::Subcommand)]
enum LessonCommand {
    /// Play each block of some lessons, and report their mistakes
    ///
    /// Prints the correct option of each prediction, the size of each question and the result of each sample solution. The exit status is 1 if a lesson
    /// has an error.
    Check(Check),
    /// Print a lesson without its sample solutions, its tasks' hints and the explanation after each task
    Handout {
        /// A lesson in Markdown, or - for standard input
        file: PathBuf,
        /// Keep the hints and the explanations, which may give the answers away
        #[arg(long)]
        hints: bool,
    },
    /// Write a lesson as PDF slides
    ///
    /// Each prediction and its answer are on separate pages. The slides include the sample solutions.
    Slides(slides::Slides),
    /// Write a lesson's questions as a PDF with a sheet for each student, and a second PDF with the keys
    Sheets(sheets::Sheets),
}

#[derive(clap::Args)]
struct Check {
    /// Lessons in Markdown, or - for standard input
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Fail on warnings too
    #[arg(long)]
    strict: bool,
    /// For each challenge, search for a play that wins with its protecting rule on. One that does is an error
    #[arg(long)]
    protections: bool,
    /// Also play the variants that `homework-vary:` lines give in homework
    #[arg(long)]
    homework: bool,
    /// Play the variants of these students, with one id on each line, instead of those of the ids 1 to 200
    #[arg(long, value_name = "FILE")]
    students: Option<PathBuf>,
    #[command(flatten)]
    lab: mutants::LabOptions,
    #[command(flatten)]
    format: FormatOptions,
}

impl Lesson {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        match &self.command {
            LessonCommand::Check(check) => check.run(console),
            LessonCommand::Slides(slides) => slides.run(console),
            LessonCommand::Sheets(sheets) => sheets.run(console),
            LessonCommand::Handout { file, hints } => {
                let markdown = read(file, console)?;
                let checked = play(&markdown, console);
                let handout = checked.handout(&markdown, if *hints { Help::Kept } else { Help::Dropped });
                let copy = handout.map_err(|error| error!("{}, {error}", file.display()))?;
                console.print_user_text(&copy)?;
                if !hints && checked.handout(&markdown, Help::Kept).ok() != Some(copy) {
                    console.note("The copy has no hints, and no text between a task and the next run. To keep them, add --hints.".into());
                }
                if let Some(error) = checked.first_error() {
                    console.note(format!("The lesson does not open: {}, {error}.", file.display()));
                }
                Ok(Status::Success)
            }
        }
    }
}

impl Check {
    fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let texts = self.files.iter().map(|file| read(file, console)).collect::<Result<Vec<_>>>()?;
        let students = match &self.students {
            Some(file) => variants::read_students(file, console)?,
            None => VariantCheck::sample_students(),
        };
        console.offer(|| texts.first().map(|text| Page::lesson(text)));
        let mut results = vec![];
        for (file, text) in self.files.iter().zip(texts) {
            let text = if self.homework { with_homework_variants(&text) } else { text };
            let result = self.check_file(file, &text, &students, console)?;
            if self.format.wants_summary(console) {
                console.report(|report| result.summarize(report))?;
            }
            results.push(result);
        }
        if !self.format.wants_summary(console) {
            let json: serde_json::Value = results.iter().map(FileResult::json).collect();
            console.print_json(format_args!("{json:#}"))?;
        }
        Ok(if results.iter().all(|result| result.passes) { Status::Success } else { Status::TestFailed })
    }

    fn check_file(
        &self,
        file: &Path,
        text: &str,
        students: &[StudentId],
        console: &mut Console<'_>,
    ) -> Result<FileResult> {
        let mut checked = play(text, console);
        let mut variants = vec![];
        if checked.lesson.as_ref().is_some_and(|lesson| lesson.is_varied() && !lesson.is_sheet()) {
            let check = variants::check(text, students, console);
            checked.diagnostics.extend(check.diagnostics());
            variants = check.tasks();
        }
        if let Some(lesson) = &mut checked.lesson {
            self.lab.prepare(file, lesson.lab.as_mut(), console)?;
        }
        let lab = checked.lesson.as_ref().and_then(|lesson| lesson.lab.as_ref());
        let test = |lab| {
            with_spinner(console.environment, "Testing the lab", || validate(lab, &Tester::new(catalogue())))
        };
        checked.diagnostics.extend(lab.into_iter().flat_map(test));
        let mutants = lab
            .filter(|_| checked.first_error().is_none())
            .map_or(Ok(None), |lab| self.lab.measure(lab, console))?;
        let tasks = checked.lesson.iter().flat_map(lesson::Lesson::tasks);
        let challenges = tasks.filter(|task| self.protections && task.protection.is_some());
        let protections = challenges.map(|task| check_protection(file, task)).collect::<Result<Vec<_>>>()?;
        let is_protected =
            !protections.iter().any(|(_, report)| matches!(report.verdict, ProtectionVerdict::Wins(_)));
        let passes = is_protected
            && checked.diagnostics.iter().all(|own| own.severity == Severity::Warning && !self.strict);
        Ok(FileResult {
            name: file.display().to_string(),
            checked,
            protections,
            students: students.len(),
            variants,
            mutants,
            passes,
        })
    }
}

/// Returns a challenge's id, and whether it can be won with its protecting rule on.
fn check_protection(file: &Path, task: &Task) -> Result<(String, protection::Report)> {
    let mut check = CheckProtection::start(catalogue(), task.clone())
        .map_err(|why| error!("{}, line {}: {why}", file.display(), task.line))?;
    check.advance_until(|_| false);
    Ok((task.id.clone(), check.report().expect("the search is finished")))
}

/// Plays and checks a lesson.
pub(super) fn play(markdown: &str, console: &Console<'_>) -> lesson::Checked {
    with_spinner(console.environment, "Playing the lesson", || {
        lesson::check(catalogue(), markdown, &mut |_| ())
    })
}

/// Returns the Markdown of a lesson's file.
pub(super) fn read(file: &Path, console: &mut Console<'_>) -> Result<String> {
    read_text(file, console.input, LESSON_BYTES_MAX, "a lesson")
}
