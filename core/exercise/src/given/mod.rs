//! Given states of a protocol: what follows from these logs, these acceptors or these quorums?

mod members;
pub mod paxos;
pub mod quorums;
pub mod raft;
mod run_rows;

use crate::Row;

/// A state that has been read and answered.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GivenState {
    /// The headings of the table's columns. The first column has the names of the rows.
    pub headings: Vec<String>,
    /// The table's rows. A row may have fewer cells than there are columns.
    pub table: Vec<Vec<Cell>>,
    /// The answers. The first is the most important.
    pub rows: Vec<Row>,
    /// How the text was read, in sentences.
    pub notes: Vec<String>,
}

/// A cell in the table of a [`GivenState`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cell {
    /// The text.
    pub text: String,
    /// For a term or a value, its rank among the different ones. Cells of one rank get one colour.
    pub rank: Option<usize>,
}

impl Cell {
    fn plain(text: impl ToString) -> Self {
        Self { text: text.to_string(), rank: None }
    }

    /// Creates a cell for one of `all`, which is sorted and has no duplicates.
    fn ranked<T: Ord + ToString>(own: &T, all: &[T]) -> Self {
        Self { text: own.to_string(), rank: all.binary_search(own).ok() }
    }
}

const fn majority_of(count: usize) -> usize {
    count / 2 + 1
}

fn distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    std::collections::BTreeSet::from_iter(items).into_iter().collect()
}
