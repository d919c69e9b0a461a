//! The path to a state: public moves, and the compact steps that the search stores.

use crate::base::id::NodeId;
use serde::{Deserialize, Serialize};

/// One transition, independent of the search's internal ids.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The kind of move.
    pub kind: MoveKind,
    /// Answers to the handler's choices.
    pub answers: Vec<u32>,
}

/// The kind of a move. A message is identified by its sender, its receiver and the fingerprint of its content.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum MoveKind {
    /// A message is delivered.
    Deliver {
        /// Sender.
        from: NodeId,
        /// Receiver.
        to: NodeId,
        /// Fingerprint of the message.
        message: u64,
        /// Whether a copy stays in the network.
        kept: bool,
    },
    /// The network loses a message.
    Drop {
        /// Sender.
        from: NodeId,
        /// Receiver.
        to: NodeId,
        /// Fingerprint of the message.
        message: u64,
    },
    /// A timer fires.
    Fire {
        /// The timer's node.
        node: NodeId,
        /// Fingerprint of the timer.
        timer: u64,
    },
    /// A node crashes.
    Crash(NodeId),
    /// A node restarts.
    Restart(NodeId),
    /// A client operation is invoked on a node.
    Ask {
        /// The node.
        node: NodeId,
        /// Index into [`crate::protocol::Meta::operations`].
        operation: u8,
        /// The operation's arguments.
        args: Vec<u64>,
    },
}

/// A trail entry: a move in compact form, with the index of the entry before it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Step {
    pub(super) parent: u32,
    pub(super) act: Act,
    /// Index of the outcome in the table, which holds the answers to the handler's choices.
    pub(super) outcome: u32,
}

/// The action of a step, as ids into the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Act {
    Begin,
    Deliver { envelope: u32, kept: bool },
    Drop { envelope: u32 },
    Fire { node: u16, local: u32, timer: u8 },
    Crash { node: u16 },
    Restart { node: u16 },
    Ask { node: u16, operation: u16, nth: u8 },
}
