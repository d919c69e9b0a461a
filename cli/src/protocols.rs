//! The protocols and programs that `quorum` can open.

use playground_core::registry;
use playground_core::script::{Script, ScriptError};
use playground_program::Catalogue;

pub(crate) fn catalogue() -> Catalogue {
    playground_quickjs::catalogue(registry::catalogue())
}

/// Parses a run text, whose protocol may be a program.
pub(crate) fn parse_script(text: &str) -> Result<Script, ScriptError> {
    Script::parse_with(&|slug| catalogue().find(slug), text)
}
