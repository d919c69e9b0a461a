//! Programs: protocols that are written in JavaScript. `docs/programs.md` describes them.
//!
//! [`Catalogue::load`] turns a source into an ordinary [`Entry`](playground_engine::entry::Entry). The crate has no interpreter of its own: a
//! front end supplies an [`Interpreter`](interpreter::Interpreter). Its Rust API is internal to the front ends, and may change.
//!
//! The runtime refuses whatever could hide state outside a node: private fields, `eval`, and, outside a handler, iterators and the
//! `Function` constructor. Its `structuredClone` takes only plain data. A program cannot catch an exceeded limit, and each error that
//! it does catch costs 1,000 units of built-in work.

mod anomalies;
mod assumptions;
mod cache;
mod call;
mod call_ids;
pub mod catalogue;
mod coverage;
mod data;
mod definition;
mod description;
mod display;
mod drawn_run;
mod error;
mod evaluation;
mod example;
mod figures;
pub mod form;
mod ghost;
mod handlers;
mod inspection;
pub mod interpreter;
mod isolation;
mod lexer;
pub mod listing;
mod measures;
pub mod meter;
pub mod mutants;
mod observers;
mod pending;
mod program;
mod properties;
mod protocol;
mod reader;
mod recorder;
mod repeated_inputs;
mod seen;
mod sentences;
mod services;
mod setup;
pub mod spec;
mod state;
mod topology;
pub mod trace;
mod view;
mod worded;
mod workload;

pub use catalogue::{Catalogue, Programs};
pub use definition::checks::{NO_ERRORS, SMALL_HISTORY};
pub use description::REPORT_RULE;
pub use error::ProgramError;
pub use playground_engine::internal::{PROGRAM_PREFIX, ProgramSource, SOURCE_BYTES_MAX};
pub use program::Program;
pub use workload::WORKLOADS;

/// Programs to start from, each with a line on what it shows. None may solve a lab.
pub const TEMPLATES: [(&str, &str); 4] = [
    (include_str!("../../../docs/examples/flood.js"), "Short, and wrong under partitions"),
    (include_str!("../templates/two-phase-commit.js"), "Roles, durable fields and properties"),
    (include_str!("../templates/counter.js"), "Uses a key-value service"),
    (include_str!("../templates/ping.js"), "A timer and replies"),
];
