//! A dependency cycle, as it is told and drawn.

use serde::{Deserialize, Serialize};

/// Transactions of which each must precede the next, and the last the first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cycle {
    /// At least two.
    pub steps: Vec<CycleStep>,
}

/// A transaction of a cycle, and why it precedes the next.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CycleStep {
    /// The transaction's index among the history's operations.
    pub operation: u32,
    /// The transaction's name in the explanation of the cycle, such as `T1`.
    pub name: String,
    /// The transaction's reads and writes in words, such as `append 3 to key 9`.
    pub micro_operations: Vec<String>,
    /// The kind of dependency edge from this transaction to the next one in the cycle.
    pub dependency: Dependency,
    /// The indices of the micro-operations that cause the edge, here and in the next transaction.
    pub cause: Option<(usize, usize)>,
    /// The edge as a sentence.
    pub reason: String,
}

/// Why one transaction precedes another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Dependency {
    /// The second overwrites a version that the first wrote.
    WriteWrite,
    /// The second reads a version that the first wrote.
    WriteRead,
    /// The second overwrites a version that the first read: an anti-dependency.
    ReadWrite,
    /// One client ran both, in this order.
    Process,
    /// The first ended before the second began.
    RealTime,
}
