//! Reads and changes a recipe's parameter overrides: the `(id, value)` pairs that differ from the defaults.

use playground_engine::param::{ParamKind, ParamSpec, node_numbers};
use playground_engine::recipe::Recipe;

/// Returns the value of a parameter: its override, or else its default. A list of node numbers gives the number of nodes.
pub fn value_of(spec: &ParamSpec, run: &Recipe) -> u64 {
    if node_numbers::is_taken_by(spec) && !run.node_numbers.is_empty() {
        return run.node_numbers.len() as u64;
    }
    run.params.iter().find(|(id, _)| id == spec.id).map_or(spec.default_value(), |(_, value)| *value)
}

/// Describes a parameter with a value, to follow “with”: `“Servers” set to 5`, `“Pre-vote” off`.
pub fn describe_value(spec: &ParamSpec, value: u64) -> String {
    let title = spec.title;
    match spec.kind {
        ParamKind::Flag { .. } => format!("“{title}” {}", if value == 0 { "off" } else { "on" }),
        ParamKind::Choice { .. } => format!("“{title}” set to “{}”", spec.describe(value)),
        ParamKind::Number { .. } => format!("“{title}” set to {}", spec.describe(value)),
    }
}

/// Returns the label of each value of a choice, in order.
pub fn choice_labels(spec: &ParamSpec) -> Vec<String> {
    // The earlier name of the Poisson load stays in run texts and JSON.
    let label = |value| spec.describe(value).replace("as by strangers", "at random times");
    (0..=spec.bounds().1).map(label).collect()
}

/// Returns the start of `run`, with `spec` set to `value`.
pub fn with_value(run: &Recipe, spec: &ParamSpec, value: u64) -> Recipe {
    let mut changed = run.start();
    changed.reset_param(spec.id);
    if value != spec.default_value() {
        changed.params.push((spec.id.into(), value));
    }
    changed
}
