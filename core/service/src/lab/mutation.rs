//! Measures a lab by mutation testing: how many small, mechanical edits of a correct solution does the lab catch?
//!
//! Many mutants are correct too. So a mutant counts as wrong only if it fails the lab, or a much longer search with the same stages.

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

/// Default for [`Measurement::factor`]: mutants that pass the lab are retested with this many times as many runs.
pub const DEFAULT_FACTOR: u32 = 100;
/// Added to the seed when retesting the mutants that passed the lab, so that the retest repeats none of the lab's runs.
const SEED_OFFSET: u64 = 1 << 32;

/// A mutation test of a lab: the mutants (slightly edited copies) of a correct solution, with their test results so far.
#[derive(Debug, Clone)]
pub struct Measurement {
    /// Mutants that pass the lab are retested with this many times as many runs per stage; 0 disables the retest.
    pub factor: u32,
    /// The mutants that load without an error, ordered by the position of their edit in the source.
    pub mutants: Vec<MutantResult>,
    solution: String,
    stages: Vec<Stage>,
}

/// A mutant (the solution with one small edit), and the result of testing it.
#[derive(Debug, Clone, Serialize)]
pub struct MutantResult {
    /// The 1-based number of the line in the solution that the mutation changes.
    pub line: u32,
    /// A description of the mutation, for the user.
    pub change: String,
    /// The byte range of the solution that the edit replaces. The end is exclusive.
    pub bytes: [usize; 2],
    /// The text that replaces `bytes`.
    pub replacement: &'static str,
    /// The result of testing the mutant.
    pub result: Fate,
    /// The 1-based number of the first lab stage that the mutant did not pass, if any.
    pub stage: Option<usize>,
    /// A message that explains why the mutant did not pass the lab stage numbered `stage`.
    pub sentence: Option<String>,
}

/// The result of testing a mutant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    /// The mutant has not been tested, or its test was stopped.
    Untested,
    /// The mutant does not pass the lab.
    Caught,
    /// The mutant passes the lab, and the retest with more runs was skipped or has not finished.
    Passed,
    /// The mutant passes the lab but fails the retest with more runs, so the lab's tests miss a real bug.
    Missed,
    /// The mutant passes both the lab and the retest with more runs, so it may be correct.
    Survived,
}

impl Measurement {
    /// Generates the mutants of `solution`, without testing them, and discards those that fail to load. `solution` itself must pass `stages`.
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

    /// Tests each mutant against the lab, and then retests those that passed with `factor` times as many runs.
    /// `run_jobs` receives up to `workers` jobs and must run them all, in parallel if it can.
    /// `on_progress` receives the number of finished mutants and the total, both for the current phase.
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

    /// Returns the number of mutants with this result.
    pub fn count(&self, result: Fate) -> u64 {
        self.mutants.iter().filter(|own| own.result == result).count() as u64
    }

    /// Returns a summary for the user: how many mutants were shown to be wrong, and how many of those the lab catches.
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
            // An inconclusive stage gives no points, so the lab catches the mutant. In the longer search, only a failure counts.
            if result.verdict == Verdict::Failed || result.verdict == Verdict::Inconclusive && !is_longer {
                self.result = if is_longer { Fate::Missed } else { Fate::Caught };
                (self.stage, self.sentence) = (Some(number), Some(result.sentence));
                return;
            }
        }
        self.result = if is_longer { Fate::Survived } else { Fate::Passed };
    }
}
