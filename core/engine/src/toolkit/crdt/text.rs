//! A sequence CRDT for collaborative text editing.

use super::{Join, Tag};
use crate::base::id::NodeId;

/// A replicated growable array (RGA: Roh et al. 2011). Each piece records the piece after which it was inserted.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Text<T>(Vec<Piece<T>>);

/// One element of a [`Text`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Piece<T> {
    /// Greater than the id of every piece that its writer had seen.
    id: Tag,
    after: Option<Tag>,
    /// The element's value.
    pub value: T,
    is_erased: bool,
}

impl<T> Piece<T> {
    /// Returns the piece's unique id.
    pub fn id(&self) -> Tag {
        self.id
    }

    /// Returns whether the piece is a tombstone.
    pub fn is_erased(&self) -> bool {
        self.is_erased
    }
}

impl<T> Default for Text<T> {
    fn default() -> Self {
        Self(vec![])
    }
}

impl<T: Copy> Text<T> {
    /// Returns a piece that inserts `value` at the visible index `place`, or at the end if the text is shorter.
    pub fn piece(&self, place: usize, value: T, node: NodeId) -> Piece<T> {
        let after = place.checked_sub(1).and_then(|at| self.shown().nth(at).or_else(|| self.shown().last()));
        let count = self.0.iter().map(|piece| piece.id.0).max().unwrap_or(0) + 1;
        Piece { id: (count, node), after: after.map(|piece| piece.id), value, is_erased: false }
    }

    /// Returns a tombstone for the piece at the visible index `place`, if there is one.
    pub fn erased(&self, place: usize) -> Option<Piece<T>> {
        self.shown().nth(place).map(|piece| Piece { is_erased: true, ..*piece })
    }

    /// Returns the pieces in order, including erased ones.
    pub fn pieces(&self) -> &[Piece<T>] {
        &self.0
    }

    /// Returns the number of pieces, including erased ones.
    pub fn parts(&self) -> usize {
        self.0.len()
    }

    /// Inserts a piece or applies its erasure. The text must contain the piece's predecessor, unless the text is a delta.
    pub fn take(&mut self, piece: Piece<T>) {
        match self.0.iter_mut().find(|known| known.id == piece.id) {
            Some(known) => known.is_erased |= piece.is_erased,
            None => self.put(piece),
        }
    }

    fn shown(&self) -> impl Iterator<Item = &Piece<T>> {
        self.0.iter().filter(|piece| !piece.is_erased)
    }

    /// Returns the visible values in order.
    pub fn values(&self) -> impl Iterator<Item = T> + '_ {
        self.shown().map(|piece| piece.value)
    }

    /// Inserts a piece after its predecessor. Among pieces with the same predecessor, the greatest id comes first.
    fn put(&mut self, piece: Piece<T>) {
        let mut at = self.0.iter().position(|known| Some(known.id) == piece.after).map_or(0, |at| at + 1);
        while self.0.get(at).is_some_and(|next| next.id > piece.id) {
            at += 1;
        }
        self.0.insert(at, piece);
    }
}

impl<T: Copy> Join for Text<T> {
    fn join(&mut self, other: &Self) {
        let mut new = other.0.clone();
        // A piece has a greater id than its predecessor, so this order inserts predecessors first.
        new.sort_by_key(|piece| piece.id);
        new.into_iter().for_each(|piece| self.take(piece));
    }
}
