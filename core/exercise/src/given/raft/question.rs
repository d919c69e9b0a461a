//! What a student can be asked about Raft's logs.

use super::{Fate, Logs, last_entries, read};
use crate::question::{Form, Part, Question, Topic};
use crate::{Evidence, Exercise, ReadError, Row};

/// Reads whole logs, or only the last entry of each, and returns the question with all topics.
pub(crate) fn question(text: &str) -> Result<Question, ReadError> {
    let (state, parts) = match last_entries::read(text)? {
        Some(read) => read,
        None => read(text).map(|logs| (logs.state(), logs.parts()))?,
    };
    Ok(Question { parts, premises: state.notes.clone(), exercise: Exercise::Given(state) })
}

impl Logs {
    fn parts(&self) -> Vec<Part> {
        let last_entries = self.last_entries();
        let mut parts = self.election(&last_entries).parts(|voter| self.last_cells(voter));
        if self.flaw().is_none() {
            parts.push(self.index_part(
                Topic::Majority,
                "Highest index that is on a majority",
                self.majority_row(),
            ));
            if self.is_decided() {
                let safe = self.fate_rows().swap_remove(0);
                parts.push(self.index_part(
                    Topic::Safe,
                    "Highest index that no future leader can overwrite",
                    safe,
                ));
            }
        }
        parts.extend(self.rules_row().and_then(|row| Part::yes_or_no(Topic::Possible, row)));
        parts
    }

    /// Returns whether the fate of every entry is known.
    pub(crate) fn is_decided(&self) -> bool {
        let mut logs = self.terms.iter().enumerate();
        logs.all(|(server, log)| (0..log.len()).all(|position| self.fate(server, position) != Fate::Unknown))
    }

    /// Returns the part that asks for the highest index among the entries that `row` marks.
    fn index_part(&self, topic: Topic, title: &str, row: Row) -> Part {
        let cells = if let Evidence::Cells(cells) = &row.evidence { &cells[..] } else { &[] };
        let length = cells.iter().map(|(_, column)| *column as u64).max().unwrap_or(0);
        let before_first = self.first_index.saturating_sub(1);
        let title = format!("{title} ({before_first} if none)");
        Part::new(
            topic,
            Form::Numbers,
            Row { title, verdict: (self.first_index + length).saturating_sub(1).to_string(), ..row },
        )
    }
}
