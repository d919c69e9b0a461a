//! A typed text as lines of characters, and errors that point into it.
//!
//! Every reader accounts for every word. A word is data, is a name that the answer shows, or is on a closed list of words that
//! change no answer ([`Cursor::only`]). Any other word is refused. What is left out is quoted in a note ([`left_out`]).

mod cursor;
pub(crate) mod names;
mod prose;
mod refusal;
pub(crate) mod remarks;
mod sentences;
mod settings;
pub(crate) mod table;
pub(crate) mod time;
mod words;

pub(crate) use cursor::Cursor;
pub(crate) use prose::Prose;
pub(crate) use sentences::{is_caption, is_task, sentences};
pub use settings::{setting, without_note};
pub(crate) use words::{NEGATIONS, are_alike, is_among, left_out, listed, number, stem};

use std::fmt;
use std::ops::Range;

/// Maximum size of a text, in bytes. Only a ShiViz log may be this large.
pub const TEXT_BYTES_MAX: usize = 256 * 1024;
/// Maximum size of any other exercise, in bytes.
const TYPED_BYTES_MAX: usize = 32 * 1024;
/// Maximum length of a line, in characters.
const LINE_CHARS_MAX: usize = 2_000;
/// The distance between two tab stops, in columns.
const TAB_COLUMNS: usize = 8;
/// What a spreadsheet saves in a cell whose formula has failed.
const CELL_ERRORS: [&str; 6] = ["#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NUM!"];

/// Why a text cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadError {
    /// The line, from 1.
    pub line: usize,
    /// The column, from 1.
    pub column: usize,
    /// What was expected there.
    pub text: String,
    /// Whether the place is in no known notation, whatever the other lines say.
    is_about_notation: bool,
}

impl ReadError {
    /// Appends a sentence of advice to the error's text.
    pub(crate) fn advising(self, advice: &str) -> Self {
        Self { text: format!("{}. {advice}", self.text), ..self }
    }

    /// Returns up to `count` characters of the error's line before its place, and as many from there on. `text` is what was read.
    pub fn surroundings(&self, text: &str, count: usize) -> (String, String) {
        let line = lines(text).unwrap_or_default().into_iter().find(|line| line.number == self.line);
        let letters = line.map(|line| line.letters).unwrap_or_default();
        let (before, after) = letters.split_at((self.column - 1).min(letters.len()));
        (before[before.len().saturating_sub(count)..].iter().collect(), after.iter().take(count).collect())
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.text)
    }
}

impl std::error::Error for ReadError {}

/// A place in the text. The line counts from 1, and the column from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Place {
    pub line: usize,
    pub column: usize,
}

impl Place {
    pub(crate) const START: Self = Self { line: 1, column: 0 };

    pub(crate) fn error(self, text: impl Into<String>) -> ReadError {
        ReadError { line: self.line, column: self.column + 1, text: text.into(), is_about_notation: false }
    }

    /// Returns the error for a place that is in no known notation.
    pub(crate) fn unread(self, text: impl Into<String>) -> ReadError {
        ReadError { is_about_notation: true, ..self.error(text) }
    }
}

/// A line that is not blank, with one character for each column.
#[derive(Clone)]
pub(crate) struct Line {
    number: usize,
    letters: Vec<char>,
    /// The column at which each tab began.
    tabs: Vec<usize>,
    /// Whether the line is a table's row whose delimiters were replaced by bars. Such a row has no outer bars.
    is_delimited: bool,
}

/// Splits a text into lines, without comments and Markdown fences. Typographic characters become their typed forms.
pub(crate) fn lines(text: &str) -> Result<Vec<Line>, ReadError> {
    let mut lines = split(TYPED_BYTES_MAX, text, without_latex)?;
    for line in &mut lines {
        let letters = &line.letters;
        // The sign is data in a number such as `(#1, x)`, and in a spreadsheet's error such as `#N/A`.
        let is_data = |index: usize| {
            index > 0 && matches!(letters[index - 1..], ['(', '#', '0'..='9', ..])
                || CELL_ERRORS.iter().any(|error| String::from_iter(&letters[index..]).starts_with(error))
        };
        let is_comment = |index: &usize| {
            matches!(letters[*index..], ['#', ..] | ['/', '/', ..] | ['`', '`', '`', ..]) && !is_data(*index)
        };
        let end = (0..letters.len()).find(is_comment).unwrap_or(letters.len());
        line.letters.truncate(end);
        line.trim();
    }
    lines.retain(|line| !line.letters.is_empty());
    if lines.is_empty() && text.contains(['#', '/']) {
        return Err(Place::START.error("all of this text is a note: delete “#” or “//” before the data"));
    }
    Ok(lines)
}

