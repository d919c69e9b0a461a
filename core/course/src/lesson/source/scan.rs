//! Finds the lines, the code and the comment delimiters in Markdown that is still being rewritten.

use pulldown_cmark::{CodeBlockKind, Event, OffsetIter, Options, Parser, Tag};
use std::ops::Range;

pub(super) const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_YAML_STYLE_METADATA_BLOCKS);

/// The opening and the closing delimiter of each comment syntax.
pub(super) const COMMENT_SYNTAXES: [(&str, &str); 14] = [
    ("<!--", "-->"),
    ("<![CDATA[", "]]>"),
    ("<?", "?>"),
    ("%%", "%%"),                          // Obsidian
    ("{/*", "*/}"),                        // MDX
    ("{{/*", "*/}}"),                      // Hugo
    ("{{!", "}}"),                         // Handlebars
    ("{# ", "#}"),                         // Jinja
    ("<%#", "%>"),                         // ERB
    ("{>>", "<<}"),                        // CriticMarkup
    ("{% comment %}", "{% endcomment %}"), // Liquid
    ("{%- comment -%}", "{%- endcomment -%}"),
    ("{::comment}", "{:/comment}"), // kramdown
    ("\\begin{comment}", "\\end{comment}"),
];

/// A text edit: a byte range and its replacement.
pub(super) type Edit = (Range<usize>, &'static str);

/// Parses Markdown with the maths extension disabled, for text whose literal `$` signs have not yet been replaced by placeholders.
pub(super) fn parse(text: &str) -> OffsetIter<'_> {
    Parser::new_ext(text, OPTIONS).into_offset_iter()
}

/// Returns, for each byte of `text`, whether it is exempt from Markdown syntax because it is inside code or escaped by a backslash.
pub(super) fn literal_bytes(text: &str) -> Vec<bool> {
    let mut is_literal = vec![false; text.len()];
    for (event, range) in parse(text) {
        match event {
            // An indented comment is still meant as one.
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented))
                if begins_with_comment(text[range.clone()].trim_start()) => {}
            Event::Start(Tag::CodeBlock(_)) | Event::Code(_) => is_literal[range].fill(true),
            _ => {}
        }
    }
    for offset in 1..text.len() {
        is_literal[offset] |= text.as_bytes()[offset - 1] == b'\\' && !is_literal[offset - 1];
    }
    is_literal
}

/// Splits `text` at `\n`, yielding the byte offset and contents of each line.
pub(in crate::lesson) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split('\n').scan(0, |next, line| Some((std::mem::replace(next, *next + line.len() + 1), line)))
}

fn begins_with_comment(text: &str) -> bool {
    COMMENT_SYNTAXES.iter().any(|(opening, _)| text.starts_with(opening))
}

/// Returns whether `text` contains the opening delimiter of any of the `COMMENT_SYNTAXES`.
pub(in crate::lesson) fn has_comment(text: &str) -> bool {
    COMMENT_SYNTAXES.iter().any(|(opening, _)| text.contains(opening))
}
