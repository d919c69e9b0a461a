//! The state of clients and replicas.

use super::message::Msg;
use playground_engine::id::{NodeId, OperationId};
use playground_engine::time::LocalTime;
use playground_engine::timers;
use playground_engine::toolkit::client_history::ClientSeen;
use playground_engine::toolkit::registers::{Answer, Call};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::value::{Phrase, Say, Value};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// The value that a delete writes. It has a version like any other, and reads as 0, as x does before its first write.
pub const TOMBSTONE: u32 = u32::MAX;

/// Returns a stored value as a sentence names it: `20`, `a tombstone`.
pub(super) fn name(value: u32) -> String {
    if value == TOMBSTONE { "a tombstone".into() } else { value.to_string() }
}

/// Maximum number of operations that a client queues.
pub const QUEUE_MAX: usize = 8;
/// Maximum number of siblings in a copy. Each client contributes at most one sibling, unless its disk has lost its version vector.
const SIBLINGS_MAX: usize = 8;

timers! { Timer;
    /// When it fires, a client reads or writes something by itself.
    Load = "next read or write";
    /// When it fires, a client's request times out, and the client resends it.
    Patience = "request timeout";
    /// When it fires, a stand-in tries to hand over what it keeps for others.
    Hand = "handoff";
    /// When it fires, a replica removes its tombstones.
    Purge = "purge";
}

/// The version of a value, which decides which of two values is newer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Version {
    /// A timestamp from the writer's local clock, and the writer's id to break ties.
    At(LocalTime, NodeId),
    /// An ABD version: a counter higher than any that the writer's query found, and the writer's id to break ties.
    Count(u32, NodeId),
    /// A vector clock that covers this write and all writes that its writer had seen.
    Vector(VectorClock),
    /// Another version, with the W of a writer that has changed its write quorum. Readers use this W only to interpret a late reply.
    Turned(Box<Self>, u8),
}

/// The writer's W does not affect the protocol's state, so it is left out of the hash.
impl Hash for Version {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        std::mem::discriminant(self.plain()).hash(hasher);
        match self.plain() {
            Self::At(time, by) => (time, by).hash(hasher),
            Self::Count(count, by) => (count, by).hash(hasher),
            Self::Vector(clock) => clock.hash(hasher),
            Self::Turned(..) => {}
        }
    }
}

impl Version {
    /// Returns the version without its `Turned` wrapper, which only records the writer's write quorum W.
    pub(super) const fn plain(&self) -> &Self {
        if let Self::Turned(version, _) = self { version } else { self }
    }

    /// Returns whether this version equals `other` or is newer.
    pub fn covers(&self, other: &Self) -> bool {
        match (self.plain(), other.plain()) {
            (Self::At(time, by), Self::At(other, other_by)) => (time, by) >= (other, other_by),
            (Self::Count(count, by), Self::Count(other, other_by)) => (count, by) >= (other, other_by),
            (Self::Vector(own), Self::Vector(other)) => {
                matches!(own.compare(other), Relation::After | Relation::Equal)
            }
            _ => false,
        }
    }

    /// Returns the counter of a `Version::Count`, or 0 for a timestamp or a vector clock.
    pub const fn count(&self) -> u32 {
        if let Self::Count(count, _) = self.plain() { *count } else { 0 }
    }
}

impl Say for Version {
    fn phrase(&self) -> Phrase {
        match self {
            Self::At(time, by) => (*by, " at ", *time).phrase(),
            Self::Count(count, by) => Value::Ballot(*count, Some(*by)).phrase(),
            Self::Vector(clock) => clock.phrase(),
            Self::Turned(version, _) => version.phrase(),
        }
    }
}

/// A copy of x: the newest value with its version, or several values, called *siblings*, if their versions are concurrent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Held(pub Vec<(u32, Version)>);

