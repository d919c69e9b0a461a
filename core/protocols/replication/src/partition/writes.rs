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

/// Names a write: who led when it was written, and how many that server had written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// The leader.
    pub by: NodeId,
    /// Its writes so far.
    pub count: u32,
}

impl Dot {
    /// As a number, for marks.
    pub fn number(self) -> u64 {
        u64::from(self.by.0) << 32 | u64::from(self.count)
    }
}

/// A write. The later one is greater.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Write {
    /// When, by the clock of its leader; later than all that it replaced.
    pub at: LocalTime,
    /// Which.
    pub dot: Dot,
    /// What.
    pub dish: Dish,
}

/// Lost writes that a copy lists.
const LOST_MAX: usize = 32;

/// A copy of the writes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Writes {
    /// How new it is, where one leader at a time writes: the epoch, and the leader's last write in it.
    pub version: (Epoch, u32),
    /// Writes that nobody has replaced: several if they knew nothing of each other.
    pub register: MvRegister<Write>,
    /// Those of them, now or earlier, that lost against a later one.
    pub lost: Vec<Dot>,
    /// All that were ever in it: so many of each leader.
    pub known: VectorClock,
}

impl Writes {
    /// Writes that hold. Several of them are in conflict.
    pub fn kept(&self) -> impl Iterator<Item = Write> {
        self.register.values().filter(|write| !self.lost.contains(&write.dot))
    }

    /// Whether a write was ever in it.
    pub fn knows(&self, dot: Dot) -> bool {
        self.known.get(dot.by) >= dot.count
    }

    /// Whether this copy lacks an accepted write, or has dropped it for a concurrent one.
    pub(super) fn is_lost(&self, dot: Dot) -> bool {
        !self.knows(dot) || self.lost.contains(&dot)
    }

    /// The fate of an accepted write, as far as this copy knows.
    pub fn fate(&self, dot: Dot) -> &'static str {
        match (self.kept().any(|write| write.dot == dot), self.kept().count()) {
            (true, 1) => "kept",
            (true, _) => "in conflict",
            _ if self.is_lost(dot) => "lost",
            _ => "replaced",
        }
    }

    /// The leader of an epoch writes. That replaces all that holds, so it also ends a conflict.
    pub fn write(&mut self, epoch: Epoch, dish: Dish, now: LocalTime) -> Dot {
        let dot = Dot { by: epoch.by, count: self.known.tick(epoch.by) };
        let after_last = self.register.values().map(|last| last.at.0.saturating_add(1)).max().unwrap_or(0);
        self.register.write(Write { at: LocalTime(now.0.max(after_last)), dot, dish }, epoch.by);
        self.version = (epoch, dot.count);
        dot
    }

    /// Adds what another copy has. If the last writer wins, gives those that lose by that.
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

/// `pizza, sushi`.
impl Say for Writes {
    fn phrase(&self) -> Phrase {
        let kept: Vec<Dish> = self.kept().map(|write| write.dish).collect();
        listed(kept, "nothing")
    }
}
