//! The model checker. `about.md` says how it works.
//!
//! There is no partial-order reduction. Steps of different nodes do not commute for the checker: properties are checked after every
//! step, a ghost may record the order of events, and all nodes share the budgets. Skipping orders would need a separate argument for
//! each protocol and property, and a mistake would silently hide failures. Symmetry, in contrast, is one claim that can be tested.

mod bounds;
mod enumerate;
mod equivariance;
mod expand;
mod explorer;
mod follow;
mod frontier;
mod keys;
mod model;
mod network;
mod operations;
mod parts;
mod report;
mod search;
mod state;
mod successor;
mod symmetry;
mod table;
mod trail;
mod typed;

pub use bounds::{Bounds, NetworkKind, Order};
pub(crate) use enumerate::{Enumerate, enumerate_from};
pub use enumerate::{Enumeration, Question, Transitions, Wanted};
pub use explorer::Explorer;
pub(crate) use follow::explore_from;
pub use follow::{Exploration, Explore, explore_recipe};
pub use operations::ExtraOperations;
pub use report::{Counterexample, Ending, Omissions, Progress};
pub use search::Job;
pub use symmetry::NoSymmetry;
pub use trail::{Move, MoveKind};
