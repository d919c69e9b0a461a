//! The memory of a process.

use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::value::{Phrase, Say};
use playground_engine::words;

words! {
    /// The posts.
    pub enum Word { Lunch = "lunch?", Yes = "yes", No = "no", When = "when?", Noon = "noon", Bye = "bye" }
}

words! {
    /// The kind of event.
    pub enum Did { Worked = "works", Sent = "sends", Heard = "hears" }
}

/// A hybrid time: the latest clock on the wall that it knows of, and a count of events at that time.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hybrid {
    /// The latest clock on the wall known.
    pub time: LocalTime,
    /// Events since, where it has not moved.
    pub count: u32,
}

impl Hybrid {
    /// The time of the next event, on which the wall shows `wall`, and which hears of `heard` (2014, figure 5).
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

/// Events of its own that a process can show.
pub const EVENTS_MAX: usize = 12;
/// Posts that can wait for others at a process. A further one pushes the oldest out.
pub const KEPT_BACK_MAX: usize = 32;

/// A process.
#[derive(Debug, Clone, Default, Hash)]
pub struct Process {
    /// The process's clocks and its record of delivered posts. These are durable, so that timestamps are not reused after a crash.
    pub disk: Disk,
    /// The process's last events, the newest last.
    pub events: Vec<Event>,
    /// Posts that came before what they answer.
    pub kept_back: Vec<Post>,
}

/// A node's disk: all that a crash leaves.
#[derive(Debug, Clone, Default, Hash)]
pub struct Disk {
    /// Lamport's clock.
    pub lamport: u32,
    /// The vector clock. Its own entry is the number of its events.
    pub vector: VectorClock,
    /// The hybrid clock.
    pub hybrid: Hybrid,
    /// Posts read, of each process; of its own those posted.
    pub seen: VectorClock,
    /// The last posts it has read, the newest last: [`EVENTS_MAX`] of them, or all that it last read in one step.
    pub read: Vec<(NodeId, u32, Word)>,
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Event {
    /// The event's number in its process, from 1.
    pub number: u32,
    /// The event's kind.
    pub did: Did,
    /// The event that sent what it heard.
    pub cause: Option<(NodeId, u32)>,
    /// The vector-clock order of the send event `cause` relative to this process's previous event.
    pub compared: Option<Relation>,
    /// Lamport's time.
    pub lamport: u32,
    /// Vector time.
    pub vector: VectorClock,
    /// Hybrid time.
    pub hybrid: Hybrid,
    /// The clock on the wall.
    pub wall: LocalTime,
}

/// A post that waits.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Post {
    /// The post's author.
    pub from: NodeId,
    /// Posts that its sender had seen, this one included.
    pub seen: VectorClock,
    /// The post.
    pub word: Word,
}
