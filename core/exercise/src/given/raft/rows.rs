//! The answers about some logs, in words.

use super::election::Election;
use super::{Fate, Flaw, Logs, recency};
use crate::given::{Cell, GivenState, distinct, majority_of};
use crate::text::listed;
use crate::{Evidence, Row};
use std::cmp::Reverse;

const POSSIBLE: &str = "Possible in a run";
const SAFE: &str = "Safe if no election or message is pending";

impl Logs {
    /// Returns the table of the logs, with the answers.
    pub fn state(&self) -> GivenState {
        let length = self.terms.iter().map(Vec::len).max().unwrap_or(0);
        let indexes = (0..length).map(|position| self.index(position).to_string());
        let terms = distinct(self.terms.iter().flatten().copied());
        let last_entries = self.last_entries();
        let election = self.election(&last_entries);
        let cells = |(server, log): (usize, &Vec<u64>)| {
            let cell = |(position, term): (usize, &u64)| match &self.commands {
                Some(commands) => Cell { text: commands[server][position].clone(), rank: Some(0) },
                None => Cell::ranked(term, &terms),
            };
            [election.name_cell(server)].into_iter().chain(log.iter().enumerate().map(cell)).collect()
        };
        let elections = election.rows(|voter| self.last_cells(voter)).into_iter().enumerate();
        let elections =
            elections.map(|(candidate, row)| row.playing(self.election_run(candidate, &self.down)));
        let rows = match self.flaw() {
            Some(_) => self.rules_row().into_iter().chain(elections).collect(),
            None => self
                .fate_rows()
                .into_iter()
                .chain([self.majority_row()])
                .chain(elections)
                .chain(self.rules_row())
                .collect(),
        };
        let entries = match self.commands {
            Some(_) => "No terms are given, so equal entries are taken to have equal terms.",
            None => "Each number is the term of an entry.",
        };
        let mut notes = vec![entries.into(), election.note()];
        notes.extend((self.first_index > 1).then(|| {
            format!("All servers are taken to have the same entries before index {}.", self.first_index)
        }));
        notes.extend_from_slice(&self.notes);
        GivenState {
            headings: ["index".into()].into_iter().chain(indexes).collect(),
            table: self.terms.iter().enumerate().map(cells).collect(),
            rows,
            notes,
        }
    }

    pub(super) fn election<'a>(&'a self, last_entries: &'a [(Option<u64>, usize)]) -> Election<'a> {
        Election { names: &self.names, last_entries, down: &self.down }
    }

    /// Returns the table's columns with a server's name and its last entry.
    pub(super) fn last_cells(&self, server: usize) -> Vec<usize> {
        vec![0, self.terms[server].len()]
    }

    /// Says whether the logs keep Raft's rules; `None` if they have no terms and no flaw.
    pub(super) fn rules_row(&self) -> Option<Row> {
        self.flaw().map(|flaw| self.flaw_row(flaw)).or_else(|| {
            let reason = "The logs keep these two rules. They may still be impossible for another reason, which is not checked.";
            self.commands.is_none().then(|| Row::yes_or_no("Terms never fall, and logs match", true, reason.into()))
        })
    }

    fn index(&self, position: usize) -> u64 {
        self.first_index + position as u64
    }

    fn named(&self, servers: impl IntoIterator<Item = usize>) -> String {
        listed(&Vec::from_iter(servers.into_iter().map(|server| self.names[server].clone())))
    }

    fn flaw_row(&self, flaw: Flaw) -> Row {
        let (reason, cells) = match flaw {
            Flaw::FallingTerm { server, position } => {
                let (name, log) = (&self.names[server], &self.terms[server]);
                let reason = format!(
                    "Terms never fall within a log, but {name} has term {} after term {}, at index {}.",
                    log[position],
                    log[position - 1],
                    self.index(position)
                );
                (reason, vec![(server, position), (server, position + 1)])
            }
            Flaw::Diverging { entries: [(one, own), (other, others)], position } => {
                let reason = format!(
                    "{} both have an entry of term {}, so both logs equal that leader's log up to their entry (Log Matching). \
                     But the logs differ at index {}.",
                    self.named([one, other]),
                    self.terms[one][own],
                    self.index(position)
                );
                (
                    reason,
                    vec![(one, own + 1), (other, others + 1), (one, position + 1), (other, position + 1)],
                )
            }
        };
        Row::yes_or_no(POSSIBLE, false, reason).showing(Evidence::HarmedCells(cells))
    }

