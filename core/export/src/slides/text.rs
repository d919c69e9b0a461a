//! Lays out the words of a slide, and finds the room that they leave for the picture.

use crate::{Error, prose};
use playground_course::lesson::Prediction;
use playground_course::slides::{BEFORE_QUESTION, Content, Deck, Slide, TextPlace, option_letter};
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Anchor, Color, Font, Picture, Shape, flow};

/// The width of a slide, in pixels. In the PDF that is 13⅓ inches, as in PowerPoint.
pub(super) const WIDTH: f64 = 1280.0;
/// The height of a slide, in pixels.
pub(super) const HEIGHT: f64 = 720.0;
/// The margin around the picture, in pixels.
const MARGIN: f64 = 16.0;
/// The margin left and right of the words, in pixels.
const TEXT_MARGIN: f64 = 32.0;
const TEXT_WIDTH: f64 = WIDTH - 2.0 * TEXT_MARGIN;
/// The width of the text beside a picture, in pixels.
const COLUMN_WIDTH: f64 = 410.0;
/// The margin left and right of a text without a picture, in pixels.
const ALONE_MARGIN: f64 = 96.0;
const GAP: f64 = 8.0;
const FOOTER_TOP: f64 = 686.0;
const FOOTER_FONT: Font = Font::new(18.0);

/// The largest and the smallest font size of a caption or question.
const FONT_SIZE_MAX: u8 = 30;
const FONT_SIZE_MIN: u8 = 12;
/// The largest font size beside a picture.
const COLUMN_FONT_SIZE_MAX: u8 = 24;
/// The font shrinks to this size before the words take more than [`USUAL_TEXT_HEIGHT`].
const READABLE_FONT_SIZE: f64 = 20.0;
const USUAL_TEXT_HEIGHT: f64 = 220.0;
const TEXT_HEIGHT_MAX: f64 = 420.0;

/// A slide without its picture.
pub(super) struct Layout {
    /// The words, on a whole slide.
    pub words: Picture,
    /// The area for the picture.
    pub room: Rect,
}

/// Lays out a slide's text, the `warnings` about its run, and the footer.
pub(super) fn lay_out(deck: &Deck, slide: &Slide, warnings: &[String]) -> Result<Layout, Error> {
    let place = slide.text_place();
    let (width, size_max, height_max) = match place {
        TextPlace::Above => (TEXT_WIDTH, FONT_SIZE_MAX, TEXT_HEIGHT_MAX),
        TextPlace::Beside => (COLUMN_WIDTH, COLUMN_FONT_SIZE_MAX, FOOTER_TOP - 2.0 * MARGIN),
        TextPlace::Alone => (WIDTH - 2.0 * ALONE_MARGIN, FONT_SIZE_MAX, FOOTER_TOP - 2.0 * MARGIN),
    };
    let fitting = (FONT_SIZE_MIN..=size_max).rev().map(f64::from).find_map(|size| {
        let words = words(&slide.content, size, width);
        let font = Font::new(size.min(FOOTER_FONT.size));
        let warnings = paragraph(&warnings.join(" "), font, Color::Danger);
        let leaves_room =
            place != TextPlace::Above || size <= READABLE_FONT_SIZE || words.height <= USUAL_TEXT_HEIGHT;
        (leaves_room && words.height + warnings.height <= height_max).then_some((words, warnings))
    });
    let (words, warnings) =
        fitting.ok_or_else(|| Error::new("the text is too long for a slide: shorten it"))?;
    let bottom = FOOTER_TOP - warnings.height;
    let middle = (bottom - words.height) / 2.0;
    let (corner, left, top) = match place {
        TextPlace::Above => (Point::new(TEXT_MARGIN, MARGIN), MARGIN, MARGIN + words.height + GAP),
        TextPlace::Beside => (Point::new(TEXT_MARGIN, middle), TEXT_MARGIN + COLUMN_WIDTH + MARGIN, MARGIN),
        TextPlace::Alone => (Point::new(ALONE_MARGIN, middle), WIDTH - MARGIN, MARGIN),
    };
    let below = [(warnings, bottom), (footer(deck, slide), FOOTER_TOP)];
    let below = below.map(|(part, y)| part.at(Point::new(TEXT_MARGIN, y)));
    Ok(Layout {
        words: Picture::new(WIDTH, HEIGHT, std::iter::once(words.at(corner)).chain(below)),
        room: Rect { x: left, y: top, w: WIDTH - MARGIN - left, h: bottom - GAP - top },
    })
}

