//! Parses durations exactly, without floating point.

use super::ParseError;
use super::words::{Words, quoted};
use crate::base::duration::{UNITS, decimal, split_number, unit_us};
use crate::base::suggest::did_you_mean;
use crate::base::time::S;

impl Words<'_> {
    /// Returns whether a time comes next: a number with a unit.
    pub(super) fn has_time(&self) -> bool {
        self.time_ahead(0).is_some()
    }

    /// Returns whether `at` or `after` and a time come next.
    pub(super) fn has_moment(&self) -> bool {
        self.is_at(0, &["at", "after"]) && self.time_ahead(1).is_some()
    }

    /// Parses a time with its unit, such as `400 ms` or `1.5s`, and returns it in microseconds.
    pub(super) fn time(&mut self) -> Result<u64, ParseError> {
        let Some((us, length)) = self.time_ahead(0) else { return Err(self.no_time(&[])) };
        for _ in 0..length {
            self.take();
        }
        Ok(us)
    }

    /// Returns the error that explains why the next words are not a time. `other_units` are also valid here.
    pub(super) fn no_time(&mut self, other_units: &[&'static str]) -> ParseError {
        let (number, attached) = split_number(self.peek());
        let unit = if attached.is_empty() { self.peek_at(1) } else { attached };
        if decimal(number, S).is_none() {
            return self.wanted("a time, such as 400 ms or 1.5 s");
        }
        if unit_us(unit).is_some() {
            return self.wanted("a time in whole microseconds, of fewer digits");
        }
        if attached.is_empty() {
            self.take();
        }
        let known = UNITS.iter().flat_map(|(names, _)| *names).chain(other_units);
        let hint = if unit == "," {
            ": a fraction is written with a point".into()
        } else {
            did_you_mean(unit, known.copied())
        };
        let units = [&["us", "ms", "s", "min"], other_units].concat().join(", ");
        self.wanted(&format!("a unit after {} ({units})", quoted(number))).with_hint(&hint)
    }

    /// Returns the time that starts `ahead` words on, in microseconds, and its length in words.
    fn time_ahead(&self, ahead: usize) -> Option<(u64, usize)> {
        let (number, unit) = split_number(self.peek_at(ahead));
        let (unit, length) = if unit.is_empty() { (self.peek_at(ahead + 1), 2) } else { (unit, 1) };
        Some((decimal(number, unit_us(unit)?)?, length))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::duration::time_text;

    #[test]
    fn times_are_exact_both_ways() {
        let time = |text: &str| Words::new(text, 1).unwrap().time().ok();
        assert_eq!(time("400 ms"), Some(400_000));
        assert_eq!(time("1.5s"), Some(1_500_000));
        assert_eq!(time("0.5 us"), None, "there is nothing shorter than a microsecond");
        assert_eq!(time("99999999999999 s"), None);
        assert_eq!(time("400"), None, "a time has a unit");
        for us in [0, 1, 999, 1_000, 12_345, 999_999, 1_000_000, 1_234_567, 60_000_000] {
            assert_eq!(time(&time_text(us)), Some(us), "{}", time_text(us));
        }
    }
}
