//! The layout of summaries: headings, wrapped paragraphs and tables. All text passes through [`printable`] here.

use super::text::printable;
use anstyle::{AnsiColor, Style};
use playground_recording::text::unbreakable_parts;
use textwrap::core::display_width;
use textwrap::{Options, WordSplitter};

pub(crate) const PLAIN: Style = Style::new();
pub(crate) const STRONG: Style = Style::new().bold();
pub(crate) const FAINT: Style = Style::new().dimmed();
/// Something that can be typed: an id, a link, a command.
pub(crate) const LITERAL: Style = AnsiColor::Cyan.on_default();
pub(crate) const GOOD: Style = AnsiColor::Green.on_default().bold();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default().bold();
pub(crate) const BAD: Style = AnsiColor::Red.on_default().bold();

/// The space before a table and between its columns.
const GAP: &str = "  ";
/// Text is never wrapped to fewer columns, however narrow the terminal.
const WRAP_WIDTH_MIN: usize = 24;

/// A summary under construction.
pub(crate) struct Report {
    text: String,
    width: usize,
    has_color: bool,
}

impl Report {
    pub(super) fn new(width: usize, has_color: bool) -> Self {
        Self { text: String::new(), width, has_color }
    }

    pub(super) fn into_text(self) -> String {
        self.text
    }

    /// Returns the width, in columns.
    pub(crate) fn width(&self) -> usize {
        self.width
    }

    /// Adds an empty line.
    pub(crate) fn blank(&mut self) {
        self.text.push('\n');
    }

    /// Adds a heading after an empty line.
    pub(crate) fn heading(&mut self, title: &str) {
        self.blank();
        self.paragraph(STRONG, title);
    }

    /// Adds text, wrapped at spaces.
    pub(crate) fn paragraph(&mut self, style: Style, text: &str) {
        for line in wrap(&printable(text), self.width) {
            self.line(&[(style, &line)]);
        }
    }

    /// Adds one line of several styles, without wrapping it.
    pub(crate) fn line(&mut self, spans: &[(Style, &str)]) {
        for (style, text) in spans {
            self.text += &paint(*style, &printable(text), self.has_color);
        }
        self.text.push('\n');
    }

    /// Adds an indented table. The last cell of each row is wrapped.
    pub(crate) fn table<const N: usize>(&mut self, rows: impl IntoIterator<Item = [Cell; N]>) {
        let rows: Vec<[Cell; N]> = rows.into_iter().collect();
        let width_of = |column: usize| rows.iter().map(|row| display_width(&row[column].text)).max();
        let widths: Vec<usize> = (0..N - 1).map(|column| width_of(column).unwrap_or(0)).collect();
        let indent = GAP.len() * N + widths.iter().sum::<usize>();
        for row in &rows {
            let mut start = String::from(GAP);
            for (cell, width) in row.iter().zip(&widths) {
                let text = paint(cell.style, &cell.text, self.has_color);
                let padding = " ".repeat(width - display_width(&cell.text));
                start += &if cell.is_right_aligned { padding + &text } else { text + &padding };
                start += GAP;
            }
            let last = &row[N - 1];
            for line in wrap(&last.text, self.width.saturating_sub(indent)) {
                self.text += (start + &paint(last.style, &line, self.has_color)).trim_end();
                self.text.push('\n');
                start = " ".repeat(indent);
            }
        }
    }

    /// Adds a table of labels and values.
    pub(crate) fn facts<'a>(&mut self, facts: impl IntoIterator<Item = (&'a str, String)>) {
        self.table(facts.into_iter().map(|(label, value)| [cell(FAINT, label), cell(PLAIN, value)]));
    }
}

/// A cell of a table.
pub(crate) struct Cell {
    style: Style,
    text: String,
    is_right_aligned: bool,
}

/// Returns a left-aligned cell.
pub(crate) fn cell(style: Style, text: impl AsRef<str>) -> Cell {
    Cell { style, text: printable(text.as_ref()), is_right_aligned: false }
}

/// Returns a right-aligned cell.
pub(crate) fn number_cell(style: Style, text: impl AsRef<str>) -> Cell {
    Cell { is_right_aligned: true, ..cell(style, text) }
}

/// Returns text between the escape codes of a style, if colours are on.
pub(super) fn paint(style: Style, text: &str, has_color: bool) -> String {
    if has_color && !text.is_empty() { format!("{style}{text}{style:#}") } else { text.into() }
}

/// Wraps at spaces only, so that links and ids can be copied. Text after an arrow stays to the right of it.
fn wrap(text: &str, width: usize) -> Vec<String> {
    let options =
        Options::new(width.max(WRAP_WIDTH_MIN)).break_words(false).word_splitter(WordSplitter::NoHyphenation);
    let indent = if text.starts_with("→ ") { "  " } else { "" };
    let text =
        Vec::from_iter(unbreakable_parts(text).iter().map(|part| part.replace(' ', "\u{a0}"))).join(" ");
    textwrap::wrap(&text, options.subsequent_indent(indent))
        .iter()
        .map(|line| line.replace('\u{a0}', " "))
        .collect()
}