fn words(content: &Content, size: f64, width: f64) -> Picture {
    let plain = |text: &str| paragraph(text, Font::new(size), Color::Ink);
    let with_options = |prediction: &Prediction, marked: Option<usize>| {
        let question = paragraph(&prediction.question, Font::new(size).bold(), Color::Ink);
        let font = Font::new((size * 0.75).max(size.min(READABLE_FONT_SIZE)));
        flow::column([question, options(&prediction.options, marked, font)], GAP, Anchor::Start)
    };
    match content {
        Content::Text(text) => prose::blocks(text, Font::new(size), width),
        Content::TurningPoint(text) => plain(text),
        Content::Task(question) => plain(&format!("Task: {question}")),
        Content::Solution(text) => plain(&format!("A solution: {text}")),
        Content::Question(prediction) => with_options(prediction, None),
        Content::Answer(prediction) => with_options(prediction, Some(prediction.correct)),
    }
}

/// Returns the options in a grid of one to four columns, whichever needs the least height. `marked` does not affect the layout.
fn options(texts: &[String], marked: Option<usize>, font: Font) -> Picture {
    let grid = |columns: usize| {
        let width = (TEXT_WIDTH + GAP) / columns as f64 - GAP;
        let rows = texts.chunks(columns).enumerate().map(|(row, texts)| {
            let indexes = row * columns..;
            let cells = Vec::from_iter(
                indexes.zip(texts).map(|(index, text)| (index, option(index, text, font, width))),
            );
            let height = cells.iter().map(|(_, cell)| cell.height).fold(0.0, f64::max);
            let area = Rect { x: 0.0, y: 0.0, w: width, h: height };
            let cells =
                cells.into_iter().map(|(index, cell)| framed(cell, area, font, marked == Some(index)));
            flow::row(cells, GAP, Anchor::Start)
        });
        flow::column(rows, GAP, Anchor::Start)
    };
    (1..=4).map(grid).min_by(|a, b| a.height.total_cmp(&b.height)).unwrap_or_default()
}

/// Returns an option's letter and text, and leaves room for a tick within `width`.
fn option(index: usize, text: &str, font: Font, width: f64) -> Picture {
    let side = font.line_height();
    let square = Rect { x: 0.0, y: 0.0, w: side, h: side };
    let letter =
        Shape::label(square.center(), Anchor::Middle, font.bold(), &option_letter(index).to_string());
    let badge =
        Picture::new(side, side, [Shape::rect(square, 6.0).fill(Color::Ink2), letter.fill(Color::OnTone)]);
    let text = flow::paragraph(text, font, Color::Ink, width - 2.0 * side - 3.0 * GAP, Anchor::Start);
    flow::row([badge, text], GAP, Anchor::Middle).padded(GAP, 6.0)
}

fn framed(option: Picture, area: Rect, font: Font, is_marked: bool) -> Picture {
    let frame = Shape::rect(area, 8.0);
    let corner = Point::new(0.0, (area.h - option.height) / 2.0);
    let option = option.at(corner);
    if !is_marked {
        return Picture::new(area.w, area.h, [frame.stroke(Color::Edge, 1.0), option]);
    }
    let tick = Shape::label(Point::new(area.w - GAP, area.h / 2.0), Anchor::End, font.bold(), "✓");
    Picture::new(area.w, area.h, [frame.fill(Color::AccentSoft).stroke(Color::Accent, 4.0), option, tick])
}

fn footer(deck: &Deck, slide: &Slide) -> Picture {
    let kind = match &slide.content {
        Content::Text(_) | Content::TurningPoint(_) => String::new(),
        Content::Question(_) => format!("{BEFORE_QUESTION} · "),
        Content::Answer(prediction) => format!("Answer: {} · ", option_letter(prediction.correct)),
        Content::Task(_) => "Task · ".into(),
        Content::Solution(_) => "Solution · ".into(),
    };
    let place = flow::text(
        &format!("{kind}Page {} of {}", slide.page + 1, deck.pages.len()),
        FOOTER_FONT,
        Color::Ink3,
    );
    let left = TEXT_WIDTH - place.width;
    let mut footer =
        flow::text(&FOOTER_FONT.shorten(&deck.title, left - TEXT_MARGIN), FOOTER_FONT, Color::Ink3);
    footer.add(place, Point::new(left, 0.0));
    footer
}

fn paragraph(text: &str, font: Font, color: Color) -> Picture {
    flow::paragraph(&text.replace('\n', " "), font, color, TEXT_WIDTH, Anchor::Start)
}
