//! Looks up a node's displayed values by label and compares them: `promised of a3 is 1.p1`.

use super::words::quoted;
use crate::base::renamed_labels::is_released_name;
use crate::base::suggest::{did_you_mean, folded};
use crate::run::session::Session;
use crate::view::{Lens, NodeFrame, Panel};

/// A comparison with a value.
#[derive(Debug, Clone)]
pub(super) enum Test {
    Is(String),
    IsNot(String),
    AtLeast(u64),
    AtMost(u64),
}

/// A value that a node shows.
struct Labelled {
    /// Its label, or the title of its column.
    label: String,
    /// The first cell of its row; empty outside a table.
    row: String,
    value: String,
}

/// Returns a node's values in the given table row, or those outside tables if `row` is empty, or all if it is `None`.
fn values(session: &dyn Session, face: &NodeFrame, row: Option<&str>) -> Vec<Labelled> {
    let Some(node) = session.node(face.id, &Lens { log_entries_max: 0, ..Lens::default() }) else {
        return vec![];
    };
    let facts = node.view.panels.iter().flat_map(|panel| match panel {
        Panel::Facts { facts, .. } => &facts[..],
        _ => &[],
    });
    let facts = node.view.headline.iter().chain(facts).filter(|_| row.is_none_or(str::is_empty));
    let mut found: Vec<_> = facts
        .map(|fact| Labelled { label: fact.label.into(), row: String::new(), value: node.say(&fact.value) })
        .collect();
    for panel in node.view.panels.iter().filter(|_| row != Some("")) {
        let Panel::Table { columns, rows, .. } = panel else { continue };
        for cells in rows {
            let first = cells.first().map(|cell| node.say(cell)).unwrap_or_default();
            if row.is_none_or(|row| row.eq_ignore_ascii_case(&first)) {
                found.extend(columns.iter().zip(cells).map(|(column, cell)| Labelled {
                    label: column.to_string(),
                    row: first.clone(),
                    value: node.say(cell),
                }));
            }
        }
    }
    found
}

/// Finds a label as written, or else ignoring spaces and punctuation: `commit index` for `commitIndex`.
fn find<'a>(values: &'a [Labelled], label: &str) -> Option<&'a Labelled> {
    let exact = values.iter().find(|own| own.label.eq_ignore_ascii_case(label));
    exact.or_else(|| {
        let label = folded(label.to_ascii_lowercase().trim_start_matches("the "));
        let alike = values.iter().find(|own| !label.is_empty() && folded(&own.label) == label);
        alike.or_else(|| values.iter().find(|own| is_released_name(&label, &own.label)))
    })
}

/// Returns a node's value with this label, from the table row whose first cell is `row` unless that is empty. Returns an empty
/// string if there is none.
pub(super) fn value_of(session: &dyn Session, node: &NodeFrame, label: &str, row: &str) -> String {
    find(&values(session, node, Some(row)), label).map(|found| found.value.clone()).unwrap_or_default()
}

/// If a node has no such value, returns a phrase that says so and suggests the labels that it has.
pub(super) fn missing(session: &dyn Session, node: &NodeFrame, label: &str, row: &str) -> Option<String> {
    if find(&values(session, node, Some(row)), label).is_some() {
        return None;
    }
    let all = values(session, node, None);
    if let Some(own) = find(&all, label) {
        let at = if own.row.is_empty() { String::new() } else { format!("{} at ", own.row) };
        return Some(format!("has {} only as in “{} of {at}{}”", quoted(label), own.label, node.name));
    }
    let mut labels: Vec<&str> = vec![];
    for own in &all {
        if !own.label.is_empty() && !labels.contains(&own.label.as_str()) {
            labels.push(&own.label);
        }
    }
    let hint = did_you_mean(label, labels.iter().copied());
    let hint =
        if hint.is_empty() && !labels.is_empty() { format!(" (it has {})", labels.join(", ")) } else { hint };
    Some(format!("has no {}{hint}", quoted(label)))
}

/// Returns the first whole number in a value, with its sign: −40 for `−40 ms`.
fn first_number(value: &str) -> Option<i128> {
    let (before, rest) = value.split_at(value.find(|letter: char| letter.is_ascii_digit())?);
    let number: i128 = rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()?;
    Some(if before == "-" || before.ends_with('−') { -number } else { number })
}

impl Test {
    pub(super) fn holds(&self, value: &str) -> bool {
        let number = || first_number(value);
        let is_equal =
            |other: &str| value.trim_matches(['“', '”']).eq_ignore_ascii_case(other.trim_matches(['“', '”']));
        match self {
            Self::Is(wanted) => is_equal(wanted),
            Self::IsNot(other) => !is_equal(other),
            Self::AtLeast(least) => number().is_some_and(|number| number >= i128::from(*least)),
            Self::AtMost(most) => number().is_some_and(|number| number <= i128::from(*most)),
        }
    }
}
