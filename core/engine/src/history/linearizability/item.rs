//! An operation in the compact form that the searches use.

/// An operation for a search to place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Item {
    /// Index in the history.
    pub(super) operation: u32,
    pub(super) process: u32,
    /// The machine's number for the call.
    pub(super) call: u32,
    /// The event index of the invocation.
    pub(super) invoked: u32,
    /// The event index of the return. `None` if the outcome is unknown, so that the operation may be left out.
    pub(super) returned: Option<u32>,
    /// For an enqueue: when its value was dequeued.
    pub(super) turn: Option<Turn>,
}

/// The interval in which a value was dequeued. Values dequeued earlier must have been enqueued earlier.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Turn {
    /// The event index of the dequeue's invocation.
    pub(super) from: u32,
    /// The event index of the dequeue's return. Both fields are [`NEVER`] if the value was never dequeued.
    pub(super) to: u32,
}

/// The dequeue time of a value that stays in the queue.
pub(super) const NEVER: u32 = u32::MAX;

impl Item {
    /// Returns this item as it appears in the prefix of the history that ends with event `end`.
    pub(super) fn until(self, end: u32) -> Self {
        let returned = self.returned.filter(|at| *at <= end);
        let turn = self.turn.filter(|turn| turn.to == NEVER || turn.to <= end);
        Self { returned, turn, ..self }
    }
}
