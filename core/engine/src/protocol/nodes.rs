//! The nodes of a world, as properties and views see them.

use super::recovery::Recovery;
use super::{Playing, Protocol};
use crate::base::id::NodeId;
use crate::base::member::Member;
use crate::base::time::Time;
use crate::base::value::Say;
use std::sync::Arc;

/// One node: running with its state, or down with what is on its disk.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Cell<S, D> {
    /// Running, or paused.
    Up(S),
    /// Crashed.
    Down(D),
}

/// How a disk lost data that its node had written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum DiskLoss {
    /// The disk was replaced by an empty disk.
    Wiped,
    /// The disk was replaced by an earlier copy.
    Restored,
    /// The node crashed while the disk was confirming writes without storing them.
    Forgotten,
    /// The node crashed while the disk was hanging. The lost writes were never confirmed, so no message depends on them.
    Unwritten,
}

/// The state of all nodes, in roster order.
pub struct Nodes<P: Protocol> {
    pub(crate) cells: Vec<Cell<P::State, P::Durable>>,
    /// The nodes that were ever Byzantine.
    pub(crate) byzantine: Vec<NodeId>,
    /// Each node's clock error and remaining slew, in microseconds. Not fingerprinted, because the kernel's clocks are.
    clocks: Vec<(i64, i64)>,
    roster: Arc<[Member]>,
    /// True time of the last step; `None` in the model checker.
    pub(crate) now: Option<Time>,
    /// The disk that lost data in the last step.
    pub(crate) disk_loss: Option<(NodeId, DiskLoss)>,
    pub(crate) recovery: Option<Recovery>,
}

impl<P: Protocol> Clone for Nodes<P> {
    fn clone(&self) -> Self {
        Self {
            cells: self.cells.clone(),
            byzantine: self.byzantine.clone(),
            clocks: self.clocks.clone(),
            roster: Arc::clone(&self.roster),
            now: self.now,
            disk_loss: self.disk_loss,
            recovery: self.recovery,
        }
    }
}

impl<P: Protocol> Nodes<P> {
    /// Creates an empty list for the members in `roster`.
    pub(crate) fn of(roster: Arc<[Member]>) -> Self {
        let cells = Vec::with_capacity(roster.len());
        Self {
            cells,
            byzantine: vec![],
            clocks: vec![],
            roster,
            now: Some(Time(0)),
            disk_loss: None,
            recovery: None,
        }
    }

    /// Returns a copy for the model checker, which models neither time nor disk faults.
    pub(crate) fn for_exploration(&self) -> Self {
        Self { now: None, disk_loss: None, recovery: None, ..self.clone() }
    }

    /// Returns the true time of the last step, or `None` in the model checker, which orders events without timing them.
    pub fn now(&self) -> Option<Time> {
        self.now
    }

    /// Returns the node whose disk lost data in the last step, and how. That node is the step's actor, so
    /// [`Protocol::observe`] can discard what the ghost recorded of its earlier state.
    pub fn disk_loss(&self) -> Option<(NodeId, DiskLoss)> {
        self.disk_loss
    }

    /// Returns the period without faults in which the last step lies. It is `None` during a fault, in the model checker, and
    /// unless the protocol is a program.
    #[doc(hidden)]
    pub fn recovery(&self) -> Option<Recovery> {
        self.recovery
    }

    /// Returns the members with their names.
    pub fn roster(&self) -> &[Member] {
        &self.roster
    }

    /// Formats a value, with node ids as names: `c2`, `5 ms`, `n1, n3`.
    pub fn say(&self, value: impl Say) -> String {
        value.say(&self.roster)
    }

    /// Returns the number of nodes.
    pub fn len(&self) -> usize {
        self.cells.len()
    }

    /// Returns whether there are no nodes.
    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }

    /// Returns whether a node has never been Byzantine. A node that behaves correctly again still counts as faulty, so
    /// properties of correct nodes do not apply to it.
    pub fn is_correct(&self, id: NodeId) -> bool {
        !self.byzantine.contains(&id)
    }

    pub(crate) fn set_clocks(&mut self, clocks: impl Iterator<Item = (i64, i64)>) {
        self.clocks.clear();
        self.clocks.extend(clocks);
    }

    /// Returns a node's clock minus true time, in microseconds; 0 unless the protocol sets [`Checks::sees_clocks`](crate::protocol::Checks::sees_clocks). This
    /// is for properties and views: no node knows its own error.
    pub fn clock_error_us(&self, id: NodeId) -> i64 {
        self.clocks.get(id.index()).map_or(0, |(error_us, _)| *error_us)
    }

    /// Returns the microseconds that a node's clock still has to gain by slewing, or to lose if negative; 0 unless the
    /// protocol sets [`Checks::sees_clocks`](crate::protocol::Checks::sees_clocks).
    pub fn slew_left_us(&self, id: NodeId) -> i64 {
        self.clocks.get(id.index()).map_or(0, |(_, left_us)| *left_us)
    }

    /// Returns a node, whether it is up or crashed.
    pub fn cell(&self, id: NodeId) -> &Cell<P::State, P::Durable> {
        &self.cells[id.index()]
    }

    /// Returns a node's state, or `None` while it is crashed.
    pub fn state(&self, id: NodeId) -> Option<&P::State> {
        match &self.cells[id.index()] {
            Cell::Up(state) => Some(state),
            Cell::Down(_) => None,
        }
    }

    /// Returns a node's state if it is not crashed and is of kind `S`, in a protocol with [several kinds](crate::parts!):
    /// `nodes.playing::<Client>(id)`.
    pub fn playing<S>(&self, id: NodeId) -> Option<&S>
    where
        P::State: Playing<S>,
    {
        self.state(id)?.playing()
    }

    /// Returns all nodes, in id order.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Cell<P::State, P::Durable>)> {
        self.cells.iter().enumerate().map(|(at, cell)| (NodeId::at(at), cell))
    }

    /// Returns the nodes that are not crashed, including paused ones.
    pub fn up(&self) -> impl Iterator<Item = (NodeId, &P::State)> {
        self.iter().filter_map(|(id, cell)| match cell {
            Cell::Up(state) => Some((id, state)),
            Cell::Down(_) => None,
        })
    }
}

/// Hand-made states, for tests of properties.
#[cfg(feature = "testing")]
impl<P: Protocol> Nodes<P> {
    /// Creates nodes with these states.
    pub fn named(roster: Vec<Member>, cells: Vec<Cell<P::State, P::Durable>>) -> Self {
        Self { cells, ..Self::of(roster.into()) }
    }

    /// Creates nodes without a roster.
    pub fn unnamed(cells: Vec<Cell<P::State, P::Durable>>) -> Self {
        Self::named(vec![], cells)
    }

    /// Replaces the state of a node.
    pub fn set_cell(&mut self, node: NodeId, cell: Cell<P::State, P::Durable>) {
        self.cells[node.index()] = cell;
    }

    /// Sets which nodes were ever Byzantine.
    pub fn set_byzantine(&mut self, byzantine: Vec<NodeId>) {
        self.byzantine = byzantine;
    }
}
