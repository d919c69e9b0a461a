//! The shapes and names that programs give to their key events.
//!
//! A label is only drawn. The mark keeps its [`Mark::kind`], which conditions, stops and searches read, and refers to the label
//! by its [`Mark::number`], which is the label's fingerprint. Each session keeps the labels of its own marks.

use super::meta::Meta;
use crate::view::{Mark, MarkKind};

/// How a mark is drawn and named. Of two labels, the lesser is the more notable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MarkLabel {
    /// The kind whose shape is drawn.
    pub shape: MarkKind,
    /// The name in tooltips and legends.
    pub name: &'static str,
}

impl MarkLabel {
    /// Returns the protocol's label for all marks of a kind.
    pub fn of_kind(meta: &Meta, kind: MarkKind) -> Self {
        Self { shape: kind, name: meta.mark_words(kind)[0] }
    }
}

/// The labels of one run's marks, ordered by the marks' numbers. Empty for a protocol in Rust.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MarkLabels(pub(crate) Vec<(u64, MarkLabel)>);

impl MarkLabels {
    /// Returns the label that a program has given to `mark`.
    pub fn of(&self, mark: &Mark) -> Option<MarkLabel> {
        let index = self.0.binary_search_by_key(&mark.number, |(number, _)| *number).ok()?;
        takes_label(mark.kind).then_some(self.0[index].1)
    }

    /// Returns the kind whose shape is drawn for `mark`.
    pub fn shape_of(&self, mark: &Mark) -> MarkKind {
        self.of(mark).map_or(mark.kind, |label| label.shape)
    }
}

/// Returns whether a label replaces the look of a kind of mark. Faults and violations keep their look.
pub(crate) const fn takes_label(kind: MarkKind) -> bool {
    matches!(kind, MarkKind::Turn | MarkKind::Operation)
}
