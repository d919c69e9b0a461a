//! Tools that run any protocol many times: random fault injection, searches, shortening and sweeps.
//!
//! Programs use `playground-core`, which re-exports these modules.

pub mod chaos;
mod faults;
pub mod replay;
pub mod search;
pub mod sweep;
