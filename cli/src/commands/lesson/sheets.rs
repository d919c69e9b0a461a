//! `quorum lesson sheets`.

use super::printed;
use crate::commands::export::draw;
use crate::commands::grade::read_file;
use crate::error::{Result, Status, error};
use crate::output::Console;
use crate::protocols::catalogue;
use playground_course::homework::read_students;
use playground_export::{ExportSheets, Paper, SHEETS_MAX, SheetsRequest};
use playground_service::Task;
use playground_service::text::counted;
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Sheets {
    /// A lesson with questions in Markdown, or - for standard input
    file: PathBuf,
    /// A list of the class, as for `quorum grade`. Each student gets the variant of their id
    #[arg(long, value_name = "FILE", conflicts_with = "copies")]
    roster: Option<PathBuf>,
    /// Without a roster, the number of sheets. Their ids count from 1
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=SHEETS_MAX as i64))]
    copies: u16,
    /// Use Letter paper instead of A4
    #[arg(long)]
    letter: bool,
    /// The PDF for the sheets. The keys go to a second file, whose name ends in -keys
    #[arg(short, long, value_name = "FILE")]
    output: PathBuf,
}

impl Sheets {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let stem = self.output.file_stem().unwrap_or_default().to_string_lossy();
        let paths = [self.output.clone(), self.output.with_file_name(format!("{stem}-keys.pdf"))];
        let inputs = Vec::from_iter([&self.file].into_iter().chain(&self.roster).cloned());
        printed::check_paths(&paths, &inputs)?;
        let lesson = printed::read_lesson(&self.file, console)?;
        let students = match &self.roster {
            Some(path) => {
                let students =
                    read_students(&read_file(path, console.input)?).map_err(|why| error!("{why}"))?;
                students.into_iter().map(|(id, student)| (id, student.name)).collect()
            }
            None => SheetsRequest::numbered(self.copies.into()),
        };
        let (name, count) = (self.file.display(), counted(students.len() as u64, "sheet"));
        let request =
            SheetsRequest { lesson, students, paper: if self.letter { Paper::Letter } else { Paper::A4 } };
        let mut task = ExportSheets::start(catalogue(), request).map_err(|why| error!("{name}: {why}"))?;
        if !draw(&mut task, console) {
            return Ok(Status::Interrupted);
        }
        let written =
            printed::save(task.report().map_err(|why| error!("{name}, {why}"))?, &paths, &inputs, console)?;
        console.note(format!(
            "Wrote {count} to {}, and the keys to {}.",
            written[0].display(),
            written[1].display()
        ));
        Ok(Status::Success)
    }
}
