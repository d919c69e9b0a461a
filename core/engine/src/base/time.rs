//! Simulated time, in whole microseconds from the start of the run. It is independent of the wall clock.

use serde::{Deserialize, Serialize};
use std::fmt;

/// One millisecond, in microseconds.
pub const MS: u64 = 1_000;
/// One second, in microseconds.
pub const S: u64 = 1_000_000;

/// True simulated time, in microseconds. The kernel and the views see it, but nodes do not.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct Time(pub u64);

/// A reading of a node's local clock, in microseconds. The clock may be offset, drift and jump.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct LocalTime(pub u64);

impl Time {
    /// A time that no run reaches. The timers of a stopped clock are due at or after it.
    pub const NEVER: Self = Self(1 << 62);

    /// Returns the microseconds since the start of the run.
    pub const fn us(self) -> u64 {
        self.0
    }

    /// Returns the time `us` microseconds later, saturating on overflow.
    #[must_use]
    pub const fn after(self, us: u64) -> Self {
        Self(self.0.saturating_add(us))
    }

    /// Returns the time as the playback clock shows it: from 10 ms on, in whole milliseconds.
    ///
    /// A point in time is cut and never rounded up, so it cannot seem later than the same time with more digits.
    #[doc(hidden)]
    #[must_use]
    pub const fn short(self) -> Self {
        if self.0 < 10 * MS { self } else { self.cut_to(MS) }
    }

    /// Returns the last multiple of `unit_us` that is not after this time.
    #[doc(hidden)]
    #[must_use]
    pub const fn cut_to(self, unit_us: u64) -> Self {
        Self(self.0 / unit_us * unit_us)
    }

    /// Returns the microseconds from `earlier` to `self`, or 0 if `earlier` is later.
    pub const fn since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_us(f, self.0)
    }
}

impl fmt::Debug for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "@{}", self.0)
    }
}

impl fmt::Display for LocalTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_us(f, self.0)
    }
}

impl fmt::Debug for LocalTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "~{}", self.0)
    }
}

/// Formats microseconds for display: `840 µs`, `12.5 ms`, `3.25 s`.
fn write_us(f: &mut fmt::Formatter<'_>, us: u64) -> fmt::Result {
    match us {
        0..MS => write!(f, "{us} µs"),
        MS..S => write!(f, "{} ms", Decimal(us, MS)),
        _ => write!(f, "{} s", Decimal(us, S)),
    }
}

/// Displays `value / unit` with at most three decimal places and no trailing zeros.
#[derive(Debug, Clone, Copy)]
pub struct Decimal(pub u64, pub u64);

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let thousandths = (self.0 % self.1) * 1_000 / self.1;
        write!(f, "{}", self.0 / self.1)?;
        match thousandths {
            0 => Ok(()),
            t if t % 100 == 0 => write!(f, ".{}", t / 100),
            t if t % 10 == 0 => write!(f, ".{:02}", t / 10),
            t => write!(f, ".{t:03}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_print_with_their_unit() {
        let shown = [0, 840, 12_500, 152_000, 3_250_000].map(|us| Time(us).to_string());
        assert_eq!(shown, ["0 µs", "840 µs", "12.5 ms", "152 ms", "3.25 s"]);
    }

    #[test]
    fn a_short_time_is_never_later_than_the_exact_time() {
        let shown = [840, 9_999, 64_960, 1_999_999].map(|us| Time(us).short().to_string());
        assert_eq!(shown, ["840 µs", "9.999 ms", "64 ms", "1.999 s"]);
    }
}
