//! A pair: a run beside a second cluster that differs in one way, and that repeats the run's commands.
//!
//! A pair is an ordinary recipe with an [`OtherSide`](playground_engine::recipe::OtherSide). The second side's recipe is derived
//! from it, so links, branches, lessons and slides need nothing else.

mod choices;
mod counterparts;
mod follower;
mod requests;
mod start;
mod stores;
mod titles;

pub use choices::{Choice, Choices, choices};
pub use follower::{Follower, STEPS_MAX, Skipped};
pub use stores::guarantee;
pub use titles::titles;

/// What the id of a prepared pair begins with if the slug of another system follows.
pub const BESIDE_PREFIX: &str = "beside-";
