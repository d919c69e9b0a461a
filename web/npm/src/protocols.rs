//! The protocols and programs that the package can open.

use playground_core::registry;
use playground_core::script::{Script, ScriptError};
use playground_program::{Catalogue, Programs};

/// It has no interpreter until `initPrograms` is called.
pub(crate) static PROGRAMS: Programs = Programs::new();

pub(crate) fn catalogue() -> Catalogue {
    Catalogue::new(registry::catalogue(), &PROGRAMS)
}

/// Parses a run text, whose protocol may be a program.
pub(crate) fn parse_script(text: &str) -> Result<Script, ScriptError> {
    Script::parse_with(&|slug| catalogue().find(slug), text)
}
