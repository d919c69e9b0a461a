//! The shortest and the longest time that a message can take: for formulas and advice that hold only within such bounds.

use crate::base::link::{LATENCY_MAX_US, Shape};
use crate::run::measure::Setting;

/// Returns the least and the greatest one-way delay in microseconds, or `None` if links differ. A distribution with an unbounded
/// tail has the network's limit as its greatest delay.
pub fn delay_range_us(setting: &Setting<'_>) -> Option<(u64, u64)> {
    let parts = setting.latency?.0.iter().filter(|(weight, _)| *weight > 0);
    let ranges = parts.map(|(_, shape)| match *shape {
        Shape::Constant { us } => (us, us),
        Shape::Uniform { min_us, max_us } => (min_us, max_us),
        Shape::Normal { .. } => (0, LATENCY_MAX_US),
        Shape::Exponential { floor_us: min_us, .. } | Shape::Pareto { scale_us: min_us, .. } => {
            (min_us, LATENCY_MAX_US)
        }
    });
    let (min_us, max_us) = ranges.reduce(|all, part| (all.0.min(part.0), all.1.max(part.1)))?;
    Some((min_us.into(), max_us.into()))
}

/// Returns the shortest possible round trip in microseconds, or 0 if links differ.
pub fn round_trip_min_us(setting: &Setting<'_>) -> u64 {
    delay_range_us(setting).map_or(0, |(min_us, _)| 2 * min_us)
}
