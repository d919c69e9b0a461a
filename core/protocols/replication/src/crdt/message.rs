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
            // A state message is hashed without a tag for its kind.
            Self::State { data, updates } => (data, updates).hash(hasher),
            Self::Delta { delta, since, updates, upto } => (1_u8, delta, since, updates, upto).hash(hasher),
            Self::Operations { operations, upto } => (2_u8, operations, upto).hash(hasher),
            Self::Confirm { upto } => (3_u8, upto).hash(hasher),
        }
    }
}

/// A delta, or the join of several deltas; or the whole state, if the sender no longer has the deltas that the receiver lacks.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Delta {
    /// The parts that have changed.
    pub data: Data,
    /// Whether `data` is the sender's whole state.
    pub is_whole: bool,
}

impl Say for Delta {
    fn phrase(&self) -> Phrase {
        let phrase = self.data.phrase();
        if phrase == "nothing".phrase() && !self.is_whole { "a removal".phrase() } else { phrase }
    }
}

/// An operation as it is sent to other replicas.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Told {
    /// The replica where the operation originated.
    pub by: NodeId,
    /// The version vector of that replica just before the operation: the operation's causal predecessors.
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
