//! Splits a lesson's Markdown into prose and the fenced blocks that the engine plays.
//!
//! The file first becomes a [`Source`]: CommonMark without front matter and comments. The lesson and its handout are both made
//! from that. Whatever may be a block or a hidden answer, but is read as neither, is a *doubt*: a warning for the lesson, and an
//! error for its handout.

mod doubts;
mod lab_doubts;
mod solutions;

pub(super) use lab_doubts::is_example;

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, WARNINGS_MAX};
use super::fence::{BlockKind, is_fence, language_of};
use super::prose::{Prose, ProseBuilder, ProseProblem};
use super::question::is_question;
use super::slide::SlideSource;
use super::source::{Source, has_lab, is_closing_fence, slide_options, unmarked};
use super::{BLOCKS_MAX, LESSON_BYTES_MAX, SLIDES_MAX};
use playground_exercise::Kind;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use std::ops::Range;

/// A lesson that has been split but not played.
pub(super) struct Document {
    /// The language that the front matter gives, as a BCP 47 tag.
    pub(super) language: Option<String>,
    pub(super) blocks: Vec<Block>,
    /// The prose after the last block.
    pub(super) last_prose: Vec<Prose>,
    /// The slides among `last_prose`.
    pub(super) last_slides: Vec<SlideSource>,
    /// The warnings, including the doubts.
    pub(super) warnings: Vec<Diagnostic>,
    pub(super) first_doubt: Option<Diagnostic>,
    pub(super) source: Source,
}

/// How a block with its kind in braces, such as `{.task}`, is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Braced {
    Played,
    /// The block is displayed as ordinary code and not played, as in release `2f9cfc85`.
    ShownAsCode,
}

/// Splits a lesson's Markdown into prose and fenced lesson blocks, such as `run` and `task`.
pub(super) fn split(markdown: &str, braced: Braced) -> Result<Document, Diagnostic> {
    if markdown.len() > LESSON_BYTES_MAX {
        let size = markdown.len();
        return Err(Position::START
            .error(format!("the lesson has {size} bytes: at most {LESSON_BYTES_MAX} are read")));
    }
    if markdown.contains('\0') {
        return Err(Position::START
            .error("the lesson has NUL bytes, as binary files do: save it as plain text in UTF-8"));
    }
    let source = Source::new(markdown);
    let mut reader = Reader {
        source: &source,
        blocks: vec![],
        prose: ProseBuilder::default(),
        slides: vec![],
        open_slide: None,
        warnings: vec![],
    };
    reader.read(braced)?;
    let (last_prose, last_slides) = reader.take_prose();
    let Reader { blocks, mut warnings, .. } = reader;
    if let Some(slide) = blocks.iter().flat_map(|block| &block.slides).chain(&last_slides).nth(SLIDES_MAX) {
        return Err(slide.position.error(format!("a lesson has at most {SLIDES_MAX} slides")));
    }
    let language = source.front_matter.language().unwrap_or_else(|warning| {
        warnings.push(warning);
        None
    });
    // A lab without one of its specs or stages would give wrong marks. Other lessons have always opened with such code.
    if (blocks.is_empty() || has_lab(&source))
        && let Some((offset, why)) = lab_doubts::in_fences(&source).into_iter().next()
    {
        return Err(source.position(offset).error(why));
    }
    let doubts = doubts::find(&source, &blocks);
    let first_doubt = doubts.first().cloned();
    warnings.extend(doubts);
    Ok(Document { language, blocks, last_prose, last_slides, warnings, first_doubt, source })
}

/// Returns whether it matters how blocks with braces are read.
pub(super) fn has_braced_block(markdown: &str) -> bool {
    let count = |braced| split(markdown, braced).ok().map(|document| document.blocks.len());
    count(Braced::Played) != count(Braced::ShownAsCode)
}

struct Reader<'a> {
    source: &'a Source,
    blocks: Vec<Block>,
    prose: ProseBuilder,
    /// The slides among `prose`.
    slides: Vec<SlideSource>,
    open_slide: Option<SlideSource>,
    warnings: Vec<Diagnostic>,
}

