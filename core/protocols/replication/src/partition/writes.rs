//! A copy of the writes: what is for lunch, and what was ever accepted and lost.

use super::state::Epoch;
use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::crdt::{Join, MvRegister};
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::value::{Phrase, Say, listed};
use playground_engine::words;

words! {
    /// Dishes for lunch: the values of the register.
    pub enum Dish { Pizza = "pizza", Sushi = "sushi", Soup = "soup", Salad = "salad", Tacos = "tacos", Curry = "curry" }
}

/// The id of a write: the server that wrote it, and its sequence number at that server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// The server that wrote it: a leader, or any server with `local-writes`.
    pub by: NodeId,
    /// The number of writes that this server had made, including this write.
    pub count: u32,
}

impl Dot {
    /// Returns this id as one number, for marks: the server in the high 32 bits, and the count in the low 32.
    pub fn number(self) -> u64 {
        u64::from(self.by.0) << 32 | u64::from(self.count)
    }
}

/// A write. Writes are ordered by timestamp, and then by id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Write {
    /// The timestamp, from the writing server's clock, but later than that of every write that this write replaced.
    pub at: LocalTime,
    /// The id of the write.
    pub dot: Dot,
    /// The value written.
    pub dish: Dish,
}

/// Maximum number of lost writes that a copy lists.
const LOST_MAX: usize = 32;

/// A copy of the writes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Writes {
    /// The version of this copy: an epoch, and the count of its leader's last write. It orders copies if one leader at a time writes.
    pub version: (Epoch, u32),
    /// The writes that no later write has replaced. There are several if they were concurrent.
    pub register: MvRegister<Write>,
    /// The ids of the writes that lost to a concurrent write under last-writer-wins.
    pub lost: Vec<Dot>,
    /// The version vector: for each server, how many of its writes this copy has ever included.
    pub known: VectorClock,
}

impl Writes {
    /// Returns the writes that are neither replaced nor lost. If there are several, they are in conflict.
    pub fn kept(&self) -> impl Iterator<Item = Write> {
        self.register.values().filter(|write| !self.lost.contains(&write.dot))
    }

    /// Returns whether this copy has ever included the write `dot`.
    pub fn knows(&self, dot: Dot) -> bool {
        self.known.get(dot.by) >= dot.count
    }

    /// Whether this copy lacks an accepted write, or has dropped it for a concurrent one.
    pub(super) fn is_lost(&self, dot: Dot) -> bool {
        !self.knows(dot) || self.lost.contains(&dot)
    }

    /// Returns the fate of an accepted write, as far as this copy knows: `kept`, `in conflict`, `lost` or `replaced`.
    pub fn fate(&self, dot: Dot) -> &'static str {
        match (self.kept().any(|write| write.dot == dot), self.kept().count()) {
            (true, 1) => "kept",
            (true, _) => "in conflict",
            _ if self.is_lost(dot) => "lost",
            _ => "replaced",
        }
    }

    /// Writes `dish` as the leader of `epoch`, and returns the write's id. The write replaces all current values, which ends a conflict.
    pub fn write(&mut self, epoch: Epoch, dish: Dish, now: LocalTime) -> Dot {
        let dot = Dot { by: epoch.by, count: self.known.tick(epoch.by) };
        let after_last = self.register.values().map(|last| last.at.0.saturating_add(1)).max().unwrap_or(0);
        self.register.write(Write { at: LocalTime(now.0.max(after_last)), dot, dish }, epoch.by);
        self.version = (epoch, dot.count);
        dot
    }

    /// Merges `other` into this copy. If `last_wins`, keeps only the latest of concurrent writes, and returns the writes that lose.
    pub fn join(&mut self, other: &Self, last_wins: bool) -> Vec<Write> {
        self.register.join(&other.register);
        self.known.merge(&other.known);
        self.version = self.version.max(other.version);
        let news = other.lost.iter().filter(|dot| !self.lost.contains(dot)).copied().collect::<Vec<_>>();
        self.lost.extend(news);
        let latest = self.kept().max();
        let loses = |write: &Write| last_wins && Some(*write) != latest;
        let losers: Vec<Write> = self.kept().filter(loses).collect();
        self.lost.extend(losers.iter().map(|write| write.dot));
        self.lost.sort_unstable();
        self.lost.drain(..self.lost.len().saturating_sub(LOST_MAX));
        losers
    }
}

/// Lists the current values, such as `pizza, sushi`.
impl Say for Writes {
    fn phrase(&self) -> Phrase {
        let kept: Vec<Dish> = self.kept().map(|write| write.dish).collect();
        listed(kept, "nothing")
    }
}
