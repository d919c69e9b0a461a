//! The protocols and programs that the package can open.

use playground_core::registry;
use playground_program::{Catalogue, Programs};

/// The loaded programs. There is no interpreter until `initPrograms` is called.
pub(crate) static PROGRAMS: Programs = Programs::new();

pub(crate) fn catalogue() -> Catalogue {
    Catalogue::new(registry::catalogue(), &PROGRAMS)
}
