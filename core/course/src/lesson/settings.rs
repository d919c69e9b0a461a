//! Compares the settings of an answer with those of its task.

use super::grader::truncated;
use playground_engine::entry::Entry;
use playground_engine::internal::revisions;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;

/// Describes how the settings of `run` differ from those of `start`. Naming a default value is no difference.
pub(super) fn changed_settings(entry: &Entry, start: &Recipe, run: &Recipe) -> Vec<String> {
    if run.protocol != start.protocol {
        return vec![format!("the protocol is {}, not {}", run.protocol, start.protocol)];
    }
    let mut changes = vec![];
    if run.node_numbers != start.node_numbers {
        changes.push("the nodes have other numbers".to_owned());
    }
    for spec in entry.meta.params {
        let values = |run: &Recipe| -> Vec<u64> {
            run.params.iter().filter(|(id, _)| id == spec.id).map(|(_, value)| *value).collect()
        };
        let wanted = values(start).pop().unwrap_or(spec.default_value());
        let given =
            Some(values(run)).filter(|given| !given.is_empty()).unwrap_or_else(|| vec![spec.default_value()]);
        // A link made by hand can name a parameter twice.
        if let Some(value) = given.into_iter().find(|value| *value != wanted) {
            changes.push(format!("{} is {}, not {}", spec.id, spec.show(value), spec.show(wanted)));
        }
    }
    if run.seed != start.seed {
        changes.push(format!("the seed is {}, not {}", run.seed, start.seed));
    }
    changes
}

/// Returns `run` with the parameters of `start`, if it differs only by the rules that its old link gives it.
pub(super) fn with_newer_rule(entry: &Entry, start: &Recipe, run: &Recipe) -> Option<Recipe> {
    let newer = revisions::with_current_rules(run);
    let is_only_change =
        !changed_settings(entry, start, run).is_empty() && changed_settings(entry, start, &newer).is_empty();
    is_only_change.then_some(newer)
}

/// Returns whether two runs have the same events at the same times, and send the same messages, up to step `end`.
pub(super) fn have_same_steps(entry: &Entry, runs: [&Recipe; 2], end: u64) -> bool {
    let [Ok(mut one), Ok(mut other)] = runs.map(|run| entry.open(&truncated(run, end))) else { return false };
    let event = |session: &mut Session, step: u64| {
        let view = session.steps(step..step + 1).pop()?;
        let sent = view.sent.iter().map(|id| session.message(*id).map(|own| (own.to, own.kind, own.fields)));
        Some((Vec::from_iter(sent), view.at, view.node, view.kind, view.message, view.title))
    };
    (1..=end).all(|step| event(&mut one, step) == event(&mut other, step))
}
