//! The students' copy of a lesson.
//!
//! Nothing is searched for and cut out. The copy starts empty, and gets what the parser has read as prose, the punctuation that
//! gives it its structure, the addresses of its links, and the lines of the blocks that a student needs.

mod block;
mod help;

pub(super) use help::without_help;

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, Severity};
use super::document::{self, Braced, Document};
use super::fence::{BlockKind, language_of};
use super::prose::{self, Prose};
use super::source::{HOMEWORK_LINE, Source, has_lab, unmarked};
use super::{Checked, lab};
use pulldown_cmark::{CodeBlockKind, Event, LinkType, Tag, TagEnd};
use std::ops::Range;

/// What becomes of the tasks' hints, and of the explanation after each task, in the students' copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Help {
    /// They are left out, because they often state the answer.
    Dropped,
    /// They stay, as for self-study.
    Kept,
}

impl Checked {
    /// Returns the students' copy of the lesson, which never has a sample solution. `markdown` must be the text that was checked.
    ///
    /// # Errors
    /// Fails if [`without_solutions`] fails, or if the lesson has [blocks shown only as code](super::Lesson::unplayed), which
    /// would become active in the copy.
    pub fn handout(&self, markdown: &str, help: Help) -> Result<String, Diagnostic> {
        let unplayed = self.lesson.as_ref().and_then(|lesson| lesson.unplayed.clone());
        let copy = unplayed.map_or_else(|| without_solutions(markdown), Err)?;
        match help {
            Help::Dropped => without_help(&copy, false),
            Help::Kept => Ok(copy),
        }
    }
}

/// Returns a lesson's Markdown without its sample solutions and the author's notes. Hints and explanations stay.
///
/// # Errors
/// The blocks of the lesson cannot be read, or something else in it looks like a block or a hidden answer.
pub fn without_solutions(markdown: &str) -> Result<String, Diagnostic> {
    let mut document = document::split(markdown, Braced::Played)?;
    if let Some(doubt) = document.first_doubt {
        return Err(Diagnostic { severity: Severity::Error, ..doubt });
    }
    let mut writer = Writer { source: &document.source, copy: String::new(), done: 0 };
    writer.write(&document.blocks)?;
    let handout = front_matter(&document) + unmarked(&writer.copy).trim_start_matches('\n');
    check_copy(&document, &handout)?;
    // A second starter, or a spec after the last stage, may be the solution under a wrong name.
    let mut mistakes = vec![];
    lab::read(&mut document.blocks, &[], &mut mistakes);
    mistakes.into_iter().next().map_or(Ok(handout), Err)
}

/// Returns front matter with the language and the mark of homework, and with the title unless a heading takes its place.
fn front_matter(document: &Document) -> String {
    let mut opening = document.blocks.iter().take(1).flat_map(|block| &block.prose);
    let has_heading = opening
        .any(|part| matches!(part, Prose::Element(prose::Tag::Heading(_), title) if !title.is_empty()));
    let title = document.source.front_matter.title.iter().filter(|_| !has_heading);
    let title = title.map(|title| format!("title: '{}'\n", title.replace('\'', "''")));
    let homework = document.source.front_matter.is_homework.then(|| format!("{HOMEWORK_LINE}\n"));
    let lines: String =
        title.chain(homework).chain(document.language.iter().map(|tag| format!("lang: {tag}\n"))).collect();
    if lines.is_empty() { lines } else { format!("---\n{lines}---\n\n") }
}

/// Reads the copy, and checks that it has the words and the blocks of the original.
fn check_copy(original: &Document, handout: &str) -> Result<(), Diagnostic> {
    let words = |prose: &[Prose]| {
        String::from_iter(prose.iter().map(Prose::plain_text)).replace(char::is_whitespace, "")
    };
    let pages = |document: &Document| -> Vec<_> {
        let blocks = document
            .blocks
            .iter()
            .filter(|own| own.kind != BlockKind::Solution)
            .map(|own| (words(&own.prose), block::lines_for_students(own).ok()));
        blocks.chain([(words(&document.last_prose), None)]).collect()
    };
    let copy = document::split(handout, Braced::Played).map_err(|error| {
        Position::START.error(format!("the students' copy would not open: {}", error.text))
    })?;
    let Some(page) = pages(original).iter().zip(&pages(&copy)).position(|(own, other)| own != other) else {
        return Ok(());
    };
    let line = original.blocks[..page].last().map_or(1, Block::line_after);
    Err(Position { line, column: 1 }.error(
        "the text from here to the next block reads differently without its comments and link definitions: remove them",
    ))
}

