//! Writes a run as pictures for slides and print, or as text for other programs. `docs/exports.md` describes the formats.
//!
//! The entry points are the tasks [`Export`], [`ExportSlides`] and [`ExportSheets`], and [`export_exercise`]. They do no I/O and have their own font,
//! so the page's worker, `quorum` and the npm package write the same bytes.
//!
//! | module | job |
//! |---|---|
//! | `request` | the options, and their limits |
//! | `trace` | reads a range of steps, for the space-time diagram and the texts |
//! | `sheet` | puts a picture of `playground_scene` between a heading and its step's sentence |
//! | `pair` | reads both sides of a pair |
//! | `series` | gives all sheets one size, and writes them one by one |
//! | `slides` | lays out the slides of a presentation, and writes them as a PDF |
//! | `problem_sheets` | lays out a problem sheet and its key for each student |
//! | `prose` | lays out a lesson's prose and formulas, for slides and problem sheets |
//! | `paint` | SVG, PNG, PDF and GIF |
//! | `html` | the tag of an embedded run, and its still picture |
//! | `text` | Mermaid and ShiViz |

mod exercise;
pub mod html;
mod paint;
mod pair;
mod problem_sheets;
mod prose;
mod report;
mod request;
mod series;
mod sheet;
mod slides;
mod text;
mod trace;
mod words;

pub use exercise::export_exercise;
pub use paint::FontFile;
pub use problem_sheets::{ExportSheets, Paper, SHEETS_MAX, SheetsRequest};
pub use report::{Error, Exported, Progress, Size};
pub use request::*;
pub use slides::ExportSlides;

use pair::SecondSide;
use playground_service::Catalogue;
use playground_service::{Status, Task};
use series::Series;
use trace::Trace;

/// The export of one run. A slice measures or paints one picture.
pub struct Export {
    /// The pictures that are being written; `None` once the report is final.
    series: Option<Series>,
    progress: Progress,
    report: Result<Exported, Error>,
}

impl Export {
    /// Sets the function that finds a font for a character that the site's font lacks. Without one, the report has a warning.
    pub fn set_font_finder(&mut self, find_font: impl FnMut(char) -> Option<FontFile> + 'static) {
        if let Some(series) = &mut self.series {
            series.glyphs.find_font = Box::new(find_font);
        }
    }
}

impl Task for Export {
    type Request = Request;
    type Error = Error;
    type Progress = Progress;
    /// An error if the task is not finished, or if the pictures turn out to be too large.
    type Report = Result<Exported, Error>;

    fn start(catalogue: Catalogue, Request { run, options }: Request) -> Result<Self, Error> {
        let steps = options.check(run.length)?;
        let entry = catalogue.entry_of(&run).map_err(Error::new)?;
        let mut session = entry.open(&run).map_err(Error::new)?;
        let title = options.title.clone().unwrap_or_else(|| entry.meta.title.into());
        let text = match options.format {
            Format::Mermaid => text::mermaid::write(&Trace::read(&mut session, steps)?, &title),
            Format::Shiviz => text::shiviz::write(&Trace::read(&mut session, steps)?)?,
            Format::Svg | Format::Png | Format::Pdf | Format::Gif | Format::Html => {
                let second = SecondSide::open(catalogue, &session)?;
                let series = Series::new(session, second, options, title, steps)?;
                let report = Err(Error::new("the export is not finished"));
                return Ok(Self { progress: series.progress(), series: Some(series), report });
            }
        };
        Ok(Self { series: None, progress: Progress::default(), report: Ok(text) })
    }

    fn advance(&mut self) -> Status {
        let Some(series) = &mut self.series else { return Status::Finished };
        let report = series.advance().transpose();
        self.progress = series.progress();
        let Some(report) = report else { return Status::Running };
        (self.series, self.report) = (None, report);
        Status::Finished
    }

    fn progress(&self) -> Progress {
        self.progress
    }

    fn report(&self) -> Self::Report {
        self.report.clone()
    }
}
