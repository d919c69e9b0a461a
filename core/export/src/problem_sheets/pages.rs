//! Divides one student's sheet or key into pages.

use super::question;
use crate::paint::{Glyphs, Page};
use crate::{Size, prose};
use playground_course::lesson::{Prose, StudentId, Tag};
use playground_scene::geometry::Point;
use playground_scene::words::counted;
use playground_scene::{Anchor, Color, Font, Palette, Picture, Shape, flow};

pub(super) const FONT: Font = Font::new(14.0);
pub(super) const SMALL_FONT: Font = Font::new(12.0);
const MARGIN: f64 = 56.0;
/// The gap between two blocks.
const GAP: f64 = 14.0;

/// Pictures that stay together on one page, each with its corner and its magnification.
#[derive(Default)]
pub(super) struct Block {
    pub parts: Vec<(Picture, Point, f64)>,
    pub height: f64,
}

impl Block {
    pub(super) fn of(picture: Picture, zoom: f64) -> Self {
        Self { height: picture.height * zoom, parts: vec![(picture, Point::default(), zoom)] }
    }

    /// Puts blocks one under the other.
    pub(super) fn column(blocks: impl IntoIterator<Item = Self>, gap: f64) -> Self {
        let mut whole = Self::default();
        for block in blocks.into_iter().filter(|block| block.height > 0.0) {
            whole.add(block, Point::new(0.0, if whole.parts.is_empty() { 0.0 } else { whole.height + gap }));
        }
        whole
    }

    pub(super) fn add(&mut self, block: Self, corner: Point) {
        self.height = self.height.max(corner.y + block.height);
        let moved = |(picture, at, zoom): (Picture, Point, f64)| {
            (picture, Point::new(at.x + corner.x, at.y + corner.y), zoom)
        };
        self.parts.extend(block.parts.into_iter().map(moved));
    }

    /// Reduces the block until it is no larger than the room.
    pub(super) fn fitted(self, width: f64, height: f64) -> Self {
        let right =
            self.parts.iter().map(|(picture, at, zoom)| at.x + picture.width * zoom).fold(width, f64::max);
        let scale = (width / right).min(height / self.height.max(1.0));
        let scaled = |(picture, at, zoom): (Picture, Point, f64)| {
            (picture, Point::new(at.x * scale, at.y * scale), zoom * scale)
        };
        Self { parts: self.parts.into_iter().map(scaled).collect(), height: self.height * scale }
    }
}

/// One page, before it is painted.
pub(super) struct Layout {
    /// The empty page with its running head.
    pub frame: Picture,
    /// What stands within the margins.
    pub content: Block,
}

impl Layout {
    pub(super) fn paint(&self, glyphs: &mut Glyphs) -> Page {
        let mut page = Page::new(&self.frame, Palette::Color, glyphs);
        for (picture, at, zoom) in &self.content.parts {
            page.add(picture, Point::new(MARGIN + at.x, MARGIN + at.y), *zoom, glyphs);
        }
        page
    }
}

/// One student's sheet, or its key.
pub(super) struct Copy<'a> {
    pub title: &'a str,
    pub id: &'a StudentId,
    pub name: &'a str,
    pub prose: &'a [Prose],
    pub size: Size,
    pub is_key: bool,
}

impl Copy<'_> {
    /// Returns the pages. A copy of several pages has an even number, so that two-sided printing gives each student their own paper.
    pub(super) fn lay_out(&self) -> Vec<Layout> {
        let (width, height) =
            (f64::from(self.size.width) - 2.0 * MARGIN, f64::from(self.size.height) - 2.0 * MARGIN);
        let mut pages = vec![Block::of(self.heading(width), 1.0)];
        for block in self.blocks(width).into_iter().map(|block| block.fitted(width, height)) {
            match pages.last_mut() {
                Some(page) if page.height + GAP + block.height <= height => {
                    page.add(block, Point::new(0.0, page.height + GAP))
                }
                _ => pages.push(block),
            }
        }
        if pages.len() > 1 && pages.len() % 2 == 1 {
            let text = if self.is_key { "This page is empty." } else { "This page is for your working." };
            pages.push(Block::of(flow::text(text, FONT, Color::Ink2), 1.0));
        }
        let count = pages.len();
        (1..)
            .zip(pages)
            .map(|(number, content)| Layout { frame: self.frame(number, count), content })
            .collect()
    }

    /// Returns the blocks. A heading stays with what follows it, and a question with all prose since its heading.
    fn blocks(&self, width: f64) -> Vec<Block> {
        let is_heading = |part: &Prose| matches!(part, Prose::Element(Tag::Heading(_), _));
        let text = |parts: &[Prose]| Block::of(prose::blocks(parts, FONT, width), 1.0);
        let sections = self.prose.chunk_by(|earlier, later| {
            earlier.question().is_none() && (is_heading(earlier) || !is_heading(later))
        });
        let of_section = |section: &[Prose]| match section.last().and_then(Prose::question) {
            Some(block) if self.is_key => {
                vec![question::answers(text(&section[..section.len() - 1]), block, width)]
            }
            Some(block) => vec![question::blank(text(&section[..section.len() - 1]), block, width)],
            None if self.is_key => vec![],
            None => section.chunk_by(|earlier, _| is_heading(earlier)).map(text).collect(),
        };
        // A key has all answers first, so that one page serves for marking.
        let explained = self.prose.iter().filter_map(Prose::question).filter(|_| self.is_key);
        sections
            .flat_map(of_section)
            .chain(explained.flat_map(|block| question::reasons(block, width)))
            .collect()
    }

    fn heading(&self, width: f64) -> Picture {
        let title = if self.is_key { format!("Key: {}", self.title) } else { self.title.into() };
        let points: u32 = self.prose.iter().filter_map(Prose::question).map(|question| question.points).sum();
        let name = match self.name {
            "" if self.is_key => Picture::default(),
            "" => flow::row(
                [flow::text("Name: ", FONT, Color::Ink), question::writing_line(260.0)],
                0.0,
                Anchor::End,
            ),
            name => flow::paragraph(name, FONT, Color::Ink, width / 2.0, Anchor::Start),
        };
        let facts = [
            flow::text(&format!("Id: {}", self.id), FONT.bold(), Color::Ink),
            name,
            flow::text(&counted(points as usize, "point"), FONT, Color::Ink),
        ];
        let rule = Picture::new(
            width,
            1.0,
            [Shape::line(Point::default(), Point::new(width, 0.0)).stroke(Color::Ink, 1.0)],
        );
        let title = flow::paragraph(&title, Font::new(22.0).bold(), Color::Ink, width, Anchor::Start);
        flow::column(
            [title].into_iter().chain(flow::rows(facts, 32.0, Anchor::End, width)).chain([rule]),
            8.0,
            Anchor::Start,
        )
    }

    fn frame(&self, number: usize, count: usize) -> Picture {
        let (width, height) = (f64::from(self.size.width), f64::from(self.size.height));
        let place =
            format!("{}Id {} · page {number} of {count}", if self.is_key { "Key · " } else { "" }, self.id);
        let title = SMALL_FONT.shorten(self.title, width - 3.0 * MARGIN - SMALL_FONT.width(&place));
        let label = |x: f64, anchor, text: &str| {
            Shape::label(Point::new(x, height - MARGIN * 0.65), anchor, SMALL_FONT, text).fill(Color::Ink2)
        };
        Picture::new(
            width,
            height,
            [label(MARGIN, Anchor::Start, &title), label(width - MARGIN, Anchor::End, &place)],
        )
    }
}
