//! An operation in the compact form that the searches use.

/// An operation that the search tries to place in a linearization order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Item {
    /// The operation's index in the history.
    pub(super) operation: u32,
    pub(super) process: u32,
    /// The id under which the `Machine` has interned the operation's call.
    pub(super) call: u32,
    /// The event index of the invocation.
    pub(super) invoked: u32,
    /// The index of the return event. `None` if the outcome is unknown, in which case the linearization may omit the operation.
    pub(super) returned: Option<u32>,
    /// For an enqueue: when its value was dequeued.
    pub(super) turn: Option<Turn>,
}

/// The interval in which a value was dequeued. Values dequeued earlier must have been enqueued earlier.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Turn {
    /// The event index of the dequeue's invocation.
    pub(super) from: u32,
    /// The index of the dequeue's return event. `from` and `to` are both [`NEVER`] if the value was never dequeued.
    pub(super) to: u32,
}

/// The sentinel event index for the dequeue of a value that is never dequeued.
pub(super) const NEVER: u32 = u32::MAX;

impl Item {
    /// Returns this item as it appears in the prefix of the history that ends with event `end`.
    pub(super) fn until(self, end: u32) -> Self {
        let returned = self.returned.filter(|at| *at <= end);
        let turn = self.turn.filter(|turn| turn.to == NEVER || turn.to <= end);
        Self { returned, turn, ..self }
    }
}
