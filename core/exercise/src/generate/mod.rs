//! Makes random questions. `docs/sheets.md` describes the levels.
//!
//! All variants of one kind, level and `ask:` line have the same size and the same number of answers. Where most random states would
//! have the same answer, a generator first draws the answer, and then states until one has that answer.
//!
//! **A seed must keep its question in every release**, because sheets are printed and marked at different times. A test pins that.
//! To improve a generator, add a level.

mod diagram;
mod history;
mod paxos;
mod quorums;
mod raft;

use crate::question::{Topic, ask};
use crate::{Kind, ReadError};
use playground_engine::internal::Stream;
use serde::{Deserialize, Serialize};

/// How hard a random question is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Level {
    /// The smallest state in which the answers can differ.
    #[default]
    Easy,
    /// The size of a usual exam question.
    Medium,
    /// A larger state.
    Hard,
}

impl Level {
    /// Every level, from the easiest.
    pub const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    /// Returns the level's word in a `random:` line.
    pub const fn id(self) -> &'static str {
        self.among(["easy", "medium", "hard"])
    }

    /// Returns the level with this [`id`](Self::id).
    pub fn named(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.id().eq_ignore_ascii_case(id))
    }

    /// Returns this level's value among those of all levels.
    const fn among<T: Copy>(self, values: [T; 3]) -> T {
        values[self as usize]
    }
}

/// Returns the text of a random question, with its `ask:` line. The topics are those of the `ask:` lines in `settings`, or else the
/// usual ones of the level.
///
/// # Errors
/// An `ask:` line has an unknown topic, a name, or a topic whose answer would always be the same.
pub fn question(kind: Kind, level: Level, settings: &str, seed: u64) -> Result<String, ReadError> {
    let mut asked = ask::read(kind, settings)?;
    if asked.is_empty() {
        asked = ask::read(kind, usual_ask(kind, level))?;
    }
    if let Some((name, place)) = asked.iter().find_map(|own| own.names.first()) {
        return Err(place.error(format!(
            "wanted {}, not “{name}”: a random question takes no names",
            ask::topics_of(kind)
        )));
    }
    if let Some(own) = asked.iter().find(|own| own.topic == Topic::Possible) {
        return Err(own.place.error("a random state is always possible, so ask for another topic"));
    }
    let (topics, dice) = (Vec::from_iter(asked.iter().map(|own| own.topic)), &mut Dice(Stream::new(seed, 0)));
    let (text, proposals) = match kind {
        Kind::History => (history::text(level, &topics, dice), String::new()),
        Kind::Diagram => (diagram::text(level, &topics, dice), String::new()),
        Kind::Raft => (raft::text(level, dice), String::new()),
        Kind::Paxos => paxos::text(level, &topics, dice),
        Kind::Quorums => (quorums::text(level, &topics, dice), String::new()),
    };
    let words = asked.iter().map(|own| if own.topic == Topic::Propose { &proposals } else { own.word });
    Ok(format!("{text}ask: {}\n", Vec::from_iter(words).join(", ")))
}

const fn usual_ask(kind: Kind, level: Level) -> &'static str {
    level.among(match kind {
        Kind::History => {
            const ALL: &str = "ask: linearizable, sequential, causal, pram";
            ["ask: linearizable, sequential", ALL, ALL]
        }
        Kind::Diagram => {
            ["ask: lamport, order", "ask: vectors, order, cuts", "ask: vectors, concurrent, cuts, delivery"]
        }
        Kind::Raft => ["ask: election", "ask: election, majority, safe", "ask: election, majority, safe"],
        Kind::Paxos => ["ask: propose", "ask: propose, chosen", "ask: propose, chosen"],
        Kind::Quorums => {
            ["ask: overlap, failures", "ask: overlap, smallest", "ask: overlap, smallest, failures"]
        }
    })
}

/// The source of a generator's random choices.
struct Dice(Stream);

impl Dice {
    fn below(&mut self, count: usize) -> usize {
        self.0.below(count as u32) as usize
    }

    fn between(&mut self, least: usize, greatest: usize) -> usize {
        least + self.below(greatest - least + 1)
    }

    fn toss(&mut self) -> bool {
        self.below(2) == 1
    }

    /// Returns one of the items; `None` if there are none.
    fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items = Vec::from_iter(items);
        (!items.is_empty()).then(|| items.swap_remove(self.below(items.len())))
    }

    fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut items = Vec::from_iter(items);
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last + 1));
        }
        items
    }

    /// Repeats `draw` until it succeeds. The tests reach every case that a generator can wait for.
    fn until<T>(&mut self, mut draw: impl FnMut(&mut Self) -> Option<T>) -> T {
        loop {
            if let Some(found) = draw(self) {
                return found;
            }
        }
    }
}
