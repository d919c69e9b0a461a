//! The disk of a server, and the rules that depend on nothing else (Figure 2, §5.3, §5.4.1).

use super::message::{Command, Entry, RequestVote};
use super::state::{Config, Index, Snapshot, Term};
use playground_engine::id::NodeId;
use playground_engine::toolkit::log::Log;
use std::sync::Arc;

/// Persistent state on all servers, updated on stable storage before responding (Figure 2).
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct ServerDisk {
    /// Latest term the server has seen.
    pub current_term: Term,
    /// Candidate that received its vote in the current term.
    pub voted_for: Option<NodeId>,
    /// The vote in the current term that a faulty variant forgot in a crash. Used only for explanations and the figure.
    pub forgotten: Option<NodeId>,
    /// Log entries, from after the snapshot on.
    pub log: Log<Entry>,
    /// The snapshot in the place of the entries that were discarded (§7).
    pub snapshot: Option<Arc<Snapshot>>,
    /// The term of a conflicting entry that a faulty variant has kept at the snapshot's last index.
    pub stale_entry: Option<Term>,
}

/// Whether to vote for a candidate, and if not, why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoteVerdict {
    /// Vote for the candidate.
    Grant,
    /// The candidate's term is lower than the voter's current term.
    StaleTerm,
    /// The server has already voted for this other candidate in the term.
    VotedFor(NodeId),
    /// The candidate's log is less up-to-date than the voter's.
    OutdatedLog,
}

/// Whether a log has the entry that new ones are to follow (§5.3, the consistency check).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Consistency {
    /// The log has an entry with the expected index and term.
    Matches,
    /// The log ends before the expected index.
    TooShort,
    /// The log's entry at the expected index has a different term.
    Conflict {
        /// The term of the conflicting entry.
        term: Term,
    },
}

/// Entries that were deleted from a log because a leader has others there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Truncated {
    /// Index of the first deleted entry.
    pub first: Index,
    /// Index of the last deleted entry.
    pub last: Index,
    /// Term of the first deleted entry.
    pub mine: Term,
    /// Term of the leader's entry at index `first`.
    pub theirs: Term,
    /// The command of the first deleted entry.
    pub command: Option<Command>,
}

impl ServerDisk {
    /// Term of the entry at an index: 0 before the first, `None` beyond the last and where a snapshot covers it. The
    /// term of the last entry it covers is kept (§7).
    pub fn term_at(&self, index: Index) -> Option<Term> {
        match self.log.get(index) {
            Some(entry) => Some(entry.term),
            None if index == self.log.base() => Some(self.base_term()),
            None => None,
        }
    }

    /// Term of the last entry, also if a snapshot covers it; 0 without one.
    pub fn last_term(&self) -> Term {
        self.log.last().map_or_else(|| self.base_term(), |entry| entry.term)
    }

    /// Returns the term at the snapshot's last index. A stale entry there takes precedence over the snapshot.
    pub(super) fn base_term(&self) -> Term {
        self.stale_entry.unwrap_or_else(|| self.snapshot_term())
    }

    /// lastIncludedTerm of the snapshot; 0 without one.
    pub fn snapshot_term(&self) -> Term {
        self.snapshot.as_ref().map_or(Term(0), |snapshot| snapshot.last_included_term)
    }

    /// The latest configuration up to an index, and the index of its entry: in the log, in the snapshot, or `first`.
    pub fn config_at(&self, index: Index, first: Config) -> (Config, Index) {
        let base = self.log.base();
        let of = |at| match self.log.get(at)?.command {
            Command::Config(config) => Some((config, at)),
            _ => None,
        };
        let found = (base + 1..=index.min(self.log.last_index())).rev().find_map(of);
        let kept = || self.snapshot.as_ref().map_or((first, 0), |s| (s.config, s.config_index));
        found.unwrap_or_else(kept)
    }

    /// Returns whether the server voted for someone other than `candidate` in `term`, and has forgotten that vote.
    pub fn has_forgotten(&self, term: Term, candidate: NodeId) -> bool {
        term == self.current_term
            && self.voted_for.is_none()
            && self.forgotten.is_some_and(|id| id != candidate)
    }

    /// Whether a log that ends with this term and index is at least as up-to-date as this one: the later last term
    /// wins, with equal terms the longer log (§5.4.1).
    pub fn is_up_to_date(&self, last_log_term: Term, last_log_index: Index) -> bool {
        (last_log_term, last_log_index) >= (self.last_term(), self.log.last_index())
    }

    /// Whether a vote may go to a candidate (Figure 2, RequestVote RPC; §5.2, §5.4.1). The up-to-date rule can be left
    /// out, for the twin without it.
    pub fn may_grant_vote(&self, ask: &RequestVote, checks_log: bool) -> VoteVerdict {
        let voted_for = if ask.term > self.current_term { None } else { self.voted_for };
        if ask.term < self.current_term {
            VoteVerdict::StaleTerm
        } else if let Some(other) = voted_for.filter(|id| *id != ask.candidate) {
            VoteVerdict::VotedFor(other)
        } else if checks_log && !self.is_up_to_date(ask.last_log_term, ask.last_log_index) {
            VoteVerdict::OutdatedLog
        } else {
            VoteVerdict::Grant
        }
    }

    /// The consistency check of AppendEntries (§5.3).
    pub fn consistency(&self, prev_log_index: Index, prev_log_term: Term) -> Consistency {
        match self.term_at(prev_log_index) {
            // Entries that a snapshot covers are committed, so the leader has them, too (§7).
            None if prev_log_index < self.log.base() => Consistency::Matches,
            None => Consistency::TooShort,
            Some(term) if term == prev_log_term => Consistency::Matches,
            Some(term) => Consistency::Conflict { term },
        }
    }

    /// Stores entries after `prev`, which must match: deletes from the first conflict on, appends what is new (Figure 2,
    /// AppendEntries 3 and 4; §5.3). Says what was deleted, if anything was.
    ///
    /// SUBTLE: what is there already stays, even if more follows it. The message may be old, and what follows may come
    /// from a newer message of the same leader.
    pub fn store(&mut self, prev_log_index: Index, entries: &[Entry]) -> Option<Truncated> {
        let mut truncated = None;
        for (first, entry) in (prev_log_index + 1..).zip(entries) {
            match self.term_at(first) {
                Some(mine) if mine == entry.term => continue,
                _ if first <= self.log.base() => continue,
                Some(mine) => {
                    let last = self.log.last_index();
                    let command = self.log.get(first).map(|own| own.command);
                    truncated = Some(Truncated { first, last, mine, theirs: entry.term, command });
                    self.log.truncate(first - 1);
                }
                None => {}
            }
            self.log.append(*entry);
        }
        truncated
    }

    /// First index with an entry of this term or a later one.
    pub fn first_index_of(&self, term: Term) -> Index {
        self.log.partition_point(|entry| entry.term < term) + 1
    }
}
