//! The progress and the result of a search.

use super::trail::Move;
use serde::{Deserialize, Serialize};

/// The progress of a search.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// Distinct states found, including the initial state.
    pub distinct: u64,
    /// Transitions tried.
    pub transitions: u64,
    /// Greatest depth of a visited state, in transitions from the initial state.
    pub depth: u32,
    /// States found but not yet expanded.
    pub frontier: u64,
    /// Why the search ended; `None` while it can continue.
    pub ended: Option<Ending>,
}

/// The reason why a search ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ending {
    /// Every state reachable within the budgets was visited.
    Complete,
    /// A property was violated.
    Violation,
    /// [`Bounds::states_max`](crate::explore::Bounds::states_max) was reached.
    States,
    /// Every state up to [`Bounds::depth_max`](crate::explore::Bounds::depth_max) was visited. Deeper ones may exist.
    Depth,
}

/// What a search has left out although a run within its bounds can have it. With any of these, [`Ending::Complete`] is no proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Omissions {
    /// Some outcomes of a handler's random choices.
    pub choices: bool,
    /// Time: a handler acts differently with a later clock.
    pub clocks: bool,
    /// The time, or the past, on which one of the protocol's properties depends.
    pub properties: bool,
    /// Some values of an operation's arguments.
    pub operations: bool,
    /// The fault of a disk at the start.
    pub disks: bool,
    /// The duplicates that a link makes by itself.
    pub duplicates: bool,
    /// The repair of a cut, a pause or a Byzantine node of the start.
    pub repairs: bool,
    /// What a program would have done in the place of an error.
    pub errors: bool,
}

/// A path from the initial state to a state that violates a property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Counterexample {
    /// Id of the property.
    pub property: &'static str,
    /// A sentence that describes the violation.
    pub witness: String,
    /// The transitions of the path.
    pub moves: Vec<Move>,
}
