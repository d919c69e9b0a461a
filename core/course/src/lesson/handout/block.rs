//! The lines of a block that a student gets.

use crate::lesson::blocks::{Block, BlockKind};
use crate::lesson::diagnostic::Diagnostic;
use crate::lesson::fields::Fields;

/// Keys whose value is no run language, so that `#` begins no comment in it.
const VERBATIM_KEYS: [&str; 5] = ["question", "hint", "link", "scenario", "vary"];

/// Returns a block's lines without its solution, its comments and its recorded output.
///
/// Only the later lines of a wrapped value are indented, so that no other line can become one of them.
pub(super) fn lines_for_students(block: &Block) -> Result<Vec<String>, Diagnostic> {
    let fields = Fields::read(block)?;
    let solution = fields.optional("solution")?.map(|field| field.position);
    let mut lines = vec![];
    // The indentation of the last line's key, if its value may go on.
    let mut wrapping_indent = None;
    for (number, (line, script)) in
        (block.text_start().line..).zip(block.text.lines().zip(fields.script.lines()))
    {
        let (indent, line) = (line.chars().take_while(|letter| letter.is_whitespace()).count(), line.trim());
        if line.is_empty() || !script.is_empty() {
            wrapping_indent = None;
            let command = without_comment(line);
            let is_needed = block.kind != BlockKind::Task && !command.is_empty() && !command.starts_with('>');
            lines.extend((is_needed || line.is_empty()).then(|| command.to_owned()));
        } else if wrapping_indent.is_some_and(|key| indent > key) {
            if let Some(solution) = solution.filter(|own| own.line < number) {
                return Err(solution.error(format!("line {number} continues a question or hint, but may belong to this solution: put the solution last")));
            }
            lines.push(format!("  {line}"));
        } else {
            let key = line.split(':').next().unwrap_or_default().trim().to_ascii_lowercase();
            wrapping_indent = ["question", "hint"].contains(&key.as_str()).then_some(indent);
            let (text, condition) = line.split_at(match key.as_str() {
                "option" => line.rfind("=>").or_else(|| line.rfind('⇒')).unwrap_or(line.len()),
                key if VERBATIM_KEYS.contains(&key) => line.len(),
                _ => 0,
            });
            lines.push([text, without_comment(condition)].concat());
        }
    }
    Ok(lines)
}

/// Returns a line of the run language up to its comment: `#` outside quotes, or `//` at the start of a word.
fn without_comment(line: &str) -> &str {
    let (mut offset, mut begins_word) = (0, true);
    while let Some(letter) = line[offset..].chars().next() {
        if letter == '#' || begins_word && line[offset..].starts_with("//") {
            break;
        }
        offset += letter.len_utf8();
        let string = (begins_word || letter == '"').then(|| string_length(letter, &line[offset..])).flatten();
        offset += string.unwrap_or(0);
        begins_word = string.is_some() || letter.is_whitespace() || "=>,|{}[]→←↔".contains(letter);
    }
    line[..offset].trim_end()
}

/// Returns the length of the rest of a string, if a character opens one.
fn string_length(opening: char, rest: &str) -> Option<usize> {
    /// As in the run language, other quotes than `"` must be closed within this many characters.
    const CHARS_MAX: usize = 200;
    let closing = match opening {
        '"' => return rest.find('"').map(|offset| offset + 1),
        '“' | '”' | '„' => "”“\"",
        '‘' | '’' | '\'' => "’'",
        '«' => "»",
        _ => return None,
    };
    let quotes = rest.char_indices().take(CHARS_MAX).filter(|(_, letter)| closing.contains(*letter));
    // An apostrophe has a letter after it.
    quotes
        .map(|(offset, letter)| offset + letter.len_utf8())
        .find(|end| !rest[*end..].starts_with(char::is_alphanumeric))
}
