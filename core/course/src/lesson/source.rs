//! A lesson's text as the parser gets it, and the way back to positions in the file.

mod comments;
mod dialects;
mod front_matter;
mod labels;
mod marks;
mod scan;
mod slide_fences;

pub(super) use comments::LIST_SEPARATOR;
pub(super) use front_matter::{HOMEWORK_LINE, REVISION_KEY, key_and_value};
pub(super) use labels::{is_plain_container, is_suspect_label, words};
pub(super) use marks::unmarked;
pub(super) use scan::{has_comment, lines};
pub(super) use slide_fences::{is_closing_fence, slide_options};

use super::diagnostic::Position;
use super::fence::BlockKind;
use front_matter::FrontMatter;
use pulldown_cmark::{CodeBlockKind, Event, OffsetIter, Options, Parser, Tag};
use scan::{Edit, OPTIONS};

/// A lesson's file, rewritten for the parser.
pub(super) struct Source {
    /// The lesson as CommonMark, with front matter and comments removed, and with placeholder characters ([marks]) inserted to guide the parser.
    pub(super) text: String,
    pub(super) front_matter: FrontMatter,
    /// The first comment whose end is not certain, and why.
    pub(super) unclear_comment: Option<(Position, String)>,
    /// The file, with `\n` for every line end.
    file: String,
    /// The offset in `file` of each byte of `text`.
    origins: Vec<usize>,
}

impl Source {
    pub(super) fn new(markdown: &str) -> Self {
        let file = markdown.trim_start_matches('\u{feff}').replace(marks::ALL, "\u{fffd}");
        let file = file.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n");
        let (front_matter, start) = FrontMatter::read(&file);
        let (text, origins) = (file[start..].into(), (start..file.len()).collect());
        let mut source = Self { text, front_matter, unclear_comment: None, file, origins };
        let (edits, unclear) = comments::find(&source.text);
        source.unclear_comment = unclear.map(|(offset, why)| (source.position(offset), why));
        source.apply(edits);
        source.apply(dialects::heading_spaces(&source.text));
        source.apply(dialects::edits(&source.text));
        source.apply(marks::edits(&source.text));
        source
    }

    /// Parses the text.
    pub(super) fn events(&self) -> OffsetIter<'_> {
        Parser::new_ext(&self.text, OPTIONS | Options::ENABLE_MATH | Options::ENABLE_STRIKETHROUGH)
            .into_offset_iter()
    }

    /// Returns the part of a line of the text that comes before an offset.
    pub(super) fn line_before(&self, offset: usize) -> &str {
        self.text[..offset].rsplit('\n').next().unwrap_or_default()
    }

    /// Returns the position in the file of an offset in the text. It takes linear time.
    pub(super) fn position(&self, offset: usize) -> Position {
        let before = &self.file[..self.origin(offset)];
        let last_line = before.rsplit('\n').next().unwrap_or_default();
        Position {
            line: before.matches('\n').count() as u32 + 1,
            column: last_line.chars().count() as u32 + 1,
        }
    }

    fn origin(&self, offset: usize) -> usize {
        self.origins.get(offset).copied().unwrap_or(self.file.len())
    }

    /// Edits the text. Of two edits that overlap, only the first is made.
    fn apply(&mut self, mut edits: Vec<Edit>) {
        edits.sort_by_key(|(range, _)| range.start);
        edits.push((self.text.len()..self.text.len(), ""));
        let (mut text, mut origins, mut done) = (String::new(), vec![], 0);
        for (range, replacement) in edits {
            let Some(kept) = self.text.get(done..range.start) else { continue };
            text.extend([kept, replacement]);
            origins.extend_from_slice(&self.origins[done..range.start]);
            origins.resize(text.len(), self.origin(range.start));
            done = range.end;
        }
        (self.text, self.origins) = (text, origins);
    }
}

/// Returns whether the lesson has both a `starter` and a `stage` block. If it does not, lab blocks are treated as ordinary code blocks.
pub(super) fn has_lab(source: &Source) -> bool {
    let kinds = Vec::from_iter(source.events().filter_map(|(event, _)| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => BlockKind::of_lab(&info),
        _ => None,
    }));
    kinds.contains(&BlockKind::Starter) && kinds.contains(&BlockKind::Stage)
}
