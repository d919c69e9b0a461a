//! Programs: protocols that are written in JavaScript. `docs/programs.md` describes them.
//!
//! [`load`] turns a source into an ordinary [`Entry`](playground_core::registry::Entry). The crate has no interpreter of its own: a
//! front end supplies an [`Interpreter`](interpreter::Interpreter). Its Rust API is internal to the front ends, and may change.

mod call;
mod definition;
mod description;
mod error;
pub mod interpreter;
mod program;
mod properties;
mod protocol;
mod services;
mod view;
mod workload;

pub use error::ProgramError;
pub use program::{Program, SOURCE_BYTES_MAX, find, load};
pub use properties::NO_ERRORS;