impl Held {
    /// Returns whether, for every version in `other`, `self` contains that version or a newer one.
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(_, version)| self.has(version))
    }

    /// Returns whether `self` contains `version` or a newer version.
    pub(super) fn has(&self, version: &Version) -> bool {
        self.0.iter().any(|(_, own)| own.covers(version))
    }

    /// Adds the versions of `other` that this copy does not cover, and drops the versions that they replace.
    pub fn merge(&mut self, other: &Self) {
        for (value, version) in &other.0 {
            if !self.has(version) {
                self.0.retain(|(_, own)| !version.covers(own));
                let at = self.0.partition_point(|(own, _)| own < value);
                self.0.insert(at, (*value, version.clone()));
                self.0.truncate(SIBLINGS_MAX);
            }
        }
    }

    /// Returns the value of x: 0 before the first write and after a delete, and the largest value if there are siblings.
    pub fn value(&self) -> u32 {
        self.0.iter().map(|(value, _)| *value).rfind(|value| *value != TOMBSTONE).unwrap_or(0)
    }

    /// Returns all values, as a read returns them. A tombstone or an empty copy reads as 0.
    pub fn values(&self) -> Vec<u64> {
        let answered = |(value, _): &(u32, Version)| if *value == TOMBSTONE { 0 } else { u64::from(*value) };
        if self.0.is_empty() { vec![0] } else { self.0.iter().map(answered).collect() }
    }

    /// Returns whether there is at least one stored value, and all stored values are tombstones.
    pub(super) fn is_deleted(&self) -> bool {
        self.0.first().is_some_and(|(value, _)| *value == TOMBSTONE)
    }

    /// Returns whether any of the stored values is a tombstone.
    pub(super) fn has_tombstone(&self) -> bool {
        self.0.last().is_some_and(|(value, _)| *value == TOMBSTONE)
    }

    /// Returns a clone that contains only the tombstones.
    pub(super) fn tombstones(&self) -> Self {
        Self(self.0.iter().filter(|(value, _)| *value == TOMBSTONE).cloned().collect())
    }

    /// Returns the value, or [`TOMBSTONE`] if x is deleted.
    pub(super) fn shown(&self) -> u32 {
        if self.is_deleted() { TOMBSTONE } else { self.value() }
    }

    /// Returns a clone with those tombstones of `other` added that replace none of its values. For such a tombstone,
    /// a copy that has purged it is equivalent to a copy that still has it.
    pub(super) fn with_tombstones_of(&self, other: &Self) -> Self {
        let mut agreeing = other.tombstones();
        agreeing.0.retain(|(_, tombstone)| {
            !self.0.iter().any(|(value, own)| *value != TOMBSTONE && tombstone.covers(own))
        });
        let mut all = self.clone();
        all.merge(&agreeing);
        all
    }
}

/// Returns a stored value as a panel shows it: `20`, `deleted`.
pub(super) fn value_phrase(value: u32) -> Phrase {
    if value == TOMBSTONE { "deleted".phrase() } else { value.phrase() }
}

impl Say for Held {
    fn phrase(&self) -> Phrase {
        if self.0.is_empty() {
            return "nothing".phrase();
        }
        let describe =
            |(value, version): &(u32, Version)| (value_phrase(*value), " (", version.phrase(), ")").phrase();
        Phrase::joined(self.0.iter().map(describe), " and ")
    }
}

/// A replica, or a stand-in. All of it is on disk.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The value that the replica stores, or several concurrent values, each with its version.
    pub held: Held,
    /// At a stand-in: the replicas to which it must still hand over `held`.
    pub owes: ServerSet,
}

/// The disk of a client.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    /// The number of rounds that the client has begun.
    pub rounds: u32,
    /// The timestamp, in microseconds, or the ABD counter of the last version that the client created.
    pub stamp: u64,
    /// The client's version vector, which covers its own writes and the writes that it has read.
    pub knows: VectorClock,
}

/// A requested operation: its id and its call.
pub type Wish = (OperationId, Call);

/// A client. It coordinates its reads and writes itself.
#[derive(Debug, Clone, Hash)]
pub struct Client {
    /// The client's persistent state, which survives a crash.
    pub memory: Memory,
    /// R: the number of replicas that must reply to a query.
    pub r: u8,
    /// W: the number of replicas that must acknowledge a write.
    pub w: u8,
    /// The round under way.
    pub round: Option<Round>,
    /// The operations that wait for the current operation to end, oldest first.
    pub queue: VecDeque<Wish>,
    /// The last round of the last operation that ended.
    pub done: Option<Round>,
}

/// One phase of an operation: a query or a store request sent to the replicas, and the replies so far.
#[derive(Debug, Clone, Hash)]
pub struct Round {
    /// The client operation that this round of requests is part of.
    pub wish: Wish,
    /// The sequence number of this round, counted per client and used to match replies to requests.
    pub number: u32,
    /// Whether this is a store round rather than a query round.
    pub stores: bool,
    /// The value to be stored; the value read, once the operation has ended.
    pub held: Held,
    /// The nodes that have replied, each with its copy of x in a query round, or an empty copy in a store round.
    pub answers: Vec<(NodeId, Held)>,
    /// The number of replicas that the client believes to have replied, which faulty variants overstate. Set when the
    /// operation ends; during a write-back, it is the number for the query round.
    pub sure: u8,
}

impl Round {
    /// Returns this round's request for the replica `home`, or for its stand-in.
    pub fn message(&self, home: NodeId) -> Msg {
        let number = self.number;
        if self.stores { Msg::Store { number, home, held: self.held.clone() } } else { Msg::Ask { number } }
    }

    /// Returns whether the node `id` has replied in this round.
    pub fn has_heard(&self, id: NodeId) -> bool {
        self.answers.iter().any(|(from, _)| *from == id)
    }
}

impl Client {
    /// Returns the client's pending operation and last result, in the form that [`playground_engine::toolkit::client_history`] needs.
    pub fn seen(&self) -> ClientSeen {
        let answer = self.done.as_ref().map(|done| match done.wish.1 {
            Call::Get { .. } => Answer::Value(done.held.value()),
            _ => Answer::Done,
        });
        let as_put = |call| match call {
            Call::Put { key, value: TOMBSTONE } => Call::Put { key, value: 0 },
            call => call,
        };
        let waits = self.round.as_ref().map(|round| (round.wish.0.0 as u32, as_put(round.wish.1)));
        ClientSeen { waits, answer }
    }
}
