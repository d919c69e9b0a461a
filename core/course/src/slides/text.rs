//! Divides prose among slides, and decides where on a slide it stands.

use super::{Content, Slide, SlidePicture};
use crate::lesson::{Page, PageSlide, Prose, Tag, is_wide, text_runs};

/// The room for text on a slide, in Latin characters and lines. A Chinese, Japanese or Korean character counts twice.
#[derive(Clone, Copy)]
struct TextRoom {
    columns: usize,
    lines: usize,
}

const ABOVE: TextRoom = TextRoom { columns: 80, lines: 3 };
const BESIDE: TextRoom = TextRoom { columns: 32, lines: 18 };
const ALONE: TextRoom = TextRoom { columns: 70, lines: 14 };
/// The room in the smallest font.
const DENSE: TextRoom = TextRoom { columns: 120, lines: 24 };
/// The lines that the picture of an exercise is taken to fill.
const EXERCISE_LINES: usize = 11;
/// Maximum length of a page's label, in characters.
const LABEL_CHARS_MAX: usize = 160;

/// Where the text of a slide stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextPlace {
    /// Above the picture, as a caption.
    Above,
    /// In a column beside the picture.
    Beside,
    /// On the whole slide.
    Alone,
}

impl Slide {
    /// Returns where the text stands.
    pub fn text_place(&self) -> TextPlace {
        match &self.content {
            _ if self.picture.is_none() => TextPlace::Alone,
            Content::Text(prose) if !is_caption(prose) => TextPlace::Beside,
            _ => TextPlace::Above,
        }
    }

    /// Returns whether the prose needs a smaller font than usual.
    pub fn is_dense(&self) -> bool {
        matches!(&self.content, Content::Text(prose) if !fits_a_slide(prose, self.picture.is_some()))
    }
}

/// Returns whether prose fits one slide in the usual font.
pub(crate) fn fits_a_slide(prose: &[Prose], has_picture: bool) -> bool {
    fits(prose, if has_picture { BESIDE } else { ALONE })
}

/// Returns the blocks of a page's prose that are on no slide.
pub fn omitted_prose(page: &Page) -> Vec<&Prose> {
    let slides = slides_of(page);
    let is_omitted = |index: &usize| slides.iter().all(|slide| !slide.prose.contains(index));
    (0..page.prose.len()).filter(is_omitted).map(|index| &page.prose[index]).collect()
}

/// Returns the slides that a page states. If it states none, all its prose is shown: each paragraph with the headings before it,
/// and with the lists and tables after it. Only a block that is too long for any slide is left out.
pub(super) fn slides_of(page: &Page) -> Vec<PageSlide> {
    if !page.slides.is_empty() {
        return page.slides.clone();
    }
    let mut slides: Vec<PageSlide> = vec![];
    for (index, block) in page.prose.iter().enumerate() {
        let last = slides.last_mut().filter(|last| last.prose.end == index);
        match last {
            _ if matches!(block, Prose::Element(Tag::Rule, _))
                || !fits(std::slice::from_ref(block), DENSE) => {}
            Some(last) if belongs_together(&page.prose[last.prose.start..=index]) => last.prose.end += 1,
            _ => slides.push(PageSlide { prose: index..index + 1, picture: None, step: None }),
        }
    }
    for slide in &mut slides {
        let prose = &page.prose[slide.prose.clone()];
        let needs_width = prose.iter().any(|block| {
            matches!(block, Prose::Element(Tag::Table | Tag::Exercise(_) | Tag::Question(_), _))
        });
        slide.picture = (fits(prose, BESIDE) && !needs_width).then_some(SlidePicture::FITTING);
    }
    slides
}

/// Returns whether the last of several blocks stays on one slide with the others.
fn belongs_together(blocks: &[Prose]) -> bool {
    let is_attached = match blocks {
        [.., Prose::Element(Tag::Heading(_), _), _] => true,
        [.., Prose::Element(Tag::Paragraph, parts)] => {
            matches!(parts[..], [Prose::Element(Tag::Math(..), _)])
        }
        _ => !matches!(blocks, [.., Prose::Element(Tag::Heading(_), _)]),
    };
    is_attached && fits(blocks, ALONE)
}

/// Returns the start of a block as one line.
pub fn label(block: &Prose) -> String {
    let text = line(std::slice::from_ref(block));
    match text.char_indices().nth(LABEL_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text,
    }
}

fn is_caption(prose: &[Prose]) -> bool {
    matches!(prose, [Prose::Element(Tag::Paragraph, _)]) && fits(prose, ABOVE)
}

fn fits(prose: &[Prose], room: TextRoom) -> bool {
    // The gap between two blocks is half a line.
    let gaps = prose.len().saturating_sub(1) / 2;
    prose.iter().map(|block| line_count(block, room.columns)).sum::<usize>() + gaps <= room.lines
}

/// Estimates the number of lines of a block.
fn line_count(block: &Prose, columns: usize) -> usize {
    let wrapped = |text: &str| {
        let width: usize = text.chars().map(|letter| 1 + usize::from(is_wide(letter))).sum();
        width.div_ceil(columns.max(1)).max(1)
    };
    match block {
        Prose::Element(Tag::List(_) | Tag::Quote | Tag::Table, parts) => {
            parts.iter().map(|part| line_count(part, columns.saturating_sub(3))).sum::<usize>()
                + parts.len() / 4
        }
        Prose::Element(Tag::TableHead | Tag::TableRow, cells) => {
            cells.iter().map(|cell| line_count(cell, columns / cells.len())).max().unwrap_or(1)
        }
        Prose::Element(Tag::Item, parts) => {
            let lists = parts.iter().filter(|part| matches!(part, Prose::Element(Tag::List(_), _)));
            wrapped(&block.plain_text()) + lists.map(|list| line_count(list, columns)).sum::<usize>()
        }
        Prose::Element(Tag::CodeBlock, _) => block.plain_text().lines().map(wrapped).sum(),
        Prose::Element(Tag::Exercise(_) | Tag::Question(_), _) => EXERCISE_LINES,
        _ => wrapped(&block.plain_text()),
    }
}

fn line(parts: &[Prose]) -> String {
    text_runs(parts).into_iter().map(|run| run.text).collect()
}
