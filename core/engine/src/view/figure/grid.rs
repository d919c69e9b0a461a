//! Cells in labelled rows and columns: a board of votes, logs side by side, or a card of records for each node.
//!
//! Every note may have several parts, separated by `, ` and most important first. A narrow or low figure drops the last parts.

use crate::view::Tone;

/// Cells in labelled rows and columns.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Grid {
    /// How the cells are shaped and arranged.
    pub layout: Layout,
    /// What the columns are, in the singular: `slot`.
    pub column_title: String,
    /// The columns, from left to right.
    pub columns: Vec<Heading>,
    /// The rows, from top to bottom.
    pub rows: Vec<Row>,
    /// A labelled vertical line.
    pub marker: Option<Marker>,
    /// What the kinds of cell mean: the text of each cell here explains its look. It is left out where there is no room.
    pub legend: Vec<GridCell>,
    /// What the grid leaves out: `12 other ballots are not shown`. May be empty.
    pub omitted: String,
}

/// How the cells of a [`Grid`] are shaped and arranged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Layout {
    /// Round tokens on a line for each column, as for votes. Columns that do not fit continue below.
    Board,
    /// Separate tiles, as for the slots of a log. If the columns do not fit, the first ones are left out.
    Tiles,
    /// Each row is an unbroken strip, as for a log that only grows. If the columns do not fit, the first ones are left out.
    Strips,
    /// Each column is a card under its heading. Columns that do not fit continue below.
    Cards {
        /// How many of the first rows are drawn above the cards.
        rows_above: usize,
    },
}

/// The heading of a row or column.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Heading {
    /// A short name: `n1`.
    pub label: String,
    /// Smaller text under the label: `promised 2, leader`. May be empty.
    pub note: String,
    /// Whether the current step is about this heading's row or column. A grid shades that row or column, and never omits it.
    pub is_subject: bool,
}

impl Heading {
    /// Creates a heading.
    pub fn new(label: impl Into<String>, note: impl Into<String>) -> Self {
        Self { label: label.into(), note: note.into(), is_subject: false }
    }

    pub(super) fn describe(&self) -> String {
        with_note(&self.label, &self.note)
    }
}

/// A row of a [`Grid`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Row {
    /// The row's heading.
    pub heading: Heading,
    /// The row's cells, each with the index of its first column. They must not overlap.
    pub cells: Vec<(usize, GridCell)>,
    /// What the row adds up to, drawn after the last column if there is room.
    pub result: Option<GridCell>,
    /// Whether a rule separates it from the row above.
    pub starts_group: bool,
    /// Whether the row is drawn with a highlighted background.
    pub is_highlighted: bool,
}

impl Row {
    /// Creates a row from its cells, each with the index of its first column.
    pub fn new(heading: Heading, cells: impl IntoIterator<Item = (usize, GridCell)>) -> Self {
        Self { heading, cells: cells.into_iter().collect(), ..Self::default() }
    }

    /// Separates the row from the one above.
    #[must_use]
    pub fn starting_group(self) -> Self {
        Self { starts_group: true, ..self }
    }
}

/// A cell of a [`Grid`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GridCell {
    /// How the cell is drawn.
    pub look: Look,
    /// The tone of the message kind that it stands for; `None` for a neutral cell.
    pub tone: Option<Tone>,
    /// A word or a value.
    pub text: String,
    /// Smaller text under the cell's main text. May be empty.
    pub note: String,
    /// How many columns the cell covers.
    pub span: usize,
}

impl GridCell {
    /// Creates a neutral cell of one column, without a note.
    pub fn new(look: Look, text: impl Into<String>) -> Self {
        Self { look, tone: None, text: text.into(), note: String::new(), span: 1 }
    }

    /// Sets the cell's colour to `tone`, one of the colours used for message kinds.
    #[must_use]
    pub fn toned(self, tone: Tone) -> Self {
        Self { tone: Some(tone), ..self }
    }

