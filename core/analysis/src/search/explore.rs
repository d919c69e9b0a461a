//! Search for a counterexample: bounded model checking first, then random runs that go deeper.
//!
//! The model checker is exhaustive within its bounds, but it ignores time, and a violation may need more events than the bounds
//! allow. The random runs are those of a [`Finder`](super::Finder), with any broken property as their goal. A failing run is shortened.

use super::broken::{broken_after, first_broken};
use super::options::{FindOptions, Widening};
use super::query::FindQuery;
use super::random::Goal;
use super::sampling::{ROUND_RUNS, Sampling};
use super::shorten::Shortener;
use playground_engine::entry::Entry;
use playground_engine::entry::OpenError;
use playground_engine::explore::{Bounds, Ending, Exploration, Job, Progress};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::Lens;
use serde::{Deserialize, Serialize};

/// Maximum number of rejected model checker paths before the search moves on to random runs.
const REJECTED_PATHS_MAX: u32 = 200;
/// Initial limit on the number of faults, and separately of client operations, in a random run. The limit grows for later runs.
const FIRST_BUDGET: u8 = 12;

/// An incremental search for a counterexample that continues a given run.
pub struct Search {
    exploration: Box<dyn Exploration>,
    /// The run that is searched. It is rewound to step `from` before each attempt.
    session: Session,
    entry: Entry,
    /// Plans and plays the random runs. Created lazily, when the first random run is needed.
    sampling: Option<Sampling>,
    from: u64,
    random_runs_max: u32,
    counts: SearchProgress,
    shortening: Option<(Shortener, &'static str)>,
    found: Option<Counterexample>,
}

/// The progress of a [`Search`] beyond that of its model checker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct SearchProgress {
    /// Number of random runs played.
    pub random_runs: u32,
    /// Number of model checker paths rejected because a timed run cannot follow them, or because they violate an assumption of the
    /// property.
    pub passed_over: u32,
    /// Whether a counterexample has been found and is being shortened.
    pub is_shortening: bool,
}

/// A run that breaks a property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Counterexample {
    /// Id of the property.
    pub property: &'static str,
    /// The property in prose.
    pub text: &'static str,
    /// A sentence that describes the violation.
    pub witness: String,
    /// The run, ending with the step that violates the property.
    pub recipe: Recipe,
}

impl Search {
    /// Starts a search at a recipe's last step.
    ///
    /// # Errors
    /// Fails when [`Entry::explore`] does.
    pub fn open(entry: &Entry, recipe: &Recipe, bounds: Bounds) -> Result<Self, OpenError> {
        let random_runs_max = bounds.random_runs;
        Ok(Self {
            exploration: entry.explore(recipe, bounds)?,
            session: entry.open(recipe)?,
            entry: *entry,
            sampling: None,
            from: recipe.length,
            random_runs_max,
            counts: SearchProgress::default(),
            shortening: None,
            found: None,
        })
    }

    /// Does one unit of work: explores up to `states` more states, plays one random run, or makes one shortening attempt. Returns
    /// `false` once the search has ended.
    pub fn run(&mut self, states: u64) -> bool {
        self.run_on(states, 1, &|_| {})
    }

    /// Parallel version of [`Search::run`] that uses `workers` workers and gives the same result.
    /// `each` executes a batch of jobs: see [`playground_engine::explore::Explorer::run_on`].
    pub fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> bool {
        if self.found.is_some() {
            return false;
        }
        if self.exploration.progress().ended.is_none() {
            self.exploration.run_on(states, workers, each);
            return true;
        }
        if self.exploration.progress().ended == Some(Ending::Violation)
            && self.counts.passed_over < REJECTED_PATHS_MAX
        {
            self.follow();
            return self.is_running();
        }
        match self.shortening.take() {
            Some((mut shortener, property)) => {
                if shortener.advance_within_limit() {
                    self.shortening = Some((shortener, property));
                } else {
                    self.session = self.reopen(&shortener.best().recipe);
                    self.found = self.counterexample_here(property);
                }
            }
            None if self.counts.random_runs < self.random_runs_max => self.play_random_runs(workers, each),
            None => {}
        }
        self.counts.is_shortening = self.shortening.is_some();
        self.is_running()
    }

