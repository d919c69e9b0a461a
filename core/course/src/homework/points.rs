//! A number of points, which may have a fraction.

use playground_exercise::question::Score;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::iter::Sum;

/// A number of points with at most two decimals.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Points {
    pub(super) hundredths: u64,
}

impl Points {
    /// Returns the share `numerator / denominator` of these points, rounded to two decimals.
    pub(super) fn share(self, numerator: u64, denominator: u64) -> Self {
        let denominator = denominator.max(1);
        Self { hundredths: (self.hundredths * numerator + denominator / 2) / denominator }
    }

    /// Returns what a score earns in a question that is worth `points`: each right answer earns an equal share.
    pub fn of_score(points: u32, score: Score) -> Self {
        Self::from(points).share(score.right.into(), score.total.into())
    }
}

impl From<u32> for Points {
    fn from(points: u32) -> Self {
        Self { hundredths: 100 * u64::from(points) }
    }
}

impl Sum for Points {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        Self { hundredths: all.map(|points| points.hundredths).sum() }
    }
}

impl fmt::Display for Points {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.hundredths / 100, self.hundredths % 100) {
            (whole, 0) => write!(f, "{whole}"),
            (whole, rest) => write!(f, "{whole}.{rest:02}"),
        }
    }
}

impl fmt::Debug for Points {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Whole points are an integer in JSON: `3` rather than `3.0`.
impl Serialize for Points {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() && self.hundredths.is_multiple_of(100) {
            serializer.serialize_u64(self.hundredths / 100)
        } else {
            serializer.serialize_f64(self.hundredths as f64 / 100.0)
        }
    }
}

impl<'de> Deserialize<'de> for Points {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        f64::deserialize(deserializer).map(|points| Self { hundredths: (points * 100.0).round() as u64 })
    }
}
