//! The id from which a student's variant of a lesson is derived.

use super::diagnostic::quoted;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum length of an id, in characters.
const CHARS_MAX: usize = 100;
/// The zeros of the Arabic, Persian and Devanagari digits, which those keyboards type.
const ZEROS: [char; 3] = ['\u{660}', '\u{6f0}', '\u{966}'];

/// A student number, user name or email address, in a form that is the same as typed and as exported.
///
/// That form must never change: links that were handed in depend on it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct StudentId(String);

impl StudentId {
    /// Reads an id. Case, spaces and full-width forms make no difference, nor do a number's leading zeros, which spreadsheets drop.
    ///
    /// # Errors
    /// The text has no letter or digit, or is too long.
    pub fn parse(text: &str) -> Result<Self, String> {
        let letters = text.chars().filter(|letter| !is_invisible(*letter)).map(ascii_form);
        let id: String = letters.flat_map(char::to_lowercase).take(CHARS_MAX + 1).collect();
        if id.chars().count() > CHARS_MAX {
            return Err(format!("a student id has at most {CHARS_MAX} characters"));
        }
        if !id.contains(char::is_alphanumeric) {
            return Err(format!("wanted a student id with a letter or digit, not {}", quoted(text.trim())));
        }
        let is_number = id.bytes().all(|byte| byte.is_ascii_digit());
        let zeros = if is_number { id.find(|digit| digit != '0').unwrap_or(id.len() - 1) } else { 0 };
        Ok(Self(id[zeros..].into()))
    }

    /// Returns the id as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for StudentId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Returns whether a character is a space, or a mark that copying from a page can add.
fn is_invisible(letter: char) -> bool {
    letter.is_whitespace()
        || letter.is_control()
        || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Returns the ASCII character for a full-width one or a digit, and any other character as it is.
fn ascii_form(letter: char) -> char {
    let offset = |first: char, count: u32| {
        u32::from(letter).checked_sub(first.into()).filter(|offset| *offset < count)
    };
    let digit = ZEROS.into_iter().find_map(|zero| char::from_digit(offset(zero, 10)?, 10));
    digit.or_else(|| char::from_u32(u32::from('!') + offset('！', 94)?)).unwrap_or(letter)
}
