//! Measures from which step on a run's bad outcome was likely, by continuing many steps under other seeds.

mod report;

pub use report::{Continuation, Report, Verdict, describe_exact, describe_jump, percent, percent_range};

use crate::shorten::Understanding;
use crate::{Parallel, Status, Task};
use playground_analysis::search::{
    Batch, Curve, Estimator, Experiment, Jump, LaterActions, Outcome, Sampler, SearchError, Tally,
};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::Aliases;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::StepView;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::cell::{OnceCell, RefCell};

/// The default number of continuations.
pub const SAMPLES_DEFAULT: u32 = 2_000;
/// The points of a round take turns after this many continuations, so that the whole curve appears early.
const TURN_SAMPLES: u64 = 8;
/// The steps of a jump are listed if they are at most this many.
const JUMP_STEPS_MAX: u64 = 5;

/// What to measure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The whole run.
    pub run: Recipe,
    /// What makes a continuation bad; `None` for the worst thing in the run.
    pub outcome: Option<Outcome>,
    /// The names that the outcome may use for nodes.
    pub aliases: Aliases,
    /// What continuations do with the run's later actions; `None` for the first choice that leaves the outcome open at step 0.
    pub later: Option<LaterActions>,
    /// The simulated time at which a continuation ends; `None` for a while after the run went bad.
    pub horizon: Option<Time>,
    /// The number of continuations in all.
    pub samples: u32,
}

/// The measurement of one curve. A slice is one batch of continuations.
pub struct Likelihood {
    entry: &'static Entry,
    request: Request,
    /// A report replays two continuations. That moves the sampler's session, but changes none of its results.
    sampler: RefCell<Sampler>,
    estimator: Estimator,
    /// How the condition being measured was parsed. Computed lazily for the first report, so that parallel workers, which never report, skip it.
    understanding: OnceCell<Understanding>,
}

impl Likelihood {
    /// Returns what is measured, with every default resolved.
    pub fn experiment(&self) -> Experiment {
        self.sampler.borrow().experiment().clone()
    }

    /// Hands out several continuations as one part. Returns `None` while a round waits for its tallies, and when the curve is done.
    pub fn next_batch(&mut self) -> Option<Batch> {
        self.estimator.next_batch()
    }

    /// Returns whether every continuation has been added.
    pub fn is_done(&self) -> bool {
        self.estimator.is_done()
    }

    /// Returns the steps across the jump; none if there is no jump, or if they are too many to list.
    pub fn jump_steps(&self) -> Vec<StepView> {
        let steps = self.progress().jump.map(|jump| jump.before.step + 1..jump.after.step + 1);
        let few = steps.filter(|steps| steps.end - steps.start <= JUMP_STEPS_MAX);
        few.map_or(vec![], |steps| self.open().steps(steps))
    }

    fn open(&self) -> Session {
        self.entry.open(&self.request.run).expect("the sampler has opened this run")
    }
}

impl Task for Likelihood {
    type Request = Request;
    type Error = SearchError;
    type Progress = Curve;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, SearchError> {
        let Request { run, outcome, aliases, later, horizon, samples } = request.clone();
        let entry = catalogue.entry_of(&run)?;
        let sampler = Sampler::with_aliases(entry, &run, outcome, later, horizon, &aliases)?;
        let estimator = Estimator::new(&sampler, samples)?;
        Ok(Self { entry, request, sampler: sampler.into(), estimator, understanding: OnceCell::new() })
    }

    fn advance(&mut self) -> Status {
        if let Some(batch) = self.next_batch() {
            let tally = self.play(batch);
            self.add(tally);
        }
        if self.is_done() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> Curve {
        self.estimator.curve()
    }

    fn report(&self) -> Report {
        let (curve, session) = (self.progress(), self.open());
        let times = curve.points.iter().map(|point| session.time_of(point.step)).collect();
        let [bad, good] = [Jump::bad, Jump::good].map(|pick| {
            let (step, seed) = pick(curve.jump.as_ref()?)?;
            Some(Continuation { step, link: self.sampler.borrow_mut().continuation(step, seed).to_link() })
        });
        let verdict = match curve.jump {
            _ if !self.is_done() => Verdict::Unfinished,
            Some(_) => Verdict::Jump,
            None => Verdict::NoJump,
        };
        let (sentence, experiment) = (describe_jump(&curve, self.is_done()), self.experiment());
        let Request { run, aliases, .. } = &self.request;
        let understand = || Understanding::of(self.entry, run, &experiment.outcome, aliases);
        let Understanding { reading, caveat } = self.understanding.get_or_init(understand).clone();
        let caveat =
            caveat.into_iter().chain(report::caveat(&curve)).reduce(|one, other| format!("{one} {other}"));
        Report { verdict, sentence, caveat, reading, experiment, curve, times, bad, good }
    }
}

/// A part is one continuation.
impl Parallel for Likelihood {
    type Part = Batch;
    type PartResult = Tally;

    /// A helper gets the defaults that this task has chosen, which saves it the trial runs.
    fn helper_request(&self) -> Request {
        let Experiment { outcome, later, until, .. } = self.experiment();
        Request { outcome: Some(outcome), later: Some(later), horizon: Some(until), ..self.request.clone() }
    }

    fn next_parts(&mut self) -> Vec<Batch> {
        let mut parts = vec![];
        while let Some(Batch { step, first_seed, samples }) = self.next_batch() {
            let seeds = first_seed..first_seed + u64::from(samples);
            parts.extend(seeds.map(|first_seed| Batch { step, first_seed, samples: 1 }));
        }
        parts.sort_by_key(|part| part.first_seed / TURN_SAMPLES);
        parts
    }

    fn play(&mut self, batch: Batch) -> Tally {
        self.sampler.get_mut().sample(batch)
    }

    fn add(&mut self, tally: Tally) {
        self.estimator.add(tally);
    }
}
