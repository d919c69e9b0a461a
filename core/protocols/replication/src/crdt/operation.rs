//! Operations: updates together with the metadata, such as tags and timestamps, that their source replica has added.

use super::data::{Change, Data, Kind, Word};
use playground_engine::id::NodeId;
use playground_engine::toolkit::crdt::{Join, LwwRegister, MvRegister, OrSet, Piece, Tag};
use playground_engine::value::{Phrase, Say, or};

/// An operation that every replica applies exactly once, in causal order (Shapiro et al. 2011 §2.2.2).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each says what it does")]
pub enum Op {
    /// Adds an element with a unique tag.
    Add(Word, Tag),
    /// Removes an element. Carries the element's tags that the originating replica had seen.
    Remove(Word, Vec<Tag>),
    Up,
    Down,
    Write(LwwRegister<Word>),
    /// Writes a multi-value register, replacing every value that the originating replica had seen.
    Replace(MvRegister<Word>),
    Map(Word, LwwRegister<Word>),
    Insert(Piece<Word>),
    Erase(Piece<Word>),
}

impl Data {
    /// Returns the operation for `change`, as the `count`-th update of a node whose clock shows `clock_us`; `None` if
    /// this type has no such change, or if it would change nothing.
    pub fn operation(&self, change: Change, node: NodeId, count: u32, clock_us: u64) -> Option<Op> {
        let written = |word| LwwRegister { at: (clock_us, node), value: Some(word) };
        Some(match (self, change) {
            (Self::OrSet(_), Change::Add(word)) => Op::Add(word, (count, node)),
            (Self::OrSet(set), Change::Remove(word)) => Op::Remove(word, set.tags(word)),
            (Self::GSet(set), Change::Add(word)) if !set.contains(&word) => Op::Add(word, (count, node)),
            (Self::TwoPhaseSet(set), Change::Add(word)) if !set.added.contains(&word) => {
                Op::Add(word, (count, node))
            }
            (Self::TwoPhaseSet(set), Change::Remove(word)) if set.iter().any(|own| *own == word) => {
                Op::Remove(word, vec![])
            }
            (Self::GCounter(_) | Self::PnCounter(_), Change::Up) => Op::Up,
            (Self::PnCounter(_), Change::Down) => Op::Down,
            (Self::Lww(_), Change::Write(word)) => Op::Write(written(word)),
            (Self::Mv(register), Change::Write(word)) => Op::Replace(register.written(word, node)),
            (Self::LwwMap(_), Change::Map(key, word)) => Op::Map(key, written(word)),
            (Self::Text(text), Change::Insert(word, place)) => Op::Insert(text.piece(place, word, node)),
            (Self::Text(text), Change::Erase(place)) => Op::Erase(text.erased(place)?),
            _ => return None,
        })
    }

    /// Applies `op`, which originated at the replica `by`.
    pub fn take(&mut self, op: &Op, by: NodeId) {
        match (self, op) {
            (Self::OrSet(set), Op::Add(word, tag)) => set.add(*word, *tag),
            (Self::OrSet(set), Op::Remove(_, tags)) => set.remove_tags(tags),
            (Self::GSet(set), Op::Add(word, _)) => _ = set.insert(*word),
            (Self::TwoPhaseSet(set), Op::Add(word, _)) => _ = set.added.insert(*word),
            (Self::TwoPhaseSet(set), Op::Remove(word, _)) => _ = set.removed.insert(*word),
            (Self::GCounter(counter), _) => counter.up(by),
            (Self::PnCounter(counter), Op::Down) => counter.down.up(by),
            (Self::PnCounter(counter), _) => counter.up.up(by),
            (Self::Lww(register), Op::Write(written)) => register.join(written),
            (Self::Mv(register), Op::Replace(written)) => register.join(written),
            (Self::LwwMap(map), Op::Map(key, written)) => map.entry(*key).or_default().join(written),
            (Self::Text(text), Op::Insert(piece) | Op::Erase(piece)) => text.take(*piece),
            _ => {}
        }
    }

    /// Returns the delta for `op`, which was just applied here: a small state that peers can merge (Almeida et al. 2018, definition 1).
    #[must_use]
    pub fn delta(&self, kind: Kind, op: &Op, by: NodeId) -> Self {
        let mut delta = Self::of(kind);
        match (self, &mut delta) {
            // A merge takes the maximum instead of adding, so the delta carries the replica's total count, not the increment.
            (Self::GCounter(all), Self::GCounter(delta)) => *delta = all.delta(by),
            (Self::PnCounter(all), Self::PnCounter(delta)) => {
                (delta.up, delta.down) = (all.up.delta(by), all.down.delta(by));
            }
            (_, Self::OrSet(set)) => {
                *set = OrSet::delta();
                delta.take(op, by);
            }
            _ => delta.take(op, by),
        }
        delta
    }

    /// Returns the size of this state, as a number of elements, counter entries or pieces of text.
    pub fn parts(&self) -> usize {
        match self {
            Self::OrSet(set) => set.parts(),
            Self::GSet(set) => set.len(),
            Self::TwoPhaseSet(set) => set.added.len() + set.removed.len(),
            Self::GCounter(counter) => counter.parts(),
            Self::PnCounter(counter) => counter.up.parts() + counter.down.parts(),
            Self::Lww(_) => 1,
            Self::Mv(register) => register.values().count(),
            Self::LwwMap(map) => map.len(),
            Self::Text(text) => text.parts(),
        }
    }
}

impl Say for Op {
    fn phrase(&self) -> Phrase {
        match self {
            Self::Add(word, _) => ("add ", *word).phrase(),
            Self::Remove(word, _) => ("remove ", *word).phrase(),
            Self::Up => "count up".phrase(),
            Self::Down => "count down".phrase(),
            Self::Write(LwwRegister { value, .. }) => ("write ", or(*value, "")).phrase(),
            Self::Replace(register) => ("write ", register.values().collect::<Vec<_>>()).phrase(),
            Self::Map(key, LwwRegister { value, .. }) => (*key, ": ", or(*value, "")).phrase(),
            Self::Insert(piece) => ("type ", piece.value).phrase(),
            Self::Erase(piece) => ("erase ", piece.value).phrase(),
        }
    }
}
