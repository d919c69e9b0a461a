//! Reads labelled values from a node's view, as the inspector shows them.

use playground_engine::view::{NodeFrame, Panel};

/// One fact, or one cell of a table.
pub(crate) struct Labelled {
    /// The fact's label, or the cell's column.
    pub(crate) label: String,
    /// For a cell, the first cell of its row.
    pub(crate) row: Option<String>,
    /// The formatted value.
    pub(crate) text: String,
}

/// Returns a node's headline, facts and table cells.
pub(crate) fn of(node: &NodeFrame) -> Vec<Labelled> {
    let labelled = |label: &str, row, value| Labelled { label: label.into(), row, text: node.say(value) };
    let mut all: Vec<_> =
        node.view.headline.iter().map(|fact| labelled(&fact.label, None, &fact.value)).collect();
    for panel in &node.view.panels {
        match panel {
            Panel::Facts { facts, .. } => {
                all.extend(facts.iter().map(|fact| labelled(&fact.label, None, &fact.value)))
            }
            Panel::Table { columns, rows, .. } => {
                for cells in rows {
                    let row = cells.first().map(|first| node.say(first));
                    all.extend(
                        columns.iter().zip(cells).map(|(column, cell)| labelled(column, row.clone(), cell)),
                    );
                }
            }
            _ => {}
        }
    }
    all
}

/// Returns a node's value with this label, in this row if it is in a table.
pub(crate) fn find(node: &NodeFrame, label: &str, row: Option<&str>) -> Option<String> {
    let found =
        of(node).into_iter().find(|own| own.label.eq_ignore_ascii_case(label) && own.row.as_deref() == row);
    found.map(|own| own.text)
}

/// Splits a text into its words.
pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', ',', ':', '“', '”', '(', ')']).filter(|word| !word.is_empty())
}

/// Joins names as a sentence does: `n1, n2 and n3`.
pub(crate) fn listed(names: &[String]) -> String {
    match names {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}
