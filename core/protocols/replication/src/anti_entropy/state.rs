//! The state of a replica.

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

/// Number of key ranges. Each range is a leaf of the Merkle tree.
pub const RANGES: usize = 8;
/// Number of keys in each range.
const RANGE_KEYS: usize = 16 / RANGES;

timers! { Timer;
    /// When it fires, a replica starts a comparison with a random peer.
    Compare = "next comparison";
    /// When it fires, a comparison has timed out.
    Patience = "timeout";
    /// When it fires, a replica gets a random write.
    Write = "next write";
    /// When it fires, a replica drops its tombstones. Only the faulty variant sets this timer.
    Drop = "drop tombstones";
}

/// The version of a write. The higher `count` wins, and `by` breaks a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// One more than the highest count that the writer knew for the key.
    pub count: u32,
    /// The replica that accepted the write.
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

/// A key and its entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Pair(pub Key, pub Entry);

impl Say for Pair {
    fn phrase(&self) -> Phrase {
        (self.0, " ← ", self.1).phrase()
    }
}

/// A replica's durable state, which survives a crash.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Store {
    /// The entry of each key.
    pub entries: [Option<Entry>; 16],
    /// Number of comparisons that the replica has begun. It is on disk so that late replies are recognised even after a crash.
    pub walks: u32,
}

impl Store {
    /// The entry of a key.
    pub fn get(&self, key: Key) -> Option<Entry> {
        self.entries[key as usize]
    }

    /// Returns the stored keys of the range with this index, each with its entry.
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
    /// The last write that the replica acknowledged, for anomaly detectors.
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
