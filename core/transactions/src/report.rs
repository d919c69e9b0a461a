//! The result of a check.

use crate::{Cycle, Kind, Model};
use serde::{Deserialize, Serialize};

/// The verdict on a history, with its evidence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The verdict.
    pub verdict: Verdict,
    /// The verdict in words, with its limits.
    pub sentence: String,
    /// What the keys hold.
    pub workload: Workload,
    /// The models that were checked.
    pub models: Vec<Model>,
    /// The anomalies that one of those forbids, the gravest first.
    pub anomalies: Vec<Anomaly>,
    /// The anomalies that only other models forbid.
    pub allowed: Vec<Anomaly>,
    /// All consistency models that the history violates.
    /// This includes violations by OTV (observed transaction vanishes), even if the report lists only a more general anomaly.
    pub ruled_out: Vec<Model>,
}

/// Whether a history passes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// No forbidden anomaly was found. That is no proof that there is none.
    Valid,
    /// There is a forbidden anomaly.
    Invalid,
    /// The check is unfinished, or reads could not be traced to their writes.
    Unknown,
    /// No committed transaction read anything.
    NothingToCheck,
}

/// What the keys of a history hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Workload {
    /// Lists, to which `append` adds an element.
    ListAppend,
    /// Registers, which `w` overwrites.
    RwRegister,
}

impl Workload {
    /// Returns `list-append` or `rw-register`.
    pub fn name(self) -> &'static str {
        match self {
            Self::ListAppend => "list-append",
            Self::RwRegister => "rw-register",
        }
    }
}

/// One kind of anomaly, with an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Anomaly {
    /// The kind.
    pub kind: Kind,
    /// The number of cases found. The cycles of one strongly connected component are one case.
    pub count: usize,
    /// The example in words, which calls its transactions `T1`, `T2` and so on.
    pub sentence: String,
    /// The transactions that the anomaly's explanation calls T1, T2 and so on, in that order.
    pub transactions: Vec<Participant>,
    /// The example's cycle, if it is one.
    pub cycle: Option<Cycle>,
    /// Whether the search for a shorter cycle reached its limit. The sentence says so too.
    pub is_search_cut_short: bool,
}

/// A transaction of an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Participant {
    /// The transaction's index among the history's operations.
    pub operation: u32,
    /// The transaction's name in the anomaly's explanation, such as `T1`.
    pub name: String,
    /// The operation's source: in a file, the line of the invocation.
    pub line: u64,
    /// The name of the transaction's client.
    pub process: String,
    /// A description of the transaction's reads and writes, followed by its outcome if it is not known to have committed.
    pub text: String,
}
