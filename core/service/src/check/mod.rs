//! Tests a program: plays its workload under many seeds and faults, and shortens the first run that fails.

mod failure;
mod report;
mod run;
mod shortening;
mod watched;

pub use failure::Failure;
pub(crate) use failure::{failure_sentence, first_violation};
pub use playground_analysis::search::testing::Fault;
pub use report::{Report, Verdict};
pub use run::{Played, Run};

use crate::{Parallel, Status, Task};
use playground_analysis::search::testing::{Planner, Settings};
use playground_course::lesson::Stage;
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use playground_program::Program;
use run::Outcome;
use serde::{Deserialize, Serialize};
use shortening::FailedRun;
use std::collections::{BTreeMap, VecDeque};

/// Minimum number of random runs in a test, unless the user specifies the number of runs.
pub const RUNS_MIN: u64 = 200;
/// A test's default budget: after [`RUNS_MIN`] runs, it continues until its [estimated cost](Progress::work) reaches this many steps.
const WORK_MAX: u64 = 250_000;
/// The estimated cost of starting a run, expressed in simulation steps. `REQUEST_WORK` is that of making and checking a client request.
const RUN_WORK: u64 = 10;
const REQUEST_WORK: u64 = 10;
/// A test stops after this many runs reach the step limit, since such runs are slow. A lab's stage stops after the first such run.
const ENDLESS_RUNS_MAX: u64 = 5;
/// The `(minimum, maximum)` number of runs in a batch. Each batch is planned from earlier batches only, so its runs can execute in parallel.
/// In that case a failure is reported only when the whole batch has finished, so the first batches are small.
const ROUND_RUNS: (u64, u64) = (4, 24);
/// The version of the test generator. Increment it whenever the same lab stage would get different runs, to invalidate stored results.
pub const TESTS_VERSION: u32 = 5;
/// The value of [`Failure::property`] when a line of a lab stage's script cannot be executed and has no `otherwise:` failure message.
pub(crate) const UNPLAYABLE: &str = "unplayable line";

/// What to test.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The program, its parameters and the first seed. The commands are not used.
    pub start: Recipe,
    /// The number of runs, which use consecutive seeds; `None` to keep running until the default cost budget is spent.
    pub runs: Option<u64>,
    /// The kinds of fault; `None` for the program's own.
    pub faults: Option<Vec<Fault>>,
}

/// How far a test has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The number of runs so far.
    pub runs: u64,
    /// The number of steps in all runs.
    pub steps: u64,
    /// The total number of client requests in all runs so far.
    pub requests: u64,
    /// The number of faults injected in all runs.
    pub faults: u64,
}

impl Progress {
    /// Estimates the final number of runs of a test whose [`Request::runs`] is `None`.
    pub fn expected_runs(self) -> u64 {
        if self.runs < RUNS_MIN { RUNS_MIN } else { self.runs.max(self.runs * WORK_MAX / self.work()) }
    }

    /// Returns the estimated cost of the runs so far, expressed in simulation steps. Unlike elapsed time, it is the same on every machine.
    const fn work(self) -> u64 {
        self.steps + RUN_WORK * self.runs + REQUEST_WORK * self.requests
    }
}

/// The test of one program. A slice is one run, or one attempt to shorten it.
pub struct Check {
    program: &'static Program,
    request: Request,
    planner: Planner,
    /// The runs in the current batch that have not yet been executed or handed to a worker.
    planned: VecDeque<Run>,
    /// The lab stage under test, if any.
    stage: Option<Stage>,
    progress: Progress,
    /// The “sometimes” properties that have not held yet.
    unreached: Vec<String>,
    /// The ids of the operations that have not succeeded yet.
    unanswered: Vec<String>,
    /// The runs that neither passed nor failed because they reached the step limit.
    endless: Unjudged,
    /// The runs that neither passed nor failed because they violated one of the program's assumptions.
    outside_assumptions: Unjudged,
    failed: Option<FailedRun>,
    /// Results that arrived out of order, keyed by run index and buffered until the results of all earlier runs have arrived.
    out_of_order: BTreeMap<u64, Played>,
}

/// A tally of runs that neither failed nor passed, all for the same reason.
#[derive(Default)]
struct Unjudged {
    count: u64,
    /// An explanation of why the first of the counted runs neither passed nor failed.
    first: Option<String>,
}

impl Unjudged {
    fn add(&mut self, text: String) {
        self.count += 1;
        self.first.get_or_insert(text);
    }
}

impl Task for Check {
    type Request = Request;
    type Error = String;
    type Progress = Progress;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, String> {
        Self::new(catalogue, request, None)
    }

    fn advance(&mut self) -> Status {
        if let Some(failed) = &mut self.failed {
            return failed.shorten(self.program);
        }
        let Some(run) = self.round().pop_front() else { return Status::Finished };
        let played = self.play(run);
        self.add(played);
        Status::Running
    }

