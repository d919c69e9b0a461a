//! The lines of a text, without what editors, terminals and Markdown put around them.

use super::words::{Place, Words};
use super::{LINES_MAX, ParseError, TEXT_BYTES_MAX};

/// The words of a non-empty line, or the error from splitting it.
pub(crate) type Source<'a> = Result<Words<'a>, ParseError>;

/// Returns a text with `\n` for every line end, and without byte order marks, zero-width characters and terminal colour codes.
pub(crate) fn cleaned(text: &str) -> Result<String, ParseError> {
    let start = Place { line: 1, column: 1 };
    if text.len() > TEXT_BYTES_MAX {
        return Err(
            start.error(format!("the text has {} bytes: at most {TEXT_BYTES_MAX} are read", text.len()))
        );
    }
    if text.chars().take(4).any(|letter| letter == '\0') {
        return Err(start.error("the text has NUL bytes, as UTF-16 and binary files do: save it as UTF-8"));
    }
    let mut clean = String::with_capacity(text.len());
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            // U+001A ends a file that was written under DOS.
            '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' | '\u{1a}' => {}
            '\u{1b}' if letters.next_if_eq(&'[').is_some() => {
                while letters.next_if(|letter| letter.is_ascii_digit() || *letter == ';').is_some() {}
                letters.next_if(char::is_ascii_alphabetic);
            }
            '\r' => {
                let mut returns = 1;
                while letters.next_if_eq(&'\r').is_some() {
                    returns += 1;
                }
                if letters.peek() != Some(&'\n') {
                    clean.extend(std::iter::repeat_n('\n', returns));
                }
            }
            _ => clean.push(letter),
        }
    }
    Ok(clean)
}

/// Returns whether a line is recorded output, which starts with `>`.
pub(crate) fn is_output(line: &str) -> bool {
    line.trim_start().starts_with('>')
}

fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let language = line.strip_prefix("```").or_else(|| line.strip_prefix("~~~"));
    language.is_some_and(|language| !language.trim().contains(' '))
}

/// Returns the lines of a [`cleaned`] text, without blank lines, comments, recorded output and code fences.
pub(crate) fn lines_of(text: &str) -> impl Iterator<Item = Source<'_>> {
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !is_output(line) && !is_fence(line));
    let words = lines.map(|(number, line)| {
        if number as usize > LINES_MAX {
            return Err(
                Place { line: number, column: 1 }.error(format!("a run has at most {LINES_MAX} lines"))
            );
        }
        let mut words = Words::new(line, number)?;
        words.skip_list_marker();
        Ok(words)
    });
    words.filter(|words| !words.as_ref().is_ok_and(Words::is_at_end))
}