    /// Returns the row of the safe entries, and then those of any other entries.
    pub(super) fn fate_rows(&self) -> Vec<Row> {
        let (mut safe, mut unsafe_cells, mut undecided, mut losses) = (vec![], vec![], vec![], vec![]);
        for (server, log) in self.terms.iter().enumerate() {
            for (position, term) in log.iter().enumerate() {
                match self.fate(server, position) {
                    Fate::Survives => safe.push((server, position + 1)),
                    Fate::Unknown => undecided.push((server, position + 1)),
                    Fate::CanBeLost(rival) => {
                        unsafe_cells.push((server, position + 1));
                        losses.push((position, *term, rival));
                    }
                }
            }
        }
        let winners = self.named((0..self.names.len()).filter(|server| self.can_win(*server)));
        let (premise, when) = if self.down.is_empty() {
            ("", "now")
        } else {
            ("A server that is down may return. ", "if all are up")
        };
        let reason = if safe.is_empty() {
            format!(
                "{premise}No entry is known to be in the log of every future leader. These servers can win a new election {when}: {winners}."
            )
        } else {
            format!(
                "{premise}Who can win a new election {when}: {winners}. Each has these entries, and so does every later leader. \
                 That assumes that no election has already begun, no message is in flight, and each leader has an entry of its own term. \
                 Otherwise an entry that is not committed can still be overwritten. Logs alone do not show which entries are committed."
            )
        };
        // The winner with the least up-to-date log shows best that the safe entries stay.
        let weakest = (0..self.names.len())
            .filter(|server| self.can_win(*server))
            .min_by_key(|server| recency(&self.terms[*server]));
        let run = weakest.and_then(|winner| self.election_run(winner, &[]));
        let mut rows =
            vec![Row::new(SAFE, self.span(&safe), reason).showing(Evidence::Cells(safe)).playing(run)];
        if let Some((position, term, rival)) = losses.into_iter().min() {
            let of_term = if self.commands.is_none() { format!(" of term {term}") } else { String::new() };
            let reason = format!(
                "{premise}For each of these entries, a server without it can win an election and overwrite it. For example, \
                 {} lacks the entry{of_term} at index {}.",
                self.names[rival],
                self.index(position)
            );
            rows.push(
                Row::new(
                    "Can be lost",
                    if undecided.is_empty() { "all remaining entries" } else { "the marked entries" },
                    reason,
                )
                .showing(Evidence::HarmedCells(unsafe_cells))
                .playing(self.election_run(rival, &[])),
            );
        }
        if !undecided.is_empty() {
            let reason = "Every server that can win now has these entries. But a leader could first overwrite other entries, \
                          and so let a server without them win. That is not searched.";
            rows.push(
                Row::new("Unknown", "the marked entries", reason.into()).showing(Evidence::Cells(undecided)),
            );
        }
        rows
    }

    pub(super) fn majority_row(&self) -> Row {
        let is_on_majority = |&(server, column): &(usize, usize)| {
            let holders = self.terms.iter().filter(|log| log.starts_with(&self.terms[server][..column]));
            holders.count() >= majority_of(self.terms.len())
        };
        let all = self
            .terms
            .iter()
            .enumerate()
            .flat_map(|(server, log)| (1..=log.len()).map(move |column| (server, column)));
        let cells = Vec::from_iter(all.filter(is_on_majority));
        let reason = "An entry must be on a majority to be committed, but that is not enough. A leader counts replicas only for an \
                      entry of its own term. Committing that entry commits all earlier ones.";
        Row::new("On a majority", self.span(&cells), reason.into()).showing(Evidence::Cells(cells))
    }

    /// Names entries that are the start of one log: `index 1 to 3`.
    fn span(&self, cells: &[(usize, usize)]) -> String {
        let Some(&(holder, length)) = cells.iter().max_by_key(|(server, length)| (*length, Reverse(*server)))
        else {
            return "no entry".into();
        };
        let span = match length {
            1 => format!("index {}", self.first_index),
            _ => format!("index {} to {}", self.first_index, self.index(length - 1)),
        };
        let is_alike =
            |log: &Vec<u64>| log.iter().zip(&self.terms[holder][..length]).all(|(own, other)| own == other);
        if self.terms.iter().all(is_alike) { span } else { format!("{span}, as in {}", self.names[holder]) }
    }
}