    /// Adds a note.
    #[must_use]
    pub fn noting(self, note: impl Into<String>) -> Self {
        Self { note: note.into(), ..self }
    }

    /// Makes the cell cover several columns.
    #[must_use]
    pub fn spanning(self, span: usize) -> Self {
        Self { span, ..self }
    }

    pub(super) fn describe(&self) -> String {
        with_note(&self.text, &self.note)
    }
}

/// How a cell is drawn. The looks differ without colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Look {
    /// Text alone.
    Text,
    /// A dashed outline: something awaited or missing.
    Pending,
    /// An outline: something tentative.
    Outline,
    /// Filled: something final.
    Solid,
    /// Faint and struck through: something superseded, without harm.
    Struck,
    /// In the colour of danger, with a heavy outline: something lost or broken.
    Harm,
    /// A dimension line across its columns: a distance.
    Distance,
    /// A bar under the text, filled to this percentage.
    Bar(u8),
}

/// A labelled vertical line between two columns.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Marker {
    /// How many columns are to its left.
    pub after: usize,
    /// The label of the marker line. If it is empty, the marker's space is reserved but nothing is drawn.
    pub label: String,
}

impl Grid {
    /// Creates a grid without marker or legend.
    pub fn new(
        layout: Layout,
        column_title: impl Into<String>,
        columns: Vec<Heading>,
        rows: Vec<Row>,
    ) -> Self {
        let column_title = column_title.into();
        Self { layout, column_title, columns, rows, marker: None, legend: vec![], omitted: String::new() }
    }

    /// Returns the text equivalent: the columns that have notes, a line for each row, the marker, and what is left out.
    pub fn describe(&self) -> Vec<String> {
        let noted = self.columns.iter().filter(|column| !column.note.is_empty());
        let columns = noted.map(Heading::describe).collect::<Vec<_>>().join("; ");
        let rows = self.rows.iter().filter(|row| !row.heading.label.is_empty() || !row.cells.is_empty());
        let lines = [columns].into_iter().chain(rows.map(|row| self.describe_row(row)));
        let marker = self.marker.iter().map(|marker| marker.label.clone());
        lines.chain(marker).chain([self.omitted.clone()]).filter(|line| !line.is_empty()).collect()
    }

    fn describe_row(&self, row: &Row) -> String {
        let label = |index: usize| self.columns.get(index).map_or("", |column| column.label.as_str());
        let cells = row.cells.iter().map(|(first, cell)| {
            let place = match cell.span {
                0 | 1 => label(*first).to_owned(),
                span => format!("{} to {}", label(*first), label(first + span - 1)),
            };
            match self.layout {
                Layout::Cards { .. } if cell.span > 1 => self.describe_cell(cell),
                Layout::Cards { .. } | Layout::Board => format!("{place} {}", self.describe_cell(cell)),
                Layout::Tiles | Layout::Strips => {
                    format!("{} {place} {}", self.column_title, self.describe_cell(cell))
                }
            }
        });
        let result = row.result.iter().map(GridCell::describe);
        let parts: Vec<_> = cells.chain(result).collect();
        let content = if parts.is_empty() { "empty".to_owned() } else { parts.join("; ") };
        format!("{}: {content}", row.heading.describe())
    }

    /// Formats a cell, with what the legend says about its look.
    fn describe_cell(&self, cell: &GridCell) -> String {
        let key = self.legend.iter().find(|key| (key.look, key.tone) == (cell.look, cell.tone));
        let key = key.filter(|key| key.text != cell.note);
        let notes = [cell.note.as_str(), key.map_or("", |key| key.text.as_str())];
        with_note(
            &cell.text,
            &notes.into_iter().filter(|note| !note.is_empty()).collect::<Vec<_>>().join(", "),
        )
    }
}

pub(super) fn with_note(text: &str, note: &str) -> String {
    if note.is_empty() { text.to_owned() } else { format!("{text} ({note})") }
}
