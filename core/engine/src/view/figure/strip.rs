//! Logs in thin rows under a figure, each inside a window that slides along one ruler.
//!
//! ```text
//! number       3       4                 state
//! n1  h = 2 [ x ← 3   x ← 4   ] H = 6    x = 3
//! ```

use super::grid::GridCell;

/// A compact view of several logs, drawn below a figure with one row for each log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogStrip {
    /// The sequence number of the log entry that the main figure concerns. If not all entries' texts fit, those near this entry are shown.
    pub focus: Option<u64>,
    /// The rows, from the top.
    pub rows: Vec<StripRow>,
}

/// One row of a `LogStrip`, which shows either a node's log or the log entries that a message carries.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct StripRow {
    /// The row's name: `n1`.
    pub name: String,
    /// The log's low and high watermarks `(h, H)`. The log holds only sequence numbers `n` with `h < n <= H`.
    pub watermarks: Option<(u64, u64)>,
    /// A single cell that stands for all discarded log entries, which are those up to the low watermark.
    pub discarded: Option<GridCell>,
    /// The log entries as `(sequence number, cell)`, in ascending order.
    /// A cell's `note` explains its visual style, and is shown in the legend if it does not fit in the cell.
    pub entries: Vec<(u64, GridCell)>,
    /// The text to show if `entries` is empty. May itself be empty.
    pub placeholder: &'static str,
    /// The state that results from executing the log entries, such as `x = 5`. May be empty.
    pub state: String,
}

impl LogStrip {
    /// Creates a view of the logs in `rows`. `focus` is the sequence number of the log entry to keep readable if space is short.
    pub const fn new(focus: Option<u64>, rows: Vec<StripRow>) -> Self {
        Self { focus, rows }
    }
}

impl StripRow {
    /// Creates a row that has only a name and entries.
    pub fn new(name: String, entries: Vec<(u64, GridCell)>) -> Self {
        Self { name, entries, ..Self::default() }
    }

    /// Describes the row in one sentence, as a text alternative to the drawing.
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
