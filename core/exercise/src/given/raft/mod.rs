//! The logs of a Raft cluster: who can win an election, and which entries survive (Ongaro and Ousterhout 2014, §5.3 and §5.4).
//!
//! Logs do not show votes that have been given, or messages in flight. Either can bring an entry of a term that no log has yet, and so let
//! another server win. So each claim about the future has the premise that nothing of that kind is pending.

mod down;
mod election;
mod entries;
mod last_entries;
mod question;
mod read;
mod rows;
mod runs;

pub(crate) use question::question;
pub use read::read;

use super::{GivenState, majority_of};
use crate::ReadError;
use election::Election;

/// Reads whole logs, or only the last entry of each, and answers them.
pub(crate) fn answer(text: &str) -> Result<GivenState, ReadError> {
    Ok(match last_entries::read(text)? {
        Some((state, _)) => state,
        None => read(text)?.state(),
    })
}

/// The log of each server of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Logs {
    /// The names of the servers.
    pub names: Vec<String>,
    /// For each server, the term of each entry.
    pub terms: Vec<Vec<u64>>,
    /// The log index of the first typed entry. All servers have the same entries before it.
    pub first_index: u64,
    /// If the text gives no terms: for each server, the command of each entry. All [`Self::terms`] are then equal.
    pub commands: Option<Vec<Vec<String>>>,
    /// The servers that are down. They take no part in an election now, but they may return.
    pub down: Vec<usize>,
    /// What the reader left out, in sentences.
    pub notes: Vec<String>,
}

/// Whether every future leader has an entry, if no election or message is pending.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fate {
    /// Every future leader has the entry, unless an election has already begun, a message is in flight, or a leader has no entry
    /// of its own term yet.
    Survives,
    /// This server lacks the entry, and can win an election now.
    CanBeLost(usize),
    /// Each server that can win now has the entry, but a leader could change the logs so that another server might win.
    Unknown,
}

/// A rule that some logs break. A position counts the typed entries from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Flaw {
    /// The entry at this position has a lower term than the entry before it.
    FallingTerm {
        /// The server.
        server: usize,
        /// The position.
        position: usize,
    },
    /// Two servers have entries of one term, but their logs differ at or before both of those entries.
    Diverging {
        /// Each server, with the position of its last entry of the term.
        entries: [(usize, usize); 2],
        /// The first position at which the logs differ.
        position: usize,
    },
}

/// Returns what an election compares: the term of the last entry, and then the length.
fn recency(log: &[u64]) -> (Option<u64>, usize) {
    (log.last().copied(), log.len())
}

impl Logs {
    /// Returns a rule that the logs break. Logs without such a flaw may still be impossible for a subtler reason.
    pub fn flaw(&self) -> Option<Flaw> {
        let servers = || self.terms.iter().enumerate();
        let falling = servers().find_map(|(server, log)| {
            let position = log.windows(2).position(|pair| pair[1] < pair[0])? + 1;
            Some(Flaw::FallingTerm { server, position })
        });
        // A term has one leader, which only appends. So a log up to an entry of that term is a prefix of that leader's log.
        let diverging = |(one, own): (usize, &Vec<u64>), (other, others): (usize, &Vec<u64>)| {
            let position = own.iter().zip(others).position(|(first, second)| first != second)?;
            let term = own[position..].iter().find(|term| others[position..].contains(term))?;
            let last = |log: &[u64]| log.iter().rposition(|own| own == term).unwrap_or(position);
            Some(Flaw::Diverging { entries: [(one, last(own)), (other, last(others))], position })
        };
        falling.or_else(|| servers().find_map(|one| servers().find_map(|other| diverging(one, other))))
    }

    /// Returns, for each server, the term and the index of its last entry.
    fn last_entries(&self) -> Vec<(Option<u64>, usize)> {
        self.terms.iter().map(|log| recency(log)).collect()
    }

    /// Returns the servers that may vote for a candidate if all are up, including the candidate.
    pub fn voters(&self, candidate: usize) -> Vec<usize> {
        Election { names: &self.names, last_entries: &self.last_entries(), down: &[] }.voters(candidate)
    }

    /// Returns whether a majority may vote for a candidate in a new election if all servers are up.
    pub fn can_win(&self, candidate: usize) -> bool {
        self.voters(candidate).len() >= majority_of(self.terms.len())
    }

    /// Returns the fate of the entry that `server` has at `position`. The logs must have no [flaw](Self::flaw).
    pub fn fate(&self, server: usize, position: usize) -> Fate {
        let term = self.terms[server].get(position);
        let lacking = (0..self.terms.len()).filter(|other| self.terms[*other].get(position) != term);
        let Some(rival) = lacking.max_by_key(|other| recency(&self.terms[*other])) else {
            return Fate::Survives;
        };
        if self.can_win(rival) {
            return Fate::CanBeLost(rival);
        }
        // The servers that refuse the rival keep it from winning, and every leader is among them. Such a server stops refusing
        // only if a leader replaces its entries by some that are no more up to date than the rival's log. No leader does that
        // if all of these servers have the same such entries.
        let bar = recency(&self.terms[rival]);
        let below_bar = |log: &'_ Vec<u64>| {
            let length = (0..log.len()).rfind(|length| recency(&log[..*length]) <= bar).unwrap_or(0);
            log[..length].to_vec()
        };
        let prefixes = Vec::from_iter(self.terms.iter().filter(|log| recency(log) > bar).map(below_bar));
        if prefixes.iter().all(|prefix| *prefix == prefixes[0]) { Fate::Survives } else { Fate::Unknown }
    }
}
