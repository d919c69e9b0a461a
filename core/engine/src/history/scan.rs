//! A text scanner that tracks the line and the column.

use super::VALUES_MAX;
use super::record::Invalid;
use super::value::Value;
use std::fmt;

/// Maximum number of characters of the input that an error quotes.
const QUOTED_CHARS_MAX: usize = 24;

/// A parse error and its location.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    /// The line, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// What was expected there.
    pub wanted: String,
    /// What was found instead. May be empty.
    pub found: String,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: wanted {}", self.line, self.column, self.wanted)?;
        if self.found.is_empty() { Ok(()) } else { write!(f, ", found {}", self.found) }
    }
}

impl std::error::Error for Unreadable {}

/// A location in the text being parsed.
#[derive(Debug, Clone, Copy)]
pub(super) struct Cursor {
    /// The offset in bytes.
    pub(super) at: usize,
    pub(super) line: u32,
    pub(super) line_start: usize,
}

/// Scans a text byte by byte. Tokens end only at ASCII bytes, so they always hold whole characters.
pub(super) struct Scanner<'a> {
    text: &'a str,
    place: Cursor,
    /// Number of values that the current event may still contain.
    values_left: usize,
}

impl<'a> Scanner<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, place: Cursor { at: 0, line: 1, line_start: 0 }, values_left: VALUES_MAX }
    }

    pub(super) fn place(&self) -> Cursor {
        self.place
    }

    /// Returns the text that is left.
    pub(super) fn rest(&self) -> &'a str {
        self.text.get(self.place.at..).unwrap_or_default()
    }

    /// Returns a scanner for `len` bytes from `place`, which reports locations in the whole text.
    pub(super) fn part(&self, place: Cursor, len: usize) -> Self {
        Self { text: &self.text[..place.at + len], place, values_left: VALUES_MAX }
    }

    /// Resets the value limit for a new event.
    pub(super) fn begin_event(&mut self) {
        self.values_left = VALUES_MAX;
    }

    /// Counts a value, and fails if the event has more than [`VALUES_MAX`].
    pub(super) fn count_value(&mut self) -> Result<(), Unreadable> {
        let wanted = || format!("at most {VALUES_MAX} values in an event");
        self.values_left = self.values_left.checked_sub(1).ok_or_else(|| self.error(&wanted()))?;
        Ok(())
    }

    pub(super) fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.place.at).copied()
    }

    /// Returns the byte after the next, without consuming anything.
    pub(super) fn peek_second(&self) -> Option<u8> {
        self.text.as_bytes().get(self.place.at + 1).copied()
    }

    pub(super) fn next(&mut self) -> Option<u8> {
        let byte = self.peek()?;
        self.place.at += 1;
        if byte == b'\n' {
            self.place.line += 1;
            self.place.line_start = self.place.at;
        }
        Some(byte)
    }

    /// Consumes `byte` if it is next, and returns whether it was.
    pub(super) fn take(&mut self, byte: u8) -> bool {
        let is_next = self.peek() == Some(byte);
        if is_next {
            self.next();
        }
        is_next
    }

    /// Consumes and returns the bytes that satisfy `is_part`.
    pub(super) fn take_while(&mut self, mut is_part: impl FnMut(u8) -> bool) -> &'a str {
        let start = self.place.at;
        while self.peek().is_some_and(&mut is_part) {
            self.next();
        }
        self.text.get(start..self.place.at).unwrap_or_default()
    }

    /// Consumes and returns the next character, which may span several bytes.
    pub(super) fn next_char(&mut self) -> Option<char> {
        let character = self.text.get(self.place.at..)?.chars().next()?;
        for _ in 0..character.len_utf8() {
            self.next();
        }
        Some(character)
    }

    pub(super) fn error(&self, wanted: &str) -> Unreadable {
        self.error_at(self.place, wanted)
    }

    /// Returns the error for an invalid event that begins at `place`.
    pub(super) fn invalid(&self, place: Cursor, Invalid(wanted, found): Invalid) -> Unreadable {
        let found = if found == Value::Nil { String::new() } else { found.to_string() };
        let found = found.chars().take(QUOTED_CHARS_MAX).flat_map(char::escape_debug).collect();
        Unreadable { wanted, found, ..self.error_at(place, "") }
    }

    pub(super) fn error_at(&self, place: Cursor, wanted: &str) -> Unreadable {
        let before = self.text.get(place.line_start..place.at).unwrap_or_default();
        let rest = self.text.get(place.at..).unwrap_or_default();
        let ends = |c: char| c.is_whitespace() || c.is_control() || matches!(c, ',' | '}' | ']' | ')');
        let word = rest.split(ends).next().unwrap_or_default();
        let found = match rest.chars().next() {
            None => "the end".into(),
            Some('\n' | '\r') => "the end of the line".into(),
            Some(first) if word.is_empty() => format!("{first:?}"),
            Some(_) => word.chars().take(QUOTED_CHARS_MAX).flat_map(char::escape_debug).collect(),
        };
        let column = before.chars().count() as u32 + 1;
        Unreadable { line: place.line, column, wanted: wanted.into(), found }
    }

    /// Parses a string whose opening quote has been consumed. EDN and JSON share the escapes.
    pub(super) fn text(&mut self) -> Result<Value, Unreadable> {
        let mut text = String::new();
        loop {
            text.push_str(self.take_while(|byte| !matches!(byte, b'"' | b'\\')));
            match self.next() {
                None => return Err(self.error("a closing \"")),
                Some(b'"') => return Ok(Value::Text(text.into())),
                Some(_) => text.push(self.escaped()?),
            }
        }
    }

    fn escaped(&mut self) -> Result<char, Unreadable> {
        let place = self.place;
        Ok(match self.next_char() {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('b') => '\u{8}',
            Some('f') => '\u{c}',
            Some(same @ ('"' | '\\' | '/')) => same,
            Some('u') => return self.escaped_code(place),
            _ => return Err(self.error_at(place, "an escape such as \\n, \\\" or \\u0041")),
        })
    }

    /// Parses the digits of a `\u` escape, or of two that form a surrogate pair.
    fn escaped_code(&mut self, place: Cursor) -> Result<char, Unreadable> {
        let first = self.hexadecimal()?;
        let code = match first {
            0xd800..0xdc00 if self.peek() == Some(b'\\') && self.peek_second() == Some(b'u') => {
                self.next();
                self.next();
                let second = self.hexadecimal()?;
                if !(0xdc00..0xe000).contains(&second) {
                    return Err(self.error_at(place, "a character's code"));
                }
                0x1_0000 + ((first - 0xd800) << 10) + (second - 0xdc00)
            }
            _ => first,
        };
        char::from_u32(code).ok_or_else(|| self.error_at(place, "a character's code"))
    }

    fn hexadecimal(&mut self) -> Result<u32, Unreadable> {
        let place = self.place;
        let mut digits = 0;
        let text = self.take_while(|byte| {
            digits += 1;
            digits <= 4 && byte.is_ascii_hexdigit()
        });
        match u32::from_str_radix(text, 16) {
            Ok(code) if text.len() == 4 => Ok(code),
            _ => Err(self.error_at(place, "four hexadecimal digits")),
        }
    }
}
