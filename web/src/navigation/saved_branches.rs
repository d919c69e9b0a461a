//! Saves the branches of runs in session storage, since an address holds only the current branch.
//!
//! Each run is one line of tab-separated fields. The first is the index of the current branch. Each further field is a branch:
//! its parent, the step at which it forked, its link and its title, separated by spaces.

use crate::ui::storage::Storage;
use playground_engine::recipe::Recipe;
use playground_engine::session::{Graft, Session};

const KEY: &str = "branches";
/// The most runs whose branches are saved.
const RUNS_MAX: usize = 8;
/// Maximum total size of all saved runs, in characters. A browser tab's session storage holds about five million.
const CHARS_MAX: usize = 1 << 20;

/// Saves the branches of a run, if it has more than one.
pub(super) fn save(session: &Session) {
    let branches = session.grafts();
    if branches.len() < 2 {
        return;
    }
    let mut line = session.branch().to_string();
    for Graft { parent, forked_at, title, recipe } in &branches {
        line += &format!("\t{parent} {forked_at} {} {title}", recipe.to_link());
    }
    let saved = Storage::Session.get(KEY).unwrap_or_default();
    let others = saved.lines().filter(|other| current_link(other) != current_link(&line));
    let mut chars_left = CHARS_MAX;
    let fits = |line: &&str| {
        chars_left = chars_left.saturating_sub(line.len());
        chars_left > 0
    };
    let lines: Vec<&str> = std::iter::once(&*line).chain(others).take(RUNS_MAX).take_while(fits).collect();
    Storage::Session.set(KEY, &lines.join("\n"));
}

/// Returns the saved branches of the run whose current branch has this link, and the index of that branch.
///
/// The link may be longer than the saved one, by a step that was being animated when the page was left.
pub(super) fn load(link: &str) -> Option<(Vec<Graft>, usize)> {
    let saved = Storage::Session.get(KEY)?;
    let wanted = Recipe::from_link(link).ok()?;
    let matches = |line: &&str| {
        let recipe = current_link(line).and_then(|link| Recipe::from_link(link).ok());
        recipe.is_some_and(|recipe| {
            recipe.length <= wanted.length && recipe == Recipe { length: recipe.length, ..wanted.clone() }
        })
    };
    parse_line(saved.lines().find(matches)?)
}

fn current_link(line: &str) -> Option<&str> {
    let mut fields = line.split('\t');
    let current: usize = fields.next()?.parse().ok()?;
    fields.nth(current)?.split(' ').nth(2)
}

fn parse_line(line: &str) -> Option<(Vec<Graft>, usize)> {
    let (current, branches) = line.split_once('\t')?;
    let parse_branch = |field: &str| {
        let mut words = field.splitn(4, ' ');
        Some(Graft {
            parent: words.next()?.parse().ok()?,
            forked_at: words.next()?.parse().ok()?,
            recipe: Recipe::from_link(words.next()?).ok()?,
            title: words.next()?.into(),
        })
    };
    Some((branches.split('\t').map(parse_branch).collect::<Option<_>>()?, current.parse().ok()?))
}
