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
use super::source::{Source, has_lab, unmarked};
use super::{BLOCKS_MAX, LESSON_BYTES_MAX};
use pulldown_cmark::{CodeBlockKind, Event, Tag};
use std::ops::Range;

/// A lesson that has been split but not played.
pub(super) struct Document {
    /// The language that the front matter gives, as a BCP 47 tag.
    pub(super) language: Option<String>,
    pub(super) blocks: Vec<Block>,
    /// The prose after the last block.
    pub(super) last_prose: Vec<Prose>,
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
    let mut reader =
        Reader { source: &source, blocks: vec![], prose: ProseBuilder::default(), warnings: vec![] };
    reader.read(braced)?;
    let Reader { blocks, mut prose, mut warnings, .. } = reader;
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
    Ok(Document { language, blocks, last_prose: prose.take(), warnings, first_doubt, source })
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
    warnings: Vec<Diagnostic>,
}

impl Reader<'_> {
    fn read(&mut self, braced: Braced) -> Result<(), Diagnostic> {
        let (mut events, has_lab) = (self.source.events(), has_lab(self.source));
        while let Some((event, range)) = events.next() {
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
                _ => self.add_prose(event, range.start)?,
            }
        }
        Ok(())
    }

    fn add_block(&mut self, kind: BlockKind, range: Range<usize>, content: &str) -> Result<(), Diagnostic> {
        let position = self.source.position(range.start);
        if self.blocks.len() == BLOCKS_MAX {
            return Err(position.error(format!("a lesson has at most {BLOCKS_MAX} blocks")));
        }
        let quotes = self.source.line_before(range.start).matches('>').count();
        let typed = &self.source.text[range];
        let text = if kind.is_code() { fenced_code(typed, content) } else { fenced_text(typed, quotes) };
        let text = text.ok_or_else(|| {
            position.error("this block is not closed: end it with a line of three backticks")
        })?;
        // These blocks are not shown, so the prose goes on around them.
        let prose =
            if matches!(kind, BlockKind::Spec | BlockKind::Solution) { vec![] } else { self.prose.take() };
        self.blocks.push(Block { prose, kind, position, text });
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

/// Returns a block's JavaScript if the block is closed. It may hold shorter fences, but none of a lab.
fn fenced_code(block: &str, content: &str) -> Option<String> {
    let fence = &block[..block.find(|letter| letter != '`' && letter != '~')?];
    let opens_block = |line: &str| {
        line.starts_with(fence)
            || is_fence(line) && BlockKind::of(line.trim_start_matches(['`', '~']), true).is_some()
    };
    let is_closed = block.lines().count() == content.lines().count() + 2;
    (is_closed && !content.lines().map(str::trim_start).any(opens_block)).then(|| unmarked(content))
}
