//! The catalogue of protocols: finds one by its slug, and opens its runs.

pub use playground_engine::entry::{Entry, OpenError, Opened, Systems};

use crate::protocols::for_each_protocol;
use crate::recipe::Recipe;
use crate::session::Session;
use std::sync::LazyLock;

/// Returns every protocol, in catalogue order. To link only one into a program, use [`Entry::of`] instead of this module.
pub fn catalogue() -> &'static [Entry] {
    static ALL: LazyLock<Vec<Entry>> = LazyLock::new(|| {
        let mut all = Vec::new();
        macro_rules! add {
            ($package:ident, $module:ident, $protocol:ident) => {
                all.extend([*$package::entries::$module()])
            };
        }
        for_each_protocol!(add);
        all
    });
    &ALL
}

/// Returns the entry of the protocol with this slug.
///
/// # Errors
/// There is no such protocol.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    catalogue().find(slug)
}

/// Opens a recipe and runs it to its length.
///
/// # Errors
/// The protocol is unknown, a parameter is invalid, or a command is refused.
pub fn open(recipe: &Recipe) -> Result<Session, OpenError> {
    find(&recipe.protocol)?.open(recipe)
}
