//! Tests a whole stage within a limit on its work. This needs threads and unwinding, so it is not for WebAssembly.

use super::StageResult;
use super::stage::StageTest;
use crate::check::Verdict;
use crate::watchdog::{Abandoned, Watchdog};
use playground_course::lesson::Stage;
use playground_engine::recipe::Recipe;
use playground_program::{Catalogue, meter, spec};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

/// The base computation budget for testing one lab stage, in [`meter`] units.
/// The budget grows by `RUN_WORK` per run, and by `STATE_WORK` per state that the model checker may visit.
const STAGE_WORK: u64 = 20_000_000_000;
const RUN_WORK: u64 = 400_000_000;
const STATE_WORK: u64 = 500_000;
/// The wall-clock time allowed per unit of a lab stage's computation budget, in nanoseconds.
const UNIT_NS_MAX: u64 = 5;

/// How stages are tested.
#[derive(Clone)]
pub struct Tester {
    /// The catalogue that loads the programs.
    pub catalogue: Catalogue,
    /// The seed of each stage's first run.
    pub seed: u64,
    /// The computation budget for each lab stage, as a percentage of the default budget.
    pub work_percent: u32,
    /// Whether to minimise a failing run before reporting it.
    pub shortens: bool,
    /// A cancellation check, polled before each call into the program under test. Once it has returned `true`, it must keep doing so.
    pub should_stop: Arc<dyn Fn() -> bool + Send + Sync>,
}

/// Why a test does not show whether a program deserves a stage's points.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Undecided {
    /// The test was stopped, or has not begun.
    Stopped,
    /// The test exceeded its computation budget, which is counted independently of the machine's speed.
    TooMuchWork,
    /// The [`Watchdog`] abandoned the test at a time limit.
    TooSlow,
    /// A property throws. The spec may be wrong, or the program's fields may have another form than the task prescribes.
    SpecThrows {
        /// The error, without a full stop.
        error: String,
        /// The result that a student sees.
        result: Box<StageResult>,
    },
    /// The test harness itself panicked, or its thread could not be spawned.
    Broken,
}

impl Undecided {
    /// Returns what to tell the program's author.
    pub fn to_result(&self) -> StageResult {
        let why = match self {
            Self::SpecThrows { result, .. } => return (**result).clone(),
            Self::Stopped => Abandoned::Stopped.clause(),
            Self::TooSlow => Abandoned::TooSlow.clause(),
            Self::TooMuchWork => "the test was cut off at the limit on a stage's work",
            Self::Broken => Abandoned::Broken.clause(),
        };
        StageResult {
            verdict: Verdict::Inconclusive,
            points: 0,
            sentence: format!("Inconclusive: {why}."),
            failure: None,
            is_unplayable: false,
        }
    }
}

impl Tester {
    /// Creates a tester with seed 1, the default limits, and a `should_stop` that is always false.
    pub fn new(catalogue: Catalogue) -> Self {
        Self { catalogue, seed: 1, work_percent: 100, shortens: true, should_stop: Arc::new(|| false) }
    }

    /// Tests the program `source` against one lab stage.
    ///
    /// Runs on a new thread, with a fresh interpreter and an empty cache, so that the metered cost does not depend on earlier tests.
    ///
    /// # Errors
    /// The test ended without a verdict that can be used for grading.
    pub fn test(&self, source: &str, stage: &Stage) -> Result<StageResult, Undecided> {
        if (self.should_stop)() {
            return Err(Undecided::Stopped);
        }
        // A lower work limit does not lower the time limits, so that the results do not depend on the machine.
        let percent = self.work_percent.max(100);
        let mut watchdog = Watchdog::new(self.should_stop.clone());
        watchdog.unexplained_max = watchdog.unexplained_max * percent / 100;
        watchdog.total_max = Duration::from_nanos(work_max(stage, percent).saturating_mul(UNIT_NS_MAX));
        let (tester, source, stage) = (self.clone(), source.to_owned(), stage.clone());
        let (sender, failures) = channel();
        // The program is loaded on another thread first. Otherwise only the first student to hand in a source would pay for loading it.
        let (catalogue, text) = (self.catalogue, spec::apply(&source, &stage.specs));
        let tested = watchdog
            .run(move || _ = catalogue.load(&text), || ())
            .and_then(|()| watchdog.run(move || tester.test_here(&source, &stage, &sender), || ()))
            .unwrap_or_else(|why| {
                Err(match why {
                    Abandoned::Stopped => Undecided::Stopped,
                    Abandoned::TooSlow => Undecided::TooSlow,
                    Abandoned::Broken => Undecided::Broken,
                })
            });
        // If the shortening was interrupted, the shortest failure so far is the result.
        match (tested, failures.try_iter().last()) {
            (Err(why), Some(failure)) if !matches!(why, Undecided::SpecThrows { .. }) => {
                self.unless_spec_throws(failure)
            }
            (tested, _) => tested,
        }
    }

