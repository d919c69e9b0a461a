//! The value of a measure as text.

use crate::text::grouped;
use playground_engine::measure::{Unit, digits};

/// Formats `value` with its unit: durations in milliseconds, and fractions as percentages.
pub fn format_value(unit: Unit, value: f64) -> String {
    match unit {
        Unit::Count => decimal(value),
        Unit::Micros if value >= 1e7 => decimal(digits::shift(value, -6)) + " s",
        Unit::Micros => decimal(digits::shift(value, -3)) + " ms",
        Unit::Share => digits::percent(value) + " %",
    }
}

/// Formats `number` with thousands separators and at most two decimals. Small numbers get more decimals, to keep their significant digits.
fn decimal(number: f64) -> String {
    let text = digits::text(digits::round(number, 2));
    let (whole, rest) = text.split_at(text.find(['.', 'e']).unwrap_or(text.len()));
    grouped(whole.parse().unwrap_or(0)) + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::measure::Milli;

    #[test]
    fn a_value_has_its_unit_and_no_more_digits_than_mean_something() {
        let count = |milli| format_value(Unit::Count, Milli(milli).to_f64());
        assert_eq!([8_000, 8_250, 8_500, 333, 41_210_000].map(count), ["8", "8.25", "8.5", "0.33", "41,210"]);
        let time = |us: u64| format_value(Unit::Micros, us as f64);
        assert_eq!(
            [15_230, 152_000, 4, 5, 1_234_567].map(time),
            ["15.23 ms", "152 ms", "0.004 ms", "0.005 ms", "1,234.57 ms"]
        );
        assert_eq!(time(23_960_000), "23.96 s");
        let share = |milli| format_value(Unit::Share, Milli(milli).to_f64());
        assert_eq!([1_000, 975, 0].map(share), ["100 %", "97.5 %", "0 %"]);
        assert_eq!(
            [format_value(Unit::Share, 0.000_242_8), format_value(Unit::Count, 1e-9)],
            ["0.02428 %", "1e-9"]
        );
    }
}
