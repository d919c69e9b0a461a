//! `quorum test`.

mod diff;
mod recording;

use crate::error::{Result, Status, error, ignore_closed_pipe};
use crate::input::program;
use crate::output::Console;
use crate::output::report::{BAD, FAINT, GOOD, PLAIN, Report, WARNING};
use crate::work::with_spinner;
use recording::Recording;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

const EXAMPLES: &str = "\
Examples:
  quorum test --update my-run.txt    record what the run does
  quorum test my-run.txt             check that it still does
  quorum test runs/
  quorum test 'mine.js#runs/'        the runs of a program";

/// Play run texts and compare them with their recorded “>” lines
///
/// A recorded line says what the line above it did, as `quorum replay --tell` prints it. A file may hold several runs, each
/// beginning with its “protocol” line. A file fails if a recorded line differs, if a run can't be played to its end, or if it
/// records nothing.
///
/// The exit status is 0 if all files pass, 1 if one fails, and 2 if one can't be read or parsed, or if there is none.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Test {
    /// Run texts, or folders that are searched for *.txt and *.run; - reads standard input
    #[arg(required = true, value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Rewrite the “>” lines of each file that differs
    #[arg(long)]
    update: bool,
}

/// The result for one file.
enum Outcome {
    Passed,
    /// The file passes, but does not record that a request is unanswered. Holds the text as it is played now.
    Unanswered(String),
    Updated,
    /// Holds the text as it is played now.
    Differs(String),
    /// Holds why the file could not be compared.
    Failed(String),
}

impl Test {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let (recordings, skipped) = self.read(console)?;
        let (mut passed, mut updated, mut failed) = (0, 0, 0);
        for recording in &recordings {
            let outcome = with_spinner(console.environment, "Playing the runs", || self.check(recording))?;
            match outcome {
                Outcome::Passed | Outcome::Unanswered(_) => passed += 1,
                Outcome::Updated => updated += 1,
                Outcome::Differs(_) | Outcome::Failed(_) => failed += 1,
            }
            print(console, |report| write_outcome(report, recording, &outcome))?;
        }
        print(console, |report| {
            for path in &skipped {
                report.line(&[(FAINT, "skipped  "), (FAINT, &format!("{}: holds no run", path.display()))]);
            }
            let mut counts = format!("{passed} passed, {failed} failed");
            for (count, label) in [(updated, "updated"), (skipped.len(), "skipped")] {
                if count > 0 {
                    counts += &format!(", {count} {label}");
                }
            }
            report.blank();
            report.paragraph(if failed == 0 { GOOD } else { BAD }, &counts);
        })?;
        Ok(if failed == 0 { Status::Success } else { Status::TestFailed })
    }

    /// Reads and parses all files before any is played or rewritten. Also returns the files in folders that hold no run.
    fn read(&self, console: &mut Console<'_>) -> Result<(Vec<Recording>, Vec<PathBuf>)> {
        let (mut recordings, mut skipped, mut seen) = (vec![], vec![], BTreeSet::new());
        for path in &self.paths {
            let (program, path) = match path.to_str().filter(|_| !path.is_dir()).and_then(program::split) {
                Some((file, Some(runs))) => (Some(program::load(file, console)?.meta.slug), Path::new(runs)),
                Some((file, None)) if path.exists() => {
                    return Err(error!(
                        "wanted the program's run texts, as “{file}#PATH”; “quorum check {file}” tests it under faults"
                    ));
                }
                _ => (None, path.as_path()),
            };
            if self.update && path == Path::new("-") {
                return Err(error!(
                    "--update wants files, not standard input; “replay - --tell” prints the updated text"
                ));
            }
            let is_folder = path.is_dir();
            let mut has_run = false;
            for file in if is_folder { texts_in(path)? } else { vec![path.into()] } {
                let recording = Recording::read(&file, program, console)?;
                if is_folder && !recording.looks_like_a_run() {
                    skipped.push(file);
                    continue;
                }
                has_run = true;
                if seen.insert((program, file)) {
                    recording.parse()?;
                    recordings.push(recording);
                }
            }
            if !has_run {
                return Err(error!(
                    "there is no run in “{}”: wanted *.txt or *.run files with a “protocol” line",
                    path.display()
                ));
            }
        }
        Ok((recordings, skipped))
    }

    fn check(&self, recording: &Recording) -> Result<Outcome> {
        Ok(match recording.play() {
            Err(error) => Outcome::Failed(error.to_string()),
            Ok(played)
                if !recording::has_output(&played)
                    && (self.update || !recording::has_output(&recording.text)) =>
            {
                Outcome::Failed(
                    "no line prints anything to compare: add one such as “show properties”".into(),
                )
            }
            Ok(played) if recording.matches(&played) => Outcome::Passed,
            Ok(played) if self.update => {
                recording.rewrite(&played)?;
                Outcome::Updated
            }
            Ok(played) if recording.omits_only_unanswered(&played) => Outcome::Unanswered(played),
            Ok(played) => Outcome::Differs(played),
        })
    }
}

/// Prints a report. The tests go on if nobody reads it, because the exit status is their result.
fn print(console: &mut Console<'_>, fill: impl FnOnce(&mut Report)) -> Result<()> {
    ignore_closed_pipe(console.report(fill))
}

fn write_outcome(report: &mut Report, recording: &Recording, outcome: &Outcome) {
    let name = recording.path.display().to_string();
    match outcome {
        Outcome::Passed => report.line(&[(GOOD, "ok       "), (PLAIN, &name)]),
        Outcome::Unanswered(played) => {
            report.line(&[
                (WARNING, "ok       "),
                (PLAIN, &format!("{name}, but a request is unanswered")),
                (FAINT, " (- recorded, + played; --update records it)"),
            ]);
            diff::write(report, &recording.text, played);
        }
        Outcome::Updated => report.line(&[(WARNING, "updated  "), (PLAIN, &name)]),
        Outcome::Failed(why) => report.line(&[(BAD, "FAILED   "), (PLAIN, &format!("{name}: {why}"))]),
        Outcome::Differs(played) => {
            report.line(&[
                (BAD, "FAILED   "),
                (PLAIN, &name),
                (FAINT, " (- recorded, + played; --update records it)"),
            ]);
            diff::write(report, &recording.text, played);
        }
    }
}

/// Returns the `*.txt` and `*.run` files under a folder, sorted, without hidden ones.
fn texts_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let is_visible = |entry: &walkdir::DirEntry| {
        entry.depth() == 0 || !entry.file_name().as_encoded_bytes().starts_with(b".")
    };
    let mut files = vec![];
    for entry in WalkDir::new(folder).sort_by_file_name().into_iter().filter_entry(is_visible) {
        let path = entry?.into_path();
        let extension = path.extension().unwrap_or_default().to_ascii_lowercase();
        if path.is_file() && (extension == "txt" || extension == "run") {
            files.push(path);
        }
    }
    Ok(files)
}
