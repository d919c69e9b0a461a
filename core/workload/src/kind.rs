//! The names of the workloads.

use serde::{Deserialize, Serialize};

/// One of Maelstrom's workloads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Workload {
    /// A reply repeats its request.
    Echo,
    /// Nodes generate ids, and none may repeat.
    UniqueIds,
    /// Each value must reach every node.
    Broadcast,
    /// A set that only grows.
    GSet,
    /// A counter that only grows.
    GCounter,
    /// A counter that grows and shrinks.
    PnCounter,
    /// A linearizable key-value store.
    LinKv,
    /// Append-only logs with offsets.
    Kafka,
    /// Transactions that read and append to lists.
    TxnListAppend,
    /// Transactions that read and write registers.
    TxnRwRegister,
}

impl Workload {
    /// All workloads.
    pub const ALL: [Self; 10] = [
        Self::Echo,
        Self::UniqueIds,
        Self::Broadcast,
        Self::GSet,
        Self::GCounter,
        Self::PnCounter,
        Self::LinKv,
        Self::Kafka,
        Self::TxnListAppend,
        Self::TxnRwRegister,
    ];

    /// Returns the workload's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Echo => "echo",
            Self::UniqueIds => "unique-ids",
            Self::Broadcast => "broadcast",
            Self::GSet => "g-set",
            Self::GCounter => "g-counter",
            Self::PnCounter => "pn-counter",
            Self::LinKv => "lin-kv",
            Self::Kafka => "kafka",
            Self::TxnListAppend => "txn-list-append",
            Self::TxnRwRegister => "txn-rw-register",
        }
    }

    /// Returns the names that the workload's operations have in a history, such as `read`.
    pub const fn functions(self) -> &'static [&'static str] {
        match self {
            Self::Echo => &["echo"],
            Self::UniqueIds => &["generate"],
            Self::Broadcast => &["broadcast", "read"],
            Self::GSet | Self::GCounter | Self::PnCounter => &["add", "read"],
            Self::LinKv => &["read", "write", "cas"],
            Self::Kafka => &["send", "poll", "assign", "crash"],
            Self::TxnListAppend | Self::TxnRwRegister => &["txn"],
        }
    }

    /// Returns the workload with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|own| own.name() == name)
    }
}
