//! Logs in thin rows under a figure, each inside a window that slides along one ruler.
//!
//! ```text
//! number       3       4                 state
//! n1  h = 2 [ x ← 3   x ← 4   ] H = 6    x = 3
//! ```

use super::grid::GridCell;

/// Logs in thin rows.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogStrip {
    /// The number of the entry that the figure above is about. If space is short, the entries around this entry keep their text.
    pub focus: Option<u64>,
    /// The rows, from the top.
    pub rows: Vec<StripRow>,
}

/// The log of a node, or the entries in a message.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct StripRow {
    /// The row's name: `n1`.
    pub name: String,
    /// The low watermark h and the high watermark H of a log. The log holds the numbers above h, up to H.
    pub watermarks: Option<(u64, u64)>,
    /// The cell that is drawn in place of the entries up to the low watermark.
    pub discarded: Option<GridCell>,
    /// The entries with their numbers, in rising order. An entry's note names its look, and moves to the legend if it has no room.
    pub entries: Vec<(u64, GridCell)>,
    /// The text of a row without entries. May be empty.
    pub placeholder: &'static str,
    /// The state that the entries have led to: `x = 5`. May be empty.
    pub state: String,
}

impl LogStrip {
    /// Creates a strip.
    pub const fn new(focus: Option<u64>, rows: Vec<StripRow>) -> Self {
        Self { focus, rows }
    }
}

impl StripRow {
    /// Creates a row that has only a name and entries.
    pub fn new(name: String, entries: Vec<(u64, GridCell)>) -> Self {
        Self { name, entries, ..Self::default() }
    }

    /// Returns the text equivalent.
    pub fn describe(&self) -> String {
        let mut parts = vec![];
        parts.extend(self.discarded.as_ref().map(GridCell::describe));
        for (number, entry) in &self.entries {
            parts.push(format!("number {number} is {}", entry.describe()));
        }
        parts.extend(self.entries.is_empty().then(|| self.placeholder.to_owned()));
        parts.extend(self.watermarks.map(|(low, high)| format!("watermarks {low} and {high}")));
        parts.push(self.state.clone());
        parts.retain(|part| !part.is_empty());
        format!("{}: {}.", self.name, parts.join("; "))
    }
}
