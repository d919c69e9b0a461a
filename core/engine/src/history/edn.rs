//! A parser for the subset of EDN that histories use: <https://github.com/edn-format/edn>.

use super::DEPTH_MAX;
use super::scan::{Scanner, Unreadable};
use super::value::Value;
use std::collections::BTreeSet;

impl Scanner<'_> {
    /// Skips whitespace, commas, comments, and forms that `#_` discards.
    pub(super) fn skip_edn_blanks(&mut self, depth: usize) -> Result<(), Unreadable> {
        loop {
            match self.peek() {
                Some(b' ' | b'\t' | b'\r' | b'\n' | b',' | 0x0c) => {
                    self.next();
                }
                Some(b';') => {
                    self.take_while(|byte| byte != b'\n');
                }
                Some(b'#') if self.peek_second() == Some(b'_') => {
                    self.next();
                    self.next();
                    self.edn(depth + 1)?;
                }
                _ => return Ok(()),
            }
        }
    }

    /// Parses one form.
    pub(super) fn edn(&mut self, depth: usize) -> Result<Value, Unreadable> {
        if depth > DEPTH_MAX {
            return Err(self.error(&format!("at most {DEPTH_MAX} collections inside each other")));
        }
        self.skip_edn_blanks(depth)?;
        self.count_value()?;
        let place = self.place();
        match self.peek() {
            Some(b'"') => {
                self.next();
                self.text()
            }
            Some(b'(') => self.edn_list(b')', depth).map(Value::list),
            Some(b'[') => self.edn_list(b']', depth).map(Value::list),
            Some(b'{') => self.edn_map(depth),
            Some(b'\\') => {
                self.next();
                self.edn_character()
            }
            Some(b'#') => {
                self.next();
                self.edn_tagged(depth)
            }
            Some(b':') => {
                self.next();
                match self.take_while(is_word) {
                    "" => Err(self.error_at(place, "a keyword")),
                    word => Ok(Value::Keyword(word.into())),
                }
            }
            Some(byte) if is_word(byte) => Ok(atom(self.take_while(is_word))),
            _ => Err(self.error_at(place, "a value")),
        }
    }

    fn edn_list(&mut self, close: u8, depth: usize) -> Result<Vec<Value>, Unreadable> {
        let open = self.place();
        self.next();
        let mut values = vec![];
        loop {
            self.skip_edn_blanks(depth)?;
            match self.peek() {
                Some(byte) if byte == close => {
                    self.next();
                    return Ok(values);
                }
                None => return Err(self.error(&unclosed(close, open.line))),
                Some(_) => values.push(self.edn(depth + 1)?),
            }
        }
    }

    fn edn_map(&mut self, depth: usize) -> Result<Value, Unreadable> {
        let open = self.place();
        self.next();
        let mut pairs = vec![];
        loop {
            self.skip_edn_blanks(depth)?;
            match self.peek() {
                Some(b'}') => {
                    self.next();
                    return Ok(Value::map(pairs));
                }
                None => return Err(self.error(&unclosed(b'}', open.line))),
                Some(_) => {
                    let key = self.edn(depth + 1)?;
                    self.skip_edn_blanks(depth)?;
                    if self.peek() == Some(b'}') {
                        return Err(self.error(&format!("a value for {key}")));
                    }
                    pairs.push((key, self.edn(depth + 1)?));
                }
            }
        }
    }

    /// Parses what follows `#`. A tag is skipped, so `#jepsen.history.Op{…}` yields the map.
    fn edn_tagged(&mut self, depth: usize) -> Result<Value, Unreadable> {
        match self.peek() {
            Some(b'{') => self.edn_list(b'}', depth).map(|all| Value::list(BTreeSet::from_iter(all))),
            // A Clojure regular expression, in which a backslash may precede any character.
            Some(b'"') => {
                self.next();
                let mut is_escaped = false;
                let pattern = self.take_while(|byte| {
                    let was_escaped = is_escaped;
                    is_escaped = byte == b'\\' && !was_escaped;
                    was_escaped || byte != b'"'
                });
                let pattern = Value::text(pattern);
                self.next().map(|_| pattern).ok_or_else(|| self.error("a closing \""))
            }
            Some(b'#') => {
                self.next();
                Ok(Value::Number(self.take_while(is_word).into()))
            }
            Some(byte) if is_word(byte) || byte == b':' => {
                self.next();
                self.take_while(is_word);
                self.edn(depth + 1)
            }
            _ => Err(self.error("a set or a tag after #")),
        }
    }

    /// Parses a character literal after its backslash: `\a`, `\newline`.
    fn edn_character(&mut self) -> Result<Value, Unreadable> {
        let place = self.place();
        let first = self.next_char().ok_or_else(|| self.error_at(place, "a character"))?;
        let rest = if first.is_ascii_alphabetic() { self.take_while(is_word) } else { "" };
        let character = match (first, rest) {
            (_, "") => first,
            ('n', "ewline") => '\n',
            ('s', "pace") => ' ',
            ('t', "ab") => '\t',
            ('r', "eturn") => '\r',
            _ => return Err(self.error_at(place, "a character")),
        };
        Ok(Value::text(character.encode_utf8(&mut [0; 4])))
    }
}

/// Returns whether a byte may occur in a name or a number. Every non-ASCII byte may.
pub(super) fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte >= 0x80 || b".*+!-_?$%&=<>/:#'|~@^".contains(&byte)
}

fn unclosed(close: u8, line: u32) -> String {
    format!("a closing {} for line {line}", char::from(close))
}

fn atom(word: &str) -> Value {
    match word {
        "nil" => return Value::Nil,
        "true" => return Value::Bool(true),
        "false" => return Value::Bool(false),
        _ => {}
    }
    let digits = word.strip_prefix(['-', '+']).unwrap_or(word);
    if !digits.starts_with(|c: char| c.is_ascii_digit()) {
        return Value::Keyword(word.into());
    }
    let whole = word.strip_suffix('N').unwrap_or(word);
    whole.parse().map_or_else(|_| Value::Number(word.into()), Value::Int)
}
