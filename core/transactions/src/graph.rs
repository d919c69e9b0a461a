//! The dependency graph.
//!
//! A transaction often precedes very many others, such as all that began after it ended. Such edges lead to *hubs*, the inner nodes of
//! a segment tree over their targets. So any range of targets takes a logarithmic number of edges, and is still one step of a cycle.

use crate::transaction::{Access, Outcome, Transactions};
use crate::{Dependency, Order, Shape};
use std::ops::Range;

/// The dependency graph. Transactions are numbered first, and then the auxiliary nodes, called hubs.
/// No transaction has an edge to itself, and an aborted transaction has no edges.
pub(crate) struct Graph {
    edges: Vec<Vec<Edge>>,
    outcomes: Vec<Outcome>,
    hubs: Vec<Hub>,
    /// The strongest order that the history records. Edges that need a stronger order, such as real time, are left out.
    known_order: Order,
}

struct Hub {
    children: [u32; 2],
    /// The earliest transaction below it.
    earliest: u32,
}

struct Edge {
    to: u32,
    step: u32,
    cause: Cause,
}

/// An edge, without its target.
#[derive(Clone, Copy)]
pub(crate) struct Hop {
    /// The first transaction, and its micro-operation unless the cause is [`Cause::Later`].
    pub from: Access,
    pub cause: Cause,
}

/// The evidence for an edge. A number is a micro-operation of the second transaction.
#[derive(Clone, Copy)]
pub(crate) enum Cause {
    /// The second read the first's write.
    Observed(u32),
    /// A list shows the second's append after the first's.
    NextAppend(u32),
    /// A list shows the first's append without the second's.
    UnseenAppend,
    /// The edge's target transaction read the source transaction's write, then overwrote it.
    /// `Views` also uses this variant when a third transaction's reads imply the order of the two writes.
    Overwrote,
    /// The first read a list up to the second's append.
    MissedNext(u32),
    /// The first read a list without the second's append, or a register's initial state.
    Missed,
    /// The first read a value that the second also read, and then overwrote.
    MissedUpdate,
    /// The first read a value whose writer precedes the second in this order.
    MissedLater(Order),
    /// The first read a value that was seen before the second's value, in this order.
    MissedSeen(Order),
    /// The first read a value from whose writer the second read another key.
    MissedDependent,
    /// The first read a value, but saw the second's value of another key that both writers wrote. The number is that read of the first.
    MissedPart(u32),
    /// The second follows the first in this order.
    Later(Order),
}

/// Transactions in ascending order, with the hubs above them.
pub(crate) struct Targets {
    /// Entry `i` is the parent of `2i` and `2i + 1`. The second half holds the transactions.
    tree: Vec<u32>,
}

impl Graph {
    pub(crate) fn new(transactions: &Transactions) -> Self {
        Self {
            edges: transactions.all.iter().map(|_| vec![]).collect(),
            outcomes: transactions.all.iter().map(|own| own.outcome).collect(),
            hubs: vec![],
            known_order: transactions.known_order,
        }
    }

    pub(crate) fn node_count(&self) -> usize {
        self.edges.len() + self.hubs.len()
    }

    pub(crate) fn is_transaction(&self, node: u32) -> bool {
        self.hub(node).is_none()
    }

    /// Returns the earliest transaction that a node stands for.
    pub(crate) fn earliest(&self, node: u32) -> u32 {
        self.hub(node).map_or(node, |hub| hub.earliest)
    }

    /// Returns the target of a node's edge with this index, and the hop unless the node is a hub.
    pub(crate) fn edge(&self, node: u32, index: usize) -> Option<(u32, Option<Hop>)> {
        if let Some(hub) = self.hub(node) {
            return hub.children.get(index).map(|&child| (child, None));
        }
        let &Edge { to, step, cause } = self.edges[node as usize].get(index)?;
        Some((to, Some(Hop { from: Access { transaction: node, step }, cause })))
    }

    /// Returns the narrowest shape of a cycle with this hop.
    pub(crate) fn shape(&self, hop: Hop) -> Shape {
        match hop.cause.dependency() {
            Dependency::ReadWrite => Shape::Single,
            Dependency::WriteRead => Shape::G1c,
            // Its write was read. That shows that it committed only if aborted reads are forbidden.
            _ if self.outcomes[hop.from.transaction as usize] == Outcome::Unknown => Shape::G1c,
            _ => Shape::G0,
        }
    }

    pub(crate) fn add_edge(&mut self, from: Access, cause: Cause, to: u32) {
        let source = from.transaction as usize;
        if from.transaction != to
            && self.outcomes[source] != Outcome::Aborted
            && cause.order() <= self.known_order
        {
            self.edges[source].push(Edge { to, step: from.step, cause });
        }
    }

    /// Adds the hubs for distinct transactions in ascending order.
    pub(crate) fn add_targets(&mut self, transactions: &[u32]) -> Targets {
        let mut tree = transactions.repeat(2);
        for parent in (1..transactions.len()).rev() {
            let children = [tree[2 * parent], tree[2 * parent + 1]];
            tree[parent] = self.node_count() as u32;
            self.hubs
                .push(Hub { children, earliest: self.earliest(children[0]).min(self.earliest(children[1])) });
        }
        Targets { tree }
    }

    /// Adds edges to all targets but the first `skipped` and the source itself.
    pub(crate) fn add_edges(&mut self, from: Access, cause: Cause, targets: &Targets, skipped: usize) {
        let end = targets.transactions().len();
        let own = targets.transactions().binary_search(&from.transaction).unwrap_or(end);
        for range in [skipped..own, skipped.max(own + 1)..end] {
            targets.cover(range, |node| self.add_edge(from, cause, node));
        }
    }

    fn hub(&self, node: u32) -> Option<&Hub> {
        self.hubs.get((node as usize).checked_sub(self.edges.len())?)
    }
}

impl Hop {
    pub(crate) fn is_anti(self) -> bool {
        self.cause.dependency() == Dependency::ReadWrite
    }
}

impl Cause {
    pub(crate) fn dependency(self) -> Dependency {
        match self {
            Self::Observed(_) => Dependency::WriteRead,
            Self::NextAppend(_) | Self::UnseenAppend | Self::Overwrote => Dependency::WriteWrite,
            Self::MissedNext(_)
            | Self::Missed
            | Self::MissedUpdate
            | Self::MissedLater(_)
            | Self::MissedSeen(_)
            | Self::MissedDependent
            | Self::MissedPart(_) => Dependency::ReadWrite,
            Self::Later(Order::Process) => Dependency::Process,
            Self::Later(_) => Dependency::RealTime,
        }
    }

    /// Returns the order that a model must keep for the edge to hold.
    pub(crate) fn order(self) -> Order {
        match self {
            Self::MissedLater(order) | Self::MissedSeen(order) | Self::Later(order) => order,
            _ => Order::Data,
        }
    }
}

impl Targets {
    pub(crate) fn transactions(&self) -> &[u32] {
        &self.tree[self.tree.len() / 2..]
    }

    /// Visits nodes that together stand for exactly this range of the transactions.
    fn cover(&self, range: Range<usize>, mut visit: impl FnMut(u32)) {
        let leaves = self.tree.len() / 2;
        let (mut start, mut end) = (leaves + range.start, leaves + range.end);
        while start < end {
            if start % 2 == 1 {
                visit(self.tree[start]);
            }
            if end % 2 == 1 {
                visit(self.tree[end - 1]);
            }
            (start, end) = (start.div_ceil(2), end / 2);
        }
    }
}
