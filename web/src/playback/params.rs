//! Reads and changes a recipe's parameter overrides: the `(id, value)` pairs that differ from the defaults.

use playground_engine::param::{ParamKind, ParamSpec, node_numbers};

/// Returns the value of a parameter: its override, or else its default. A list of node numbers gives the number of nodes.
pub fn value_of(spec: &ParamSpec, overrides: &[(String, u64)]) -> u64 {
    let listed = overrides
        .iter()
        .filter(|(id, _)| node_numbers::is_taken_by(spec) && node_numbers::is_item(id))
        .count();
    if listed > 0 {
        return listed as u64;
    }
    overrides.iter().find(|(id, _)| id == spec.id).map_or(spec.default_value(), |(_, value)| *value)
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

/// Returns the overrides with `spec` set to `value`.
pub fn with_value(overrides: &[(String, u64)], spec: &ParamSpec, value: u64) -> Vec<(String, u64)> {
    let mut changed: Vec<_> =
        overrides.iter().filter(|(id, _)| node_numbers::declared_id(id) != spec.id).cloned().collect();
    if value != spec.default_value() {
        changed.push((spec.id.into(), value));
    }
    changed
}
