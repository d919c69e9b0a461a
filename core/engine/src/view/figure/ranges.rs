//! Estimates of one quantity, each with its error bounds. Values are in thousandths of the axis's unit, as in a plot.

use super::intervals::BarKind;
use crate::view::Axis;

/// A figure of estimates with error bounds, one per row, on a shared horizontal axis.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ranges {
    /// The horizontal axis.
    pub axis: Axis,
    /// The estimates, from the top.
    pub rows: Vec<Estimate>,
    /// A labelled line across all rows, such as the true value.
    pub reference: Option<(&'static str, i64)>,
}

/// A value with its error bounds.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Estimate {
    /// The source of the estimate: `s1`, `sample 2`.
    pub name: String,
    /// The lower bound, the value and the upper bound.
    pub values: [i64; 3],
    /// The estimate's category, which determines how its bar is drawn.
    pub kind: BarKind,
    /// What became of the estimate, in a word: `outvoted`.
    pub note: String,
}

impl Ranges {
    /// Creates a figure without rows.
    pub const fn new(axis: Axis) -> Self {
        Self { axis, rows: vec![], reference: None }
    }

    /// Adds a row with a lower bound, a value and an upper bound.
    pub fn push(&mut self, name: String, values: [i64; 3], kind: BarKind, note: &str) {
        self.rows.push(Estimate { name, values, kind, note: note.into() });
    }

    /// Describes the figure as text: one line for each estimate, and one for the reference value.
    pub fn describe(&self) -> Vec<String> {
        let rows = self.rows.iter().map(|Estimate { name, values: [low, _, high], note, .. }| {
            format!("{name}: from {} to {} ({note})", self.axis.show(*low), self.axis.show(*high))
        });
        rows.chain(self.reference.map(|(label, value)| format!("{label}: {}", self.axis.show(value))))
            .collect()
    }
}
