//! The memory of a process.

use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::value::{Phrase, Say};
use playground_engine::words;

words! {
    /// The texts that a post can have.
    pub enum Word { Lunch = "lunch?", Yes = "yes", No = "no", When = "when?", Noon = "noon", Bye = "bye" }
}

words! {
    /// The kind of event.
    pub enum Did { Worked = "works", Sent = "sends", Heard = "hears" }
}

/// A hybrid logical time: the latest physical time that a process knows of, and a counter that orders events with that same time.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hybrid {
    /// The latest physical time that the process knows of.
    pub time: LocalTime,
    /// The logical counter, which orders events with the same `time`. It restarts at 0 when `time` advances past all known hybrid times.
    pub count: u32,
}

impl Hybrid {
    /// Returns the hybrid time of the next event. `wall` is the physical clock's reading, and `heard` is the hybrid time of the
    /// received message, if any (2014, figure 5).
    #[must_use]
    pub fn next(self, wall: LocalTime, heard: Option<Self>) -> Self {
        let heard = heard.unwrap_or_default();
        let time = self.time.max(heard.time).max(wall);
        let last =
            [self, heard].into_iter().filter(|known| known.time == time).map(|known| known.count).max();
        Self { time, count: last.map_or(0, |count| count.saturating_add(1)) }
    }
}

impl Say for Hybrid {
    fn phrase(&self) -> Phrase {
        if self.count == 0 { self.time.phrase() } else { (self.time, " + ", self.count).phrase() }
    }
}

/// Maximum number of its own events that a process keeps for display.
pub const EVENTS_MAX: usize = 12;
/// Capacity of a hold-back queue, in posts. A further post pushes the oldest out.
pub const KEPT_BACK_MAX: usize = 32;

/// A process.
#[derive(Debug, Clone, Default, Hash)]
pub struct Process {
    /// The process's clocks and its record of delivered posts. These are durable, so that timestamps are not reused after a crash.
    pub disk: Disk,
    /// The process's last events, the newest last.
    pub events: Vec<Event>,
    /// The hold-back queue: posts that arrived before a post that they depend on.
    pub kept_back: Vec<Post>,
}

/// A node's disk: all that a crash leaves.
#[derive(Debug, Clone, Default, Hash)]
pub struct Disk {
    /// Lamport's clock.
    pub lamport: u32,
    /// The vector clock. The process's own entry is the number of its events.
    pub vector: VectorClock,
    /// The hybrid clock.
    pub hybrid: Hybrid,
    /// For each process, the number of its posts that this process has delivered. A process delivers its own posts when it sends them.
    pub seen: VectorClock,
    /// The last delivered posts as (author, number, text), the newest last. Holds up to [`EVENTS_MAX`] posts, or more if the last
    /// delivering step delivered more.
    pub read: Vec<(NodeId, u32, Word)>,
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Event {
    /// The event's number in its process, from 1.
    pub number: u32,
    /// The event's kind.
    pub did: Did,
    /// For a receive event: the sender, and the number of the send event.
    pub cause: Option<(NodeId, u32)>,
    /// The vector-clock order of the send event `cause` relative to this process's previous event.
    pub compared: Option<Relation>,
    /// Lamport's time.
    pub lamport: u32,
    /// Vector time.
    pub vector: VectorClock,
    /// Hybrid time.
    pub hybrid: Hybrid,
    /// The reading of the process's physical clock at the event.
    pub wall: LocalTime,
}

/// A received post, which may have to wait in the hold-back queue.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Post {
    /// The post's author.
    pub from: NodeId,
    /// For each process, the number of its posts that the author had delivered, including this post.
    pub seen: VectorClock,
    /// The post's text.
    pub word: Word,
}
