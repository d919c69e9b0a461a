//! Tools that run a protocol of the catalogue many times: random fault injection, shrinking, sweeps, comparison, benchmarks.

pub mod chaos;
pub mod compare;
pub mod drawing;
mod faults;
pub mod replay;
pub mod search;
pub mod sweep;
pub mod workload;
