//! Client operations and their outcomes.

use super::id::OperationId;

/// An invocation of one of a protocol's operations.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Operation {
    /// The operation's id in this run.
    pub id: OperationId,
    /// Index in [`Meta::operations`](crate::protocol::Meta::operations).
    pub operation: u8,
    /// One value for each of the operation's arguments, within that argument's bounds.
    pub args: Vec<u64>,
}

/// How an operation ended.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The operation took effect and returned these values.
    Ok(Vec<u64>),
    /// The operation did not take effect and never will.
    Fail,
}