impl Reader<'_> {
    fn read(&mut self, braced: Braced) -> Result<(), Diagnostic> {
        let (mut events, has_lab) = (self.source.events(), has_lab(self.source));
        while let Some((event, range)) = events.next() {
            if event == Event::Start(Tag::Paragraph) && self.read_slide_fence(range.clone()) {
                events.find(|(event, _)| *event == Event::End(TagEnd::Paragraph));
                continue;
            }
            let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = &event else {
                self.add_prose(event, range.start)?;
                continue;
            };
            let content = events.by_ref().map_while(|(event, _)| match event {
                Event::Text(text) => Some(text.into_string()),
                _ => None,
            });
            let language = language_of(info);
            let is_plain = info.split_whitespace().next() == Some(language);
            match BlockKind::of(info, has_lab).filter(|_| is_plain || braced == Braced::Played) {
                Some(kind) if !self.prose.is_in_list() => {
                    self.add_block(kind, range, &String::from_iter(content))?;
                }
                // With attributes it is only a doubt, since such a file has always opened.
                Some(_) if is_plain => {
                    let text =
                        format!("a “{language}” block cannot stand inside a list: remove its indentation");
                    return Err(self.source.position(range.start).error(text));
                }
                None if language == "math" => {
                    self.add_prose(Event::DisplayMath(String::from_iter(content).into()), range.start)?
                }
                _ => match language.strip_prefix("exercise-").and_then(|id| Kind::named(id).ok()) {
                    Some(kind) => self.add_exercise(kind, &String::from_iter(content), range)?,
                    None => self.add_prose(event, range.start)?,
                },
            }
        }
        Ok(())
    }

    /// Opens or closes a slide if a paragraph is the fence of a slide, and returns whether it is.
    fn read_slide_fence(&mut self, paragraph: Range<usize>) -> bool {
        let Some(index) = self.prose.next_index() else { return false };
        let line = &self.source.text[paragraph.clone()];
        if let Some(options) = slide_options(line) {
            self.end_unclosed_slide();
            let position = self.source.position(paragraph.start);
            self.open_slide = Some(SlideSource { prose: index..index, options: unmarked(options), position });
            return true;
        }
        let is_fence = is_closing_fence(line);
        if is_fence {
            self.end_slide();
        }
        is_fence
    }

    fn end_slide(&mut self) {
        if let Some(slide) = self.open_slide.take() {
            self.slides.push(SlideSource { prose: slide.prose.start..self.prose.len(), ..slide });
        }
    }

    fn end_unclosed_slide(&mut self) {
        if let Some(slide) = self.open_slide.as_ref().filter(|_| self.warnings.len() < WARNINGS_MAX) {
            let why = "this slide is not closed: end it with a line “:::”, before the next slide or block";
            self.warnings.push(slide.position.warning(why));
        }
        self.end_slide();
    }

    /// Returns the prose since the last block, with its slides.
    fn take_prose(&mut self) -> (Vec<Prose>, Vec<SlideSource>) {
        self.end_unclosed_slide();
        (self.prose.take(), std::mem::take(&mut self.slides))
    }

    fn add_block(&mut self, kind: BlockKind, range: Range<usize>, content: &str) -> Result<(), Diagnostic> {
        let position = self.source.position(range.start);
        if self.blocks.len() == BLOCKS_MAX {
            return Err(position.error(format!("a lesson has at most {BLOCKS_MAX} blocks")));
        }
        let quotes = self.source.line_before(range.start).matches('>').count();
        let typed = &self.source.text[range];
        let text = if kind.is_code() || kind.is_question() {
            fenced_code(typed, content)
        } else {
            fenced_text(typed, quotes)
        };
        let text = text.ok_or_else(|| {
            position.error("this block is not closed: end it with a line of three backticks")
        })?;
        // These blocks are not shown, so the prose goes on around them.
        let is_hidden = matches!(kind, BlockKind::Spec | BlockKind::Solution);
        let (prose, slides) = if is_hidden { Default::default() } else { self.take_prose() };
        self.blocks.push(Block { prose, slides, kind, position, text });
        Ok(())
    }

    fn add_exercise(&mut self, kind: Kind, text: &str, range: Range<usize>) -> Result<(), Diagnostic> {
        let position = self.source.position(range.start);
        if is_question(text) && self.prose.is_in_list() {
            return Err(position.error("a question cannot stand inside a list: remove its indentation"));
        } else if is_question(text) {
            return self.add_block(BlockKind::Question(kind), range, text);
        }
        let error = self.prose.push_exercise(kind, text).err().filter(|_| self.warnings.len() < WARNINGS_MAX);
        let why = error.map(|error| format!("this exercise is shown as code: in its {error}"));
        self.warnings.extend(why.map(|why| position.warning(why)));
        Ok(())
    }

    fn add_prose(&mut self, event: Event<'_>, offset: usize) -> Result<(), Diagnostic> {
        match self.prose.push(event) {
            Some(problem @ ProseProblem::TooDeep) => {
                return Err(self.source.position(offset).error(problem.text()));
            }
            Some(problem) if self.warnings.len() < WARNINGS_MAX => {
                self.warnings.push(self.source.position(offset).warning(problem.text()));
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns the lines between a block's fences. The parser's own text has lost its indentation, and so its columns.
fn fenced_text(block: &str, quotes: usize) -> Option<String> {
    let mut lines: Vec<String> =
        block.lines().skip(1).map(|line| line.replacen('>', " ", quotes) + "\n").collect();
    // An unclosed block takes in the next block's opening fence, or the rest of the file.
    if !lines.pop().is_some_and(|line| is_fence(&line)) || lines.iter().any(|line| is_fence(line)) {
        return None;
    }
    Some(unmarked(&lines.concat()))
}

/// Returns a block's JavaScript or exercise if the block is closed. It may hold shorter fences, but none of a lab.
fn fenced_code(block: &str, content: &str) -> Option<String> {
    let fence = &block[..block.find(|letter| letter != '`' && letter != '~')?];
    let opens_block = |line: &str| {
        line.starts_with(fence)
            || is_fence(line) && BlockKind::of(line.trim_start_matches(['`', '~']), true).is_some()
    };
    let is_closed = block.lines().count() == content.lines().count() + 2;
    (is_closed && !content.lines().map(str::trim_start).any(opens_block)).then(|| unmarked(content))
}
