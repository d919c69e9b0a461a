//! The result of expanding a state.

use super::model::{NewGhost, Violation};
use super::parts::LocalId;
use super::state::State;
use super::table::Event;
use super::trail::Act;
use crate::base::id::NodeId;

/// The result of expanding a state.
pub(super) enum Expansion {
    /// The unseen successors, and the total number of transitions.
    Successors { transitions: u64, successors: Vec<Successor> },
    /// Handlers that must be run and added to the table first.
    Unknown(Vec<(NodeId, LocalId, Event)>),
}

/// A successor that was unseen when it was built.
pub(super) struct Successor {
    /// The state. The search still has to set its `trail`, and its `ghost` if that is new.
    pub(super) next: State,
    /// Key in the set of seen states: the hash or, with symmetry, the least hash under any renaming.
    pub(super) key: u64,
    pub(super) act: Act,
    pub(super) outcome: u32,
    /// The ghost, if it has no id yet.
    pub(super) ghost: Option<NewGhost>,
    /// Id and witness of the property that the state violates.
    pub(super) broken: Option<Violation>,
}