/// Splits a program's log into lines. In a log, `#`, `//` and `$` are ordinary characters.
pub(crate) fn log_lines(text: &str) -> Result<Vec<Line>, ReadError> {
    split(TEXT_BYTES_MAX, text, str::to_owned)
}

/// Returns the lines that are not blank, each after `prepare` has changed it.
fn split(bytes_max: usize, text: &str, prepare: fn(&str) -> String) -> Result<Vec<Line>, ReadError> {
    if text.len() > bytes_max {
        return Err(
            Place::START.error(format!("the text has {} bytes: at most {bytes_max} are read", text.len()))
        );
    }
    if text.contains('\0') {
        return Err(Place::START.error("the text has NUL bytes: save it as UTF-8"));
    }
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let mut lines = vec![];
    for (number, line) in (1..).zip(text.split(['\n', '\r'])) {
        let (mut letters, mut tabs) = (vec![], vec![]);
        for letter in prepare(line).chars().filter_map(plain) {
            if letter == '\t' {
                tabs.push(letters.len());
                letters.resize((letters.len() / TAB_COLUMNS + 1) * TAB_COLUMNS, ' ');
            } else {
                letters.push(letter);
            }
        }
        if letters.len() > LINE_CHARS_MAX {
            return Err(Place { line: number, column: LINE_CHARS_MAX }
                .error(format!("a line has at most {LINE_CHARS_MAX} characters")));
        }
        let mut line = Line { number, letters, tabs, is_delimited: false };
        line.trim();
        lines.extend((!line.letters.is_empty()).then_some(line));
    }
    Ok(lines)
}

/// Replaces the simplest LaTeX: pairs of dollar signs, spaces, arrows and a row's line break. The columns stay.
fn without_latex(line: &str) -> String {
    let has_formulas = !line.contains('"') && line.matches('$').count().is_multiple_of(2);
    let line = line.trim_end().strip_suffix(r"\\").filter(|row| row.contains(':')).unwrap_or(line);
    let commands = [
        (r"\space \qquad \quad \( \)", ""),
        (r"\rightarrow \Rightarrow \to", "→"),
        (r"\leftarrow \gets", "←"),
        (r"\bot", "⊥"),
    ];
    let commands =
        commands.into_iter().flat_map(|(names, sign)| names.split(' ').map(move |name| (name, sign)));
    let all = commands.chain(has_formulas.then_some(("$", "")));
    all.fold(line.into(), |line, (command, sign)| line.replace(command, &format!("{sign:0$}", command.len())))
}

/// Returns the character that a keyboard has in the place of `letter`; `None` for an invisible character.
fn plain(letter: char) -> Option<char> {
    let shifted = |from: char, to: char| char::from_u32(letter as u32 - from as u32 + to as u32);
    Some(match letter {
        '\u{200b}'..='\u{200f}' | '\u{ad}' | '\u{2060}' | '\u{feff}' => return None,
        '₀'..='₉' => shifted('₀', '0')?,
        '！'..='～' => shifted('！', '!')?,
        '‐'..='―' | '−' | '─' => '-',
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '│' | '├' | '┤' => '|',
        '▶' | '►' => '>',
        '⟶' | '⇒' | '➔' => '→',
        _ if letter != '\t' && letter.is_whitespace() => ' ',
        _ => letter,
    })
}

impl Line {
    pub(crate) fn cursor(&self) -> Cursor<'_> {
        Cursor { line: self, column: 0, end: self.letters.len() }
    }

    pub(crate) fn text(&self) -> String {
        self.letters.iter().collect()
    }

    /// Replaces all but the columns in `spans` by spaces. If there are several spans, a colon follows the first.
    pub(crate) fn keep(&mut self, spans: &[Range<usize>]) {
        for (column, letter) in self.letters.iter_mut().enumerate() {
            if !spans.iter().any(|span| span.contains(&column)) {
                *letter = if spans.len() > 1 && column == spans[0].end { ':' } else { ' ' };
            }
        }
        self.trim();
    }

    fn trim(&mut self) {
        self.letters
            .truncate(self.letters.iter().rposition(|letter| *letter != ' ').map_or(0, |last| last + 1));
    }
}

/// Replaces parts of lines by spaces. Each part is given by its start and its end column. Removes the lines that are then blank.
pub(crate) fn erase(lines: &mut Vec<Line>, spans: impl IntoIterator<Item = (Place, usize)>) {
    for (start, end) in spans {
        if let Ok(index) = lines.binary_search_by_key(&start.line, |line| line.number) {
            lines[index].letters[start.column..end].fill(' ');
        }
    }
    lines.iter_mut().for_each(Line::trim);
    lines.retain(|line| !line.letters.is_empty());
}

/// Returns a cell or a label without the spaces and the Markdown around it.
pub(crate) fn trimmed(text: Cursor<'_>) -> String {
    String::from_iter(text.rest()).trim_matches([' ', '*', '`', ':']).into()
}
