//! Reads the phase strip that `show.topology` returns.

use super::shortened;
use crate::reader::Reader;
use playground_engine::view::PhaseTrack;
use std::sync::Mutex;

/// Maximum number of phase names in `show.topology.phases`.
const PHASES_MAX: usize = 6;
/// Maximum number of distinct lists of phase names. Each list is leaked.
const LISTS_MAX: usize = 1_000;

/// Parses the optional `phases` object of `show.topology`: `{ title, names, current }`.
pub(super) fn read(own: &Reader<'_>) -> Result<Option<PhaseTrack>, String> {
    if !own.is_given() {
        return Ok(None);
    }
    own.allow(&["title", "names", "current"])?;
    let (list, current) = (own.field("names"), own.field("current"));
    let mut names = vec![];
    for item in list.items(PHASES_MAX)? {
        let name = item.string()?;
        item.require(!name.is_empty() && !names.contains(&name), "a name of its own")?;
        names.push(name);
    }
    list.require(!names.is_empty(), "at least one name")?;
    Ok(Some(PhaseTrack {
        title: own.field("title").text()?,
        current: current.is_given().then(|| current.choice(&names)).transpose()?,
        phases: interned(list.list(PHASES_MAX, |name| name.text().map(shortened))?)
            .ok_or_else(|| list.needs("the same names at every step"))?,
    }))
}

/// Interns `names` as a static slice. Returns `None` if the list is new and `LISTS_MAX` lists are already interned.
fn interned(names: Vec<String>) -> Option<&'static [&'static str]> {
    static LISTS: Mutex<Vec<&[&str]>> = Mutex::new(vec![]);
    let mut lists = LISTS.lock().ok()?;
    let index = lists.iter().position(|list| names == *list).unwrap_or(lists.len());
    if index == lists.len() && index < LISTS_MAX {
        lists.push(Vec::from_iter(names.into_iter().map(|name| &*name.leak())).leak());
    }
    lists.get(index).copied()
}
