//! The statistics of a measure over many runs.

use playground_analysis::sweep::Spread;
use playground_engine::measure::digits::{DECIMALS, exponent, round, shift};

/// Summary statistics of one measure over many runs. Each statistic is in the measure's unit, or `None` if there are no values.
#[derive(Debug, Clone, PartialEq)]
pub struct Statistics {
    /// The values in thousandths of the measure's unit, sorted so that their floating-point sum does not depend on the order of the runs.
    thousandths: Vec<f64>,
}

impl Statistics {
    pub(super) fn of(mut thousandths: Vec<f64>) -> Self {
        thousandths.sort_unstable_by(f64::total_cmp);
        Self { thousandths }
    }

    /// Returns the mean.
    pub fn mean(&self) -> Option<f64> {
        let count = self.thousandths.len();
        (count > 0).then(|| in_units(self.thousandths.iter().sum::<f64>() / count as f64))
    }

    /// Returns the least value.
    pub fn min(&self) -> Option<f64> {
        self.quantile(0)
    }

    /// Returns the greatest value.
    pub fn max(&self) -> Option<f64> {
        self.quantile(1_000)
    }

    /// Returns the nearest-rank quantile at `per_mille / 1000`. For example, 500 gives the median and 990 the 99th percentile.
    pub fn quantile(&self, per_mille: usize) -> Option<f64> {
        let rank = (self.thousandths.len() * per_mille).div_ceil(1_000).max(1);
        self.thousandths.get(rank - 1).copied().map(in_units)
    }

    /// Returns the distribution for a histogram, with each value converted to a whole number of `grid` steps.
    pub fn on_grid(&self, grid: Grid) -> Spread {
        Spread::of(self.thousandths.iter().map(|value| grid.steps(in_units(*value))).collect())
    }
}

/// The resolution of a histogram: values are rounded down to multiples of a step size, such as 0.001.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Grid {
    /// The number of decimal places: one step is `10^-decimals` of the measure's unit.
    pub decimals: i32,
}

impl Grid {
    /// The default grid, with steps of 0.001.
    pub const THOUSANDTHS: Self = Self { decimals: DECIMALS };

    /// Returns a grid that is fine enough to distinguish values between `min` and `max`.
    pub fn covering(min: f64, max: f64) -> Self {
        if max > 1.0 {
            return Self::THOUSANDTHS;
        }
        // At least 100 steps in the range, but no more digits than a float has.
        let finest = 14 - exponent(max);
        Self { decimals: if min < max { (2 - exponent(max - min)).clamp(DECIMALS, finest) } else { finest } }
    }

    /// Divides `value` by the grid's step size, rounding down.
    pub fn steps(self, value: f64) -> u64 {
        shift(value, self.decimals) as u64
    }

    /// Multiplies `steps` by the grid's step size, giving a value in the measure's unit.
    pub fn value(self, steps: u64) -> f64 {
        shift(steps as f64, -self.decimals)
    }
}

/// Divides `thousandths` by 1,000, and rounds the result by the rule for measures.
pub(super) fn in_units(thousandths: f64) -> f64 {
    round(shift(thousandths, -3), DECIMALS)
}

/// Converts a measure's value to a JSON number, using an integer if the value is whole: `12` rather than `12.0`.
pub fn json_number(value: f64) -> serde_json::Value {
    if value.fract() == 0.0 { (value as u64).into() } else { value.into() }
}
