//! `quorum export`.

mod files;
pub(super) mod fonts;
mod tag;

use crate::args::values;
use crate::error::{Result, Status, error};
use crate::input::run::{RUN_FORMS, Run};
use crate::output::{Console, extension};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, TimeLimit};
use playground_export::{Format, Options, Progress, Request, Steps, Subject, WIDTH, WIDTH_MAX, WIDTH_MIN};
use playground_service::Task;
use std::path::{Path, PathBuf};
use tag::Tag;

const EXAMPLES: &str = "\
Examples:
  quorum export pbft --figure --at 30 -o pbft.pdf
  quorum export pbft --figure --steps key -o overlays.pdf
  quorum export pbft --figure -o pbft.gif
  quorum export raft --stage --at 130 --grey -o stage.svg
  quorum export raft/figure-8 --from 20 --to 60 -o figure-8.png
  quorum export my-run.txt --format mermaid
  quorum export paxos/duel@40 --format html";

const FORMATS: [(&str, Format, &str); 7] = [
    ("svg", Format::Svg, "a vector picture"),
    ("png", Format::Png, "a picture at 288 dpi"),
    ("pdf", Format::Pdf, "a page for each picture"),
    ("gif", Format::Gif, "an animation"),
    ("mermaid", Format::Mermaid, "a sequence diagram (.mmd)"),
    ("shiviz", Format::Shiviz, "a log with vector clocks (.log)"),
    ("html", Format::Html, "a <quorum-playground> tag with its still picture"),
];
const STEPS: [(&str, Steps, &str); 2] = [
    ("all", Steps::All, "every step; the default of a GIF"),
    ("key", Steps::Key, "the first, the last, and those at which “Next event” stops"),
];

/// Write a run as pictures, an animation, a Mermaid diagram, a ShiViz log or an HTML tag
///
/// A picture shows the system's own figure (--figure), the topology (--stage), the latencies (--latency), or else the space-time
/// diagram. An export holds at most 2000 steps and 200 pictures; choose part of a longer run with --from and --to.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Export {
    #[arg(help = format!("The run; for a protocol, its first scenario\n{RUN_FORMS}"))]
    run: String,
    /// The format; by default that of the file's extension
    #[arg(long, value_parser = values::choice(FORMATS.into()))]
    format: Option<Format>,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Draw the system's own figure or, if it has none, the topology
    #[arg(long, conflicts_with = "stage")]
    figure: bool,
    /// Draw the topology
    #[arg(long)]
    stage: bool,
    /// Draw the latency of each client over time, with outages and faults; by default to the end of the run
    #[arg(long, conflicts_with_all = ["figure", "stage"])]
    latency: bool,
    /// The step of the figure or topology; by default the one at which the run opens
    #[arg(long, value_name = "STEP", value_parser = values::step, conflicts_with_all = ["from", "to", "steps"])]
    at: Option<u64>,
    /// The first step
    #[arg(long, value_name = "STEP", value_parser = values::step)]
    from: Option<u64>,
    /// The last step
    #[arg(long, value_name = "STEP", value_parser = values::step)]
    to: Option<u64>,
    /// Draw a picture for each of these steps: numbered files, the pages of a PDF, or the frames of a GIF
    #[arg(long, value_name = "WHICH", value_parser = values::choice(STEPS.into()))]
    steps: Option<Steps>,
    /// Play a GIF this many times as fast as reading speed
    #[arg(long, value_name = "N", value_parser = values::within(1_u16, 10), default_value_t = 1)]
    speed: u16,
    /// Use only black, white and greys, for print
    #[arg(long, alias = "gray")]
    grey: bool,
    /// The width of the layout; text keeps its size
    #[arg(long, value_name = "PIXELS", value_parser = values::within(WIDTH_MIN, WIDTH_MAX), default_value_t = WIDTH)]
    width: u32,
    /// The heading, or '' for none; by default the name of the system
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
}

