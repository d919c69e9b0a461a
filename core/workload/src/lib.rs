//! What the tests of programs and of processes share: Maelstrom's workloads, error codes and services.

pub mod error;
mod kind;
mod object;
mod request;
pub mod rules;
pub mod services;

pub use kind::Workload;
pub use object::Object;
pub use request::{Form, ReplyField};
