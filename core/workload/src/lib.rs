//! What the tests of programs and of processes share: Maelstrom's workloads, error codes and services.

mod kind;

pub use kind::Workload;
