//! The state of a node: its data, and what it knows about each peer's heartbeats.

use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::timers;
use playground_engine::toolkit::phi::Arrivals;
use playground_engine::toolkit::shown::Shown;
use playground_engine::value::{Phrase, Say, Value};
use playground_engine::words;

words! {
    /// The keys, which are the names of customers who place orders.
    pub enum Key { Ada = "ada", Grace = "grace", Jim = "jim" }
}

words! {
    /// The values: an order each.
    pub enum Word { Tea = "tea", Coffee = "coffee", Milk = "milk", Juice = "juice", Water = "water" }
}

words! {
    /// Two ways to judge the same heartbeats.
    pub enum Detector {
        /// A silence that is longer than a given time means a crash.
        Timeout = "timeout",
        /// A silence that is too unlikely means a crash.
        Phi = "phi",
    }
}

timers! { Timer;
    /// When it fires, a node sends its heartbeats.
    Beat = "next heartbeat";
    /// When it fires, a node checks how long each peer has been silent.
    Look = "next check";
}

/// The version of a write. Versions are ordered by `count`, and ties are broken by the writer's id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// One more than the highest count that the writer knew for this key.
    pub count: u32,
    /// The node that was asked to write.
    pub by: NodeId,
}

impl From<Version> for Value {
    fn from(version: Version) -> Self {
        Self::Ballot(version.count, Some(version.by))
    }
}

/// The entry of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The entry's version.
    pub version: Version,
    /// The value.
    pub value: Word,
}

/// A key and its entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Pair(pub Key, pub Entry);

impl Say for Pair {
    fn phrase(&self) -> Phrase {
        let Self(key, Entry { version, value }) = *self;
        (key, " ← ", value, ", version ", version).phrase()
    }
}

/// The replicated data: all of it on disk.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Data([Option<Entry>; Key::ALL.len()]);

impl Data {
    /// The entry of a key.
    pub fn get(&self, key: Key) -> Option<Entry> {
        self.0[key as usize]
    }

    /// Returns the version of each key; `None` for a key without an entry.
    pub fn versions(&self) -> Vec<Option<Version>> {
        self.0.iter().map(|entry| entry.map(|entry| entry.version)).collect()
    }

    /// Stores the entry if it is newer than the key's current entry. Returns whether it was stored.
    pub fn take(&mut self, Pair(key, entry): Pair) -> bool {
        let own = &mut self.0[key as usize];
        let is_newer = own.is_none_or(|own| own.version < entry.version);
        if is_newer {
            *own = Some(entry);
        }
        is_newer
    }

    /// Returns the entries that are newer than `versions`, which lists another node's version of each key.
    pub fn lacking(&self, versions: &[Option<Version>]) -> Vec<Pair> {
        let newer = |(key, had): (&Key, &Option<Version>)| {
            let entry = self.get(*key).filter(|entry| Some(entry.version) > *had)?;
            Some(Pair(*key, entry))
        };
        Key::ALL.iter().zip(versions).filter_map(newer).collect()
    }
}

/// A node's disk: all that a crash leaves.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The start time of the node's last incarnation; `None` before the first start.
    pub started: Option<LocalTime>,
    /// The data.
    pub data: Data,
}

/// A node.
#[derive(Debug, Clone, Hash)]
pub struct Node {
    /// The start time of this incarnation, by the node's own clock. It is later than every earlier start time, so it identifies the
    /// incarnation.
    pub started: LocalTime,
    /// The data.
    pub data: Data,
    /// The number of heartbeats sent to each peer since the node started.
    pub beats: u64,
    /// The local time at which the node last checked its peers for missing heartbeats.
    pub looked_at: LocalTime,
    /// The detectors' state for each other node.
    pub peers: Vec<Peer>,
    /// The peer that this node trusted again in the last step. Only a property reads it.
    pub taken_back: Option<NodeId>,
    /// The last write that this node has acknowledged since it started. Only the detector of lost writes reads it.
    pub last_write: Shown<Option<Pair>>,
}

/// The detector's state for one monitored peer.
#[derive(Debug, Clone, Hash)]
pub struct Peer {
    /// The monitored peer.
    pub node: NodeId,
    /// The start time and the sequence number in the peer's newest heartbeat.
    pub newest: Option<(LocalTime, u64)>,
    /// When that heartbeat arrived, or else when monitoring began.
    pub heard: LocalTime,
    /// The intervals between the peer's heartbeats, for the phi detector.
    pub arrivals: Arrivals,
    /// How long the peer may be silent before the timeout detector suspects it, in microseconds.
    pub timeout_us: u64,
    /// The timeout that most recently caused a false suspicion of this peer, in microseconds; 0 if there has been none.
    pub too_short_us: u64,
    /// Whether each detector suspects the peer, indexed by [`Detector`].
    pub suspected: [bool; 2],
    /// Whether the peer has reappeared after a suspicion or restart, and has not yet shown that its data is up to date.
    pub returns: bool,
    /// Whether this node has sent data to the peer since sending its last heartbeat.
    pub was_told: bool,
}

impl Peer {
    /// Returns the time from when the peer was last heard until `at`, in microseconds.
    pub const fn silence_us(&self, at: LocalTime) -> u64 {
        at.0.saturating_sub(self.heard.0)
    }

    /// Returns whether the detector `by` suspects the peer.
    pub const fn is_suspected(&self, by: Detector) -> bool {
        self.suspected[by as usize]
    }
}
