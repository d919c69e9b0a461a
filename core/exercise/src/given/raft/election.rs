//! Who can win an election that begins now. That depends only on the last entry of each log, and on which servers are up.
//!
//! An election that began earlier may have another winner, because its votes were given to other logs.

use crate::given::{Cell, majority_of};
use crate::question::{Part, Topic};
use crate::text::listed;
use crate::{Evidence, Row};

/// The servers of a cluster, as an election sees them.
pub(super) struct Election<'a> {
    pub names: &'a [String],
    /// For each server, the term of its last entry and the length of its log.
    pub last_entries: &'a [(Option<u64>, usize)],
    pub down: &'a [usize],
}

impl Election<'_> {
    /// Returns one answer for each server. `columns` returns the columns that show a voter in the table.
    pub(super) fn rows(&self, columns: impl Fn(usize) -> Vec<usize>) -> Vec<Row> {
        let row = |candidate: usize| {
            let (name, majority) = (&self.names[candidate], majority_of(self.names.len()));
            let title = format!("{name} can win an election");
            if self.down.contains(&candidate) {
                let later = Self { down: &[], ..*self }.voters(candidate).len() >= majority;
                let reason = format!(
                    "{name} is down. Once all are up, it {} win a new election.",
                    if later { "can" } else { "still cannot" }
                );
                return Row { verdict: "not while down".into(), ..Row::yes_or_no(title, false, reason) };
            }
            let voters = self.voters(candidate);
            let cells =
                voters.iter().flat_map(|voter| columns(*voter).into_iter().map(|column| (*voter, column)));
            Row::yes_or_no(title, voters.len() >= majority, self.reason(candidate, &voters))
                .showing(Evidence::Cells(cells.collect()))
        };
        (0..self.names.len()).map(row).collect()
    }

    /// Returns the same answers as [`Self::rows`], as the parts of a question.
    pub(super) fn parts(&self, columns: impl Fn(usize) -> Vec<usize>) -> Vec<Part> {
        let rows = self.rows(columns).into_iter().zip(self.names);
        rows.filter_map(|(row, name)| Some(Part::yes_or_no(Topic::Election, row)?.about([name.clone()])))
            .collect()
    }

    /// Returns the servers that may vote for a candidate: those that are up, and whose logs are not more up to date.
    pub(super) fn voters(&self, candidate: usize) -> Vec<usize> {
        self.select(|entry| entry <= self.last_entries[candidate])
    }

    /// Returns the note that says which servers and which elections were counted.
    pub(super) fn note(&self) -> String {
        let count = self.names.len();
        let down = if self.down.is_empty() {
            "All are up and connected.".into()
        } else {
            format!("Down: {}.", self.named(self.down))
        };
        format!(
            "The cluster is {}, so a majority is {} of {count}. {down} No election has already begun, and no message is in flight.",
            listed(self.names),
            majority_of(count)
        )
    }

    pub(super) fn name_cell(&self, server: usize) -> Cell {
        Cell::plain(format!(
            "{}{}",
            self.names[server],
            if self.down.contains(&server) { " (down)" } else { "" }
        ))
    }

    fn reason(&self, candidate: usize, voters: &[usize]) -> String {
        let (count, own) = (self.names.len(), self.last_entries[candidate]);
        let votes = format!(
            "In a new election, {} can get {} of {count} votes, from {}, and needs {}.",
            self.names[candidate],
            voters.len(),
            self.named(voters),
            majority_of(count)
        );
        let others = [
            ("Refused for a later last term", self.select(|entry| entry.0 > own.0)),
            (
                "Refused for the same last term and a longer log",
                self.select(|entry| entry.0 == own.0 && entry > own),
            ),
            ("Down", self.down.to_vec()),
        ];
        let others = others.iter().filter(|(_, servers)| !servers.is_empty());
        others.fold(votes, |text, (why, servers)| format!("{text} {why}: {}.", self.named(servers)))
    }

    /// Returns the servers that are up, and whose last entries `is_wanted` accepts.
    fn select(&self, is_wanted: impl Fn((Option<u64>, usize)) -> bool) -> Vec<usize> {
        (0..self.names.len())
            .filter(|server| !self.down.contains(server) && is_wanted(self.last_entries[*server]))
            .collect()
    }

    fn named(&self, servers: &[usize]) -> String {
        listed(&Vec::from_iter(servers.iter().map(|server| self.names[*server].clone())))
    }
}
