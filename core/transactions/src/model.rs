//! The consistency models, and what each forbids. Names and definitions are those of Elle.

use crate::kind::{Kind, Order, Shape};
use serde::{Deserialize, Serialize};

/// An isolation level. A *strong session* model also keeps each client's order, and a *strong* one real-time order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Model {
    /// Adya's PL-1.
    ReadUncommitted,
    /// Adya's PL-2.
    ReadCommitted,
    /// Adya's PL-2.99.
    RepeatableRead,
    /// Every cycle has two adjacent anti-dependencies (Cerone and Gotsman 2016).
    SnapshotIsolation,
    /// Adya's PL-3.
    Serializable,
    /// Read uncommitted, in each client's order.
    StrongSessionReadUncommitted,
    /// Read committed, in each client's order.
    StrongSessionReadCommitted,
    /// Snapshot isolation, in each client's order.
    StrongSessionSnapshotIsolation,
    /// Serializable, in each client's order.
    StrongSessionSerializable,
    /// Read uncommitted, in real-time order.
    StrongReadUncommitted,
    /// Read committed, in real-time order.
    StrongReadCommitted,
    /// Snapshot isolation, in real-time order.
    StrongSnapshotIsolation,
    /// Serializable, in real-time order.
    #[default]
    StrictSerializable,
    /// Read committed, plus: once a transaction has seen one write of transaction T, it sees all of T's writes (Bailis et al. 2014).
    MonotonicAtomicView,
}

impl Model {
    /// All models. None is before a weaker one.
    pub const ALL: [Self; 14] = [
        Self::ReadUncommitted,
        Self::ReadCommitted,
        Self::MonotonicAtomicView,
        Self::RepeatableRead,
        Self::SnapshotIsolation,
        Self::Serializable,
        Self::StrongSessionReadUncommitted,
        Self::StrongSessionReadCommitted,
        Self::StrongSessionSnapshotIsolation,
        Self::StrongSessionSerializable,
        Self::StrongReadUncommitted,
        Self::StrongReadCommitted,
        Self::StrongSnapshotIsolation,
        Self::StrictSerializable,
    ];

    /// Returns the name by which users select this consistency model, such as `read-committed`.
    pub fn name(self) -> &'static str {
        self.definition().0
    }

    /// Returns the model with this name.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "strong-serializable" => Some(Self::StrictSerializable),
            _ => Self::ALL.into_iter().find(|model| model.name() == name),
        }
    }

    /// Returns whether a history with this anomaly violates the model.
    pub fn forbids(self, kind: Kind) -> bool {
        let (_, widest, kept) = self.definition();
        match kind {
            Kind::MismatchedReply | Kind::GarbageRead | Kind::DuplicateElements => true,
            Kind::AbortedRead
            | Kind::IntermediateRead
            | Kind::DirtyUpdate
            | Kind::FutureRead
            | Kind::IncompatibleOrder => widest >= Shape::G1c,
            Kind::VanishedTransaction => self == Self::MonotonicAtomicView || widest > Shape::G1c,
            Kind::Internal | Kind::LostUpdate => widest > Shape::G1c,
            Kind::Cycle(order, shape) => order <= kept && shape <= widest,
            Kind::NoSnapshotOrder(order) => order <= kept && widest >= Shape::Nonadjacent,
            Kind::NoSerialOrder(order) => order <= kept && widest == Shape::G2,
        }
    }

    /// Returns the order that the model must respect: data dependencies alone, per-client order or real-time order.
    pub(crate) fn order(self) -> Order {
        self.definition().2
    }

    /// Returns the name, the widest class of forbidden cycles, and the order that the model keeps.
    fn definition(self) -> (&'static str, Shape, Order) {
        use Order::{Data, Process, RealTime};
        use Shape::{G0, G1c, G2, Nonadjacent};
        match self {
            Self::ReadUncommitted => ("read-uncommitted", G0, Data),
            Self::ReadCommitted => ("read-committed", G1c, Data),
            Self::MonotonicAtomicView => ("monotonic-atomic-view", G1c, Data),
            Self::RepeatableRead => ("repeatable-read", G2, Data),
            Self::SnapshotIsolation => ("snapshot-isolation", Nonadjacent, Data),
            Self::Serializable => ("serializable", G2, Data),
            Self::StrongSessionReadUncommitted => ("strong-session-read-uncommitted", G0, Process),
            Self::StrongSessionReadCommitted => ("strong-session-read-committed", G1c, Process),
            Self::StrongSessionSnapshotIsolation => {
                ("strong-session-snapshot-isolation", Nonadjacent, Process)
            }
            Self::StrongSessionSerializable => ("strong-session-serializable", G2, Process),
            Self::StrongReadUncommitted => ("strong-read-uncommitted", G0, RealTime),
            Self::StrongReadCommitted => ("strong-read-committed", G1c, RealTime),
            Self::StrongSnapshotIsolation => ("strong-snapshot-isolation", Nonadjacent, RealTime),
            Self::StrictSerializable => ("strict-serializable", G2, RealTime),
        }
    }
}
