//! Writes the picture of a typed exercise as a file.

use crate::paint::{Book, Glyphs, Page, svg};
use crate::{Error, Exported, Format, Size, WIDTH, words};
use playground_exercise::question::Question;
use playground_exercise::{Evidence, Exercise, Kind};
use playground_scene::Palette;

const MARGIN: f64 = 12.0;

/// Writes the picture of an exercise, with the evidence for one of its answers, or as a question with [`Question::EVIDENCE`].
///
/// # Errors
/// The text cannot be read, or the format is neither SVG nor PDF.
pub fn export_exercise(
    kind: Kind,
    text: &str,
    evidence: &Evidence,
    format: Format,
) -> Result<Exported, Error> {
    let exercise = if *evidence == Question::EVIDENCE {
        Question::read(kind, text).map(|question| question.exercise)
    } else {
        Exercise::read(kind, text)
    };
    let exercise = exercise.map_err(Error::new)?;
    let picture = playground_scene::exercise::draw(&exercise, evidence, f64::from(WIDTH) - 2.0 * MARGIN);
    let (picture, mut glyphs) = (picture.padded(MARGIN, MARGIN), Glyphs::new());
    let page = Page::new(&picture, Palette::Color, &mut glyphs);
    let size = Size::around(picture.width, picture.height);
    match format {
        Format::Svg => {
            let warning = words::missing_glyphs(&glyphs, words::without_glyphs(format));
            Ok(Exported {
                files: vec![svg::write(&page)],
                steps: vec![],
                size: Some(size),
                is_web_page: false,
                warning,
            })
        }
        Format::Pdf => {
            let mut book = Book::new(kind.title(), &glyphs);
            book.add(&page);
            Ok(Book::export([book], size, &glyphs))
        }
        _ => Err(Error::new("an exercise is exported as SVG or PDF")),
    }
}
