//! Compares the settings of an answer with those of its task.

use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;

/// Describes how the settings of `run` differ from those of `start`. Naming a default value is no difference.
pub(crate) fn changed_settings(entry: &Entry, start: &Recipe, run: &Recipe) -> Vec<String> {
    if run.protocol != start.protocol {
        return vec![format!("the protocol is {}, not {}", run.protocol, start.protocol)];
    }
    let mut changes = vec![];
    if run.node_numbers != start.node_numbers {
        changes.push("the nodes have other numbers".to_owned());
    }
    if run.given != start.given {
        changes.push("the run begins from another state".to_owned());
    }
    if run.regions != start.regions {
        changes.push("the regions are different".to_owned());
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
