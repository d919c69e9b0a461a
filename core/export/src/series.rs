//! Writes one or more pictures. It lays all out once to find a size that holds each, and then again to paint them, so that only one
//! is in memory.

use crate::paint::{self, Gif, Glyphs, Page, Pdf};
use crate::pair::SecondSide;
use crate::sheet::{Rows, Sheets};
use crate::{
    Error, Exported, Format, Options, PICTURES_MAX, Progress, Size, Steps, file_numbers, html, words,
};
use flate2::Compression;
use flate2::write::DeflateEncoder;
use playground_course::stops;
use playground_engine::session::Session;
use playground_scene::Palette;
use rawzip::time::UtcDateTime;
use std::io::Write;
use std::ops::RangeInclusive;

/// The longest side that common image viewers open, in pixels.
const SIDE_MAX: f64 = 32_767.0;
/// An image of this many pixels takes 256 MB of memory.
const PIXELS_MAX: f64 = 64e6;
/// The most pixels in all images of a series.
const SERIES_PIXELS_MAX: f64 = 1e9;
/// The most bytes in all files.
const BYTES_MAX: usize = 200_000_000;
/// The date of the files in an archive, in Unix seconds: 2 January 1980, which is valid in every time zone.
const ZIP_EPOCH_S: i64 = 315_619_200;

/// How long an animation shows a picture that has no new words.
const HOLD_MIN_MS: u16 = 600;
/// The time for reading a word: 240 words a minute.
const WORD_MS: u16 = 250;
/// The most words that a picture is held for.
const HELD_WORDS_MAX: usize = 40;
/// The pause before an animation starts again.
const END_MS: u16 = 3_000;

pub(crate) struct Series {
    pub glyphs: Glyphs,
    sheets: Sheets,
    /// The step of each picture. There is at least one.
    steps: Vec<u64>,
    measured: usize,
    painted: usize,
    rows: Rows,
    /// Pixels of the files for each pixel of the layout.
    scale: f64,
    /// The words of the last picture.
    words: String,
    /// The text alternative of the last picture.
    description: String,
    /// `None` until all pictures are measured.
    output: Option<Output>,
}

enum Output {
    Svg(Vec<Vec<u8>>),
    Png(Vec<Vec<u8>>),
    Pdf(Box<Pdf>),
    Gif(Gif),
}

impl Series {
    pub(crate) fn new(
        mut session: Session,
        second: Option<SecondSide>,
        options: Options,
        title: String,
        range: RangeInclusive<u64>,
    ) -> Result<Self, Error> {
        let steps = match options.pictured_steps() {
            None => vec![*range.end()],
            Some(Steps::All) => range.clone().collect(),
            Some(Steps::Key) => key_steps(&mut session, range.clone())?,
        };
        Ok(Self {
            glyphs: Glyphs::new(),
            sheets: Sheets::new(session, second, options, title, range)?,
            steps,
            measured: 0,
            painted: 0,
            rows: Rows::default(),
            scale: 1.0,
            words: String::new(),
            description: String::new(),
            output: None,
        })
    }

    pub(crate) fn progress(&self) -> Progress {
        Progress { done: self.painted, total: self.steps.len() }
    }

    /// Measures or paints one picture. After the last, it returns the files.
    pub(crate) fn advance(&mut self) -> Result<Option<Exported>, Error> {
        if let Some(&step) = self.steps.get(self.measured) {
            self.rows.make_room_for(&self.sheets.at(step));
            self.scale = scale(self.sheets.options.format, self.rows.size(), self.steps.len())?;
            self.measured += 1;
            return Ok(None);
        }
        let mut output = self.output.take().map_or_else(|| self.open(), Ok)?;
        self.paint(&mut output)?;
        if self.painted == self.steps.len() {
            return self.finish(output).map(Some);
        }
        let bytes = match self.output.insert(output) {
            Output::Svg(files) | Output::Png(files) => files.iter().map(Vec::len).sum(),
            Output::Pdf(pdf) => pdf.len(),
            Output::Gif(gif) => gif.len(),
        };
        if bytes > BYTES_MAX {
            return Err(Error(format!(
                "the pictures take more than {} MB: choose fewer steps",
                BYTES_MAX / 1_000_000
            )));
        }
        Ok(None)
    }

    fn open(&self) -> Result<Output, Error> {
        Ok(match self.sheets.options.format {
            Format::Svg | Format::Html => Output::Svg(vec![]),
            Format::Png => Output::Png(vec![]),
            Format::Pdf => Output::Pdf(Box::new(Pdf::new(&self.sheets.title))),
            Format::Gif => Output::Gif(Gif::new(self.rows.size().scaled(self.scale)).map_err(Error::new)?),
            Format::Mermaid | Format::Shiviz => unreachable!("a text is no series"),
        })
    }

