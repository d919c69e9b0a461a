//! Random operations. An operation goes to a leader at least half the time, since other nodes refuse most operations.

use super::{Generator, has_custom_requests, is_leading, nodes_where};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::{AT, ArgSpec, OperationKind, TO};
use playground_engine::view::Status;

/// Upper bound of a small argument value.
const SMALL_VALUE_MAX: u64 = 3;

impl Generator<'_> {
    /// Returns a command that invokes `operation` with random arguments: on `node` if it accepts the operation, otherwise on a random node.
    pub(crate) fn request(&mut self, operation: u8, node: Option<NodeId>) -> Option<Command> {
        let spec = self.meta.operations.get(usize::from(operation))?;
        let able = nodes_where(self.frame, &|node| node.kind == spec.on);
        let node = node.filter(|node| able.contains(node)).or_else(|| {
            let leading = nodes_where(self.frame, &|node| node.kind == spec.on && is_leading(node));
            let nodes = if self.one_in(2) && !leading.is_empty() { leading } else { able };
            self.pick(&nodes)
        })?;
        let args = spec.args.iter().map(|arg| match self.members_for(arg, node) {
            Some(members) => self.pick(&members).unwrap_or(arg.default),
            // With small values, a compare-and-swap often expects a value that was written.
            None if self.one_in(self.small_value_period) => {
                self.random.between(0, arg.max.min(SMALL_VALUE_MAX))
            }
            None => self.random.between(0, arg.max),
        });
        Some(Command::Operate { node, operation, args: args.collect() })
    }

    /// Returns a command that invokes a random one of `operations`, at or via the `favourite` node if possible.
    /// `earlier` is the number of requests made so far, and `named` holds extra candidate values for the arguments.
    ///
    /// Anomalies need a write and later reads of the same key. So the first operation is usually a write, the key is usually the
    /// default key, and each write has a distinct value.
    pub(crate) fn operation_among(
        &mut self,
        operations: &[u8],
        named: &[String],
        earlier: u64,
        favourite: Option<NodeId>,
    ) -> Option<Command> {
        let specs = self.meta.operations;
        let mut operation = self.pick(operations)?;
        if earlier == 0 && specs[usize::from(operation)].kind == OperationKind::Read {
            operation = self.pick(operations)?;
        }
        let spec = &self.operations[usize::from(operation)];
        let able = nodes_where(self.frame, &|node| node.kind == spec.on && node.status == Status::Up);
        let node = match favourite.filter(|node| able.contains(node)) {
            Some(node) => node,
            None => self.aim_at_node(&able, is_leading)?.id,
        };
        let via =
            favourite.and_then(|node| spec.at(&self.frame.nodes[node.index()].name)).map(|(_, value)| value);
        // Reads should meet writes at one key. A program's own requests may need different keys to conflict.
        let args = spec.args.iter().map(|arg| {
            let named: Vec<u64> =
                named.iter().filter_map(|text| arg.read(text)).filter(|value| arg.takes(*value)).collect();
            match self.members_for(arg, node) {
                Some(_) if arg.id == AT && via.is_some() => via.unwrap_or(arg.default),
                Some(members) if arg.id != AT || self.one_in(2) => self.pick(&members).unwrap_or(arg.default),
                Some(_) => arg.default,
                None if !named.is_empty() && !self.one_in(3) => self.pick(&named).unwrap_or(arg.default),
                None if arg.id == "value" && arg.takes(arg.default + earlier + 1) => {
                    arg.default + earlier + 1
                }
                None if arg.id == "key" && has_custom_requests(self.operations) => {
                    self.random.between(0, arg.max)
                }
                None if self.one_in(if arg.id == "key" { 8 } else { 2 }) => self.random.between(0, arg.max),
                None => arg.default,
            }
        });
        Some(Command::Operate { node, operation, args: args.collect() })
    }

    /// Returns the values of `arg` that identify an existing node, or `None` if `arg` does not take a node.
    /// A `to` argument excludes `asked`, the recipient of the request, so that no node is asked to hand over to itself.
    fn members_for(&self, arg: &ArgSpec, asked: NodeId) -> Option<Vec<u64>> {
        let others = self.frame.nodes.iter().filter(|node| arg.id != TO || node.id != asked);
        arg.naming(&others.map(|node| node.name.as_str()).collect::<Vec<_>>())
    }
}
