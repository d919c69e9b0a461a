//! What can be exported, and within which limits.

use crate::Error;
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// The most steps in a range.
pub const STEPS_MAX: u64 = 2_000;
/// The most messages in a space-time diagram.
pub const MESSAGES_MAX: usize = 4_000;
/// The most nodes in a space-time diagram.
pub const NODES_MAX: usize = 128;
/// The most pictures in a series.
pub const PICTURES_MAX: usize = 200;
/// The least [`Options::width`].
pub const WIDTH_MIN: u32 = 400;
/// The greatest [`Options::width`].
pub const WIDTH_MAX: u32 = 2_000;
/// The default [`Options::width`].
pub const WIDTH: u32 = 880;

/// A run, and what to make of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The whole run.
    pub run: Recipe,
    /// What to make of it.
    pub options: Options,
}

/// What to export, and how.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// What is drawn.
    pub subject: Subject,
    /// The format of the files.
    pub format: Format,
    /// The first step of a [range](Self::has_range); `None` for step 1.
    pub first: Option<u64>,
    /// The last step, or the only one; `None` for the end of the run.
    pub last: Option<u64>,
    /// The steps that get a picture each; `None` for one picture or, in a GIF, for all steps.
    pub series: Option<Steps>,
    /// Whether pictures have only black, white and greys.
    pub is_grey: bool,
    /// Whether the topology has its nodes side by side, and not in a ring.
    pub is_in_line: bool,
    /// The width that pictures are laid out for, with their margin, in CSS pixels.
    pub width: u32,
    /// How many times as fast as reading speed a GIF plays.
    pub speed: u16,
    /// The heading; `None` for the system's name. An empty one takes no room.
    pub title: Option<String>,
    /// The text under the picture of one step, in the place of the step's sentence.
    pub caption: Option<String>,
    /// If given, [numbered files](Self::has_numbered_files) come in one zip archive, and their names begin with this.
    pub archive_stem: Option<String>,
}

/// What is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// The system's own figures or, if it has none, the topology.
    Figure,
    /// The nodes, links and messages in flight.
    Topology,
    /// The events and messages of a range of steps.
    SpaceTime,
    /// The topology beside the main figure, as in an embedded run.
    Embed,
    /// The latency of each client up to one step, with its outages and the faults.
    Latency,
}

/// The format of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Format {
    /// A file for each picture.
    Svg,
    /// A file for each picture.
    Png,
    /// A page for each picture.
    Pdf,
    /// An animation.
    Gif,
    /// A sequence diagram, of [`Subject::SpaceTime`] only.
    Mermaid,
    /// A log with vector clocks, of [`Subject::SpaceTime`] only.
    Shiviz,
    /// An `<img>` element that holds one picture as SVG, with its text alternative.
    Html,
}

/// The steps of a range that get a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Steps {
    /// Every step.
    All,
    /// The first, the last, and those at which *Next event* stops.
    Key,
}

impl Format {
    /// Returns the usual end of a file's name, without the dot.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Svg => "svg",
            Self::Png => "png",
            Self::Pdf => "pdf",
            Self::Gif => "gif",
            Self::Mermaid => "mmd",
            Self::Shiviz => "log",
            Self::Html => "html",
        }
    }

    /// Returns whether the format is an image format rather than a text format.
    pub const fn is_picture(self) -> bool {
        !matches!(self, Self::Mermaid | Self::Shiviz)
    }
}

impl Options {
    /// Returns the options for the end of a run, or for all of it, in colour and under the system's name.
    pub const fn new(subject: Subject, format: Format) -> Self {
        Self {
            subject,
            format,
            first: None,
            last: None,
            series: None,
            is_grey: false,
            is_in_line: false,
            width: WIDTH,
            speed: 1,
            title: None,
            caption: None,
            archive_stem: None,
        }
    }

    /// Returns the steps that get a picture each; `None` if there is one picture.
    pub fn pictured_steps(&self) -> Option<Steps> {
        self.series.or((self.format == Format::Gif).then_some(Steps::All))
    }

    /// Returns whether the export covers a range of steps, and not one step.
    pub fn has_range(&self) -> bool {
        self.subject == Subject::SpaceTime || self.pictured_steps().is_some()
    }

    /// Returns whether the export is a series with a file for each picture.
    pub const fn has_numbered_files(&self) -> bool {
        self.series.is_some() && matches!(self.format, Format::Svg | Format::Png)
    }

    /// Checks all that can be checked without playing a run of this length, and returns the steps that are covered.
    ///
    /// # Errors
    /// The options do not fit together, the run does not have the steps, or there are too many.
    pub fn check(&self, length: u64) -> Result<RangeInclusive<u64>, Error> {
        let last = self.last.unwrap_or(length);
        let earliest = u64::from(self.subject == Subject::SpaceTime);
        let first = if self.has_range() { self.first.unwrap_or(1).max(earliest) } else { last };
        let is_one_diagram = self.subject == Subject::SpaceTime && self.series.is_none();
        Err(Error(if !self.format.is_picture() && !is_one_diagram {
            "Mermaid and ShiViz hold one space-time diagram: for other pictures choose SVG, PNG or PDF".into()
        } else if self.format == Format::Html && self.has_range() {
            "HTML holds the picture of one step: for more pictures choose SVG, PNG or PDF".into()
        } else if !(WIDTH_MIN..=WIDTH_MAX).contains(&self.width) {
            format!("wanted a width from {WIDTH_MIN} to {WIDTH_MAX}, not {}", self.width)
        } else if last > length {
            format!("there is no step {last}: the run ends at step {length}")
        } else if first > last && length == 0 {
            "the run has no steps yet".into()
        } else if first > last {
            format!("the first step, {first}, is after the last, {last}")
        } else if self.pictured_steps() == Some(Steps::All) && last - first >= PICTURES_MAX as u64 {
            format!(
                "these are {} steps, and a series has at most {PICTURES_MAX} pictures: choose only the key steps, or a range such as \
                 steps {first} to {}",
                last - first + 1,
                first + PICTURES_MAX as u64 - 1
            )
        } else if last - first >= STEPS_MAX {
            format!(
                "these are {} steps, and an export holds at most {STEPS_MAX}: choose a range, such as steps {first} to {}",
                last - first + 1,
                first + STEPS_MAX - 1
            )
        } else {
            return Ok(first..=last);
        }))
    }
}

/// Returns what follows the stem in the name of each of `count` files: `-01` to `-12`. The names sort in their order.
pub fn file_numbers(count: usize) -> impl Iterator<Item = String> {
    let digits = count.to_string().len();
    (1..=count).map(move |number| format!("-{number:0digits$}"))
}
