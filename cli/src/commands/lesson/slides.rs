//! `quorum lesson slides`.

use super::printed;
use crate::commands::export::{draw, fonts};
use crate::error::{Result, Status, error};
use crate::output::Console;
use crate::protocols::catalogue;
use playground_course::slides::Deck;
use playground_export::ExportSlides;
use playground_service::Task;
use std::path::PathBuf;
use std::slice;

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
        let (paths, inputs) = (slice::from_ref(&self.output), slice::from_ref(&self.file));
        printed::check_paths(paths, inputs)?;
        let (name, deck) =
            (self.file.display(), Deck::of_lesson(&printed::read_lesson(&self.file, console)?));
        let mut task = ExportSlides::start(catalogue(), deck).map_err(|why| error!("{name}: {why}"))?;
        task.set_font_finder(fonts::finder());
        if !draw(&mut task, console) {
            return Ok(Status::Interrupted);
        }
        printed::save(task.report().map_err(|why| error!("{name}, {why}"))?, paths, inputs, console)?;
        Ok(Status::Success)
    }
}
