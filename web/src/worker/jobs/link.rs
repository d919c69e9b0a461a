//! Opens the link by which a request names a run.

use crate::protocols;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;

/// Returns a link's protocol and recipe.
pub(super) fn recipe_of(link: &str) -> Result<(&'static Entry, Recipe), String> {
    let recipe = Recipe::from_link(link).map_err(|error| error.to_string())?;
    let entry = protocols::entry_of(&recipe).map_err(|error| error.to_string())?;
    Ok((entry, recipe))
}

/// Opens the run that `link` encodes, and returns its session, positioned at the last step.
pub(super) fn session_of(link: &str) -> Result<Session, String> {
    let (entry, recipe) = recipe_of(link)?;
    entry.open(&recipe).map_err(|error| error.to_string())
}
