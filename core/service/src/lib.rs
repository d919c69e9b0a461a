//! The tools of Quorum Playground, shared by the page, `quorum` and the npm package.
//!
//! Each tool is a module with a request, a [`Task`] and a report. The report holds the verdict and the sentence that states it, so a
//! front end never decides what was found or proved. A front end reads options, schedules the slices, and renders the report.
//!
//! The crate does no I/O and reads no clock. It is internal to the three front ends, and its Rust API may change.

pub mod check;
pub mod compare;
pub mod edit;
pub mod explore;
pub mod find;
pub mod grade;
pub mod history;
pub mod lab;
pub mod likelihood;
pub mod metrics;
pub mod module;
pub mod pair;
pub mod protection;
pub mod questions;
pub mod recording;
pub mod shorten;
pub mod sweep;
mod task;
pub mod text;
pub mod transactions;
pub mod watchdog;

pub use playground_course::address;
pub use playground_program::Catalogue;
pub use task::{Parallel, Status, Task};

#[cfg(test)]
fn catalogue() -> Catalogue {
    Catalogue::without_programs(playground_core::registry::catalogue())
}
