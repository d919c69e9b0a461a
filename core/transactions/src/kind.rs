//! The kinds of anomalies.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A kind of anomaly. It displays as its id, such as `G1a` or `G-single-realtime`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Kind {
    /// A reply does not repeat the micro-operations of its request.
    MismatchedReply,
    /// A read saw a value that no transaction wrote.
    GarbageRead,
    /// A list holds an element twice that was appended once.
    DuplicateElements,
    /// G1a: a read saw a write of a failed transaction.
    AbortedRead,
    /// G1b: a read saw a write that was not its transaction's last to the key.
    IntermediateRead,
    /// A committed append extends that of a failed transaction.
    DirtyUpdate,
    /// A read saw a later write of its own transaction.
    FutureRead,
    /// No single order of appends explains the reads of a list.
    IncompatibleOrder,
    /// A read contradicts its own transaction's earlier reads and writes.
    Internal,
    /// Two transactions read the same version, and both wrote the key.
    LostUpdate,
    /// A dependency cycle.
    Cycle(Order, Shape),
    /// Every possible order of the registers' writes gives a dependency cycle that snapshot isolation forbids.
    NoSnapshotOrder(Order),
    /// Every possible order of the registers' writes gives a dependency cycle, so the history is not serializable.
    NoSerialOrder(Order),
    /// Observed transaction vanishes (OTV): a transaction saw a write of transaction T, and later missed a write of T.
    VanishedTransaction,
}

/// A class of cycles, by their dependencies. Each class includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Shape {
    /// Only write-write dependencies, among transactions that are known to have committed.
    G0,
    /// No anti-dependency.
    G1c,
    /// At most one anti-dependency.
    Single,
    /// No two anti-dependencies in a row.
    Nonadjacent,
    /// Any dependencies.
    G2,
}

/// The order among transactions that a cycle relies on. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Order {
    /// Only what was read and written.
    Data,
    /// Also the order of each client's transactions.
    Process,
    /// Also that one transaction ended before another began.
    RealTime,
}

impl Kind {
    /// Returns what the id means, such as `a read of an aborted write`.
    pub fn meaning(self) -> &'static str {
        self.names().1
    }

    /// Returns the order that this kind of anomaly relies on: data dependencies alone, per-client order or real-time order.
    pub(crate) fn order(self) -> Order {
        match self {
            Self::Cycle(order, _) | Self::NoSnapshotOrder(order) | Self::NoSerialOrder(order) => order,
            _ => Order::Data,
        }
    }

    fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::MismatchedReply => ("mismatched-reply", "a reply that does not match its request"),
            Self::GarbageRead => ("garbage-read", "a read of a value that was never written"),
            Self::DuplicateElements => ("duplicate-elements", "an append that took effect twice"),
            Self::AbortedRead => ("G1a", "a read of an aborted write"),
            Self::IntermediateRead => ("G1b", "a read of an intermediate write"),
            Self::DirtyUpdate => ("dirty-update", "a committed append on top of an aborted one"),
            Self::FutureRead => ("future-read", "a read of the transaction's own later write"),
            Self::IncompatibleOrder => ("incompatible-order", "conflicting orders of appends"),
            Self::Internal => ("internal", "a read that contradicts its own transaction"),
            Self::VanishedTransaction => ("OTV", "an observed transaction that vanishes"),
            Self::LostUpdate => ("lost-update", "two updates of the same version"),
            Self::NoSnapshotOrder(_) => {
                ("no-snapshot-order", "reads that no order of snapshots and commits explains")
            }
            Self::NoSerialOrder(_) => ("no-serial-order", "reads that no serial order explains"),
            Self::Cycle(_, Shape::G0) => ("G0", "a cycle of writes"),
            Self::Cycle(_, Shape::G1c) => ("G1c", "circular information flow"),
            Self::Cycle(_, Shape::Single) => ("G-single", "a cycle in which one read misses a write"),
            Self::Cycle(_, Shape::Nonadjacent) => {
                ("G-nonadjacent", "a cycle in which nonadjacent reads miss writes")
            }
            Self::Cycle(_, Shape::G2) => ("G2-item", "a cycle in which adjacent reads miss writes"),
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let suffix = match self.order() {
            Order::Process => "-process",
            Order::RealTime => "-realtime",
            Order::Data => "",
        };
        write!(f, "{}{suffix}", self.names().0)
    }
}
