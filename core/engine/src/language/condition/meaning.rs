//! Says what a condition tests where its words leave that open, so that an answer is not taken for that to another question.

use super::Condition;
use super::atom::Atom;
use super::order::Timing;

impl Condition {
    /// Returns a sentence of explanation for each part of the condition that needs explaining.
    pub(super) fn meanings(&self) -> Vec<String> {
        let (mut meanings, mut parts) = (vec![], vec![self]);
        while let Some(part) = parts.pop() {
            meanings.extend(part.meaning().map(String::from).filter(|own| !meanings.contains(own)));
            if !part.is_leaf() {
                parts.extend(part.parts().iter().rev());
            }
        }
        meanings
    }

    /// Returns the number of simple conditions that the user combined to form this one: 2 for `A and B`.
    pub(super) fn leaves(&self) -> usize {
        if self.is_leaf() { 1 } else { self.parts().iter().map(Self::leaves).sum() }
    }

    const fn is_leaf(&self) -> bool {
        matches!(self, Self::Explained(_) | Self::Atom(_) | Self::Change(_))
    }

    fn meaning(&self) -> Option<&str> {
        const EARLIER: &str =
            "An event or an anomaly counts from its first occurrence on, even if it is over.";
        Some(match self {
            Self::Explained(own) => &own.meaning,
            Self::Guarded(own) if own.timing == Timing::Before => {
                "“A before B”, “A without B”: B has not happened when A does, and need not follow."
            }
            Self::Guarded(own) if own.parts[1].stays_true() => EARLIER,
            Self::All(parts) if parts.iter().any(Self::stays_true) => EARLIER,
            Self::All(_) => "The states that are joined must hold at the same step.",
            Self::Atom(Atom::Value(own)) if own.counts_missing => {
                "“is not” is also true of a node that lacks the value, as a crashed one may."
            }
            _ => return None,
        })
    }
}
