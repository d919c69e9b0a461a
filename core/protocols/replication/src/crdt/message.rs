//! The messages.

use super::data::Data;
use super::operation::Op;
use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::value::{Phrase, Say};
use std::hash::{Hash, Hasher};

messages! { unhashed list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// The sender's whole state, and the updates that it includes.
    State { data: Data, updates: VectorClock }: A "STATE" "state", "{data}";
    /// Unacknowledged changes. The receiver needs all updates in `since`, and has those in `updates` after merging.
    Delta { delta: Delta, since: VectorClock, updates: VectorClock, upto: u32 }: B "DELTA" "delta", "{delta}";
    /// Operations, each to be applied exactly once.
    Operations { operations: Vec<Told>, upto: u32 }: C "OP" "operations", "{operations}";
    /// Acknowledges all deltas or operations up to this number.
    Confirm { upto: u32 }: D reply "OK" "confirmed", "up to {upto}";
}

impl Hash for Msg {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            // As when there was no other kind.
            Self::State { data, updates } => (data, updates).hash(hasher),
            Self::Delta { delta, since, updates, upto } => (1_u8, delta, since, updates, upto).hash(hasher),
            Self::Operations { operations, upto } => (2_u8, operations, upto).hash(hasher),
            Self::Confirm { upto } => (3_u8, upto).hash(hasher),
        }
    }
}

/// A delta, or several joined; or a whole copy, where it is not known what changed.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Delta {
    /// The parts that have changed.
    pub data: Data,
    /// Whether that is all.
    pub is_whole: bool,
}

impl Say for Delta {
    fn phrase(&self) -> Phrase {
        let phrase = self.data.phrase();
        if phrase == "nothing".phrase() { "a removal".phrase() } else { phrase }
    }
}

/// An operation as it is sent to other replicas.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Told {
    /// The replica where it was made.
    pub by: NodeId,
    /// The updates that were there before it.
    pub before: VectorClock,
    /// The operation.
    pub op: Op,
}

impl Told {
    /// Returns the operation's 1-based sequence number at the replica where it originated.
    pub fn number(&self) -> u32 {
        self.before.get(self.by) + 1
    }
}

impl Say for Told {
    fn phrase(&self) -> Phrase {
        self.op.phrase()
    }
}
