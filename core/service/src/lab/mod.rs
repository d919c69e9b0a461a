//! Tests a program against the stages of a lab. Each stage is judged on its own.

mod limited;
pub mod mutation;
mod stage;
mod validation;

pub use limited::{Tester, Undecided};
pub use validation::validate;

use crate::check::{self, Verdict};
use crate::text::counted;
use crate::{Parallel, Status, Task};
use playground_course::lesson::Stage;
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use playground_program::interpreter::HostFault;
use serde::{Deserialize, Serialize};
use stage::StageTest;

/// What to test.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The program. It need not be valid.
    pub source: String,
    /// All or some of a lab's stages.
    pub stages: Vec<Stage>,
    /// The seed of each stage's first run.
    pub seed: u64,
}

/// How far the test has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The number of stages that have a result.
    pub stages: usize,
    /// The number of runs played so far in the current stage.
    pub runs: u64,
}

/// The results so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The result of each stage that has ended, in the order of the request.
    pub stages: Vec<StageResult>,
    /// While the current lab stage's failing run is being shortened, the shortest version so far. Used as its result if the test is stopped.
    pub failure_so_far: Option<StageResult>,
    /// Whether every stage of the request has passed.
    pub has_passed: bool,
    /// A sentence with the number of passed stages and the points earned.
    pub sentence: String,
}

/// The result of one stage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageResult {
    /// Whether the program has passed.
    pub verdict: Verdict,
    /// The stage's points if the program has passed, or else 0.
    pub points: u32,
    /// The verdict, with its reason.
    pub sentence: String,
    /// The run that fails at its last step. Its program is the source with the stage's specs.
    pub failure: Option<Recipe>,
    /// Whether the run failed because a line of the lab stage's script could not be executed, which may be the lab author's mistake.
    pub is_unplayable: bool,
}

/// The test of one program.
pub struct TestLab {
    catalogue: Catalogue,
    request: Request,
    results: Vec<StageResult>,
    current: StageTest,
    /// The lab stage index and `StageTest` from the last call to [`Parallel::play`], cached for the next call.
    played: Option<(usize, StageTest)>,
}

impl Task for TestLab {
    type Request = Request;
    type Error = HostFault;
    type Progress = Progress;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, HostFault> {
        catalogue.require_interpreter()?;
        Ok(Self { catalogue, request, results: vec![], current: StageTest::NotStarted, played: None })
    }

    fn advance(&mut self) -> Status {
        let Some(stage) = self.request.stages.get(self.results.len()) else { return Status::Finished };
        if let Some(result) =
            self.current.advance(self.catalogue, stage, &self.request.source, self.request.seed)
        {
            self.results.push(result);
            self.current = StageTest::NotStarted;
        }
        Status::Running
    }

    fn progress(&self) -> Progress {
        Progress { stages: self.results.len(), runs: self.current.runs() }
    }

    fn report(&self) -> Report {
        Report {
            failure_so_far: self.current.failure(),
            ..Report::new(&self.request.stages, self.results.clone())
        }
    }
}

impl Parallel for TestLab {
    /// A unit of work for a worker: the index of a lab stage, and one of that stage's random runs.
    type Part = (usize, check::Run);
    type PartResult = check::Played;

    fn helper_request(&self) -> Request {
        self.request.clone()
    }

    fn next_parts(&mut self) -> Vec<Self::Part> {
        let runs = self.current.random_runs().map(|check| check.next_parts()).unwrap_or_default();
        runs.into_iter().map(|run| (self.results.len(), run)).collect()
    }

    fn play(&mut self, (index, run): Self::Part) -> check::Played {
        let Request { source, stages, seed } = &self.request;
        self.played.take_if(|(own, _)| *own != index);
        let (_, test) = self.played.get_or_insert_with(|| {
            let mut test = StageTest::NotStarted;
            test.advance(self.catalogue, &stages[index], source, *seed);
            (index, test)
        });
        test.random_runs().expect("the stage has started in another task").play(run)
    }

    fn add(&mut self, played: check::Played) {
        self.current.random_runs().expect("a stage waits for its parts").add(played);
    }
}

impl Report {
    /// Creates a report in which `results[i]` belongs to `stages[i]`; the remaining stages are untested.
    pub fn new(stages: &[Stage], results: Vec<StageResult>) -> Self {
        let has_passed =
            |index| results.get(index).is_some_and(|own: &StageResult| own.verdict == Verdict::Passed);
        let mut sentence = score_sentence(stages, has_passed);
        if let untested @ 1.. = stages.len() - results.len() {
            sentence += &format!(" Not tested: {}.", counted(untested as u64, "stage"));
        }
        Self {
            has_passed: (0..stages.len()).all(has_passed),
            stages: results,
            failure_so_far: None,
            sentence,
        }
    }
}

/// Returns a summary such as `Passed 2 of 3 stages, for 20 of 30 points.` `has_passed(i)` says whether `stages[i]` was passed.
pub fn score_sentence(stages: &[Stage], has_passed: impl Fn(usize) -> bool) -> String {
    let earned = Vec::from_iter(
        (0..stages.len()).filter(|index| has_passed(*index)).map(|index| stages[index].points),
    );
    format!(
        "Passed {} of {}, for {} of {}.",
        earned.len(),
        counted(stages.len() as u64, "stage"),
        earned.iter().sum::<u32>(),
        counted(stages.iter().map(|own| u64::from(own.points)).sum(), "point"),
    )
}
