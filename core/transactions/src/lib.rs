//! Checks histories of transactions for isolation anomalies, by their dependency cycles.

mod cycle;

pub use cycle::{Cycle, CycleStep, Dependency};
