//! Splits a line into words with their locations, and matches them ignoring ASCII case.

use super::ParseError;
use crate::base::digits::reject_thousands_separators;
use std::cell::Cell;
use std::ops::Range;

/// A location in a script: line and column, both from 1. Columns count characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Place {
    pub(crate) line: u32,
    pub(crate) column: u32,
}

impl Place {
    /// Returns an error at this location.
    pub(crate) fn error(self, text: impl Into<String>) -> ParseError {
        ParseError::new(self, text.into())
    }
}

/// A word, a symbol (`,` `|` `->` `=`), or a quoted string.
#[derive(Debug, Clone, Copy)]
struct Word<'a> {
    text: &'a str,
    /// The byte offset in the line at which the word starts, including any opening quote.
    from: usize,
    to: usize,
    is_quoted: bool,
}

/// The words of a line, read from left to right.
pub(crate) struct Words<'a> {
    source: &'a str,
    line: u32,
    words: Vec<Word<'a>>,
    next: usize,
    /// The full stop or semicolon that closed the line, which is part of no word.
    closing: &'a str,
    /// The byte offset and the column of the place that was computed last.
    last_place: Cell<(usize, u32)>,
}

/// The spellings of an arrow.
pub(super) const ARROWS: [&str; 6] = ["->", "→", "-->", "–>", "—>", "=>"];
/// The other symbols that are words even without surrounding spaces. A symbol must come after any that it is a prefix of.
const SYMBOLS: [&str; 15] =
    ["<->", "↔", ">=", "<=", "==", "!=", ":=", "=", "←", ",", "|", "{", "}", "[", "]"];

/// Returns a line of the run language without its comment and the space before that. A line with an unclosed quote stays whole.
pub fn without_comment(line: &str) -> &str {
    Words::split(line, 1).map_or(line, |split| &line[..split.words.last().map_or(0, |word| word.to)])
}

impl<'a> Words<'a> {
    /// Splits a line into words. `#` and `//` start a comment.
    pub(crate) fn new(source: &'a str, line: u32) -> Result<Self, ParseError> {
        let mut this = Self::split(source, line)?;
        this.drop_closing_punctuation();
        Ok(this)
    }

    /// Returns the position of a `#` that starts a comment but looks like part of a word, as in `p1#2`.
    pub(super) fn comment_in_word(&self) -> Option<Place> {
        let end = self.words.last().filter(|word| !word.is_quoted)?.to;
        let comment = self.source[end..].strip_prefix('#')?;
        comment.starts_with(|letter: char| letter.is_ascii_digit()).then(|| self.place_of(end))
    }

    fn split(source: &'a str, line: u32) -> Result<Self, ParseError> {
        let mut this =
            Self { source, line, words: vec![], next: 0, closing: "", last_place: Cell::new((0, 1)) };
        let mut from = 0;
        while let Some(letter) = source[from..].chars().next() {
            let rest = &source[from..];
            let to = match letter {
                '#' => break,
                '/' if rest.starts_with("//") => break,
                '"' => {
                    let end = rest[1..].find('"');
                    let end = end.ok_or_else(|| this.place_of(from).error("this quote is never closed"))?;
                    let (text, to) = (&rest[1..=end], from + end + 2);
                    this.words.push(Word { text, from, to, is_quoted: true });
                    to
                }
                _ if letter.is_whitespace() => from + letter.len_utf8(),
                _ => {
                    let quoted = in_other_quotes(rest);
                    let (text, length) = quoted.unwrap_or_else(|| {
                        let length = symbol(rest).map_or_else(|| word_length(rest), str::len);
                        (&rest[..length], length)
                    });
                    this.words.push(Word { text, from, to: from + length, is_quoted: quoted.is_some() });
                    from + length
                }
            };
            from = to;
        }
        Ok(this)
    }

    fn drop_closing_punctuation(&mut self) {
        let Some(last) = self.words.last_mut().filter(|last| !last.is_quoted) else { return };
        let Some(text) = last.text.strip_suffix(['.', ';']) else { return };
        self.closing = &last.text[text.len()..];
        (last.text, last.to) = (text, last.to - 1);
        if text.is_empty() {
            self.words.pop();
        }
    }

