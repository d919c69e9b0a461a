//! Random operations. One goes to a leader at least half the time, since other nodes refuse most operations.

use super::{Generator, is_leading, nodes_where};
use crate::action::Command;
use crate::id::NodeId;
use crate::protocol::{ArgSpec, OperationKind, TO};
use crate::view::Status;

/// Upper bound of a small argument value.
const SMALL_VALUE_MAX: u64 = 3;

impl Generator<'_> {
    pub(super) fn any_operation(&mut self) -> Option<Command> {
        let operation = self.index(self.meta.operations);
        let spec = self.meta.operations.get(operation)?;
        let able = nodes_where(self.frame, &|node| node.kind == spec.on);
        let leading = nodes_where(self.frame, &|node| node.kind == spec.on && is_leading(node));
        let nodes = if self.one_in(2) && !leading.is_empty() { leading } else { able };
        let node = self.pick(&nodes)?;
        let args = spec.args.iter().map(|arg| match self.members_for(arg, node) {
            Some(members) => self.pick(&members).unwrap_or(arg.default),
            // With small values, a compare-and-swap often expects a value that was written.
            None if self.one_in(2) => self.random.between(0, arg.max.min(SMALL_VALUE_MAX)),
            None => self.random.between(0, arg.max),
        });
        Some(Command::Operate { node, operation: operation as u8, args: args.collect() })
    }

    /// Anomalies need a write and later reads of the same key. So the first operation is usually a write, arguments usually have
    /// their defaults, and each write has its own value.
    pub(super) fn read_or_write(&mut self, earlier: u64) -> Option<Command> {
        let wanted = match self.random.below(8) {
            0 | 1 => None,
            2..=4 if earlier > 0 => Some(OperationKind::Read),
            _ => Some(OperationKind::Write),
        };
        let specs = self.meta.operations;
        let operation =
            specs.iter().position(|spec| Some(spec.kind) == wanted).unwrap_or_else(|| self.index(specs));
        let spec = specs.get(operation)?;
        let able = nodes_where(self.frame, &|node| node.kind == spec.on && node.status == Status::Up);
        let node = self.aim_at_node(&able, is_leading)?.id;
        let args = spec.args.iter().map(|arg| match self.members_for(arg, node) {
            Some(members) if arg.id == TO || self.one_in(2) => self.pick(&members).unwrap_or(arg.default),
            None if arg.id == "value" && arg.takes(arg.default + earlier + 1) => arg.default + earlier + 1,
            None if self.one_in(8) => self.random.between(0, arg.max),
            _ => arg.default,
        });
        Some(Command::Operate { node, operation: operation as u8, args: args.collect() })
    }

    /// If an argument names a node, returns its values that name an existing one. No node is asked to hand over to itself.
    fn members_for(&self, arg: &ArgSpec, asked: NodeId) -> Option<Vec<u64>> {
        let others = self.frame.nodes.iter().filter(|node| arg.id != TO || node.id != asked);
        arg.naming(&others.map(|node| node.name.as_str()).collect::<Vec<_>>())
    }
}
