//! Checks histories of transactions for isolation anomalies, by their dependency cycles.
//!
//! Adya (*Weak Consistency*, 1999) defines isolation levels by the cycles that they forbid among transactions that read and overwrite
//! each other's versions. Kingsbury and Alvaro (*Elle*, 2020) infer those dependencies from what clients saw, provided that no value is
//! written to a key twice.
//!
//! `parse` reads the history, `infer` builds the dependency `graph`, `search` finds its cycles, `orders` tries the orders of
//! writes that remain possible, and `words` describes the results. An anomaly rules out every model that forbids it,
//! whatever the unobserved order of writes and the outcomes of unanswered transactions.

mod checker;
mod completions;
mod cycle;
mod findings;
mod graph;
mod infer;
mod initial;
mod kind;
mod model;
mod orders;
mod parse;
mod report;
mod search;
#[cfg(test)]
mod tests;
mod transaction;
mod words;

pub use checker::{Checker, Options, Progress, check};
pub use completions::Completions;
pub use cycle::{Cycle, CycleStep, Dependency};
pub use kind::{Kind, Order, Shape};
pub use model::Model;
pub use parse::{is_transactional, skipped_operations};
pub use report::{Anomaly, Participant, Report, Verdict, Workload};
pub use words::TOLD_STEPS_MAX;
