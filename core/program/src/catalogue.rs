//! The catalogue of a front end: the core's protocols, and the built-in programs of `systems/`.
//!
//! Their sources come with the interpreter, so that no wasm module holds them.

use playground_engine::entry::Entry;
pub use playground_engine::internal::{PROGRAM_NAMES, is_built_in_program};

/// Returns these protocols, and then the [`programs`].
pub fn all(protocols: &'static [Entry]) -> impl Iterator<Item = &'static Entry> {
    protocols.iter().chain(programs())
}

/// Returns the built-in programs. There are none until a front end has supplied their sources and an interpreter.
pub fn programs() -> impl Iterator<Item = &'static Entry> {
    PROGRAM_NAMES.iter().filter_map(|(slug, _)| Some(&crate::find(slug)?.entry))
}
