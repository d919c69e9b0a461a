//! Collects the anomalies that are no cycles.

use crate::transaction::Transactions;
use crate::words::participants;
use crate::{Anomaly, Kind};
use std::collections::BTreeMap;

/// The number of cases of each kind, and the first example.
#[derive(Default)]
pub(crate) struct Findings {
    kinds: BTreeMap<Kind, Cases>,
    /// The first read that could not be traced to one write, as a clause.
    pub ambiguity: Option<String>,
    /// Whether a register was read as 0 that was never written 0.
    pub has_initial_zero: bool,
}

struct Cases {
    count: usize,
    transactions: Vec<u32>,
    sentence: String,
}

impl Findings {
    /// Adds a case. Its sentence calls the transactions `T1`, `T2` and so on.
    pub(crate) fn add(&mut self, kind: Kind, transactions: &[u32], sentence: impl FnOnce() -> String) {
        let first = || Cases { count: 0, transactions: transactions.to_vec(), sentence: sentence() };
        self.kinds.entry(kind).or_insert_with(first).count += 1;
    }

    pub(crate) fn anomalies(&self, transactions: &Transactions) -> impl Iterator<Item = Anomaly> {
        self.kinds.iter().map(|(&kind, cases)| Anomaly {
            kind,
            count: cases.count,
            sentence: cases.sentence.clone(),
            transactions: participants(transactions, cases.transactions.iter().copied()),
            cycle: None,
            is_search_cut_short: false,
        })
    }
}
