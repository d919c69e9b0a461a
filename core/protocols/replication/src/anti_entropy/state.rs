//! The memory of a replica.

use playground_engine::id::NodeId;
use playground_engine::timers;
use playground_engine::toolkit::lost_writes::LastWrite;
use playground_engine::toolkit::merkle::{Digest, Tree, leaf};
use playground_engine::toolkit::shown::Shown;
use playground_engine::value::{Phrase, Say, Value, or};
use playground_engine::words;

words! {
    /// The keys there can be, in the order of their ranges.
    pub enum Key {
        Ada = "ada", Alan = "alan", Barbara = "barbara", Butler = "butler", Donald = "donald", Edsger = "edsger",
        Frances = "frances", Grace = "grace", Ivan = "ivan", Jim = "jim", John = "john", Leslie = "leslie",
        Nancy = "nancy", Niklaus = "niklaus", Radia = "radia", Tony = "tony",
    }
}

words! {
    /// The words that can be written for a key.
    pub enum Word { Tea = "tea", Coffee = "coffee", Milk = "milk", Juice = "juice", Water = "water" }
}

/// Ranges of keys: leaves of the tree.
pub const RANGES: usize = 8;
/// Keys of a range.
const RANGE_KEYS: usize = 16 / RANGES;

timers! { Timer;
    /// When it fires, a replica compares itself with another.
    Compare = "next comparison";
    /// When it fires, a comparison has timed out.
    Patience = "timeout";
    /// When it fires, a replica gets a random write.
    Write = "next write";
    /// When it fires, tombstones go: only in the twin.
    Drop = "drop tombstones";
}

/// Which of two writes of a key wins: the count decides, and of equal ones the name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// One more than the highest that the writer knew.
    pub count: u32,
    /// The replica that wrote it.
    pub by: NodeId,
}

impl From<Version> for Value {
    fn from(version: Version) -> Self {
        Self::Ballot(version.count, Some(version.by))
    }
}

/// The entry of a key: a value or a tombstone, with its version.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The entry's version.
    pub version: Version,
    /// The value; `None` is a tombstone.
    pub value: Option<Word>,
}

impl Say for Entry {
    fn phrase(&self) -> Phrase {
        (or(self.value, "deleted"), ", version ", self.version).phrase()
    }
}

/// A key with what stands for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Pair(pub Key, pub Entry);

impl Say for Pair {
    fn phrase(&self) -> Phrase {
        (self.0, " ← ", self.1).phrase()
    }
}

/// All that a replica stores: on disk.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Store {
    /// The entry of each key.
    pub entries: [Option<Entry>; 16],
    /// Comparisons that it has begun, so that a late answer to an older one is known even after a crash.
    pub walks: u32,
}

impl Store {
    /// The entry of a key.
    pub fn get(&self, key: Key) -> Option<Entry> {
        self.entries[key as usize]
    }

    /// The pairs of a range.
    pub fn range(&self, range: usize) -> Vec<Pair> {
        let keys = Key::ALL.iter().skip(range * RANGE_KEYS).take(RANGE_KEYS);
        keys.filter_map(|key| Some(Pair(*key, self.get(*key)?))).collect()
    }

    /// Returns the store's hash tree.
    pub fn tree(&self) -> Tree {
        let digest = |range: usize| {
            let mut bytes = vec![];
            for Pair(key, Entry { version, value }) in self.range(range) {
                bytes.push(key as u8);
                bytes.extend(version.count.to_le_bytes());
                bytes.extend(version.by.0.to_le_bytes());
                bytes.push(value.map_or(0, |value| value as u8 + 1));
            }
            leaf(&bytes)
        };
        let leaves: Vec<Digest> = (0..RANGES).map(digest).collect();
        Tree::of(&leaves)
    }
}

/// A replica.
#[derive(Debug, Clone, Default, Hash)]
pub struct Replica {
    /// The replica's store.
    pub store: Store,
    /// The most recent hash tree comparison that this replica initiated, whether in progress or finished.
    pub walk: Option<Walk>,
    /// The last write that it acknowledged, for anomaly detectors.
    pub last_write: Shown<LastWrite<Pair>>,
}

/// The state of a comparison, at the replica that began the comparison.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Walk {
    /// The replica whose tree is compared.
    pub peer: NodeId,
    /// The comparison's sequence number, used to recognise late replies to earlier comparisons.
    pub number: u32,
    /// The tree positions for which no answer has arrived yet.
    pub open: Vec<u8>,
    /// The tree positions compared so far, each with whether the hashes differed.
    pub seen: Vec<(u8, bool)>,
}
