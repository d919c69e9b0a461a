//! Hands out the runs of a module's test, and decides which run is recorded. The order of the results does not affect that.

use super::player::{Input, Part, PartResult, Played, Progress, Work};
use playground_module::Run;
use playground_recording::text::counted;
use serde::{Deserialize, Serialize};

/// Which runs to play when testing a WebAssembly module.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Plan {
    /// Play one run per seed, and stop at the first run that does not pass.
    Seeds {
        /// The seeds, in the order in which they are played.
        seeds: Vec<u64>,
        /// Whether to shrink a failing run to a smaller counterexample.
        should_shorten: bool,
    },
    /// Replay a single run that failed in an earlier test.
    Replay(Input),
}

impl Plan {
    /// Returns the number of runs if none fails.
    pub fn run_count(&self) -> usize {
        if let Self::Seeds { seeds, .. } = self { seeds.len() } else { 1 }
    }

    fn input(&self, index: usize) -> Input {
        match self {
            Self::Seeds { seeds, .. } => Input::Seed(seeds[index]),
            Self::Replay(input) => input.clone(),
        }
    }
}

pub(super) struct Schedule {
    plan: Plan,
    /// The index in the plan of the next run to give to a worker.
    next: usize,
    /// The exclusive upper bound on the indices of the runs to play. A failure or an error in run `i` lowers it to `i + 1`.
    end: usize,
    /// The sorted indices of the runs that workers are currently playing or shortening.
    pending: Vec<usize>,
    /// The run to report, with its input: the earliest run that did not pass, or else the plan's last run.
    recorded: Option<(Input, Run)>,
    /// The seed of the run in `recorded`, if that run failed and was not cancelled.
    failed_seed: Option<u64>,
    /// Whether shortening of a failing run was requested and has not started yet.
    should_shorten: bool,
    shortening_sentence: Option<String>,
    /// The error message, if the run with index `end - 1` could not be played.
    error: Option<String>,
}

impl Schedule {
    pub(super) fn new(plan: Plan) -> Self {
        Self {
            next: 0,
            end: plan.run_count(),
            pending: vec![],
            recorded: None,
            failed_seed: None,
            should_shorten: matches!(plan, Plan::Seeds { should_shorten: true, .. }),
            shortening_sentence: None,
            error: None,
            plan,
        }
    }

    /// Returns the next job for a worker, if one is ready: playing a run, or shortening the failing run.
    /// Shortening starts only after all runs have ended, because an earlier seed could still fail.
    pub(super) fn next_part(&mut self) -> Option<Part> {
        if self.next < self.end {
            let index = self.next;
            self.next += 1;
            self.pending.push(index);
            return Some(Part {
                index,
                work: Work::Run { input: self.plan.input(index), is_last: self.next == self.end },
            });
        }
        if !(self.should_shorten && self.has_failure() && self.pending.is_empty()) {
            return None;
        }
        self.should_shorten = false;
        let (_, run) = self.recorded.as_ref()?;
        let index = self.end - 1;
        self.pending.push(index);
        Some(Part { index, work: Work::Shorten(Box::new(run.clone())) })
    }

    pub(super) fn add(&mut self, PartResult { index, played }: PartResult) {
        self.pending.retain(|own| *own != index);
        match played {
            _ if index >= self.end => {}
            Played::Valid(None) | Played::NotShortened => {}
            Played::Valid(last) => self.recorded = last,
            Played::NotValid { input, run, was_cancelled } => {
                self.end = index + 1;
                self.failed_seed = run.recording.setup.seed.filter(|_| !was_cancelled);
                self.recorded = Some((input, run));
            }
            Played::Shortened { case, run, sentence } => {
                self.recorded = Some((Input::Case(case), run));
                self.shortening_sentence = Some(sentence);
            }
            Played::Error(reason) => {
                self.end = index + 1;
                self.error = Some(reason);
            }
        }
    }

    pub(super) fn end(&self) -> usize {
        self.end
    }

    pub(super) fn has_failure(&self) -> bool {
        self.recorded.as_ref().is_some_and(|(_, run)| !run.is_valid())
    }

    /// Returns the run that decides the verdict: the earliest failing run so far, or the last run once all have passed.
    /// Returns an error if no run has failed but one could not be played.
    pub(super) fn recorded_run(&self) -> Result<Option<&(Input, Run)>, String> {
        match &self.error {
            _ if self.has_failure() => Ok(self.recorded.as_ref()),
            Some(reason) => Err(reason.clone()),
            None => Ok(self.recorded.as_ref().filter(|_| self.pending.is_empty())),
        }
    }

    /// Returns the number of runs that have passed, not counting runs that come after a failure or an error in the plan.
    pub(super) fn valid_count(&self) -> usize {
        let end = if self.has_failure() || self.error.is_some() { self.end - 1 } else { self.next };
        end - self.pending.partition_point(|index| *index < end)
    }

    pub(super) fn progress(&self) -> Progress {
        match self.pending.first().copied().or((self.next < self.end).then_some(self.next)) {
            Some(index) if self.has_failure() && index + 1 == self.end => Progress::Shortening(None),
            Some(index) => self.plan.input(index).progress_at(0),
            None => Progress::Finished,
        }
    }

    /// Returns a summary of how many seeds passed, which seed failed, and how much the failing run was shortened.
    pub(super) fn sentence(&self) -> String {
        let mut sentence = match (self.valid_count(), self.failed_seed) {
            _ if matches!(self.plan, Plan::Replay(_)) => {
                "Only the case of the last failure was played.".into()
            }
            (0, Some(seed)) => format!("Seed {seed} did not pass."),
            (count, Some(seed)) => format!("{} passed, but seed {seed} did not.", counted(count, "seed")),
            (0, None) => "No seed was finished.".into(),
            (count, None) => format!("{} passed. Random runs are no proof.", counted(count, "seed")),
        };
        sentence.extend(self.shortening_sentence.iter().flat_map(|own| [" ", own]));
        sentence
    }
}
