//! The nine CRDT types behind one interface.

use playground_engine::param::Choice;
use playground_engine::time::Time;
use playground_engine::toolkit::crdt::{
    GCounter, Join, LwwRegister, MvRegister, OrSet, PnCounter, Text, TwoPhaseSet,
};
use playground_engine::value::{Phrase, Say, listed};
use playground_engine::words;
use std::collections::{BTreeMap, BTreeSet};

words! {
    /// The types of data.
    pub enum Kind {
        OrSet = "OR-set", GSet = "G-set", TwoPhaseSet = "2P-set", GCounter = "G-counter", PnCounter = "PN-counter",
        Lww = "LWW-register", Mv = "MV-register", LwwMap = "LWW-map", Text = "text",
    }
}

words! {
    /// The words that serve as elements, keys and values.
    pub enum Word { Milk = "milk", Bread = "bread", Tea = "tea", Jam = "jam", Eggs = "eggs" }
}

words! {
    /// The verb for a change, used in the explanation of a step.
    pub enum Did { Adds = "adds", Removes = "strikes out", Writes = "writes", Up = "counts up", Down = "counts down", Erases = "erases a word" }
}

/// One replica's copy of the data.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each is named after its type")]
pub enum Data {
    OrSet(OrSet<Word>),
    GSet(BTreeSet<Word>),
    TwoPhaseSet(TwoPhaseSet<Word>),
    GCounter(GCounter),
    PnCounter(PnCounter),
    Lww(LwwRegister<Word>),
    Mv(MvRegister<Word>),
    LwwMap(BTreeMap<Word, LwwRegister<Word>>),
    Text(Text<Word>),
}

/// An update as it is requested, before the replica adds metadata such as a tag or a timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "each says what it does")]
pub enum Change {
    Add(Word),
    Remove(Word),
    Up,
    Down,
    Write(Word),
    Map(Word, Word),
    Insert(Word, usize),
    Erase(usize),
}

impl Change {
    /// Returns the change that the operation with index `operation` and these arguments requests.
    pub fn asked(operation: u8, args: &[u64]) -> Self {
        let arg = |at: usize| args.get(at).copied().unwrap_or(0);
        let word = |at: usize| Word::at(arg(at));
        match operation {
            0 => Self::Add(word(0)),
            1 => Self::Remove(word(0)),
            2 => Self::Up,
            3 => Self::Down,
            4 => Self::Write(word(0)),
            5 => Self::Map(word(0), word(1)),
            6 => Self::Insert(word(0), arg(1) as usize),
            _ => Self::Erase(arg(0) as usize),
        }
    }

    /// Returns the index and the arguments of the operation that requests this change. The inverse of `asked`.
    pub fn operation(self) -> (u8, Vec<u64>) {
        match self {
            Self::Add(word) => (0, vec![word as u64]),
            Self::Remove(word) => (1, vec![word as u64]),
            Self::Up => (2, vec![]),
            Self::Down => (3, vec![]),
            Self::Write(word) => (4, vec![word as u64]),
            Self::Map(key, word) => (5, vec![key as u64, word as u64]),
            Self::Insert(word, place) => (6, vec![word as u64, place as u64]),
            Self::Erase(place) => (7, vec![place as u64]),
        }
    }

    /// Returns the equivalent change for the type `kind`: an addition or a removal. `None` for a removal that `kind` does not support.
    #[must_use]
    pub fn meant_for(self, kind: Kind) -> Option<Self> {
        // Whether the change adds rather than removes, its word, and its position in a text.
        let (comes, word, place) = match self {
            Self::Add(word) | Self::Write(word) | Self::Map(_, word) => (true, word, 0),
            Self::Up => (true, Word::Milk, 0),
            Self::Insert(word, place) => (true, word, place),
            Self::Remove(word) => (false, word, 0),
            Self::Down => (false, Word::Milk, 0),
            Self::Erase(place) => (false, Word::Milk, place),
        };
        Some(match (kind, comes) {
            (Kind::OrSet | Kind::GSet | Kind::TwoPhaseSet, true) => Self::Add(word),
            (Kind::OrSet | Kind::TwoPhaseSet, false) => Self::Remove(word),
            (Kind::GCounter | Kind::PnCounter, true) => Self::Up,
            (Kind::PnCounter, false) => Self::Down,
            (Kind::Lww | Kind::Mv, true) => Self::Write(word),
            (Kind::LwwMap, true) => match self {
                Self::Map(..) => self,
                _ => Self::Map(word, word),
            },
            (Kind::Text, true) => Self::Insert(word, place),
            (Kind::Text, false) => Self::Erase(place),
            (Kind::GSet | Kind::GCounter | Kind::Lww | Kind::Mv | Kind::LwwMap, false) => return None,
        })
    }
}

