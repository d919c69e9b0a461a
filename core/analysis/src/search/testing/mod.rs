//! The runs of a program's test. Each is one of the random runs of a search, followed by repairs, a wait, and a
//! final read and update at every node.
//!
//! Which kind of run a test plays at which position does not depend on the test's seed. So a mistake that needs a large count or a
//! long fault is found under every seed.

mod fault;
mod phases;
mod renaming;

pub use super::random::Discoveries;
pub use fault::Fault;
pub use renaming::{Renamable, Renaming};

use super::FaultKind;
use super::random::{self, Corpus, Goal, Mix, Plan, Spent, Start, Stress, Style};
use playground_engine::internal::Stream;
use playground_engine::session::{Ran, Session};
use serde::{Deserialize, Serialize};
use std::ops::ControlFlow;
use std::sync::Arc;

/// Default number of requests that a stress run submits at once.
pub const BURST_REQUESTS: u16 = Stress::REQUESTS;
/// Default duration of a long outage in a stress run, in seconds.
pub const OUTAGE_SECONDS: u16 = Stress::OUTAGE_SECONDS;
/// Default number of updates or retries by which a stress run makes a minority of the servers fall behind.
pub const LAG: u16 = 100;
/// Maximum number of steps of one run.
const STEPS_MAX: u64 = 100_000;
/// Maximum numbers of faults and requests in a fresh `Style::Sparse` run. Early runs get fewer, so that simple bugs give short runs.
const BUDGET_MAX: Spent = Spent { faults: 12, operations: 16 };
/// Maximum number of unscripted random runs that a test plays before its fixed series of full-size stress runs.
const RUNS_BEFORE_STRESS: u64 = 24;
/// After the fixed series of full-size stress runs, one in this many runs is a randomly chosen stress run.
const STRESS_PERIOD: u64 = 16;

/// The faults, load and limits of a test's runs.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// The kinds of fault that the test may inject.
    pub faults: Vec<Fault>,
    /// How long the servers may take to catch up or to reply once there is no fault, in microseconds.
    pub settle_us: u64,
    /// Number of servers to crash permanently in the final phase of every second run, after all other faults are repaired.
    pub tolerates: u32,
    /// Whether to give the servers time to converge after the final writes, even if all of those writes have been answered.
    pub ends_settled: bool,
    /// If set, runs apply a steady load of this many requests per second instead of random faults and requests.
    pub rate: Option<u32>,
    /// Maximum number of requests that a stress run submits at once or back to back.
    pub burst: u16,
    /// Maximum number of updates or retries by which a stress run makes a minority of the servers fall behind.
    pub lag: u16,
    /// Duration of the longest outage in a stress run, in seconds.
    pub outage_seconds: u16,
    /// In a test with both scripted and unscripted runs, the number of scripted runs. These come first, and are never stress runs.
    pub scripted_runs: u64,
}

/// Plans the random runs of a program's test, guided by the coverage of earlier runs.
pub struct Planner {
    settings: Settings,
    kinds: Arc<[FaultKind]>,
    seed: u64,
    runs: u64,
    corpus: Corpus,
}

/// A serialisable plan for one run of a test, which can be sent to any worker to be played.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct PlannedTest {
    /// The run's position in the test, from 0.
    pub index: u64,
    plan: Plan,
}

/// The result of one run of a test.
#[derive(Default)]
pub struct PlayedTest {
    /// Whether the run was cut off at the step limit.
    pub is_endless: bool,
    /// The steps at which this run reached new coverage. Later runs can branch off from them.
    pub discoveries: Discoveries,
}

impl Planner {
    /// Creates a planner for `runs` runs, with consecutive seeds from `seed`.
    pub fn new(settings: Settings, seed: u64, runs: u64) -> Self {
        let kinds = settings.faults.iter().map(|fault| fault.kind()).collect();
        Self { settings, kinds, seed, runs, corpus: Corpus::default() }
    }

