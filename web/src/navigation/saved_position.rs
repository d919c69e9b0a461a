//! Saves the run and step in session storage when the page is left.
//!
//! A reload goes to the address as it was when the reload was requested, and browsers limit how often a page may change its
//! address. The address alone can therefore be some steps behind.
//!
//! The stored value is the history entry's id, the fragment, and the fragments before it, separated by spaces.

use super::{entry, location};
use crate::ui::storage::Storage;

const KEY: &str = "place";

/// Saves the fragment of a history entry, and the fragments that the entry had shortly before.
pub(super) fn save(entry_id: u32, fragment: &str, earlier: &[String]) {
    Storage::Session.set(KEY, &format!("{entry_id} {fragment} {}", earlier.join(" ")));
}

/// Removes the saved position.
pub(super) fn clear() {
    Storage::Session.remove(KEY);
}

/// Returns the fragment of the saved position if it belongs to the current history entry.
pub(super) fn peek() -> Option<String> {
    let saved = Storage::Session.get(KEY)?;
    let mut parts = saved.splitn(3, ' ');
    let (id, fragment, earlier) = (parts.next()?, parts.next()?, parts.next()?);
    let current = location::fragment();
    let is_for_this_entry = match entry::id() {
        Some(entry_id) => id.parse() == Ok(entry_id),
        // A reload can lose the entry's id. Any other fragment than these has been typed since.
        None => {
            location::is_reload() && (current == fragment || earlier.split(' ').any(|old| old == current))
        }
    };
    is_for_this_entry.then(|| fragment.to_owned())
}
