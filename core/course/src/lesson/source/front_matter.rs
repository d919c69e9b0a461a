//! The title and the language at the top of a file: in YAML, in TOML, or in pandoc's title block.
//! The only other keys that are read mark homework, and state its revision.

use super::scan::{lines, parse};
use crate::lesson::diagnostic::{Diagnostic, Position, quoted};
use crate::lesson::fence::is_fence;
use pulldown_cmark::Event;

/// The line of front matter that marks a lesson as homework.
pub(in crate::lesson) const HOMEWORK_LINE: &str = "quorum-homework: 1";

/// The key under which homework states the revision of the systems that it was set with.
pub(in crate::lesson) const REVISION_KEY: &str = "quorum-revision";

/// What a file's front matter declares.
#[derive(Default)]
pub(in crate::lesson) struct FrontMatter {
    /// The title, in Markdown.
    pub(in crate::lesson) title: Option<String>,
    /// Whether the front matter has [`HOMEWORK_LINE`].
    pub(in crate::lesson) is_homework: bool,
    /// The value of [`REVISION_KEY`].
    pub(in crate::lesson) revision: Option<u32>,
    /// The language as it was typed.
    language: Option<(Position, String)>,
    /// Position of the first code fence inside the front matter, if any. It suggests that the `---` delimiters were meant as horizontal rules.
    pub(in crate::lesson) fence: Option<Position>,
}

impl FrontMatter {
    /// Returns a file's front matter, and the offset after it.
    pub(super) fn read(file: &str) -> (Self, usize) {
        let all: Vec<&str> = file.lines().map(str::trim_end).collect();
        let found = Self::between_delimiters(&all).or_else(|| Self::title_block(&all));
        let (front_matter, line_count) = found.unwrap_or_default();
        (front_matter, lines(file).nth(line_count).map_or(file.len(), |(offset, _)| offset))
    }

    /// Returns the title without its formatting.
    pub(in crate::lesson) fn plain_title(&self) -> Option<String> {
        let heading = format!("# {}", self.title.as_ref()?);
        let parts = parse(&heading).filter_map(|(event, _)| match event {
            Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => Some(text.into_string()),
            _ => None,
        });
        Some(String::from_iter(parts)).filter(|title| !title.is_empty())
    }

    /// Returns the language, or a warning if it has not the form of a BCP 47 tag.
    pub(in crate::lesson) fn language(&self) -> Result<Option<String>, Diagnostic> {
        let Some((position, typed)) = &self.language else { return Ok(None) };
        let parts: Vec<&str> = typed.split(['-', '_']).collect();
        let is_subtag = |part: &&str| {
            (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
        };
        if (2..=3).contains(&parts[0].len()) && parts.len() <= 8 && parts.iter().all(is_subtag) {
            return Ok(Some(parts.join("-")));
        }
        Err(position
            .warning(format!("wanted a language tag such as de, he or zh-Hans, not {}", quoted(typed))))
    }

    /// Reads YAML or TOML, and returns the number of lines up to its end.
    fn between_delimiters(lines: &[&str]) -> Option<(Self, usize)> {
        let start = lines.iter().position(|line| !line.is_empty())? + 1;
        let delimiter = Some(lines[start - 1]).filter(|line| ["---", "+++"].contains(line))?;
        let end = start + lines[start..].iter().position(|line| [delimiter, "..."].contains(line))?;
        let inner = &lines[start..end];
        let position = |index: usize| Position { line: (start + index) as u32 + 1, column: 1 };
        let fence = inner.iter().position(|line| is_fence(line) && !line.starts_with(' ')).map(position);
        // Dashes before a blank line may be a rule.
        let is_certain = delimiter == "---" && !inner.first()?.is_empty();
        let has_key =
            inner.iter().find(|line| !line.is_empty()).is_some_and(|line| key_and_value(line).is_some());
        let title = value_of(&["title"], inner).map(|(_, title)| title);
        let language = value_of(&["lang", "language"], inner).map(|(index, tag)| (position(index), tag));
        let is_homework = inner.contains(&HOMEWORK_LINE);
        let revision = value_of(&[REVISION_KEY], inner).and_then(|(_, number)| number.parse().ok());
        (is_certain || has_key && fence.is_none())
            .then_some((Self { title, is_homework, revision, language, fence }, end + 1))
    }

    /// Reads `% Title`, `% Author` and `% Date`, and returns the number of those lines.
    fn title_block(lines: &[&str]) -> Option<(Self, usize)> {
        let title = Some(lines.first()?.strip_prefix("% ")?.into());
        let count = lines.iter().take_while(|line| line.starts_with("% ") || **line == "%").count();
        Some((Self { title, ..Self::default() }, count))
    }
}

/// Splits a line `key: value` or `key = value` that is not indented.
pub(in crate::lesson) fn key_and_value(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once([':', '='])?;
    let key = key.trim_end().trim_matches(['"', '\'']);
    let is_key =
        !key.is_empty() && key.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    is_key.then_some((key, value.trim()))
}

/// Returns the index of the first line with one of the keys, and its value, which may go on in indented lines.
fn value_of(keys: &[&str], lines: &[&str]) -> Option<(usize, String)> {
    let (index, first) = lines.iter().enumerate().find_map(|(index, line)| {
        let (key, value) = key_and_value(line)?;
        keys.contains(&key.to_ascii_lowercase().as_str()).then_some((index, value))
    })?;
    let first = if first.starts_with(['>', '|']) { "" } else { first };
    let rest = lines[index + 1..].iter().take_while(|line| line.starts_with(' '));
    let value = unquoted(rest.fold(first.to_owned(), |value, line| value + " " + line.trim()).trim());
    (!value.is_empty()).then_some((index, value))
}

/// Returns a scalar without its quotes and without a comment after it.
fn unquoted(scalar: &str) -> String {
    let mut letters = scalar.chars().peekable();
    let Some(quote) = letters.next_if(|letter| ['"', '\''].contains(letter)) else {
        return format!(" {scalar}").split(" #").next().unwrap_or_default().trim().into();
    };
    let mut value = String::new();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' if quote == '"' => {
                value.push(letters.next_if(|next| ['"', '\\'].contains(next)).unwrap_or(letter))
            }
            _ if letter == quote && letters.next_if_eq(&quote).is_none() => break,
            _ => value.push(letter),
        }
    }
    value
}
