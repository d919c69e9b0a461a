//! The catalogue with all systems, for tests. Unlike `playground_core::registry`, it finds programs too.

use playground_core::explore::{Bounds, Exploration};
use playground_core::recipe::Recipe;
use playground_core::registry::{self, Entry, OpenError};
use playground_core::script::{self, RunText, ScriptError};
use playground_core::session::Session;
use playground_program::Catalogue;

/// Returns the protocols in Rust and the built-in programs.
pub fn catalogue() -> Catalogue {
    playground_quickjs::catalogue(registry::catalogue())
}

/// Returns the entry of the system with this slug.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    catalogue().find(slug)
}

/// Opens a recipe and runs it to its length.
pub fn open(recipe: &Recipe) -> Result<Session, OpenError> {
    find(&recipe.protocol)?.open(recipe)
}

/// Creates a model checker that starts from a recipe's last step.
pub fn explore(recipe: &Recipe, bounds: Bounds) -> Result<Box<dyn Exploration>, OpenError> {
    find(&recipe.protocol)?.explore(recipe, bounds)
}

/// Parses a run text.
pub fn parse(text: &str) -> Result<RunText, ScriptError> {
    catalogue().parse_script(text)
}

/// Plays a run text, and returns the text annotated with the effects of each line.
pub fn tell(text: &str) -> Result<String, ScriptError> {
    script::tell(&catalogue(), text)
}
