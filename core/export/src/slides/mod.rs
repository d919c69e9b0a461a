//! Writes a presentation as a PDF, with one page for each slide.

#[cfg(test)]
mod tests;
mod text;

use crate::paint::{Book, Glyphs, Page};
use crate::pair::SecondSide;
use crate::{Error, Exported, FontFile, Progress, Size, words};
use playground_course::slides::{Deck, Slide, SlidePicture};
use playground_engine::session::Session;
use playground_engine::view::Lens;
use playground_scene::Palette;
use playground_scene::geometry::Point;
use playground_scene::slide::{Room, Survey};
use playground_scene::stage::pair;
use playground_service::{Catalogue, Status, Task};

/// The magnification of a pair.
const PAIR_ZOOM: f64 = 1.2;

/// The export of a [`Deck`] as 16:9 slides. Each call of `advance` paints one slide.
pub struct ExportSlides {
    catalogue: Catalogue,
    deck: Deck,
    glyphs: Glyphs,
    painted: usize,
    /// The file that is being written; `None` once the report is final.
    book: Option<Book>,
    report: Result<Exported, Error>,
}

impl ExportSlides {
    /// Sets the function that finds a font for a character that the site's font lacks. Without one, the slides become a web page.
    pub fn set_font_finder(&mut self, find_font: impl FnMut(char) -> Option<FontFile> + 'static) {
        self.glyphs.find_font = Box::new(find_font);
    }

    fn finish(&self, book: Book) -> Exported {
        let steps = self.deck.slides.iter().map(|slide| slide.run.length).collect();
        Exported { steps, ..Book::export([book], Size::around(text::WIDTH, text::HEIGHT), &self.glyphs) }
    }
}

impl Task for ExportSlides {
    type Request = Deck;
    type Error = Error;
    type Progress = Progress;
    /// An error if the task is not finished, or if a slide cannot be drawn.
    type Report = Result<Exported, Error>;

    fn start(catalogue: Catalogue, deck: Deck) -> Result<Self, Error> {
        if deck.slides.is_empty() {
            return Err(Error::new("there are no slides: a lesson needs a `run` block to have any"));
        }
        // A missing system is found before any slide is painted.
        for slide in &deck.slides {
            catalogue.entry_of(&slide.run).map_err(Error::new)?;
            slide.run.systems().try_for_each(|slug| catalogue.find(slug).map(drop)).map_err(Error::new)?;
        }
        let glyphs = Glyphs::new();
        let book = Some(Book::new(&deck.title, &glyphs));
        let report = Err(Error::new("the export is not finished"));
        Ok(Self { catalogue, deck, glyphs, painted: 0, book, report })
    }

    fn advance(&mut self) -> Status {
        let Some(mut book) = self.book.take() else { return Status::Finished };
        let slide = &self.deck.slides[self.painted];
        match paint(self.catalogue, &self.deck, slide, &mut self.glyphs) {
            Ok(page) => book.add(&page),
            Err(why) => {
                self.report = Err(Error(format!("page {}: {why}", slide.page + 1)));
                return Status::Finished;
            }
        }
        self.painted += 1;
        if book.lacks_glyphs(&self.glyphs) {
            (book, self.painted) = (Book::new(&self.deck.title, &self.glyphs), 0);
        }
        if self.painted < self.deck.slides.len() {
            self.book = Some(book);
            return Status::Running;
        }
        self.report = Ok(self.finish(book));
        Status::Finished
    }

    fn progress(&self) -> Progress {
        Progress { done: self.painted, total: self.deck.slides.len() }
    }

    fn report(&self) -> Self::Report {
        self.report.clone()
    }
}

fn paint(catalogue: Catalogue, deck: &Deck, slide: &Slide, glyphs: &mut Glyphs) -> Result<Page, Error> {
    let Some(SlidePicture { needs_topology, needed_figure, shows_more }) = slide.picture else {
        return Ok(Page::new(&text::lay_out(deck, slide, &[])?.words, Palette::Color, glyphs));
    };
    let entry = catalogue.entry_of(&slide.run).map_err(Error::new)?;
    let mut session = entry.open(&slide.run).map_err(Error::new)?;
    session.seek(slide.run.length);
    let second = SecondSide::open(catalogue, &session)?;
    // The sides of a pair have their own warnings.
    let warnings = if second.is_some() { vec![] } else { warnings(&mut session, shows_more) };
    let layout = text::lay_out(deck, slide, &warnings)?;
    let mut page = Page::new(&layout.words, Palette::Color, glyphs);
    let room = layout.room;
    if let Some(mut second) = second {
        let sides = second.sides(&mut session);
        let (width, height) = (room.w / PAIR_ZOOM, room.h / PAIR_ZOOM);
        let words_height = pair::still(&sides, width, height, false).height - height;
        let picture = pair::still(&sides, width, (height - words_height).max(height / 2.0), false);
        page.add(&picture, Point::new(room.x, room.y), PAIR_ZOOM.min(room.h / picture.height), glyphs);
        return Ok(page);
    }
    let still = Survey::of(&mut session, slide.plays_from).still(&Room {
        needs_topology,
        needed_figure,
        shows_more,
        tells_step: slide.tells_step,
        is_question: slide.precedes_vote,
        ..Room::new(room.w, room.h)
    });
    page.add(&still.picture, Point::new(room.x, room.y), still.zoom, glyphs);
    Ok(page)
}

/// Returns a sentence for each faulty variant, and with `has_finding` for the failed property that the picture shows,
/// or else for the latest harmful anomaly.
fn warnings(session: &mut Session, has_finding: bool) -> Vec<String> {
    let frame = session.frame(&Lens { panels: false, ..Lens::default() });
    if !has_finding {
        return words::twins(&frame).collect();
    }
    let findings = session.findings();
    let meta = session.meta();
    let violation = findings.worst_failure(frame.step).and_then(|property| words::violation(meta, property));
    let failure = violation.map(|(_, text)| text + ".");
    words::twins(&frame).chain(failure.or_else(|| words::anomaly(&findings, frame.step))).collect()
}
