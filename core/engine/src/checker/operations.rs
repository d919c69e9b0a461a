//! The client operations that a search may invoke.
//!
//! Trying every operation with every argument would give millions of transitions. Each member is offered only its first write and
//! its first read operation, with default arguments, except that the n-th operation of a path writes the n-th value. Writes are
//! therefore distinguishable, and the set of values does not depend on which node writes.

use crate::base::id::OperationId;
use crate::base::member::MemberKind;
use crate::base::operation::Operation;
use crate::spec::operation::{OperationKind, OperationSpec};

/// Id of the argument that holds the written value.
const VALUE: &str = "value";

/// Returns the indices of the operations to try on a member of this kind. Administrative operations are excluded.
pub(super) fn commands_of(operations: &[OperationSpec], member: MemberKind) -> Vec<u8> {
    let first = |kind| operations.iter().position(|spec| spec.on == member && spec.kind == kind);
    [OperationKind::Write, OperationKind::Read].into_iter().filter_map(first).map(|at| at as u8).collect()
}

/// Returns whether a member of this kind accepts a read or write, or a value of its arguments, that the search does not try.
pub(super) fn has_untried(operations: &[OperationSpec], member: MemberKind) -> bool {
    let tried = commands_of(operations, member);
    let mut accepted =
        (0..).zip(operations).filter(|(_, spec)| spec.on == member && spec.kind != OperationKind::Steer);
    accepted.any(|(at, spec)| {
        !tried.contains(&at) || spec.args.iter().any(|arg| arg.max > 0 || !arg.words.is_empty())
    })
}

/// Builds the `nth` operation of a path, from 0. `first` is the id of the 0th, so that the ids match those of a real run in which
/// no other operation is invoked.
pub(super) fn command(operations: &[OperationSpec], operation: u8, nth: u8, first: u64) -> Operation {
    let spec = &operations[usize::from(operation)];
    let args = spec.args.iter().map(|arg| match arg.id {
        VALUE => (arg.default + u64::from(nth)).min(arg.max),
        _ => arg.default,
    });
    Operation { id: OperationId(first + u64::from(nth)), operation, args: args.collect() }
}