    fn progress(&self) -> Progress {
        self.progress
    }

    fn report(&self) -> Report {
        Report::of(self)
    }
}

impl Parallel for Check {
    type Part = Run;
    type PartResult = Played;

    fn helper_request(&self) -> Request {
        self.request.clone()
    }

    fn next_parts(&mut self) -> Vec<Run> {
        std::mem::take(self.round()).into()
    }

    fn play(&mut self, run: Run) -> Played {
        run.play(self)
    }

    fn add(&mut self, played: Played) {
        self.out_of_order.insert(played.index, played);
        while self.needs_runs()
            && let Some(next) = self.out_of_order.remove(&self.progress.runs)
        {
            self.count(next);
        }
    }
}

impl Check {
    /// Starts the random runs of a lab's stage. The program has the stage's specs.
    pub(crate) fn of_stage(catalogue: Catalogue, start: Recipe, stage: &Stage) -> Result<Self, String> {
        Self::new(catalogue, Request { start, runs: Some(stage.runs.into()), faults: None }, Some(stage))
    }

    fn new(catalogue: Catalogue, mut request: Request, stage: Option<&Stage>) -> Result<Self, String> {
        let program = catalogue.program_of(&request.start).ok_or("only a program can be tested")?;
        let params = &mut request.start.params;
        params.extend(program.test_param().filter(|(id, _)| params.iter().all(|(own, _)| own != id)));
        program.entry.begin(&request.start).map_err(|error| error.to_string())?;
        let own = program.test_settings(&request.start).ok_or("the program refuses these parameters")?;
        let mut settings = Settings { faults: request.faults.clone().unwrap_or(own.faults), ..own };
        if let Some(&Stage { rate, burst, lag, outage_seconds, runs, unscripted_runs, .. }) = stage {
            let scripted_runs = if unscripted_runs > 0 { runs - unscripted_runs } else { 0 };
            settings = Settings {
                rate,
                burst,
                lag,
                outage_seconds,
                scripted_runs: scripted_runs.into(),
                ..settings
            };
        }
        Ok(Self {
            program,
            planner: Planner::new(settings, request.start.seed, request.runs.unwrap_or(RUNS_MIN)),
            planned: VecDeque::new(),
            stage: stage.cloned(),
            unreached: program.sometimes(&request.start).into_iter().map(String::from).collect(),
            request,
            progress: Progress::default(),
            unanswered: program
                .entry
                .meta
                .operations
                .iter()
                .filter(|own| !own.is_manual)
                .map(|own| own.id.into())
                .collect(),
            endless: Unjudged::default(),
            outside_assumptions: Unjudged::default(),
            failed: None,
            out_of_order: BTreeMap::new(),
        })
    }

    fn has_runs_left(&self) -> bool {
        self.progress.runs < self.request.runs.unwrap_or_else(|| self.progress.expected_runs())
    }

    fn needs_runs(&self) -> bool {
        let endless_max = if self.stage.is_some() { 1 } else { ENDLESS_RUNS_MAX };
        self.failed.is_none() && self.has_runs_left() && self.endless.count < endless_max
    }

    /// Returns the queue of planned runs, first refilling it with the next batch if it is empty. Clears it if the test needs no more runs.
    fn round(&mut self) -> &mut VecDeque<Run> {
        if !self.needs_runs() {
            self.planned.clear();
        } else if self.planned.is_empty() {
            let first = self.progress.runs;
            let indices = first
                ..self.request.runs.unwrap_or(u64::MAX).min(first + first.clamp(ROUND_RUNS.0, ROUND_RUNS.1));
            let run = |index| Run { test: self.planner.plan(index), unreached: self.unreached.clone() };
            self.planned = indices.map(run).collect();
        }
        &mut self.planned
    }

    fn count(&mut self, Played { progress, outcome, .. }: Played) {
        match outcome {
            Outcome::Violation(failure) => self.failed = Some(FailedRun::of_violation(failure)),
            Outcome::Failure(failure) => self.failed = Some(FailedRun::of_whole_run(failure)),
            Outcome::Endless(text) => self.endless.add(text),
            Outcome::OutsideAssumptions(text) => self.outside_assumptions.add(text),
            Outcome::Passed { reached, answered, discoveries } => {
                self.planner.add(&discoveries);
                self.unreached.retain(|name| !reached.contains(name));
                self.unanswered.retain(|id| !answered.contains(id));
            }
        }
        // A run that is cut off before it has been judged must not count as passed.
        self.progress = Progress {
            runs: self.progress.runs + progress.runs,
            steps: self.progress.steps + progress.steps,
            requests: self.progress.requests + progress.requests,
            faults: self.progress.faults + progress.faults,
        };
    }
}
