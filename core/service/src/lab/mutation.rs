//! Measures a lab by mutation testing: how many mechanical mistakes in a right solution does it catch?
//!
//! Many mutants are right too. So a mutant counts as wrong only if the lab, or a much longer search with the same stages, shows that.

use super::{Tester, Undecided};
use crate::check::Verdict;
use crate::text::{counted, grouped};
use playground_course::lesson::Stage;
use playground_engine::explore::Job;
use playground_program::mutants::Mutant;
use playground_program::spec;
use serde::Serialize;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};

/// How many times as long as the lab's test the search on a survivor usually is.
pub const DEFAULT_FACTOR: u32 = 100;
/// The longer search begins this many seeds later, so that it repeats no run.
const SEED_OFFSET: u64 = 1 << 32;

/// The mutants of one solution, with their results so far.
#[derive(Debug, Clone)]
pub struct Measurement {
    /// How many times as long as the lab's test the search on a survivor is.
    pub factor: u32,
    /// The mutants that load, in the order of the source.
    pub mutants: Vec<MutantResult>,
    solution: String,
    stages: Vec<Stage>,
}

/// One mutant and its result.
#[derive(Debug, Clone, Serialize)]
pub struct MutantResult {
    /// The line of its edit in the solution, from 1.
    pub line: u32,
    /// What the edit does.
    pub change: String,
    /// The first byte that it replaces, and the byte after the last.
    pub bytes: [usize; 2],
    /// What takes their place.
    pub replacement: &'static str,
    /// How it has fared.
    pub result: Fate,
    /// The stage that it has not passed, from 1.
    pub stage: Option<usize>,
    /// That stage's verdict.
    pub sentence: Option<String>,
}

/// How a mutant has fared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    /// The measurement was stopped before it had a result.
    Untested,
    /// It does not pass the lab.
    Caught,
    /// It passes the lab, and the longer search has not ended.
    Passed,
    /// It passes the lab, but the longer search finds a failure.
    Missed,
    /// It passes both. It may be right.
    Survived,
}

impl Measurement {
    /// Makes the mutants of a solution that passes the stages.
    pub fn new(solution: &str, stages: &[Stage], factor: u32, tester: &Tester) -> Self {
        let specs = stages.first().map_or("", |stage| &stage.specs);
        let loads =
            |mutant: &Mutant| tester.catalogue.load(&spec::apply(&mutant.apply(solution), specs)).is_ok();
        let mutants = Mutant::all(solution).into_iter().filter(loads).map(|mutant| MutantResult {
            line: mutant.line(solution),
            change: mutant.describe(solution),
            bytes: [mutant.range.start, mutant.range.end],
            replacement: mutant.replacement,
            result: Fate::Untested,
            stage: None,
            sentence: None,
        });
        Self { factor, mutants: mutants.collect(), solution: solution.into(), stages: stages.into() }
    }

    /// Runs the lab on each mutant, and then the longer search on each that has passed. `run_jobs` must run up to `workers` jobs, in
    /// parallel if it can. `on_progress` gets the number of mutants that are done in the current phase, and of all.
    pub fn run(
        &mut self,
        tester: &Tester,
        workers: usize,
        run_jobs: impl Fn(Vec<Job<'_>>),
        on_progress: &(dyn Fn(usize, usize) + Sync),
    ) {
        let longer = Vec::from_iter(self.stages.iter().map(|stage| Stage {
            runs: stage.runs.saturating_mul(self.factor),
            unscripted_runs: stage.unscripted_runs.saturating_mul(self.factor),
            bounds: None,
            ..stage.clone()
        }));
        let phases = [(Fate::Untested, &self.stages, 0), (Fate::Passed, &longer, SEED_OFFSET)];
        for (due, stages, offset) in phases.into_iter().take(if self.factor > 0 { 2 } else { 1 }) {
            let tester = Tester { seed: tester.seed.wrapping_add(offset), shortens: false, ..tester.clone() };
            let mutants = Vec::from_iter(self.mutants.iter_mut().filter(|own| own.result == due));
            let (count, queue, done) = (mutants.len(), Mutex::new(mutants.into_iter()), AtomicUsize::new(0));
            let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
            let work = || {
                while let Some(mutant) = next().filter(|_| !(tester.should_stop)()) {
                    mutant.test(&self.solution, stages, &tester);
                    on_progress(done.fetch_add(1, Relaxed) + 1, count);
                }
            };
            run_jobs((0..workers.min(count)).map(|_| -> Job<'_> { Box::new(work) }).collect());
        }
    }

    /// Returns the number of mutants with a result.
    pub fn count(&self, result: Fate) -> u64 {
        self.mutants.iter().filter(|own| own.result == result).count() as u64
    }

    /// Sums the results up.
    pub fn sentence(&self) -> String {
        let (caught, wrong) = (self.count(Fate::Caught), self.count(Fate::Caught) + self.count(Fate::Missed));
        let mut sentence = format!(
            "Of {}, {} proved wrong. The lab catches {} of those",
            counted(self.mutants.len() as u64, "mutant"),
            grouped(wrong),
            grouped(caught)
        );
        sentence.extend(
            (1_000 * caught).checked_div(wrong).map(|own| format!(", or {}.{} %", own / 10, own % 10)),
        );
        let others = [
            (Fate::Survived, format!("Not shown wrong by a search {} times as long", self.factor)),
            (Fate::Passed, "Passed, but not searched any longer".into()),
            (Fate::Untested, "Not tested".into()),
        ];
        for (result, words) in others.into_iter().filter(|(result, _)| self.count(*result) > 0) {
            sentence += &format!(". {words}: {}", grouped(self.count(result)));
        }
        sentence + "."
    }
}

impl MutantResult {
    fn test(&mut self, solution: &str, stages: &[Stage], tester: &Tester) {
        let source =
            Mutant { range: self.bytes[0]..self.bytes[1], replacement: self.replacement }.apply(solution);
        let is_longer = self.result == Fate::Passed;
        for (number, stage) in (1..).zip(stages) {
            let result = match tester.test(&source, stage) {
                Err(Undecided::Stopped) => return,
                tested => tested.unwrap_or_else(|why| why.to_result()),
            };
            // A stage that is inconclusive gives no points, but in the longer search it shows no mistake.
            if result.verdict == Verdict::Failed || result.verdict == Verdict::Inconclusive && !is_longer {
                self.result = if is_longer { Fate::Missed } else { Fate::Caught };
                (self.stage, self.sentence) = (Some(number), Some(result.sentence));
                return;
            }
        }
        self.result = if is_longer { Fate::Survived } else { Fate::Passed };
    }
}
