//! Fixed-point numbers and their units.

use super::digits::shift;
use serde::{Deserialize, Serialize};

/// A fixed-point number in thousandths: 8.25 is `Milli(8_250)`. With [`Unit::Micros`], these are thousandths of a microsecond.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Milli(pub u64);

impl Milli {
    /// Converts an integer, saturating on overflow.
    pub const fn whole(value: u64) -> Self {
        Self(value.saturating_mul(1_000))
    }

    /// Converts `number` to thousandths, rounding down.
    pub fn floor(number: f64) -> Self {
        Self(shift(number, 3) as u64)
    }

    /// Converts to a float: `Milli(8_250)` gives 8.25.
    pub fn to_f64(self) -> f64 {
        self.0 as f64 / 1_000.0
    }

    /// Returns `part / of`, rounded down, or `None` if `of` is 0.
    pub fn ratio(part: u64, of: u64) -> Option<Self> {
        part.saturating_mul(1_000).checked_div(of).map(Self)
    }
}

/// The unit of a measure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Unit {
    /// A count, such as of messages or ballots.
    Count,
    /// Microseconds of simulated time.
    Micros,
    /// A fraction from 0 to 1.
    Share,
}

impl Unit {
    /// Returns the name used in the catalogue.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Count => "count",
            Self::Micros => "us",
            Self::Share => "share",
        }
    }
}