    /// Tests a program against up to `threads` stages at a time, and returns the results in order until the test is stopped.
    /// After a stage times out, those that have not begun are reported as too slow, since each could leave a busy thread behind.
    pub fn test_each(
        &self,
        source: &str,
        stages: &[Stage],
        threads: usize,
    ) -> impl Iterator<Item = Result<StageResult, Undecided>> + use<> {
        let (senders, receivers): (Vec<_>, Vec<_>) = stages.iter().map(|_| channel()).unzip();
        let waiting = Arc::new(Mutex::new(VecDeque::from_iter(stages.iter().cloned().zip(senders))));
        let is_too_slow = Arc::new(AtomicBool::new(false));
        for _ in 0..threads.min(stages.len()) {
            let (tester, source) = (self.clone(), source.to_owned());
            let (waiting, is_too_slow) = (waiting.clone(), is_too_slow.clone());
            let next = move || waiting.lock().ok()?.pop_front();
            // If no thread starts, the senders are dropped, and each stage is reported as broken.
            _ = thread::Builder::new().spawn(move || {
                while let Some((stage, sender)) = next() {
                    let tested = if is_too_slow.load(Relaxed) {
                        Err(Undecided::TooSlow)
                    } else {
                        tester.test(&source, &stage)
                    };
                    is_too_slow.fetch_or(tested == Err(Undecided::TooSlow), Relaxed);
                    _ = sender.send(tested);
                }
            });
        }
        let results = receivers.into_iter().map(|own| own.recv().unwrap_or(Err(Undecided::Broken)));
        results.take_while(|tested| *tested != Err(Undecided::Stopped))
    }

    /// Tests `source` against a lab stage on the calling thread. While a failing run is being shortened, sends each interim result to `failures`.
    fn test_here(
        &self,
        source: &str,
        stage: &Stage,
        failures: &Sender<StageResult>,
    ) -> Result<StageResult, Undecided> {
        let (work_max, should_stop) = (work_max(stage, self.work_percent), self.should_stop.clone());
        let mut test = StageTest::NotStarted;
        let run_to_end = || loop {
            if let Some(result) = test.advance(self.catalogue, stage, source, self.seed) {
                return result;
            }
            match test.failure() {
                Some(failure) if !self.shortens => return failure,
                Some(failure) => _ = failures.send(failure),
                None => {}
            }
        };
        let result = meter::watch(move |work| work > work_max || should_stop(), run_to_end)
            .ok_or_else(|| if (self.should_stop)() { Undecided::Stopped } else { Undecided::TooMuchWork })?;
        self.unless_spec_throws(result)
    }

    /// Returns `result`, or `Undecided::SpecThrows` if a property's own code throws an exception in the failing run.
    /// Replays that run without limits, which is safe because it has already terminated once.
    fn unless_spec_throws(&self, result: StageResult) -> Result<StageResult, Undecided> {
        match result.failure.as_ref().and_then(|run| error_of_property(self.catalogue, run)) {
            Some(error) => Err(Undecided::SpecThrows { error, result: result.into() }),
            None => Ok(result),
        }
    }
}

/// Returns the computation budget for testing `stage`, in `meter` units, scaled to `percent` per cent of the default.
fn work_max(stage: &Stage, percent: u32) -> u64 {
    let states = stage.bounds.as_ref().map_or(0, |own| own.states_max);
    let usual = STAGE_WORK + RUN_WORK * u64::from(stage.runs) + STATE_WORK * states;
    (usual / 100).saturating_mul(percent.into())
}

/// Returns what a property throws at the end of a run.
fn error_of_property(catalogue: Catalogue, run: &Recipe) -> Option<String> {
    let program = catalogue.program_of(run)?;
    Some(program.error_of_property(&program.entry.open(run).ok()?)?.text)
}
