//! A value that is proposed in a ballot.

use crate::base::value::{Phrase, Say, or};

/// A proposal: a ballot and a value. It is displayed as `apple in 2.p1`, and an absent one as `nothing`.
// Defined here because only this crate may implement `Say` for an `Option`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal<B, V> {
    /// The proposal's ballot.
    pub ballot: B,
    /// The proposal's value.
    pub value: V,
}

impl<B: Say + Copy, V: Say + Copy> Say for Proposal<B, V> {
    fn phrase(&self) -> Phrase {
        (self.value, " in ", self.ballot).phrase()
    }
}

impl<B: Say + Copy, V: Say + Copy> Say for Option<Proposal<B, V>> {
    fn phrase(&self) -> Phrase {
        or(*self, "nothing")
    }
}
