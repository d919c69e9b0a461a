//! Hands out the runs of a module's test, and decides which run is recorded. The order of the results does not affect that.

use super::player::{Input, Part, PartResult, Played, Progress, Work};
use playground_module::Run;
use playground_recording::text::counted;
use serde::{Deserialize, Serialize};

/// The runs of a module's test.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Plan {
    /// Test seeds, up to the first that is not valid.
    Seeds {
        /// The seeds, in order.
        seeds: Vec<u64>,
        /// Whether to shorten the failure.
        should_shorten: bool,
    },
    /// Play only the run of an earlier failure.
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
    /// The index of the next run to hand out.
    next: usize,
    /// The index after the last run that is needed. A failure or an error lowers it.
    end: usize,
    /// The indices of the parts that are being played, in ascending order.
    pending: Vec<usize>,
    /// The earliest run that is not valid, or else the last run of the plan.
    recorded: Option<(Input, Run)>,
    /// The seed of the recorded run, if that run has failed without being cancelled.
    failed_seed: Option<u64>,
    /// Whether a failure has yet to be handed out for shortening.
    should_shorten: bool,
    shortening_sentence: Option<String>,
    /// Why the run before `end` could not be played.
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

    /// Returns the next run. The shortening follows when all runs have ended, because an earlier seed could still fail.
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

    /// Returns the run that gives the test its verdict. A failure counts at once, but a valid run only when all runs have passed.
    pub(super) fn recorded_run(&self) -> Result<Option<&(Input, Run)>, String> {
        match &self.error {
            _ if self.has_failure() => Ok(self.recorded.as_ref()),
            Some(reason) => Err(reason.clone()),
            None => Ok(self.recorded.as_ref().filter(|_| self.pending.is_empty())),
        }
    }

    /// Returns the number of runs that have passed, without those after a failure.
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

    /// Says how many seeds have passed, which seed has failed, and how far its failure was shortened.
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
