//! Tests of processes that speak Maelstrom's protocol. `docs/maelstrom.md` describes them.
//!
//! A test or a Maelstrom store gives a recording, and [`check`] judges that. The crate does no I/O and reads no clock. Its Rust API is
//! internal to the front ends, and may change.

pub mod challenge;
pub mod check;
pub mod harness;
pub mod store;