    fn paint(&mut self, output: &mut Output) -> Result<(), Error> {
        let sheet = self.sheets.at(self.steps[self.painted]);
        self.painted += 1;
        let before = std::mem::replace(&mut self.words, sheet.words.clone());
        self.description.clone_from(&sheet.description);
        let palette = if self.sheets.options.is_grey { Palette::Grey } else { Palette::Color };
        let page = Page::new(&self.rows.arrange(sheet), palette, &mut self.glyphs);
        let image = || paint::rasterise(&page, self.scale);
        match output {
            Output::Svg(files) => files.push(paint::svg::write(&page)),
            Output::Png(files) => files.push(paint::png(&image(), self.scale, palette).map_err(Error::new)?),
            Output::Pdf(pdf) => pdf.add(&page),
            Output::Gif(gif) => {
                let pause_ms = if self.painted == self.steps.len() { END_MS } else { 0 };
                let reading_ms = hold_ms(&before, &self.words) / self.sheets.options.speed.max(1);
                gif.add(image(), reading_ms + pause_ms).map_err(Error::new)?;
            }
        }
        Ok(())
    }

    fn finish(&self, output: Output) -> Result<Exported, Error> {
        let options = &self.sheets.options;
        let mut files = match output {
            Output::Svg(files) | Output::Png(files) => files,
            Output::Pdf(pdf) => vec![pdf.finish()],
            Output::Gif(gif) => vec![gif.finish().map_err(Error::new)?],
        };
        if options.format == Format::Html {
            files = vec![html::image(&files[0], self.rows.size(), &self.description).into()];
        }
        if let Some(stem) = options.archive_stem.as_ref().filter(|_| options.has_numbered_files()) {
            files = vec![zip(files, stem, options.format).map_err(Error::new)?];
        }
        let warning = words::missing_glyphs(&self.glyphs, words::without_glyphs(options.format));
        Ok(Exported {
            is_web_page: false,
            files,
            steps: self.steps.clone(),
            size: Some(self.rows.size().scaled(self.scale)),
            warning,
        })
    }
}

fn key_steps(session: &mut Session, range: RangeInclusive<u64>) -> Result<Vec<u64>, Error> {
    let (first, last) = range.into_inner();
    let mut steps = vec![session.seek(first)];
    while session.present() < last {
        if let Some(limit) = steps.get(PICTURES_MAX - 1) {
            return Err(Error(format!(
                "a series has at most {PICTURES_MAX} pictures: choose a range, such as steps {first} to {limit}"
            )));
        }
        if !stops::next(session, Some(last)) {
            session.seek(last);
        }
        steps.push(session.present().min(last));
    }
    Ok(steps)
}

/// Returns the scale of `count` images: 288 dpi for print, 192 dpi for a screen, or as much as the limits allow.
///
/// Fails if they would have to shrink, which would make their text unreadable.
fn scale(format: Format, size: Size, count: usize) -> Result<f64, Error> {
    let (name, wanted) = match format {
        Format::Png => ("PNG", 3.0),
        Format::Gif => ("GIF", 2.0),
        _ => return Ok(1.0),
    };
    let (width, height) = (f64::from(size.width), f64::from(size.height));
    let by_area = (PIXELS_MAX.min(SERIES_PIXELS_MAX / count as f64) / (width * height)).sqrt();
    let scale = by_area.min(SIDE_MAX / width.max(height)).min(wanted);
    if scale < 1.0 {
        return Err(Error(format!(
            "the picture has {width} × {height} pixels, too many for a {name}: export it as SVG or PDF, or choose fewer steps"
        )));
    }
    Ok(scale)
}

/// Returns the time for reading the words that the picture before did not have.
fn hold_ms(before: &str, words: &str) -> u16 {
    let new = words.split_whitespace().filter(|word| before.split_whitespace().all(|old| old != *word));
    HOLD_MIN_MS + WORD_MS * new.take(HELD_WORDS_MAX).count() as u16
}

fn zip(files: Vec<Vec<u8>>, stem: &str, format: Format) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = rawzip::ZipArchiveWriter::new(vec![]);
    let level = if format == Format::Png { Compression::none() } else { Compression::fast() };
    for (number, file) in file_numbers(files.len()).zip(files) {
        let name = format!("{stem}{number}.{}", format.extension());
        let (mut entry, config) = archive
            .new_file(name.as_str())
            .last_modified(UtcDateTime::from_unix(ZIP_EPOCH_S))
            .compression_method(rawzip::CompressionMethod::DEFLATE)
            .start()?;
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, level));
        writer.write_all(&file)?;
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        entry.finish(descriptor)?;
    }
    archive.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_shrinks_to_its_limits_but_not_below_its_layout() {
        let png = |height, count| scale(Format::Png, Size { width: 1_000, height }, count).ok();
        assert_eq!(
            [500, 16_000, 32_767, 32_768].map(|height| png(height, 1)),
            [Some(3.0), Some(2.0), Some(1.0), None]
        );
        assert_eq!([1_250, 5_001].map(|height| png(height, 200)), [Some(2.0), None]);
    }

    #[test]
    fn a_picture_is_held_for_its_new_words() {
        let holds = ["n1 votes for n2", "n3 votes for n2", "n2 is the leader"]
            .map(|words| hold_ms("n1 votes for n2", words));
        assert_eq!(holds, [600, 850, 1_350]);
    }
}