    /// Makes words of the parentheses and the possessive `'s` in the remaining words.
    pub(super) fn split_punctuation(&mut self) {
        for word in self.words.split_off(self.next) {
            let mut from = word.from;
            while from < word.to && !word.is_quoted {
                let rest = &self.source[from..word.to];
                let piece = &rest[..rest.find(['(', ')']).map_or(rest.len(), |at| at.max(1))];
                let owner = ["'s", "’s"].iter().find_map(|ending| piece.strip_suffix(ending));
                let text = owner.filter(|owner| !is_among(owner, &["", "there"])).unwrap_or(piece);
                self.words.push(Word { text, from, to: from + text.len(), is_quoted: false });
                from += text.len();
            }
            self.words.extend(word.is_quoted.then_some(word));
        }
    }

    /// Returns the source text of the words that are not yet consumed.
    pub(crate) fn rest(&self) -> &'a str {
        self.span(self.remaining())
    }

    /// Returns the whole line.
    pub(super) const fn source(&self) -> &'a str {
        self.source
    }

    /// Returns the bytes of the line that the word `ahead` words after the next one covers. That word must exist.
    pub(super) fn range_at(&self, ahead: usize) -> Range<usize> {
        let word = self.words[self.next + ahead];
        word.from..word.to
    }

    /// Splits an edited copy of this line, and consumes as many words as have been consumed here.
    pub(super) fn of_copy<'b>(&self, text: &'b str) -> Result<Words<'b>, ParseError> {
        let mut words = Words::new(text, self.line)?;
        words.skip(self.next);
        Ok(words)
    }

    /// Returns the number of words that are not yet consumed.
    pub(super) fn remaining(&self) -> usize {
        self.words.len() - self.next
    }

    /// Consumes some of the remaining words.
    pub(super) fn skip(&mut self, count: usize) {
        self.next += count.min(self.remaining());
    }

    /// Runs `read` as if the line ended after `length` more words.
    pub(super) fn within<T>(&mut self, length: usize, read: impl FnOnce(&mut Self) -> T) -> T {
        let (hidden, closing) = (self.words.split_off(self.next + length), self.closing);
        self.closing = if hidden.is_empty() { closing } else { "" };
        let found = read(self);
        self.words.extend(hidden);
        self.closing = closing;
        found
    }

    /// Runs `read`, and backtracks if it fails.
    pub(super) fn try_parse<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> Result<T, ParseError>,
    ) -> Result<T, ParseError> {
        let next = self.next;
        read(self).inspect_err(|_| self.next = next)
    }

    /// Skips the bullet or the number of a list item: `-`, `1.`, `2)`.
    pub(super) fn skip_list_marker(&mut self) {
        let is_number =
            self.peek().strip_suffix(['.', ')']).is_some_and(|digits| digits.parse::<u16>().is_ok());
        if (is_number || self.is_at(0, &["-", "*", "•"])) && self.words.len() > 1 {
            self.next += 1;
        }
    }

    /// Returns the punctuation that closed the line if all words are consumed, and otherwise an empty string.
    pub(super) fn closing(&self) -> &'a str {
        if self.is_at_end() { self.closing } else { "" }
    }

    pub(super) fn place_of(&self, byte: usize) -> Place {
        // Counting from the start of the line each time would make parsing a long line quadratic.
        let (known_byte, known_column) = self.last_place.get();
        let between = self.source[known_byte.min(byte)..known_byte.max(byte)].chars().count() as u32;
        let column = if byte < known_byte { known_column - between } else { known_column + between };
        self.last_place.set((byte, column));
        Place { line: self.line, column }
    }

    /// Returns the location of the next word, or of the end of the line.
    pub(crate) fn place(&self) -> Place {
        let end = self.words.last().map_or(0, |word| word.to);
        self.place_of(self.words.get(self.next).map_or(end, |word| word.from))
    }

    /// Returns all words of the line, including consumed ones.
    pub(super) fn all(&self) -> impl Iterator<Item = &'a str> {
        self.words.iter().map(|word| word.text)
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.next == self.words.len()
    }

    /// Returns the next word without consuming it. Empty at the end of the line.
    pub(crate) fn peek(&self) -> &'a str {
        self.peek_at(0)
    }

    /// Returns the word that was consumed last. Empty at the start of the line.
    pub(super) fn previous(&self) -> &'a str {
        self.words[..self.next].last().map_or("", |word| word.text)
    }

    /// Returns whether the next word is in quotes.
    pub(super) fn is_quoted(&self) -> bool {
        self.words.get(self.next).is_some_and(|word| word.is_quoted)
    }

    /// Returns the word `ahead` words after the next one. Empty past the end of the line.
    pub(crate) fn peek_at(&self, ahead: usize) -> &'a str {
        self.words.get(self.next + ahead).map_or("", |word| word.text)
    }

    /// Returns whether the word at `ahead` is one of `known`.
    pub(crate) fn is_at(&self, ahead: usize, known: &[&str]) -> bool {
        is_among(self.peek_at(ahead), known)
    }

    /// Returns whether one of `wanted` comes before any of `stops`, within the next `words_max` words.
    pub(super) fn has_before(&self, wanted: &[&str], stops: &[&str], words_max: usize) -> bool {
        let ahead = self.words[self.next..].iter().take(words_max).filter(|word| !word.is_quoted);
        ahead.take_while(|word| !is_among(word.text, stops)).any(|word| is_among(word.text, wanted))
    }

    /// Returns whether `phrase` comes next, without consuming it.
    pub(super) fn is_next(&self, phrase: &str) -> bool {
        self.length_of(phrase).is_some()
    }

    /// Consumes and returns the next word. Empty at the end of the line.
    pub(crate) fn take(&mut self) -> &'a str {
        let word = self.peek();
        self.next = (self.next + 1).min(self.words.len());
        word
    }

    /// Consumes `phrase`, which may be several words, if it comes next. Returns whether it did.
    pub(crate) fn takes(&mut self, phrase: &str) -> bool {
        let is_next = self.length_of(phrase);
        self.next += is_next.unwrap_or(0);
        is_next.is_some()
    }

    /// Consumes the first of `phrases` that comes next. Returns whether there was one.
    pub(crate) fn takes_any(&mut self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.takes(phrase))
    }

    /// Runs `read`, and backtracks if it returns `None`.
    pub(super) fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let next = self.next;
        let found = read(self);
        if found.is_none() {
            self.next = next;
        }
        found
    }

    /// Runs `read`, and always backtracks.
    pub(super) fn look_ahead<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        let next = self.next;
        let found = read(self);
        self.next = next;
        found
    }

    /// Consumes the longest run of at most `words_max` words that `read` accepts. `read` gets their source text and the following
    /// word.
    pub(crate) fn take_span<T>(
        &mut self,
        words_max: usize,
        read: impl Fn(&str, &str) -> Option<T>,
    ) -> Option<T> {
        let mut lengths = (1..=words_max.min(self.words.len() - self.next)).rev();
        let (length, found) =
            lengths.find_map(|length| Some((length, read(self.span(length), self.peek_at(length))?)))?;
        self.next += length;
        Some(found)
    }

    /// Returns the source text of the next `length` words. A single word is returned without its quotes.
    fn span(&self, length: usize) -> &'a str {
        match &self.words[self.next..self.next + length] {
            [] => "",
            [word] => word.text,
            [first, .., last] => &self.source[first.from..last.to],
        }
    }

    /// Returns the number of words in `phrase` if it comes next. A quoted phrase is one word.
    fn length_of(&self, phrase: &str) -> Option<usize> {
        let words = &self.words[self.next..];
        if words.first().is_some_and(|word| word.is_quoted) {
            return words[0].text.eq_ignore_ascii_case(phrase).then_some(1);
        }
        let mut length = 0;
        for part in phrase.split_whitespace() {
            let word = words.get(length).filter(|word| !word.is_quoted)?;
            if !word.text.eq_ignore_ascii_case(part) {
                return None;
            }
            length += 1;
        }
        (length > 0).then_some(length)
    }

    /// Consumes the longest of `phrases` that comes next, and returns its index.
    pub(super) fn take_longest<'b>(&mut self, phrases: impl Iterator<Item = &'b str>) -> Option<usize> {
        let lengths = phrases.enumerate().filter_map(|(at, phrase)| Some((self.length_of(phrase)?, at)));
        // On a tie, the first wins.
        let (length, at) = lengths.fold(None, |best: Option<(usize, usize)>, found| match best {
            Some(best) if best.0 >= found.0 => Some(best),
            _ => Some(found),
        })?;
        self.next += length;
        Some(at)
    }

    /// Consumes words up to one of `stops` or the end of the line, and returns their source text. A quoted word is never a stop.
    pub(crate) fn take_until(&mut self, stops: &[&str]) -> String {
        let rest = &self.words[self.next..];
        let is_stop = |word: &Word<'_>| !word.is_quoted && is_among(word.text, stops);
        let length = rest.iter().position(is_stop).unwrap_or(rest.len());
        let text = self.span(length);
        self.next += length;
        text.into()
    }

    /// Returns an error that says `what` was expected in place of the next word.
    pub(crate) fn wanted(&self, what: &str) -> ParseError {
        let found = if self.is_at_end() { "the end of the line".into() } else { quoted(self.peek()) };
        self.place().error(format!("wanted {what}, not {found}"))
    }

    /// Returns an error saying that `what` was expected next. Like [`Self::wanted`], but worded as a full sentence for users who type a condition.
    pub(super) fn missing(&self, what: &str) -> ParseError {
        self.place().error(if self.is_at_end() {
            format!("the condition must go on with {what}")
        } else {
            format!("in place of {}, write {what}", quoted(self.peek()))
        })
    }

    /// Checks that the line ends here.
    pub(crate) fn end(&self) -> Result<(), ParseError> {
        if self.is_at_end() { Ok(()) } else { Err(self.wanted("the end of the line")) }
    }

    /// Checks that the next words are no number such as `1,024`, which would be read as two numbers.
    pub(crate) fn reject_thousands_separator(&self) -> Result<(), ParseError> {
        if self.peek_at(1) != "," || self.remaining() < 3 {
            return Ok(());
        }
        reject_thousands_separators(self.span(3)).map_err(|text| self.place().error(text))
    }

    /// Parses an integer in `min..=max`. `what` names it in the error.
    pub(crate) fn number(&mut self, what: &str, min: u64, max: u64) -> Result<u64, ParseError> {
        self.reject_thousands_separator()?;
        let wanted = format!("{what}, a whole number from {min} to {max}");
        let number = self.peek().parse().ok().filter(|number| (min..=max).contains(number));
        let number = number.ok_or_else(|| self.wanted(&wanted))?;
        self.next += 1;
        Ok(number)
    }
}

