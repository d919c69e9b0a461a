//! A given state: each server's log as the terms of its entries, as in the paper's Figure 7.
//!
//! Every server begins as a follower in the highest term of any log, has voted for nobody, and knows of no committed entry.

use super::Raft;
use super::ghost::Ghost;
use super::message::{Command, Entry};
use super::state::{Disk, ServerDisk, Term};
use playground_engine::protocol::given::{Given, Row};
use playground_engine::protocol::{GivenError, RowSpec};

pub(super) const ROWS: RowSpec = RowSpec {
    prefix: "n",
    holds: "the terms of the entries in a server’s log, or “empty”",
    example: "1 1 2",
};

pub(super) fn read(raft: &Raft, rows: &[String]) -> Result<Given<Raft>, GivenError> {
    let mut logs = Row::read_all(rows, raft.n, terms)?;
    logs.resize(raft.n, vec![]);
    let current_term = logs.iter().flatten().copied().max().unwrap_or_default();
    let disk = |terms: Vec<Term>| {
        let mut disk = ServerDisk { current_term, ..ServerDisk::default() };
        terms.into_iter().for_each(|term| disk.log.append(Entry { term, command: Command::Given }));
        Disk::Server(disk)
    };
    let disks = raft.servers().zip(logs.into_iter().map(disk)).collect();
    Ok(Given { disks, ghost: Ghost::of_given_logs(), words: vec![] })
}

fn terms(row: &mut Row<'_>) -> Result<Vec<Term>, String> {
    let mut terms = vec![];
    while !row.is_at_end() {
        let term = Term(row.number("a term")?.into());
        if let Some(before) = terms.last().filter(|before| **before > term) {
            return Err(format!("terms never fall within a log, but term {term} follows term {before}"));
        }
        terms.push(term);
    }
    Ok(terms)
}
