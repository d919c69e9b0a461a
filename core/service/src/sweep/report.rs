//! The results of some seeds of a sweep.

use super::tally::Tally;
use crate::text::{counted, grouped};
use playground_engine::measure::Unit;
use playground_engine::view::{GroupMeasures, MeasureView};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The results of some seeds. Reports merge, so the verdict and the sentence are computed from the counts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The number of seeds that were asked for.
    pub runs_planned: u64,
    /// The number of seeds played.
    pub runs: u64,
    /// The measures, in the protocol's order.
    pub measures: Vec<Measure>,
    /// The regions or clients that are also measured separately.
    pub groups: Vec<String>,
    /// Warnings about script lines that did not take full effect, by line number. Each holds the lowest affected seed and its message.
    notes: BTreeMap<u32, (u64, String)>,
    /// The least seed that could not be played, and why.
    failure: Option<(u64, String)>,
}

impl Report {
    pub(super) fn new(runs_planned: u64, measures: &[MeasureView], groups: &[GroupMeasures]) -> Self {
        let measures = measures.iter().map(|view| Measure::new(view, groups)).collect();
        let groups = groups.iter().map(|group| group.name.clone()).collect();
        Self { runs_planned, runs: 0, measures, groups, notes: BTreeMap::new(), failure: None }
    }

    /// Returns whether every seed has been played.
    pub fn verdict(&self) -> Verdict {
        match self.failure {
            Some(_) => Verdict::Failed,
            None if self.runs < self.runs_planned => Verdict::Unfinished,
            None => Verdict::Complete,
        }
    }

    /// Returns the verdict as a sentence.
    pub fn sentence(&self) -> String {
        match self.failure() {
            Some(reason) => format!("The sweep failed: {reason}."),
            None => format!("Played {} of {}.", grouped(self.runs), counted(self.runs_planned, "run")),
        }
    }

    /// Returns the error for the lowest seed that could not be played, if any, as a phrase to embed in a sentence.
    pub fn failure(&self) -> Option<&str> {
        self.failure.as_ref().map(|(_, reason)| reason.as_str())
    }

    /// Returns one note for each line of the run text that did less than it says under some seed.
    pub fn notes(&self) -> impl Iterator<Item = &str> {
        self.notes.values().map(|(_, note)| note.as_str())
    }

    /// Adds the report of other seeds under the same plan. Only the order of the values depends on the order of merging.
    pub fn merge(&mut self, other: Self) {
        self.runs_planned += other.runs_planned;
        self.runs += other.runs;
        for (own, other) in self.measures.iter_mut().zip(other.measures) {
            own.tally.add(other.tally);
            own.seeds.extend(other.seeds);
            own.by_group.iter_mut().zip(other.by_group).for_each(|(own, other)| own.add(other));
        }
        other.notes.into_iter().for_each(|(line, (seed, note))| self.add_note(line, seed, note));
        if let Some((seed, reason)) = other.failure {
            self.add_failure(seed, reason);
        }
    }

    pub(super) fn add_run(
        &mut self,
        seed: u64,
        measured: &[MeasureView],
        groups: &[GroupMeasures],
        left_out: u64,
    ) {
        self.runs += 1;
        for measure in &mut self.measures {
            let reading = measured.iter().find(|reading| reading.id == measure.id);
            measure.tally.record(seed, reading, left_out);
            measure.seeds.extend(reading.and_then(|reading| reading.value).map(|_| seed));
            for (tally, group) in measure.by_group.iter_mut().zip(groups) {
                tally.record_value(group.value_of(&measure.id).copied().flatten());
            }
        }
    }

    pub(super) fn add_note(&mut self, line: u32, seed: u64, note: String) {
        if self.notes.get(&line).is_none_or(|(known, _)| seed < *known) {
            self.notes.insert(line, (seed, note));
        }
    }

    pub(super) fn add_failure(&mut self, seed: u64, reason: String) {
        if self.failure.as_ref().is_none_or(|(known, _)| seed < *known) {
            self.failure = Some((seed, reason));
        }
    }
}

/// Whether every seed of a sweep has been played.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Every seed has been played.
    Complete,
    /// Some seeds are still to be played.
    Unfinished,
    /// At least one seed could not be played.
    Failed,
}

/// One measure over the runs of a sweep.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measure {
    /// Its stable name.
    pub id: String,
    /// Its display name.
    pub title: String,
    /// The sentence that defines it.
    pub text: String,
    /// The formula of its theory; empty if there is none.
    pub formula: String,
    /// Its unit.
    pub unit: Unit,
    /// Its values, and what theory predicts.
    pub tally: Tally,
    /// The seed of each of the tally's values.
    pub seeds: Vec<u64>,
    /// Whether all systems with client requests have this measure.
    pub is_common: bool,
    /// Its values for each of the report's groups. Empty if the measure describes only the whole system.
    pub by_group: Vec<Tally>,
}

impl Measure {
    fn new(view: &MeasureView, groups: &[GroupMeasures]) -> Self {
        let (id, title, text) = (view.id.into(), view.title.into(), view.text.to_string());
        Self {
            id,
            title,
            text,
            formula: view.formula.into(),
            unit: view.unit,
            tally: Tally::default(),
            seeds: vec![],
            is_common: view.is_common,
            by_group: groups
                .iter()
                .filter_map(|group| group.value_of(view.id))
                .map(|_| Tally::default())
                .collect(),
        }
    }
}
