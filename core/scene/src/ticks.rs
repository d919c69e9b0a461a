//! Round, labelled ticks for an axis.
//!
//! Values are in thousandths of the axis's unit, as in all charts: a count of 3 is 3,000, a share of 40 % is 400, and 1 µs is
//! 1,000. [`time_ticks`] takes whole microseconds instead.

use playground_engine::measure::Unit;

/// The least distance between ticks of a horizontal axis, in CSS pixels. It has room for a label such as `1,250 ms`.
pub const HORIZONTAL_SPACING: f64 = 64.0;
/// The least distance between ticks of a vertical axis, in CSS pixels.
pub const VERTICAL_SPACING: f64 = 22.0;
/// The greatest number of intervals on an axis, however long it is.
const INTERVALS_MAX: f64 = 10.0;

/// A mark on an axis.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tick {
    /// The tick's value on the axis, in the same unit as the axis range.
    pub value: i64,
    /// The value as text. All ticks of an axis use the same unit: `0`, `0.5 s`, `1 s`.
    pub label: String,
}

/// Returns the ticks inside a range of times in microseconds, for a horizontal axis that is `width` pixels long.
pub fn time_ticks(from_us: i64, to_us: i64, width: f64) -> Vec<Tick> {
    let range = (from_us.saturating_mul(1_000), to_us.saturating_mul(1_000));
    let ticks = within(Unit::Micros, range, width / HORIZONTAL_SPACING);
    ticks.into_iter().map(|tick| Tick { value: tick.value / 1_000, ..tick }).collect()
}

/// Returns the ticks inside `range`, which divide it into at most `intervals` parts: the axis's length over its spacing.
pub fn within(unit: Unit, range: (i64, i64), intervals: f64) -> Vec<Tick> {
    let mut ticks = covering(unit, range, intervals);
    ticks.retain(|tick| (range.0..=range.1).contains(&tick.value));
    ticks
}

/// Returns at least two ticks, from the last at or below `range` to the first at or above it. An axis that runs from the first to
/// the last has round ends.
pub fn covering(unit: Unit, range: (i64, i64), intervals: f64) -> Vec<Tick> {
    let low = i128::from(range.0);
    let high = if range.1 > range.0 { i128::from(range.1) } else { low + 1_000 };
    let step = round_step(unit, high - low, intervals);
    let (first, last) = (low.div_euclid(step), (high + step - 1).div_euclid(step));
    let tick = |index: i128| {
        let value = i64::try_from(index * step).ok()?;
        Some(Tick { value, label: label(unit, value, step, low.abs().max(high.abs())) })
    };
    (first..=last).filter_map(tick).collect()
}

/// Returns the least step of 1, 2 or 5 times a power of ten that divides `extent` into at most `intervals` parts.
fn round_step(unit: Unit, extent: i128, intervals: f64) -> i128 {
    let intervals = (intervals.min(INTERVALS_MAX) as i128).max(2);
    // Most counts are whole, and no time is finer than a microsecond.
    let is_whole = unit == Unit::Micros || (unit == Unit::Count && extent >= 1_000);
    let powers = (if is_whole { 3 } else { 0 }..20).map(|exponent| 10_i128.pow(exponent));
    let mut steps = powers.flat_map(|power| [power, 2 * power, 5 * power]);
    steps.find(|step| step * intervals >= extent).unwrap_or(extent)
}

/// Formats a tick of an axis whose ticks are `step` apart and whose largest magnitude is `largest`.
fn label(unit: Unit, value: i64, step: i128, largest: i128) -> String {
    let (divisor, suffix) = match unit {
        Unit::Count => (1_000, ""),
        Unit::Share => (10, " %"),
        Unit::Micros if largest >= 1_000_000_000 && step >= 10_000_000 => (1_000_000_000, " s"),
        Unit::Micros if largest >= 1_000_000 => (1_000_000, " ms"),
        Unit::Micros => (1_000, " µs"),
    };
    if value == 0 {
        return "0".into();
    }
    let size = value.unsigned_abs();
    let fraction = (divisor + size % divisor).to_string();
    let fraction = fraction[1..].trim_end_matches('0');
    let (sign, point) = (if value < 0 { "−" } else { "" }, if fraction.is_empty() { "" } else { "." });
    format!("{sign}{}{point}{fraction}{suffix}", crate::words::grouped(size / divisor))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(ticks: Vec<Tick>) -> Vec<String> {
        ticks.into_iter().map(|tick| tick.label).collect()
    }

    #[test]
    fn an_axis_gets_round_ends() {
        assert_eq!(labels(covering(Unit::Count, (0, 33_333), 4.0)), ["0", "10", "20", "30", "40"]);
        assert_eq!(labels(covering(Unit::Share, (0, 1_000), 2.0)), ["0", "50 %", "100 %"]);
        assert_eq!(
            labels(covering(Unit::Micros, (-1_500_000, 900_000), 3.0)),
            ["−2 ms", "−1 ms", "0", "1 ms"]
        );
    }

    #[test]
    fn times_share_one_unit() {
        assert_eq!(labels(time_ticks(0, 358_619, 300.0)), ["0", "100 ms", "200 ms", "300 ms"]);
        assert_eq!(labels(time_ticks(400_000, 1_600_000, 200.0)), ["0.5 s", "1 s", "1.5 s"]);
    }

    #[test]
    fn an_empty_range_or_axis_still_has_two_ticks() {
        assert_eq!(labels(covering(Unit::Count, (0, 0), 0.0)), ["0", "1"]);
    }
}