    /// Returns the settings.
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Plans the run at position `index` of the test.
    pub fn plan(&self, index: u64) -> PlannedTest {
        let number = self.seed.wrapping_add(index);
        let random = &mut Stream::new(number, 0x7e57_0001);
        // The position among the runs that may be stress runs or continuations.
        let position =
            index.checked_sub(self.settings.scripted_runs).filter(|_| self.settings.rate.is_none());
        let stress = position.and_then(|position| self.stress(position, random));
        let is_continued = stress.is_none() && position.is_some_and(|position| position % 3 == 2);
        let parent = self.corpus.pick(random).filter(|_| is_continued);
        let mut some_of = |most: u8| random.between(2, u64::from(most).min(4 + 2 * index)) as u8;
        let budget = match parent {
            Some(_) => Spent { faults: 2 * BUDGET_MAX.faults, operations: 2 * BUDGET_MAX.operations },
            None => Spent { faults: some_of(BUDGET_MAX.faults), operations: some_of(BUDGET_MAX.operations) },
        };
        let style =
            stress.map_or(if index.is_multiple_of(4) { Style::Sparse } else { Style::Dense }, Style::Stress);
        let plan = Plan { number, budget, kinds: Arc::clone(&self.kinds), mix: Mix::Test, parent, style };
        PlannedTest { index, plan }
    }

    /// Records the new coverage that a run has reached, so that runs planned later can branch off from that run.
    pub fn add(&mut self, discoveries: &Discoveries) {
        self.corpus.add(discoveries);
    }

    fn stress(&self, position: u64, random: &mut Stream) -> Option<Stress> {
        let Settings { scripted_runs, burst, lag, outage_seconds, .. } = self.settings;
        let (runs, mut hardest) =
            (self.runs - scripted_runs, Stress::all(&self.kinds, burst, outage_seconds));
        hardest.extend(Stress::interruptions(&self.kinds));
        hardest.extend(Stress::uneven(&self.kinds, lag, outage_seconds));
        // A third of the runs remain ordinary.
        let count = (hardest.len() as u64).min(runs * 2 / 3);
        match position.checked_sub((runs - count).min(RUNS_BEFORE_STRESS))? {
            later if later < count => Some(hardest[later as usize]),
            later => later
                .is_multiple_of(STRESS_PERIOD)
                .then(|| Stress::draw(random, &self.kinds, burst, outage_seconds))?,
        }
    }
}

impl PlannedTest {
    /// Returns the seed of the run's recipe.
    pub fn seed(&self) -> u64 {
        self.plan.parent.as_ref().map_or(self.plan.number, |parent| parent.seed)
    }

    /// Returns whether this run branches off from an earlier run, whose beginning it replays, including any script.
    pub const fn is_continuation(&self) -> bool {
        self.plan.parent.is_some()
    }

    /// Returns whether this is a stress run: a fixed pattern such as a burst of requests or a long outage.
    pub const fn is_stress(&self) -> bool {
        matches!(self.plan.style, Style::Stress(_))
    }

    /// Plays the run until it ends or a property fails. `session` must have the run's [seed](Self::seed).
    pub fn play(&self, session: &mut Session, settings: &Settings) -> PlayedTest {
        let random = &mut Stream::new(self.plan.number, 0x7e57_0000);
        let mut discoveries = Discoveries::default();
        let actions = match settings.rate {
            Some(rate) => phases::apply_load(session, rate.into(), random),
            None => match self.act(session) {
                random::Played::Reached(_) => ControlFlow::Break(Ran::Violated),
                random::Played::Missed(own) => {
                    discoveries = own;
                    ControlFlow::Continue(())
                }
            },
        };
        let end = actions
            .break_value()
            .or_else(|| phases::settle_and_ask(session, settings, self.index, random).break_value());
        PlayedTest { is_endless: end == Some(Ran::OutOfSteps), discoveries }
    }

    fn act(&self, session: &mut Session) -> random::Played {
        let operations = crate::faults::random_operations(session.meta().operations);
        let start = Start { since: 0, last: STEPS_MAX, operations, values: vec![] };
        random::play(session, &start, Goal::Failure, &Corpus::default(), &self.plan)
    }
}