    fn is_running(&self) -> bool {
        let is_exploring = self.exploration.progress().ended.is_none();
        self.found.is_none()
            && (is_exploring || self.shortening.is_some() || self.counts.random_runs < self.random_runs_max)
    }

    /// Replays the model checker's counterexample as a timed run. If that fails, the model checker skips it and continues.
    fn follow(&mut self) {
        let Some(found) = self.exploration.counterexample() else { return };
        self.session.rewind(self.from);
        if self.session.follow(found).is_ok() && !self.is_excused(found.property) {
            self.found = self.counterexample_here(found.property);
            return;
        }
        self.counts.passed_over += 1;
        if self.counts.passed_over < REJECTED_PATHS_MAX {
            self.exploration.pass_over();
        }
    }

    /// Returns whether the replayed path made a property fail only by violating one of its assumptions, as an early timer may.
    fn is_excused(&self, property: &str) -> bool {
        self.session.present() > self.from
            && broken_after(&self.session, self.from).all(|(broken, _)| broken != property)
            && self.caveat_of(property).is_some()
    }

    fn caveat_of(&self, property: &str) -> Option<String> {
        self.session.findings().property(property)?.caveat()
    }

    /// Returns why the failed property is not guaranteed, if the run had violated one of its assumptions before the search.
    pub fn caveat(&self) -> Option<String> {
        self.caveat_of(self.found.as_ref()?.property)
    }

    /// Plays the next random run, or a batch of them if there are several `workers`. Starts shortening the first run that breaks a property.
    fn play_random_runs(&mut self, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) {
        let query = FindQuery { faults: FIRST_BUDGET, operations: FIRST_BUDGET, ..FindQuery::new("") };
        let options =
            FindOptions { settings: true, widening: Some(Widening::default()), ..FindOptions::default() };
        let sampling = self.sampling.get_or_insert_with(|| {
            self.session.rewind(self.from);
            Sampling::new(&self.session, Goal::Counterexample { since: self.from }, &query, &options)
        });
        let played = self.counts.random_runs;
        if !sampling.is_busy() {
            // No bounds limit these runs, so every second round has the dense runs, stress runs and bad links of a wider search.
            let is_wider = played / ROUND_RUNS % 2 == 1;
            sampling.plan((played, self.random_runs_max - played), is_wider, &query, &options);
        }
        let (runs, failing) = sampling.play_on(workers, each);
        self.counts.random_runs += runs;
        let Some(failing) = failing else { return };
        self.session = self.reopen(&failing);
        let (property, _) = first_broken(&self.session, self.from).expect("the run has reached its goal");
        match Shortener::for_failure(self.reopen(&failing), self.from, property) {
            Some(shortener) => self.shortening = Some((shortener, property)),
            None => self.found = self.counterexample_here(property),
        }
    }

    fn reopen(&self, recipe: &Recipe) -> Session {
        self.entry.open(recipe).expect("the search has played this run")
    }

    /// Returns the run up to the current step as a counterexample, if `property` has failed.
    fn counterexample_here(&self, property: &str) -> Option<Counterexample> {
        let verdicts = self.session.frame(&Lens::BARE).verdicts;
        let broken = verdicts.into_iter().find(|verdict| verdict.id == property && !verdict.holds)?;
        let recipe = self.session.recipe_here();
        let witness = broken.witness.unwrap_or_default();
        Some(Counterexample { property: broken.id, text: broken.text, witness, recipe })
    }

    /// Returns the model checker's progress. A violation there is a counterexample only if [`Search::found`] returns one.
    pub fn progress(&self) -> Progress {
        self.exploration.progress()
    }

    /// Returns the progress of the random runs and of shortening.
    pub fn far(&self) -> SearchProgress {
        self.counts
    }

    /// Returns the counterexample, if one was found.
    pub fn found(&self) -> Option<&Counterexample> {
        self.found.as_ref()
    }

    /// Returns the model checker.
    pub fn exploration(&self) -> &dyn Exploration {
        &*self.exploration
    }
}
