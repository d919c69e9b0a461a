//! The measurements of some runs. Adding tallies in any order gives the same sum, so threads and shards change no result.

use super::statistics::{Statistics, in_units};
use crate::text::counted;
use playground_engine::measure::digits::shift;
use playground_engine::view::MeasureView;
use serde::{Deserialize, Serialize};

/// The values of one measure in some runs. `quorum sweep --shard` prints it as JSON, so its fields keep their names.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Tally {
    /// The number of runs, with or without a value.
    pub runs: u64,
    /// The number of commands that could not be given, in all runs together.
    pub left_out: u64,
    /// The measured values, at most one per run, in thousandths of the unit. Small values may be fractional.
    pub values: Vec<f64>,
    /// The greatest seed for which theory predicts a value, and that value in thousandths.
    last_prediction: Option<(u64, f64)>,
    /// Whether some run has a value for which theory predicts nothing.
    has_unpredicted: bool,
}

// No value is NaN.
impl Eq for Tally {}

impl Tally {
    /// Adds one run.
    pub(super) fn record(&mut self, seed: u64, measured: Option<&MeasureView>, left_out: u64) {
        let (value, theory) = measured.map_or((None, None), |measured| (measured.value, measured.theory));
        self.add(Self {
            runs: 1,
            left_out,
            values: value.map(|value| shift(value, 3)).into_iter().collect(),
            last_prediction: theory.map(|theory| (seed, shift(theory, 3))),
            has_unpredicted: value.is_some() && theory.is_none(),
        });
    }

    /// Adds the value of one run, for which there is no theory.
    pub(super) fn record_value(&mut self, value: Option<f64>) {
        self.runs += 1;
        self.values.extend(value.map(|value| shift(value, 3)));
    }

    /// Adds the runs of other seeds.
    pub fn add(&mut self, other: Self) {
        self.runs = self.runs.saturating_add(other.runs);
        self.left_out = self.left_out.saturating_add(other.left_out);
        self.values.extend(other.values);
        if other.last_prediction > self.last_prediction {
            self.last_prediction = other.last_prediction;
        }
        self.has_unpredicted |= other.has_unpredicted;
    }

    /// Returns the values in the measure's unit.
    pub fn numbers(&self) -> impl Iterator<Item = f64> {
        self.values.iter().copied().map(in_units)
    }

    /// Returns how many values are 1, if all other values are 0.
    pub fn yes_count(&self) -> Option<u64> {
        let count = |wanted: f64| self.values.iter().filter(|value| value.total_cmp(&wanted).is_eq()).count();
        let ones = count(1_000.0);
        (ones + count(0.0) == self.values.len()).then_some(ones as u64)
    }

    /// Returns the distribution of the values.
    pub fn statistics(&self) -> Statistics {
        Statistics::of(self.values.clone())
    }

    /// Returns the theoretically predicted value in the measure's unit, or `None` unless every measured run had a prediction.
    pub fn theory(&self) -> Option<f64> {
        self.last_prediction.filter(|_| !self.has_unpredicted).map(|(_, theory)| in_units(theory))
    }

    /// Returns a sentence if the measure has a `formula` that does not apply to these runs.
    pub fn theory_caveat(&self, formula: &str) -> Option<String> {
        (!formula.is_empty() && self.theory().is_none()).then(|| {
            format!("The formula “{formula}” does not apply to the parameters or faults of these runs.")
        })
    }

    /// Returns a sentence about the commands that could not be given, if there were any.
    pub fn caveat(&self) -> Option<String> {
        let commands = counted(self.left_out, "command");
        (self.left_out > 0).then(|| format!("Left out, as impossible under their seeds: {commands}."))
    }
}