struct Writer<'a> {
    source: &'a Source,
    copy: String,
    /// The offset in the source up to which it has been copied or skipped.
    done: usize,
}

impl Writer<'_> {
    fn write(&mut self, blocks: &[Block]) -> Result<(), Diagnostic> {
        let (source, mut blocks, mut addresses) = (self.source, blocks.iter().peekable(), vec![]);
        let has_lab = has_lab(source);
        for (event, range) in source.events() {
            self.copy_markup(range.start);
            let typed = &source.text[range.clone()];
            match event {
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    match blocks.next_if(|block| block.position == source.position(range.start)) {
                        Some(block) if block.kind == BlockKind::Solution => self.done = range.end,
                        Some(block) if block.kind.is_code() => {
                            self.write_fenced(range, &info, Some(block))?
                        }
                        None if has_lab && document::is_example(&info) => {
                            self.write_fenced(range, &info, None)?
                        }
                        block => self.write_fenced(range, language_of(&info), block)?,
                    }
                }
                Event::Start(Tag::Link { link_type: LinkType::Autolink | LinkType::Email, .. }) => {
                    addresses.push(None);
                    self.copy_text(range.end);
                }
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    addresses.push(Some(dest_url));
                    self.copy_text(range.start + typed.find('[').map_or(0, |bracket| bracket + 1));
                }
                Event::End(TagEnd::Link | TagEnd::Image) => {
                    self.copy.extend(addresses.pop().flatten().map(|address| link_end(&address)));
                    self.done = range.end
                        + if typed.ends_with(']') && source.text[range.end..].starts_with("[]") {
                            2
                        } else {
                            0
                        };
                }
                Event::Start(Tag::Item) => {
                    self.copy_text(range.start + typed.find(['.', ')', '-', '+', '*']).unwrap_or(0))
                }
                Event::Start(_) => {}
                Event::End(_) => self.copy_markup(range.end),
                _ => self.copy_text(range.end),
            }
        }
        self.copy_markup(source.text.len());
        Ok(())
    }

    /// Writes an opening fence with only its language, and all of a lesson's block. Other code follows as text.
    fn write_fenced(
        &mut self,
        range: Range<usize>,
        language: &str,
        block: Option<&Block>,
    ) -> Result<(), Diagnostic> {
        let opening = self.source.text[range.clone()].lines().next().unwrap_or_default();
        let fence =
            &opening[..opening.find(|letter| letter != '`' && letter != '~').unwrap_or(opening.len())];
        self.copy.extend([fence, language]);
        self.done = range.start + opening.len();
        let Some(block) = block else { return Ok(()) };
        let indent = self.source.line_before(range.start);
        for line in block::lines_for_students(block)?.iter().map(String::as_str).chain([fence]) {
            self.copy.extend(["\n", indent, line]);
        }
        self.done = range.end;
        Ok(())
    }

    /// Copies the source up to an offset.
    fn copy_text(&mut self, end: usize) {
        self.copy += self.source.text.get(self.done..end).unwrap_or_default();
        self.done = self.done.max(end);
    }

    /// Copies the punctuation between two elements. Anything else there, such as a link definition, leaves only its lines.
    fn copy_markup(&mut self, end: usize) {
        let Some(gap) = self.source.text.get(self.done..end) else { return };
        let unread = gap
            .trim_start_matches(|letter: char| letter.is_whitespace() || "#>*_-+=|:.)~`\\".contains(letter));
        self.copy += &gap[..gap.len() - unread.len()];
        for line in unread.split('\n').skip(1) {
            self.copy.push('\n');
            self.copy.extend(line.chars().take_while(|letter| " \t>".contains(*letter)));
        }
        self.done = end;
    }
}

/// Returns what follows the text of a link: its address, without a title.
fn link_end(address: &str) -> String {
    let mut escaped = String::new();
    for letter in address.chars() {
        if "\\()<>|".contains(letter) || letter == '&' && address.contains(';') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    if address.contains(char::is_whitespace) { format!("](<{escaped}>)") } else { format!("]({escaped})") }
}