/// Returns the symbol that a text begins with.
fn symbol(text: &str) -> Option<&'static str> {
    ARROWS.iter().chain(&SYMBOLS).copied().find(|symbol| text.starts_with(symbol))
}

fn word_length(rest: &str) -> usize {
    let ends = |(at, letter): &(usize, char)| {
        letter.is_whitespace() || matches!(letter, '"' | '#') || symbol(&rest[*at..]).is_some()
    };
    rest.char_indices().find(ends).map_or(rest.len(), |(at, _)| at)
}

/// If a text starts with a string in typographic or single quotes, returns its content and its length in bytes with the quotes.
fn in_other_quotes(text: &str) -> Option<(&str, usize)> {
    const QUOTED_LENGTH_MAX: usize = 200;
    let opening = text.chars().next()?;
    let closing: &[char] = match opening {
        '“' | '”' | '„' => &['”', '“', '"'],
        '‘' | '’' | '\'' => &['’', '\''],
        '«' => &['»'],
        _ => return None,
    };
    let inner = &text[opening.len_utf8()..];
    // An apostrophe has a letter after it.
    let closes = |(at, letter): &(usize, char)| {
        closing.contains(letter) && !inner[at + letter.len_utf8()..].starts_with(char::is_alphanumeric)
    };
    let (end, letter) = inner.char_indices().take(QUOTED_LENGTH_MAX).find(closes)?;
    Some((inner[..end].trim(), opening.len_utf8() + end + letter.len_utf8()))
}

/// Returns whether `word` is one of `known`, ignoring ASCII case.
pub(crate) fn is_among(word: &str, known: &[&str]) -> bool {
    known.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// Quotes a word for an error message, truncated to 40 characters.
pub(crate) fn quoted(word: &str) -> String {
    const LETTERS_MAX: usize = 40;
    match word.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("“{}…”", &word[..end]),
        None => format!("“{word}”"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<&str> {
        Words::new(line, 1).unwrap().words.iter().map(|word| word.text).collect()
    }

    #[test]
    fn a_line_is_split_into_words() {
        assert_eq!(words("cut leader,n2 |others # as drawn"), ["cut", "leader", ",", "n2", "|", "others"]);
        assert_eq!(words("deliver n1->n2 pre-vote"), ["deliver", "n1", "->", "n2", "pre-vote"]);
        assert_eq!(words("n1 changes \"add voter\" n4"), ["n1", "changes", "add voter", "n4"]);
        let error = Words::new("  é \"open", 7).err().unwrap();
        assert_eq!((error.place.line, error.place.column), (7, 5));
    }
}
