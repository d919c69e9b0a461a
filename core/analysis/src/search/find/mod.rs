//! Finds a run that reaches a condition: random runs first, because they are natural to read, then the model checker, and then
//! perhaps random runs beyond the query's bounds.

mod exhaustive;
mod parallel;
mod proof;
mod scenarios;
mod signature;
mod smaller;
mod symmetry;
mod vacuity;
mod verdict;
mod witnesses;

pub use parallel::{PlannedRun, PlayedRun};
pub use scenarios::ScenarioHint;
pub use verdict::{FindVerdict, Found, NoProof};
pub use witnesses::unseen_negations;

use super::error::{SearchError, at_most};
use super::options::FindOptions;
use super::outcome::Outcome;
use super::query::{FaultKind, FindQuery};
use super::sampling::Sampling;
use super::shorten::Shortener;
use exhaustive::{Exhaustive, Step};
use playground_engine::entry::Entry;
use playground_engine::explore::Job;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};
use playground_engine::session::Session;
use serde::{Deserialize, Serialize};
use signature::signature;
use smaller::smaller_starts;
use std::ops::Range;
use symmetry::RenamedConditions;
use vacuity::Claim;
use witnesses::Witnesses;

/// Maximum of [`FindQuery::states`], which caps the memory of a search.
pub const STATES_MAX: u64 = 5_000_000;
/// Maximum of [`FindQuery::steps`].
const STEPS_MAX: u64 = 100_000;

/// How far a [`Finder`] has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FindProgress {
    /// What the search is doing now.
    pub phase: FindPhase,
    /// The number of random runs played.
    pub runs: u32,
    /// The number of states that the model checker has found.
    pub states: u64,
    /// Maximum number of random runs. Starts at the query's limit, and increases when the search widens beyond the query's bounds.
    pub runs_max: u32,
    /// Limit on the number of states that the model checker explores.
    pub states_max: u64,
}

/// What a [`Finder`] is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindPhase {
    /// The search plays random runs.
    Sampling,
    /// The search runs the model checker, or checks that its result does not depend on a subcondition that is never true.
    Checking,
    /// The search shortens a run that it has found.
    Shortening,
    /// The search has its verdict.
    Done,
}

/// Searches the continuations of a run. Equal queries give equal answers, on any number of threads.
pub struct Finder {
    entry: Entry,
    query: FindQuery,
    options: FindOptions,
    /// Whether the search leaves out operations that change a setting.
    skips_settings: bool,
    /// Descriptions of the protocol's assumptions, which the injected faults must not violate.
    assumptions: Vec<&'static str>,
    /// The run up to the step at which the search begins.
    start: Recipe,
    /// Search state for the requested cluster, followed by that for any smaller ones.
    clusters: Vec<Cluster>,
    runs: u32,
    /// The number of rounds of random runs that were begun.
    rounds: usize,
    /// The indices of the scenarios that are still to be tried.
    scenarios: Range<usize>,
    /// Whether the scenarios come before the random runs. Of the many faults that void a guarantee, a scenario shows the typical one.
    begins_with_scenarios: bool,
    hints: Vec<ScenarioHint>,
    /// The id of the scenario that gave the latest candidate run, if a scenario did.
    origin: Option<&'static str>,
    exhaustive: Option<Exhaustive>,
    /// Once the model checker has ended: whether it has a proof, or why not.
    proof: Option<Result<(), NoProof>>,
    /// Largest bound on timeouts under which the model checker has so far proved the condition unreachable.
    proved_timers: Option<u8>,
    /// Number of states that the model checker has visited in earlier passes, which allowed fewer timeouts.
    earlier_states: u64,
    claim: Option<Claim>,
    /// Number of runs discarded as vacuous: they satisfy the condition only through a `not X` whose `X` was never observed to be true.
    vacuous_runs: u32,
    /// The subconditions, never observed to be true, because of which the latest run or proof was discarded as vacuous.
    unseen: Vec<Predicate>,
    shortener: Option<Shortener>,
    /// The signatures of the answers so far.
    answers: Vec<u64>,
    verdict: Option<FindVerdict>,
}

/// The question for one choice of parameters.
struct Cluster {
    params: Vec<(String, u64)>,
    predicate: Predicate,
    renamed: RenamedConditions,
    sampling: Sampling,
    /// Tracks which of the negated subconditions (the `X` in `not X`) have been observed to be true in some run.
    negated: Witnesses,
}

impl Finder {
    /// Starts a search at a recipe's last step.
    ///
    /// # Errors
    /// The run cannot be opened, a bound is too large, or the condition is invalid or true already.
    pub fn new(entry: &Entry, start: &Recipe, query: FindQuery) -> Result<Self, SearchError> {
        Self::with_aliases(entry, start, query, &Aliases::default())
    }

    /// Like [`Finder::new`], for a condition that may use the names in `aliases`.
    ///
    /// # Errors
    /// See [`Finder::new`].
    pub fn with_aliases(
        entry: &Entry,
        start: &Recipe,
        query: FindQuery,
        aliases: &Aliases,
    ) -> Result<Self, SearchError> {
        Self::with_options(entry, start, query, aliases, FindOptions::default())
    }

