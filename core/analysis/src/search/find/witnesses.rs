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

/// Minimum and maximum number of runs without a new witness before the search for witnesses gives up.
const RUNS: (u32, u32) = (128, 2_000);

/// Returns, in canonical words, the negated parts of `predicate` that are true neither in `run` nor in random continuations from step
/// `since`. The condition may then hold only because the words of those parts match nothing.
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

/// A search for runs in which given parts of a condition are true.
pub(super) struct Witnesses {
    entry: Entry,
    start: Recipe,
    query: FindQuery,
    unseen: Vec<Predicate>,
    /// The random runs that look for any part in `unseen`; `None` until such a run is needed.
    sampling: Option<Sampling>,
    /// The number of runs since the last new witness.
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

    /// Returns the parts without a witness so far.
    pub(super) fn unseen(&self) -> &[Predicate] {
        &self.unseen
    }

    /// Removes from `unseen` the parts that are true at any step of `run`, which must continue `start`.
    pub(super) fn observe_run(&mut self, run: &Recipe) {
        let (count, since) = (self.unseen.len(), self.start.length);
        if count == 0 {
            return;
        }
        let session = self.open(run);
        let holds = |part: &Predicate, since| part.holds_between(&*session, since, run.length);
        self.unseen.retain(|part| !(holds(part, since) || since > 0 && holds(part, 0)));
        if self.unseen.len() < count {
            (self.sampling, self.runs) = (None, 0);
        }
    }

    /// Plays one random run. Returns `false` instead if every part has a witness, or the runs are used up.
    pub(super) fn advance(&mut self) -> bool {
        let Some(any) = Predicate::any_of(&self.unseen).filter(|_| self.runs < self.query.runs) else {
            return false;
        };
        let options = FindOptions { settings: true, ..FindOptions::default() };
        let begin =
            |this: &Self| Sampling::for_condition(&*this.open(&this.start), &any, &this.query, &options);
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

    fn open(&self, run: &Recipe) -> Box<dyn Session> {
        self.entry.open(run).expect("the search has played this run")
    }
}
