//! Replicated logs in rows, under one ruler of indices.

use super::grid::{GridCell, Heading, Look};
use std::ops::Range;

/// Replicated logs in rows, under one ruler of indices.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Logs {
    /// The indices whose entries the rows hold. A narrow figure draws a [`Logs::window`] of them.
    pub indices: Range<u64>,
    /// The index that the step is about.
    pub focus: Option<u64>,
    /// The titles of the columns after the logs: `voted for`.
    pub fact_titles: Vec<&'static str>,
    /// The logs, from top to bottom.
    pub rows: Vec<LogRow>,
}

/// One log.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct LogRow {
    /// The server and its role.
    pub heading: Heading,
    /// Whether the server is the current leader.
    pub leads: bool,
    /// Whether the current step has changed the row.
    pub is_changed: bool,
    /// The entries, each with its index. A snapshot spans several indices. [`Logs::LOOKS`] says what the entries' looks mean.
    pub entries: Vec<(u64, GridCell)>,
    /// The index of the last entry of the whole log.
    pub last_index: u64,
    /// The index up to which the server knows the log to be committed; 0 for none.
    pub commit_index: u64,
    /// The index from which the leader sends entries to this server.
    pub next_index: Option<u64>,
    /// A cell for each of [`Logs::fact_titles`].
    pub facts: Vec<GridCell>,
}

impl Logs {
    /// The looks of entries, and what they mean.
    pub const LOOKS: [(Look, &str); 4] = [
        (Look::Solid, "committed"),
        (Look::Pending, "not committed"),
        (Look::Struck, "conflicts with the committed log"),
        (Look::Harm, "violation"),
    ];

    /// Returns the last `count` of `indices`. If `focus` is before that window, returns a window around `focus` instead.
    pub fn window(indices: Range<u64>, focus: Option<u64>, count: u64) -> Range<u64> {
        let latest = indices.end.saturating_sub(count);
        let earlier = focus.filter(|focus| *focus < latest).map(|focus| focus.saturating_sub(count / 3));
        let start = earlier.unwrap_or(latest).max(indices.start);
        start..indices.end.min(start + count)
    }

    /// Returns the text equivalent: a line for each log.
    pub fn describe(&self) -> Vec<String> {
        self.rows.iter().map(|row| self.describe_row(row)).collect()
    }

    fn describe_row(&self, row: &LogRow) -> String {
        let mut parts = vec![];
        for (index, GridCell { text, note, look, .. }) in &row.entries {
            let meaning = Self::LOOKS.iter().find(|(own, _)| own == look).map_or("", |(_, meaning)| meaning);
            parts.push(format!("index {index} {text} ({note}, {meaning})"));
        }
        match row.last_index {
            0 => parts.push("empty".into()),
            last if !self.indices.contains(&last) => parts.push(format!("ends at index {last}")),
            _ => {}
        }
        parts.extend((row.commit_index > 0).then(|| format!("commit index {}", row.commit_index)));
        parts.extend(row.next_index.map(|next| format!("nextIndex {next}")));
        for (title, fact) in self.fact_titles.iter().zip(&row.facts) {
            parts.extend((!fact.text.is_empty()).then(|| format!("{title} {}", fact.describe())));
        }
        format!("{}: {}", row.heading.describe(), parts.join("; "))
    }
}
