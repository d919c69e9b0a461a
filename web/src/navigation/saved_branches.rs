//! The branches of runs, noted in the tab's storage: an address carries only the one that is shown.
//!
//! Each run is a line: the position of the branch that was shown, and then for each branch its parent, the step it was forked
//! at, its link and its title.

use crate::dom;
use crate::run::Shared;
use playground_core::recipe::Recipe;
use playground_core::timeline::Graft;

/// Where they are noted.
const NOTED: &str = "quorum-playground.branches";
/// Runs whose branches are noted.
const RUNS_MAX: usize = 8;
/// Characters they may take together: a tab has about five million.
const CHARS_MAX: usize = 1 << 20;
/// Between two branches.
const NEXT: char = '\t';

/// Notes the branches of a run as it stands, if it has more than one.
pub fn note(session: &Shared) {
    let session = session.look();
    let grafts = session.timeline().grafts();
    if grafts.len() < 2 {
        return;
    }
    let mut own = session.branch().to_string();
    for Graft { parent, forked_at, title, recipe } in &grafts {
        let (parent, forked_at) = (parent.to_string(), forked_at.to_string());
        own += &["\t", &parent, " ", &forked_at, " ", &recipe.to_link(), " ", title].concat();
    }
    let before = dom::noted(NOTED).unwrap_or_default();
    let mut room = CHARS_MAX;
    let is_kept = |line: &&str| {
        room = room.saturating_sub(line.len());
        room > 0
    };
    let others = before.lines().filter(|line| shown(line) != shown(&own));
    let lines: Vec<&str> = std::iter::once(&*own).chain(others).take(RUNS_MAX).take_while(is_kept).collect();
    dom::note(NOTED, &lines.join("\n"));
}

/// The link of the branch that was shown.
fn shown(line: &str) -> Option<&str> {
    let mut parts = line.split(NEXT);
    let at: usize = parts.next()?.parse().ok()?;
    parts.nth(at)?.split(' ').nth(2)
}

/// All branches of the run of which a link is the one that was shown, and the position of that. The link may be a step ahead: one
/// that was still being taken when the page went.
pub fn noted(link: &str) -> Option<(Vec<Graft>, usize)> {
    let noted = dom::noted(NOTED)?;
    let wanted = Recipe::from_link(link).ok()?;
    let is_it = |line: &&str| {
        let shown = shown(line).and_then(|own| Recipe::from_link(own).ok());
        shown.is_some_and(|own| {
            own.length <= wanted.length && own == Recipe { length: own.length, ..wanted.clone() }
        })
    };
    read(noted.lines().find(is_it)?)
}

fn read(line: &str) -> Option<(Vec<Graft>, usize)> {
    let (at, branches) = line.split_once(NEXT)?;
    let graft = |branch: &str| {
        let mut words = branch.splitn(4, ' ');
        Some(Graft {
            parent: words.next()?.parse().ok()?,
            forked_at: words.next()?.parse().ok()?,
            recipe: Recipe::from_link(words.next()?).ok()?,
            title: words.next()?.into(),
        })
    };
    Some((branches.split(NEXT).map(graft).collect::<Option<_>>()?, at.parse().ok()?))
}
