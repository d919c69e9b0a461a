//! Decides whether a hand-in from before a correction can keep its mark.

use crate::lesson::{changed_settings, truncated};
use playground_engine::entry::Entry;
use playground_engine::internal::revisions;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;

/// Returns `run` with the parameters of `start`, if it differs only by the rules that its old link gives it.
pub(crate) fn with_newer_rule(entry: &Entry, start: &Recipe, run: &Recipe) -> Option<Recipe> {
    let newer = revisions::with_current_rules(run);
    let is_only_change =
        !changed_settings(entry, start, run).is_empty() && changed_settings(entry, start, &newer).is_empty();
    is_only_change.then_some(newer)
}

/// Returns whether two runs have the same events at the same times, and send the same messages, up to step `end`.
pub(crate) fn have_same_steps(entry: &Entry, runs: [&Recipe; 2], end: u64) -> bool {
    let [Ok(mut one), Ok(mut other)] = runs.map(|run| entry.open(&truncated(run, end))) else { return false };
    let event = |session: &mut Session, step: u64| {
        let view = session.steps(step..step + 1).pop()?;
        let sent = view.sent.iter().map(|id| session.message(*id).map(|own| (own.to, own.kind, own.fields)));
        Some((Vec::from_iter(sent), view.at, view.node, view.kind, view.message, view.title))
    };
    (1..=end).all(|step| event(&mut one, step) == event(&mut other, step))
}
