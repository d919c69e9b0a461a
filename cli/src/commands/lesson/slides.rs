//! `quorum lesson slides`.

use crate::commands::export::{draw, fonts};
use crate::error::{Result, Status, error};
use crate::output::{Console, OutputFile};
use crate::protocols::catalogue;
use playground_course::lesson;
use playground_course::slides::Deck;
use playground_export::ExportSlides;
use playground_service::Task;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub(super) struct Slides {
    /// A lesson in Markdown, or - for standard input
    file: PathBuf,
    /// The PDF to write
    #[arg(short, long, value_name = "FILE")]
    output: PathBuf,
}

impl Slides {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        if self.output == Path::new("-") {
            return Err(error!("a PDF needs a file: give --output a name, such as slides.pdf"));
        }
        let output = OutputFile::new(&self.output, std::slice::from_ref(&self.file))?;
        let name = self.file.display();
        let checked = lesson::check(catalogue(), &super::read(&self.file, console)?, &mut |_| ());
        if let Some(mistake) = checked.first_error() {
            return Err(error!("{name}, {mistake}"));
        }
        let deck = Deck::of_lesson(&checked.lesson.expect("a lesson without errors opens"));
        let mut task = ExportSlides::start(catalogue(), deck).map_err(|why| error!("{name}: {why}"))?;
        task.set_font_finder(fonts::finder());
        if !draw(&mut task, console) {
            return Ok(Status::Interrupted);
        }
        let exported = task.report().map_err(|why| error!("{name}, {why}"))?;
        let mismatch = output.save(&exported.files[0], "pdf")?;
        mismatch.into_iter().chain(exported.warning).for_each(|note| console.note(note));
        Ok(Status::Success)
    }
}
