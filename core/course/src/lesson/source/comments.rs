//! Finds the author's comments, in the syntax of any common Markdown tool.
//!
//! The syntaxes are those of HTML, Obsidian, MDX, Hugo, Liquid, Jinja, Handlebars, ERB, kramdown, CriticMarkup and LaTeX. Between
//! backticks or fences, a comment is ordinary text.

use super::scan::{COMMENT_SYNTAXES, Edit, literal_bytes, parse};
use crate::lesson::fence::{BlockKind, is_fence, language_of};
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use std::ops::Range;

/// An empty HTML comment that replaces a comment terminating a Markdown list. Removing that comment entirely would let the list continue.
pub(in crate::lesson) const LIST_SEPARATOR: &str = "<!-- -->";

/// Finds the comments in the Markdown `text`. Returns the edits that remove them and, if it is unclear where some comment ends,
/// the byte offset of the first such comment with a message.
pub(super) fn find(text: &str) -> (Vec<Edit>, Option<(usize, String)>) {
    let mut finder = Finder { text, ..Finder::default() };
    finder.read_structure();
    finder.scan();
    (finder.edits, finder.unclear)
}

#[derive(Default)]
struct Finder<'a> {
    text: &'a str,
    /// The offsets of the lesson's blocks, in order.
    blocks: Vec<usize>,
    /// The offsets of the elements that follow a list, in order.
    after_lists: Vec<usize>,
    /// For each syntax, the offset before which it opens no comment. This keeps the search linear.
    refused_until: [usize; COMMENT_SYNTAXES.len()],
    edits: Vec<Edit>,
    unclear: Option<(usize, String)>,
}

impl Finder<'_> {
    /// Notes where blocks and lists are, and removes the comments that are elements to the parser.
    fn read_structure(&mut self) {
        let text = self.text;
        let mut events = parse(text).peekable();
        while let Some((event, range)) = events.next() {
            match (event, events.peek()) {
                (Event::End(TagEnd::List(_)), Some((Event::Start(_), next))) => {
                    self.after_lists.push(next.start)
                }
                (Event::Start(Tag::Link { .. }), Some((Event::End(_), _))) => self.remove(range),
                (Event::Start(Tag::HtmlBlock), _)
                    if text[range.start..].starts_with("<!--") && !text[range.clone()].contains("-->") =>
                {
                    self.doubt(range.start, "this comment is not closed: end it with “-->”".into());
                    self.edits.push((range, "\n"));
                }
                // Pandoc writes a comment as raw HTML.
                (Event::Code(code), _)
                    if is_html_comment(&code) && text[range.end..].starts_with("{=html}") =>
                {
                    self.remove(range.start..range.end + "{=html}".len());
                }
                (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), _) => {
                    let block = &text[range.clone()];
                    let content =
                        block.split_once('\n').map_or("", |(_, rest)| rest.trim_end_matches(['`', '~']));
                    if BlockKind::named(language_of(&info)).is_some() {
                        self.blocks.push(range.start);
                    } else if &*info == "{=html}" && is_html_comment(content) {
                        self.remove(range);
                    }
                }
                _ => {}
            }
        }
    }

    fn scan(&mut self) {
        let (text, is_literal) = (self.text, literal_bytes(self.text));
        let (mut done, mut is_on_line_of_comment) = (0, false);
        for (offset, letter) in text.char_indices() {
            if offset < done || is_literal[offset] {
                continue;
            }
            is_on_line_of_comment &= letter != '\n';
            let rest = &text[offset..];
            if let Some(after) = rest.strip_prefix("-->") {
                let ends_line = after.trim_start_matches(' ').chars().next().is_none_or(|next| next == '\n');
                if is_on_line_of_comment || done > 0 && ends_line {
                    self.doubt(
                        offset,
                        "an earlier “-->” has ended the comment: write an arrow in it as “->”".into(),
                    );
                }
            } else if letter.is_ascii_punctuation()
                && let Some(end) = self.end_of_comment(offset)
            {
                self.remove(offset..end);
                (done, is_on_line_of_comment) = (end, true);
            }
        }
    }

    /// Returns the end of the comment that begins at an offset, if one does.
    fn end_of_comment(&mut self, start: usize) -> Option<usize> {
        let syntax =
            COMMENT_SYNTAXES.iter().position(|(opening, _)| self.text[start..].starts_with(opening))?;
        if start < self.refused_until[syntax] {
            return None;
        }
        let (opening, closing) = COMMENT_SYNTAXES[syntax];
        // The delimiters may overlap, as in `<!-->`.
        let inside = start + 2;
        let Some(end) = self.text[inside..].find(closing).map(|length| inside + length + closing.len())
        else {
            self.refused_until[syntax] = usize::MAX;
            self.doubt(
                start,
                format!(
                    "this comment is not closed: end it with “{closing}”, or put “{opening}” in backticks"
                ),
            );
            return None;
        };
        if self
            .blocks
            .get(self.blocks.partition_point(|block| *block < start))
            .is_some_and(|block| *block < end)
        {
            self.refused_until[syntax] = end;
            self.doubt(start, "this comment is shown, and the block in it is played: begin it with a line “<!--”, and end it with “-->”".into());
            return None;
        }
        if self.text[start..end].lines().filter(|line| is_fence(line)).count() % 2 == 1 {
            self.doubt(
                start,
                format!("this comment ends inside a block, at its first “{closing}”: remove that one"),
            );
        }
        if self.text[start..end].to_ascii_lowercase().contains("begin solution") {
            self.doubt(
                start,
                "the text after this comment is shown: put all of the solution into one comment".into(),
            );
        }
        Some(end)
    }

    /// Removes a comment, and the spaces after it that would otherwise indent or break its line.
    fn remove(&mut self, comment: Range<usize>) {
        let (before, after) = (&self.text[..comment.start], &self.text[comment.end..]);
        let rest = after.trim_start_matches([' ', '\t']);
        let is_spaced = before.chars().next_back().is_none_or(char::is_whitespace);
        let end = if is_spaced { self.text.len() - rest.len() } else { comment.end };
        let ends_list = self.after_lists.binary_search(&comment.start).is_ok()
            && rest.starts_with('\n')
            && rest
                .trim_start_matches('\n')
                .starts_with(|next: char| next.is_ascii_digit() || " \t-+*".contains(next));
        self.edits.push((comment.start..end, if ends_list { LIST_SEPARATOR } else { "" }));
    }

    fn doubt(&mut self, offset: usize, why: String) {
        self.unclear.get_or_insert((offset, why));
    }
}

fn is_html_comment(html: &str) -> bool {
    html.trim_start().starts_with("<!--")
        && html.split_once("-->").is_some_and(|(_, rest)| rest.trim().is_empty())
}
