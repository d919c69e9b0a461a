//! The seeds of a sweep, and their division into shards.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A range of seeds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seeds {
    from: u64,
    below: u64,
}

impl Seeds {
    /// Parses `A..B`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let (from, below) = pair(text, "..")
            .filter(|(from, below)| from < below)
            .ok_or_else(|| format!("A..B with A below B, not “{text}”"))?;
        Ok(Self { from, below })
    }

    /// Returns the number of seeds in a shard.
    pub(crate) fn count(self, shard: Shard) -> u64 {
        self.below.saturating_sub(self.from).saturating_sub(shard.index - 1).div_ceil(shard.of)
    }

    /// Returns a shard's seed at a position, counted from 0, below [`Seeds::count`].
    pub(super) fn nth(self, shard: Shard, position: u64) -> u64 {
        self.from + (shard.index - 1) + position * shard.of
    }
}

impl fmt::Display for Seeds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}..{}", self.from, self.below)
    }
}

/// Every `of`-th seed, from the `index`-th on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Shard {
    /// From 1 to `of`.
    pub index: u64,
    pub of: u64,
}

impl Shard {
    /// All seeds.
    pub(crate) const WHOLE: Self = Self { index: 1, of: 1 };

    /// Parses `I/N`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let shard = pair(text, "/").map(|(index, of)| Self { index, of });
        shard.filter(Self::is_valid).ok_or_else(|| format!("i/n with i from 1 to n, not “{text}”"))
    }

    /// Returns whether the item at the zero-based `position` belongs to this shard. Items are assigned to shards round-robin.
    pub(crate) fn has(self, position: usize) -> bool {
        position as u64 % self.of + 1 == self.index
    }

    pub(crate) fn is_valid(&self) -> bool {
        (1..=self.of).contains(&self.index)
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.index, self.of)
    }
}

fn pair(text: &str, separator: &str) -> Option<(u64, u64)> {
    let (first, second) = text.split_once(separator)?;
    Some((first.parse().ok()?, second.parse().ok()?))
}
