//! Shrinking: a [`Shortener`] whose outcome is the failure of a property.

use crate::search::Shortener;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;

/// A smaller run that breaks the same property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shortened {
    /// The run, ending with the step that breaks the property.
    pub recipe: Recipe,
    /// Number of candidate runs tried.
    pub attempts: u32,
}

/// Shrinks a failing run with a [`Shortener`].
///
/// Removes commands as long as the property still fails within as many steps as before, and moves the remaining ones earlier where
/// that shortens the run. A run in which the property does not fail is returned unchanged.
///
/// # Errors
/// Fails if the recipe cannot be opened.
pub fn shorten(entry: &Entry, recipe: &Recipe, property: &str) -> Result<Shortened, OpenError> {
    let Some(mut shortener) = Shortener::for_failure(entry.open(recipe)?, 0, property) else {
        return Ok(Shortened { recipe: recipe.clone(), attempts: 0 });
    };
    while shortener.advance_within_limit() {}
    Ok(Shortened { recipe: shortener.best().recipe, attempts: shortener.progress().attempts })
}
