//! The protocols and programs that `quorum` can open.

use playground_core::registry;
use playground_program::Catalogue;

pub(crate) fn catalogue() -> Catalogue {
    playground_quickjs::catalogue(registry::catalogue())
}
