//! The options `--marks` and `--csv`.

use crate::error::{Result, error};
use crate::output::Console;
use crate::work::Partial;
use playground_course::homework::{Platform, Results};

#[derive(clap::Args)]
pub(in crate::commands) struct CsvOptions {
    /// Print each student's points as CSV
    #[arg(long, value_name = "FORMAT", conflicts_with_all = ["json", "text", "csv"], help_heading = "Output")]
    marks: Option<MarksFormat>,
    /// Print each answer's result as CSV
    #[arg(long, conflicts_with_all = ["json", "text"], help_heading = "Output")]
    csv: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum MarksFormat {
    /// For “Upload grading worksheet”
    Moodle,
    /// For the gradebook's “Import”
    Canvas,
    /// For a spreadsheet, with the points for each task
    Totals,
    /// For a spreadsheet, with the result, reason and link for each task
    Class,
}

impl CsvOptions {
    pub(in crate::commands) fn is_wanted(&self) -> bool {
        self.csv || self.marks.is_some()
    }

    /// With `--marks moodle` or `--marks canvas`, fails unless the students have that platform's ids.
    pub(super) fn check(&self, results: &Results) -> Result<()> {
        self.marks.map_or(Ok(()), |format| marks(results, format, "").map(drop))
    }

    /// Prints the marks, or else the CSV of the `answers`, and the notes.
    pub(super) fn print(
        &self,
        results: &Results,
        answers: impl FnOnce() -> String,
        link_prefix: &str,
        partial: Option<Partial>,
        console: &mut Console<'_>,
    ) -> Result<()> {
        let (csv, notes) = match self.marks {
            Some(format) => marks(results, format, link_prefix)?,
            None => (answers(), vec![]),
        };
        console.print_csv(&csv)?;
        let notes = results
            .notes
            .iter()
            .chain(&results.warnings)
            .cloned()
            .chain(notes)
            .chain(partial.map(|own| own.notice().into()));
        notes.for_each(|note| console.note(note));
        Ok(())
    }
}

/// Returns the marks as CSV, and the notes about them.
fn marks(results: &Results, format: MarksFormat, link_prefix: &str) -> Result<(String, Vec<String>)> {
    let (platform, list) = match format {
        MarksFormat::Totals => return Ok((results.totals_csv(), vec![])),
        MarksFormat::Class if results.marks.iter().any(|mark| mark.tasks.is_empty()) => {
            return Err(error!(
                "--marks class is for a lesson's tasks: for a lab, use --csv or --marks totals"
            ));
        }
        MarksFormat::Class => return Ok((results.class_csv(link_prefix), vec![])),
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