    /// Like [`Finder::with_aliases`], with options.
    ///
    /// # Errors
    /// See [`Finder::new`].
    pub fn with_options(
        entry: &Entry,
        start: &Recipe,
        query: FindQuery,
        aliases: &Aliases,
        options: FindOptions,
    ) -> Result<Self, SearchError> {
        Self::with_assumptions(entry, start, query, aliases, options, false)
    }

    /// Like [`Finder::with_options`], but if `keeps_assumptions` is set, rejects runs whose injected faults violate an assumption of
    /// the protocol, unless the condition itself asks for a fault. A proof of impossibility still covers such runs.
    ///
    /// Links that `start` sets to keep order are reordered only if `keeps_assumptions` is not set and the query allows delays.
    ///
    /// # Errors
    /// See [`Finder::new`].
    #[doc(hidden)]
    pub fn with_assumptions(
        entry: &Entry,
        start: &Recipe,
        query: FindQuery,
        aliases: &Aliases,
        options: FindOptions,
        keeps_assumptions: bool,
    ) -> Result<Self, SearchError> {
        at_most(query.states, STATES_MAX, "states")?;
        at_most(query.steps, STEPS_MAX, "steps in a random run")?;
        let options = FindOptions { shards: options.shards.max(1), ..options };
        let cluster = |session: &Session| {
            let predicate = Predicate::parse_with(session, &query.condition, aliases)?;
            if predicate.holds(session, session.present()) {
                return Err(SearchError::AlreadyTrue(session.present()));
            }
            let restricted = |own: Predicate| {
                let own = if keeps_assumptions { own.within_assumptions(session) } else { own };
                own.keeping_link_order(keeps_assumptions || !query.kinds.contains(&FaultKind::Delay))
            };
            let (predicate, renamed) =
                (restricted(predicate), RenamedConditions::of(session, &query, &options));
            let any = renamed.any(&predicate).map(restricted);
            let sampling =
                Sampling::for_condition(session, any.as_ref().unwrap_or(&predicate), &query, &options);
            let negated = Witnesses::new(entry, session.recipe_here(), predicate.negated_parts(), &query);
            Ok(Cluster { params: session.recipe_here().params, predicate, renamed, sampling, negated })
        };
        let session = entry.open(start)?;
        let (start, own) = (session.recipe_here(), cluster(&session)?);
        let may_shrink = options.widening.is_some_and(|own| own.cluster) && *aliases == Aliases::default();
        // The condition may name a node that a smaller cluster lacks.
        let small = if may_shrink { smaller_starts(entry, &start) } else { vec![] };
        let small = Vec::from_iter(small.iter().filter_map(|start| cluster(&entry.open(start).ok()?).ok()));
        let is_checked = query.states > 0 && options.shard == 0;
        let exhaustive = is_checked
            .then(|| Exhaustive::new(entry, &start, (&query, &options), &own.predicate))
            .transpose()?;
        let may_grow = !small.is_empty() || options.widening.is_some_and(|own| own.faults || own.operations);
        Ok(Self {
            entry: *entry,
            begins_with_scenarios: own.predicate.may_void_guarantee(&session),
            assumptions: own.predicate.kept_assumptions(&session),
            options: FindOptions { widening: options.widening.filter(|_| may_grow), ..options },
            skips_settings: query.operations > 0
                && !options.settings
                && session.meta().operations.iter().any(|spec| spec.is_setting),
            query,
            start,
            clusters: [own].into_iter().chain(small).collect(),
            runs: 0,
            rounds: 0,
            scenarios: 0..0,
            hints: vec![],
            origin: None,
            proof: exhaustive.is_none().then_some(Err(NoProof::OnlySampled)),
            exhaustive,
            proved_timers: None,
            earlier_states: 0,
            claim: None,
            vacuous_runs: 0,
            unseen: vec![],
            shortener: None,
            answers: vec![],
            verdict: None,
        })
    }

    /// Plays one random run, expands a few states, or makes one attempt to shorten. Returns `false` once there is a verdict.
    pub fn advance(&mut self) -> bool {
        self.advance_on(1, &|_| {})
    }

