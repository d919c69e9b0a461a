//! Replicated logs in rows, under one ruler of indices.

use super::grid::{GridCell, Heading, Look};
use std::ops::Range;

/// A figure of replicated logs, one per row, aligned under a shared axis of log indices.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Logs {
    /// The range of log indices included in `rows`. A narrow figure draws only a [part](Logs::part_of) of this range.
    pub indices: Range<u64>,
    /// The log index that the current step concerns, if any.
    pub focus: Option<u64>,
    /// The first index at which two logs have different entries, if any.
    pub divergence: Option<u64>,
    /// Whether the run began from given logs. The entries then show only their terms, and may have been committed before the run.
    pub is_given: bool,
    /// The headings of the extra columns to the right of the logs, such as `voted for`.
    pub fact_titles: Vec<&'static str>,
    /// The logs, from top to bottom.
    pub rows: Vec<LogRow>,
    /// Whether the commit index, `nextIndex` and the legend are left out.
    pub hides_marks: bool,
}

/// The row of a `Logs` figure that shows one server's log.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct LogRow {
    /// The server and its role.
    pub heading: Heading,
    /// Whether the server is the current leader.
    pub leads: bool,
    /// Whether the current step has changed the row.
    pub is_changed: bool,
    /// The log entries, each with its index. A snapshot spans several indices. [`Logs::looks`] lists what each visual style means.
    pub entries: Vec<(u64, GridCell)>,
    /// The index of the log's last entry, even if that entry is outside the displayed range.
    pub last_index: u64,
    /// The index up to which the server knows the log to be committed; 0 for none.
    pub commit_index: u64,
    /// The index from which the leader sends entries to this server.
    pub next_index: Option<u64>,
    /// The server's values for the extra columns, one for each heading in [`Logs::fact_titles`].
    pub facts: Vec<GridCell>,
}

impl Logs {
    /// Returns the legend: each visual style of a log entry, with its meaning.
    pub const fn looks(&self) -> [(Look, &'static str); 4] {
        [
            (Look::Solid, "committed"),
            (Look::Pending, if self.is_given { "not known to be committed" } else { "not committed" }),
            (Look::Struck, "conflicts with the committed log"),
            (Look::Harm, "violation"),
        ]
    }

    /// Returns the subrange of at most `count` indices to display: the end of `indices`, or a range around `focus` if `focus` lies before that.
    pub fn window(indices: Range<u64>, focus: Option<u64>, count: u64) -> Range<u64> {
        let latest = indices.end.saturating_sub(count);
        let earlier = focus.filter(|focus| *focus < latest).map(|focus| focus.saturating_sub(count / 3));
        let start = earlier.unwrap_or(latest).max(indices.start);
        start..indices.end.min(start + count)
    }

    /// Returns the [window](Self::window) around the focus, moved to include the divergence if both fit.
    pub fn part_of(&self, indices: Range<u64>, count: u64) -> Range<u64> {
        let window = Self::window(indices.clone(), self.focus.or(self.divergence), count);
        let fits =
            |first: &u64| (indices.start..window.start).contains(first) && self.focus < Some(first + count);
        self.divergence.filter(fits).map_or(window.clone(), |first| first..first + count)
    }

    /// Describes the figure as text, with one line for each log.
    pub fn describe(&self) -> Vec<String> {
        self.rows.iter().map(|row| self.describe_row(row)).collect()
    }

    fn describe_row(&self, row: &LogRow) -> String {
        let mut parts = vec![];
        for (index, GridCell { text, note, look, .. }) in &row.entries {
            let meaning =
                self.looks().into_iter().find(|(own, _)| own == look).map_or("", |(_, meaning)| meaning);
            let separator = if note.is_empty() { "" } else { ", " };
            parts.push(format!("index {index} {text} ({note}{separator}{meaning})"));
        }
        match row.last_index {
            0 => parts.push("empty".into()),
            last if !self.indices.contains(&last) => parts.push(format!("ends at index {last}")),
            _ => {}
        }
        if !self.hides_marks {
            parts.extend((row.commit_index > 0).then(|| format!("commit index {}", row.commit_index)));
            parts.extend(row.next_index.map(|next| format!("nextIndex {next}")));
        }
        for (title, fact) in self.fact_titles.iter().zip(&row.facts) {
            parts.extend((!fact.text.is_empty()).then(|| format!("{title} {}", fact.describe())));
        }
        format!("{}: {}", row.heading.describe(), parts.join("; "))
    }
}
