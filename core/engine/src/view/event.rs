//! Events and the happened-before relation between them.

use super::MarkKind;
use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::words;

/// A step at a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Event {
    /// The step number.
    pub step: u64,
    /// The simulated time of the step.
    pub at: Time,
    /// The node at which it happened.
    pub node: NodeId,
    /// The message received in this step, if any.
    pub heard: Option<Heard>,
    /// The step's mark, if it has one.
    pub mark: Option<MarkKind>,
}

/// A received message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heard {
    /// The sender.
    pub from: NodeId,
    /// The step that sent it; 0 if it was sent at startup.
    pub sent: u64,
    /// Index into the protocol's message kinds.
    pub kind: u8,
}

words! {
    /// The order of two events under happened-before.
    pub enum Relation { Equal = "the same", Before = "before", After = "after", Concurrent = "concurrent" }
}
