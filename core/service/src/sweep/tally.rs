//! The measurements of some runs. Adding tallies in any order gives the same sum, so threads and shards change no result.

use crate::text::counted;
use playground_engine::view::MeasureView;
use serde::{Deserialize, Serialize};

/// The values of one measure in some runs. `quorum sweep --shard` prints it as JSON, so its fields keep their names.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The number of runs, with or without a value.
    pub runs: u64,
    /// The number of commands that could not be given, in all runs together.
    pub left_out: u64,
    /// The value of each run that has one, in thousandths of the unit.
    pub values: Vec<u64>,
    /// The greatest seed for which theory predicts a value, and that value in thousandths.
    last_prediction: Option<(u64, u64)>,
    /// Whether some run has a value for which theory predicts nothing.
    has_unpredicted: bool,
}

impl Tally {
    /// Adds one run.
    pub(super) fn record(&mut self, seed: u64, measured: Option<&MeasureView>, left_out: u64) {
        let (value, theory) = measured.map_or((None, None), |measured| (measured.value, measured.theory));
        self.add(Self {
            runs: 1,
            left_out,
            values: value.map(|value| value.0).into_iter().collect(),
            last_prediction: theory.map(|theory| (seed, theory.0)),
            has_unpredicted: value.is_some() && theory.is_none(),
        });
    }

    /// Adds the runs of other seeds.
    pub fn add(&mut self, other: Self) {
        self.runs = self.runs.saturating_add(other.runs);
        self.left_out = self.left_out.saturating_add(other.left_out);
        self.values.extend(other.values);
        self.last_prediction = self.last_prediction.max(other.last_prediction);
        self.has_unpredicted |= other.has_unpredicted;
    }

    /// Returns what theory predicts, in thousandths. One run to which the formula does not apply makes it wrong for the mean.
    pub fn theory(&self) -> Option<u64> {
        self.last_prediction.filter(|_| !self.has_unpredicted).map(|(_, theory)| theory)
    }

    /// Returns a sentence about the commands that could not be given, if there were any.
    pub fn caveat(&self) -> Option<String> {
        let commands = counted(self.left_out, "command");
        (self.left_out > 0).then(|| format!("Left out, as impossible under their seeds: {commands}."))
    }
}