    /// Like [`Finder::advance`], but plays a round of random runs on several threads. `run_jobs` must run the jobs, in parallel if
    /// it can, and return when all are done.
    pub fn advance_on(&mut self, threads: usize, run_jobs: &dyn Fn(Vec<Job<'_>>)) -> bool {
        if let Some(claim) = self.claim.take() {
            self.examine(claim);
            return self.verdict.is_none();
        }
        match self.progress().phase {
            FindPhase::Done => {}
            FindPhase::Shortening => {
                if let Some(shortener) = self.shortener.take_if(|shortener| !shortener.advance()) {
                    self.answer(&self.with_fewest_changes(shortener.best().recipe));
                }
            }
            FindPhase::Checking => match self.exhaustive.as_mut().map(Exhaustive::advance) {
                Some(Step::Reached(recipe)) => self.claim_run(*recipe, 0, None),
                Some(Step::Ended(proof)) => self.end_check(proof),
                Some(Step::Continues) | None => {}
            },
            FindPhase::Sampling if self.is_scenario_due() => self.try_scenario(),
            FindPhase::Sampling if self.runs < self.runs_max() => {
                let cluster = self.busy_cluster();
                let (runs, reached) = self.clusters[cluster].sampling.play_on(threads, run_jobs);
                self.runs += runs;
                let Cluster { predicate, renamed, .. } = &self.clusters[cluster];
                if let Some(recipe) = reached.and_then(|run| renamed.rename(&self.entry, run, predicate)) {
                    self.claim_run(recipe, cluster, None);
                }
            }
            FindPhase::Sampling => self.conclude(),
        }
        self.verdict.is_none()
    }

    /// Returns this shard's part of a number of runs.
    fn share_of(&self, runs: u32) -> u32 {
        runs.saturating_sub(self.options.shard).div_ceil(self.options.shards)
    }

    fn runs_max(&self) -> u32 {
        let own = self.share_of(self.query.runs);
        let wider = self.options.widening.filter(|_| self.runs >= own && self.proof.is_some());
        own.saturating_add(wider.map_or(0, |wider| self.share_of(wider.runs)))
    }

    /// Returns the index in `clusters` of the cluster with pending random runs, planning a new batch if there are none.
    /// Once the search has widened beyond the query's bounds, batches alternate between the clusters.
    fn busy_cluster(&mut self) -> usize {
        self.clusters.iter().position(|own| own.sampling.is_busy()).unwrap_or_else(|| {
            let is_wider = self.runs >= self.share_of(self.query.runs);
            let (index, left) =
                (if is_wider { self.rounds % self.clusters.len() } else { 0 }, self.runs_max() - self.runs);
            self.clusters[index].sampling.plan((self.runs, left), is_wider, &self.query, &self.options);
            self.rounds += 1;
            index
        })
    }

    fn open(&self, recipe: &Recipe) -> Session {
        self.entry.open(recipe).expect("the search has played this run")
    }

    /// Starts shortening `recipe` to a minimal run that still satisfies `predicate`.
    fn shorten(&mut self, recipe: &Recipe, predicate: Predicate) {
        let outcome = Outcome::ever(&self.query.condition);
        self.shortener = Some(Shortener::resume(self.open(recipe), self.start.length, outcome, predicate));
    }

    /// Sets the verdict to `Found` with the run `recipe`, unless an equivalent run (one with the same `signature`) was already reported.
    fn answer(&mut self, recipe: &Recipe) {
        let signature = signature(&mut self.open(recipe), self.start.length);
        if !self.answers.contains(&signature) {
            self.answers.push(signature);
            self.verdict = Some(FindVerdict::Found(Found::of(&self.open(recipe), self.start.length)));
        }
    }

    /// Resumes the search after a `Found` verdict. Runs that differ from an earlier result only in node names or timing are skipped.
    pub fn find_another(&mut self) {
        self.verdict.take_if(|verdict| matches!(verdict, FindVerdict::Found(_)));
    }

    /// Returns the progress.
    pub fn progress(&self) -> FindProgress {
        let phase = match () {
            () if self.verdict.is_some() => FindPhase::Done,
            () if self.shortener.is_some() => FindPhase::Shortening,
            () if self.claim.is_some() => FindPhase::Checking,
            () if self.runs >= self.share_of(self.query.runs) && self.proof.is_none() => FindPhase::Checking,
            () => FindPhase::Sampling,
        };
        FindProgress {
            phase,
            runs: self.runs,
            runs_max: self.runs_max(),
            states_max: self.query.states,
            states: self.earlier_states + self.exhaustive.as_ref().map_or(0, Exhaustive::states),
        }
    }

    /// Returns the verdict. Before the search has ended, that is [`NoProof::Unfinished`].
    pub fn verdict(&self) -> FindVerdict {
        self.verdict.clone().unwrap_or(FindVerdict::NotFound(NoProof::Unfinished))
    }

    /// Returns whether the search can still end in a proof, given enough states.
    pub fn may_prove(&self) -> bool {
        self.exhaustive.as_ref().is_some_and(|own| own.known_gap().is_none())
    }

    /// Returns the assumptions that the search's faults must not violate. Each text completes “It assumes that …”.
    #[doc(hidden)]
    pub fn assumptions(&self) -> &[&'static str] {
        &self.assumptions
    }

    /// Returns the condition as the parser understood it, in [normalised wording](Predicate::reading).
    pub fn reading(&self) -> String {
        self.clusters[0].predicate.reading()
    }

    /// Returns the [meanings](Predicate::meanings) of the condition.
    pub fn meanings(&self) -> Vec<String> {
        self.clusters[0].predicate.meanings()
    }

    /// Searches until there is a verdict, and returns it.
    pub fn finish(&mut self) -> FindVerdict {
        while self.advance() {}
        self.verdict()
    }
}