impl Data {
    /// Returns the empty state of the type `kind`.
    pub fn of(kind: Kind) -> Self {
        match kind {
            Kind::OrSet => Self::OrSet(OrSet::default()),
            Kind::GSet => Self::GSet(BTreeSet::new()),
            Kind::TwoPhaseSet => Self::TwoPhaseSet(TwoPhaseSet::default()),
            Kind::GCounter => Self::GCounter(GCounter::default()),
            Kind::PnCounter => Self::PnCounter(PnCounter::default()),
            Kind::Lww => Self::Lww(LwwRegister::default()),
            Kind::Mv => Self::Mv(MvRegister::default()),
            Kind::LwwMap => Self::LwwMap(BTreeMap::new()),
            Kind::Text => Self::Text(Text::default()),
        }
    }

    /// Describes the metadata that this copy keeps for merging, such as tags, timestamps or tombstones.
    pub fn inside(&self) -> Phrase {
        let written = |own: &LwwRegister<Word>| {
            own.value.map(|word| (word, " at ", Time(own.at.0), " by ", own.at.1).phrase())
        };
        let parts: Vec<Phrase> = match self {
            Self::OrSet(set) => set
                .tagged()
                .map(|(word, (count, by))| (*word, " from update ", *count, " of ", *by).phrase())
                .collect(),
            Self::GSet(_) => vec![],
            Self::TwoPhaseSet(set) => {
                set.removed.iter().map(|word| ("a tombstone of ", *word).phrase()).collect()
            }
            Self::GCounter(counter) => vec![counter.counts().phrase()],
            Self::PnCounter(own) => {
                vec![("up: ", own.up.counts().phrase(), "; down: ", own.down.counts().phrase()).phrase()]
            }
            Self::Lww(register) => written(register).into_iter().collect(),
            Self::Mv(register) => register
                .versions()
                .iter()
                .map(|(clock, word)| (*word, " at ", clock.phrase()).phrase())
                .collect(),
            Self::LwwMap(map) => map.values().filter_map(written).collect(),
            Self::Text(text) => vec![("erased words: ", text.parts() - text.values().count()).phrase()],
        };
        if parts.is_empty() { "nothing more".phrase() } else { Phrase::joined(parts, "; ") }
    }

    /// The faulty merge: adds the entries of two counters instead of taking their maximum. Other types are merged correctly.
    pub fn add(&mut self, other: &Self) {
        match (self, other) {
            (Self::GCounter(a), Self::GCounter(b)) => a.add(b),
            (Self::PnCounter(a), Self::PnCounter(b)) => {
                a.up.add(&b.up);
                a.down.add(&b.down);
            }
            (this, _) => this.join(other),
        }
    }

    /// The faulty removal: removes `word` from a G-set without a tombstone, so a later merge can bring the word back.
    /// Returns whether the word was removed.
    pub fn remove_plainly(&mut self, word: Word) -> bool {
        match self {
            Self::GSet(set) => set.remove(&word),
            _ => false,
        }
    }
}

impl Join for Data {
    fn join(&mut self, other: &Self) {
        match (self, other) {
            (Self::OrSet(a), Self::OrSet(b)) => a.join(b),
            (Self::GSet(a), Self::GSet(b)) => a.join(b),
            (Self::TwoPhaseSet(a), Self::TwoPhaseSet(b)) => a.join(b),
            (Self::GCounter(a), Self::GCounter(b)) => a.join(b),
            (Self::PnCounter(a), Self::PnCounter(b)) => a.join(b),
            (Self::Lww(a), Self::Lww(b)) => a.join(b),
            (Self::Mv(a), Self::Mv(b)) => a.join(b),
            (Self::LwwMap(a), Self::LwwMap(b)) => a.join(b),
            (Self::Text(a), Self::Text(b)) => a.join(b),
            _ => {}
        }
    }
}

impl Say for Data {
    fn phrase(&self) -> Phrase {
        let all = |words: Vec<Word>, between| match words[..] {
            [] => "nothing".phrase(),
            [only] => only.phrase(),
            _ => Phrase::joined(words.iter().map(Say::phrase), between),
        };
        match self {
            Self::OrSet(set) => all(set.elements().into_iter().collect(), ", "),
            Self::GSet(set) => all(set.iter().copied().collect(), ", "),
            Self::TwoPhaseSet(set) => all(set.iter().copied().collect(), ", "),
            Self::GCounter(counter) => counter.value().phrase(),
            Self::PnCounter(counter) => counter.value().phrase(),
            Self::Lww(register) => all(register.value.into_iter().collect(), ""),
            Self::Mv(register) => all(register.values().collect(), " or "),
            Self::LwwMap(map) => {
                let pairs = map.iter().filter_map(|(key, register)| Some((*key, ": ", register.value?)));
                let pairs: Vec<_> = pairs.collect();
                listed(pairs, "nothing")
            }
            Self::Text(text) => all(text.values().collect(), " "),
        }
    }
}
