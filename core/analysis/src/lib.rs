//! Tools that run any protocol many times: random fault injection, searches, shortening, sweeps and comparison.
//!
//! Programs use `playground-core`, which re-exports these modules.

pub mod chaos;
pub mod compare;
mod faults;
pub mod replay;
pub mod search;
pub mod sweep;
