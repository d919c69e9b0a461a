//! Looks for runs in which parts of a condition are true. A verdict must not rest on a part that has no such witness.
//!
//! These runs only show that the words of a part can be true. So they have at least the default faults and operations, whatever the
//! question allows. Every shard plays the same runs, on one thread.

use super::{FaultKind, FindOptions, FindQuery};
use crate::search::sampling::Sampling;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;
use playground_engine::session::Session;

/// Lower and upper bounds on the number of consecutive unsuccessful random runs after which the `Witnesses` search gives up.
const RUNS: (u32, u32) = (128, 2_000);

/// Returns the text of each negated subcondition of `predicate` that is never true in `run`, nor in random runs branching off at
/// step `since`. Such a subcondition may match nothing at all, so that `predicate` holds only vacuously.
///
/// # Errors
/// The run cannot be opened.
#[doc(hidden)]
pub fn unseen_negations(
    entry: &Entry,
    run: &Recipe,
    since: u64,
    predicate: &Predicate,
) -> Result<Vec<String>, OpenError> {
    let parts = predicate.negated_parts();
    if parts.is_empty() {
        return Ok(vec![]);
    }
    let mut session = entry.open(run)?;
    session.seek(since);
    let query = FindQuery { runs: 0, ..FindQuery::new("") };
    let mut witnesses = Witnesses::new(entry, session.recipe_here(), parts, &query);
    witnesses.observe_run(run);
    while witnesses.advance() {}
    Ok(witnesses.unseen().iter().map(Predicate::reading).collect())
}

/// A random search for a witness of each of several subconditions: a run in which that subcondition is true.
pub(super) struct Witnesses {
    entry: Entry,
    start: Recipe,
    query: FindQuery,
    unseen: Vec<Predicate>,
    /// Plans and plays random runs that try to make any subcondition in `unseen` true. Created lazily.
    sampling: Option<Sampling>,
    /// Number of runs played since a subcondition was last removed from `unseen`.
    runs: u32,
}

impl Witnesses {
    pub(super) fn new(entry: &Entry, start: Recipe, parts: Vec<Predicate>, query: &FindQuery) -> Self {
        let default = FindQuery::new("");
        let is_allowed = |kind: &FaultKind| default.kinds.contains(kind) || query.kinds.contains(kind);
        let query = FindQuery {
            kinds: FaultKind::every().filter(is_allowed).collect(),
            faults: query.faults.max(default.faults),
            operations: query.operations.max(default.operations),
            runs: query.runs.clamp(RUNS.0, RUNS.1),
            ..query.clone()
        };
        Self { entry: *entry, start, query, unseen: parts, sampling: None, runs: 0 }
    }

    /// Returns the subconditions that have not yet been true in any run.
    pub(super) fn unseen(&self) -> &[Predicate] {
        &self.unseen
    }

    /// Removes from `unseen` the subconditions that are true at any step of `run`. `self.start` must be a prefix of `run`.
    pub(super) fn observe_run(&mut self, run: &Recipe) {
        let (count, since) = (self.unseen.len(), self.start.length);
        if count == 0 {
            return;
        }
        let session = self.open(run);
        let holds = |part: &Predicate, since| part.holds_between(&session, since, run.length);
        self.unseen.retain(|part| !(holds(part, since) || since > 0 && holds(part, 0)));
        if self.unseen.len() < count {
            (self.sampling, self.runs) = (None, 0);
        }
    }

    /// Plays one random run and returns `true`. Returns `false` if every subcondition has been observed or the run limit is reached.
    pub(super) fn advance(&mut self) -> bool {
        let Some(any) = Predicate::any_of(&self.unseen).filter(|_| self.runs < self.query.runs) else {
            return false;
        };
        let options = FindOptions { settings: true, ..FindOptions::default() };
        let begin =
            |this: &Self| Sampling::for_condition(&this.open(&this.start), &any, &this.query, &options);
        let mut sampling = self.sampling.take().unwrap_or_else(|| begin(self));
        if !sampling.is_busy() {
            // The rounds after the first also have early timeouts and bad links.
            sampling.plan((self.runs, self.query.runs - self.runs), self.runs > 0, &self.query, &options);
        }
        let (runs, reached) = sampling.play_one();
        (self.sampling, self.runs) = (Some(sampling), self.runs + runs);
        if let Some(run) = reached {
            self.observe_run(&run);
        }
        true
    }

    fn open(&self, run: &Recipe) -> Session {
        self.entry.open(run).expect("the search has played this run")
    }
}
