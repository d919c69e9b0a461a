//! Tests a program against the stages of a lab. Each stage is judged on its own.

mod limited;
mod stage;
mod validation;

pub use limited::{Tester, Undecided};
pub use validation::validate;

use crate::check::Verdict;
use crate::text::counted;
use crate::{Status, Task};
use playground_course::lesson::Stage;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};
use stage::StageTest;
use std::convert::Infallible;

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
    /// The runs of the next one so far.
    pub runs: u64,
}

/// The results so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The result of each stage that has ended, in the order of the request.
    pub stages: Vec<StageResult>,
    /// Whether every stage of the request has passed.
    pub has_passed: bool,
    /// Says how many have, and their points.
    pub sentence: String,
}

/// The result of one stage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageResult {
    /// Whether the program has passed.
    pub verdict: Verdict,
    /// The stage's points if it has, or else 0.
    pub points: u32,
    /// The verdict, with its reason.
    pub sentence: String,
    /// The run that fails at its last step. Its program is the source with the stage's specs.
    pub failure: Option<Recipe>,
    /// Whether that run ends at a line of the stage that cannot be played, which may be the fault of the stage.
    pub is_unplayable: bool,
}

/// The test of one program.
pub struct TestLab {
    request: Request,
    results: Vec<StageResult>,
    current: StageTest,
}

impl Task for TestLab {
    type Request = Request;
    type Error = Infallible;
    type Progress = Progress;
    type Report = Report;

    fn start(_: &'static [Entry], request: Request) -> Result<Self, Infallible> {
        Ok(Self { request, results: vec![], current: StageTest::NotStarted })
    }

    fn advance(&mut self) -> Status {
        let Some(stage) = self.request.stages.get(self.results.len()) else { return Status::Finished };
        if let Some(result) = self.current.advance(stage, &self.request.source, self.request.seed) {
            self.results.push(result);
            self.current = StageTest::NotStarted;
        }
        Status::Running
    }

    fn progress(&self) -> Progress {
        Progress { stages: self.results.len(), runs: self.current.runs() }
    }

    fn report(&self) -> Report {
        Report::new(&self.request.stages, self.results.clone())
    }
}

impl Report {
    /// Sums up the results of the first stages.
    pub fn new(stages: &[Stage], results: Vec<StageResult>) -> Self {
        let has_passed =
            |index| results.get(index).is_some_and(|own: &StageResult| own.verdict == Verdict::Passed);
        let mut sentence = score_sentence(stages, has_passed);
        if let untested @ 1.. = stages.len() - results.len() {
            sentence += &format!(" Not tested: {}.", counted(untested as u64, "stage"));
        }
        Self { has_passed: (0..stages.len()).all(has_passed), stages: results, sentence }
    }
}

/// Says how many stages have passed, and their points. `has_passed` gets the index of each.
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