impl Export {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let file = self.output.as_deref().filter(|path| *path != Path::new("-"));
        let mut options = self.options(file)?;
        if let Some(note) = file.and_then(|path| extension::mismatch(path, options.format.extension())) {
            console.note(note);
        }
        let run = Run::named(&self.run, console)?;
        let mut opened = run.open(console)?;
        if let Run::Address(address) = &run
            && address.names_scenario_start()
        {
            opened = opened.without_empty_start();
        }
        if self.latency && !options.has_range() {
            options.last = self.at;
        } else if !options.has_range() {
            if self.at.is_none() {
                run.note_unused_lines(&opened, console);
            }
            options.last = self.at.or(Some(opened.opens_at));
        }
        let tag =
            (options.format == Format::Html).then(|| Tag::new(&run, &opened, &mut options)).transpose()?;
        let is_numbered = options.has_numbered_files();
        let mut task =
            playground_export::Export::start(catalogue(), Request { run: opened.session.recipe(), options })?;
        task.set_font_finder(fonts::finder());
        let paths = match file {
            Some(path) if is_numbered => files::numbered(path, task.progress().total),
            _ => Vec::from_iter(file.map(PathBuf::from)),
        };
        paths.iter().try_for_each(|path| files::check(path, &run))?;

        if !draw(&mut task, console) {
            return Ok(Status::Interrupted);
        }

        let mut exported = task.report()?;
        if let Some(tag) = tag {
            exported.files = vec![tag.around(&exported.files[0]).into()];
        }
        if file.is_none() {
            console.print_user_text(&String::from_utf8_lossy(&exported.files[0]))?;
        }
        paths.iter().zip(&exported.files).try_for_each(|(path, bytes)| files::write(path, bytes))?;
        if let Some(warning) = exported.warning {
            console.note(warning);
        }
        if is_numbered {
            paths.iter().try_for_each(|path| console.print_user_text(&format!("{}\n", path.display())))?;
        }
        Ok(Status::Success)
    }

    /// Returns the options that do not depend on the run, if the flags fit together.
    fn options(&self, file: Option<&Path>) -> Result<Options> {
        let format = self.format.or_else(|| format_of(file?)).ok_or_else(|| {
            error!(
                "wanted --format, or -o with a file that ends in .svg, .png, .pdf, .gif, .mmd, .log or .html"
            )
        })?;
        let subject = match (self.figure, self.stage) {
            (true, _) => Subject::Figure,
            (_, true) => Subject::Topology,
            _ if self.latency && format == Format::Html => {
                return Err(error!("a tag cannot show --latency: choose SVG, PNG or PDF"));
            }
            _ if self.latency => Subject::Latency,
            _ if format == Format::Html => Subject::Embed,
            _ => Subject::SpaceTime,
        };
        let options = Options {
            first: self.from,
            last: self.to,
            series: self.steps,
            is_grey: self.grey,
            width: self.width,
            speed: self.speed,
            title: self.title.clone(),
            ..Options::new(subject, format)
        };
        if self.at.is_some() && options.has_range() {
            Err(error!(
                "--at is for one picture of --figure or --stage: a diagram or a GIF takes --from and --to"
            ))
        } else if self.from.or(self.to).is_some() && !options.has_range() {
            Err(error!(
                "this picture shows one step: choose it with --at, or add --steps all for a picture of each"
            ))
        } else if file.is_none() && matches!(format, Format::Png | Format::Pdf | Format::Gif) {
            Err(error!("a {} needs a file: add -o FILE", format.extension().to_uppercase()))
        } else if file.is_none() && options.has_numbered_files() {
            Err(error!("numbered pictures need a name: add -o FILE"))
        } else {
            Ok(options)
        }
    }
}

/// Runs an export with a progress bar. Returns `false`, and adds a note, if the user interrupts the export.
pub(super) fn draw(task: &mut impl Task<Progress = Progress>, console: &mut Console<'_>) -> bool {
    let monitor = Monitor::start(console.environment, &TimeLimit::NONE);
    monitor.phase("[{bar:30}] {pos} of {len} pictures, {eta} left");
    let partial = work::drive(task, &monitor, Task::advance, |progress| {
        monitor.show(progress.done as u64, progress.total as u64, String::new);
    });
    let is_finished = partial.or(monitor.stop()).is_none();
    if !is_finished {
        console.note("interrupted: nothing was written".into());
    }
    is_finished
}

fn format_of(path: &Path) -> Option<Format> {
    let extension = path.extension()?.to_ascii_lowercase();
    let known =
        FORMATS.into_iter().find(|(name, format, _)| extension == *name || extension == format.extension());
    known.map(|(_, format, _)| format)
}
