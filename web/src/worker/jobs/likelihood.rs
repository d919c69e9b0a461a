//! The measurement of a likelihood curve, with the words that the page adds to it.

use crate::playback::summary::main_reason;
use playground_analysis::search::{Batch, Curve, Experiment, SearchError, Tally};
use playground_engine::view::StepView;
use playground_program::Catalogue;
use playground_service::likelihood::{Likelihood, Report, Request};
use playground_service::{Parallel, Status, Task};
use serde::{Deserialize, Serialize};

/// What the page says about a finished curve.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The curve and its verdict.
    pub report: Report,
    /// The steps across the jump; empty if there is no jump, or if they are too many.
    pub steps: Vec<StepText>,
}

/// A step in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepText {
    /// The step's number.
    pub step: u64,
    /// The event, as a sentence without a full stop.
    pub event: String,
    /// What the node did in this step, if a rule fired.
    pub effect: Option<String>,
}

/// The task. Its progress is what is measured and the curve so far, and only a finished curve has a report.
pub struct MeasureCurve(Likelihood);

impl Task for MeasureCurve {
    type Request = Request;
    type Error = SearchError;
    type Progress = (Experiment, Curve);
    type Report = Option<Explanation>;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, SearchError> {
        Likelihood::start(catalogue, request).map(Self)
    }

    fn advance(&mut self) -> Status {
        self.0.advance()
    }

    fn progress(&self) -> (Experiment, Curve) {
        (self.0.experiment(), self.0.progress())
    }

    fn report(&self) -> Option<Explanation> {
        let steps = || self.0.jump_steps().iter().map(step_text).collect();
        self.0.is_done().then(|| Explanation { report: self.0.report(), steps: steps() })
    }
}

impl Parallel for MeasureCurve {
    type Part = Batch;
    type PartResult = Tally;

    fn helper_request(&self) -> Request {
        self.0.helper_request()
    }

    fn next_parts(&mut self) -> Vec<Batch> {
        self.0.next_parts()
    }

    fn play(&mut self, batch: Batch) -> Tally {
        self.0.play(batch)
    }

    fn add(&mut self, tally: Tally) {
        self.0.add(tally);
    }
}

fn step_text(view: &StepView) -> StepText {
    let event = view.title.plain();
    let effect = main_reason(view).map(|why| why.summary.plain()).filter(|effect| *effect != event);
    StepText { step: view.step, event, effect }
}
