//! Finds a run that reaches a condition: random runs first, because they are natural to read, then the model checker.

mod exhaustive;
mod query;
mod random_run;
mod signature;
mod verdict;

pub use query::{FaultKind, FindQuery};
pub use verdict::{FindVerdict, Found, NoProof};

use super::error::{SearchError, at_most};
use super::outcome::Outcome;
use super::shorten::Shortener;
use crate::recipe::Recipe;
use crate::registry::Entry;
use crate::script::{Aliases, Predicate};
use crate::session::Session;
use exhaustive::{Exhaustive, Step};
use serde::{Deserialize, Serialize};
use signature::signature;

/// Maximum of [`FindQuery::states`], which caps the memory of a search.
pub const STATES_MAX: u64 = 5_000_000;
/// Maximum of [`FindQuery::steps`].
const STEPS_MAX: u64 = 100_000;

/// How far a [`Finder`] has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FindProgress {
    /// What it does now.
    pub phase: FindPhase,
    /// The number of random runs played.
    pub runs: u32,
    /// The number of states that the model checker has found.
    pub states: u64,
}

/// What a [`Finder`] is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindPhase {
    /// It plays random runs.
    Sampling,
    /// It runs the model checker.
    Checking,
    /// It shortens a run that it has found.
    Shortening,
    /// It has its verdict.
    Done,
}

/// Searches the continuations of a run. Equal queries give equal answers.
pub struct Finder {
    entry: Entry,
    query: FindQuery,
    /// The run to continue.
    start: Recipe,
    session: Box<dyn Session>,
    predicate: Predicate,
    runs: u32,
    exhaustive: Option<Exhaustive>,
    shortener: Option<Shortener>,
    /// Whether the labels in the condition have existed at the start, or at the end of a random run.
    has_seen_labels: bool,
    /// The signatures of the answers so far.
    answers: Vec<u64>,
    verdict: Option<FindVerdict>,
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
        at_most(query.states, STATES_MAX, "states")?;
        at_most(query.steps, STEPS_MAX, "steps in a random run")?;
        let session = entry.open(start)?;
        let (start, predicate) =
            (session.recipe_here(), Predicate::parse_with(&*session, &query.condition, aliases)?);
        if predicate.holds(&*session, start.length) {
            return Err(SearchError::AlreadyTrue(start.length));
        }
        let exhaustive =
            (query.states > 0).then(|| Exhaustive::new(entry, &start, &query, &predicate)).transpose()?;
        Ok(Self {
            has_seen_labels: predicate.unknown_label(&*session).is_none(),
            entry: *entry,
            query,
            start,
            session,
            predicate,
            runs: 0,
            exhaustive,
            shortener: None,
            answers: vec![],
            verdict: None,
        })
    }

    /// Plays one random run, expands one state, or makes one attempt to shorten. Returns `false` once there is a verdict.
    pub fn advance(&mut self) -> bool {
        if self.verdict.is_some() {
            return false;
        }
        if let Some(mut shortener) = self.shortener.take() {
            if shortener.advance() {
                self.shortener = Some(shortener);
            } else {
                self.answer(shortener.best().recipe);
            }
        } else if self.runs < self.query.runs {
            self.session.timeline_mut().rewind(self.start.length);
            self.runs += 1;
            if random_run::play(&mut *self.session, &self.query, &self.predicate, self.runs - 1) {
                self.shorten();
            }
            self.has_seen_labels =
                self.has_seen_labels || self.predicate.unknown_label(&*self.session).is_none();
        } else {
            match self.exhaustive.as_mut().map(|own| own.advance(&mut *self.session, &self.predicate)) {
                Some(Step::Continues) => {}
                Some(Step::Reached) => self.shorten(),
                _ if !self.answers.is_empty() => self.verdict = Some(FindVerdict::NotFound(NoProof::NoOther)),
                _ if !self.has_seen_labels => {
                    self.verdict = Some(FindVerdict::NotFound(NoProof::UnknownLabel))
                }
                Some(Step::Ended(gap)) => {
                    self.verdict = Some(gap.map_or(FindVerdict::Impossible, FindVerdict::NotFound))
                }
                None => self.verdict = Some(FindVerdict::NotFound(NoProof::OnlySampled)),
            }
        }
        self.verdict.is_none()
    }

    fn open(&self, recipe: &Recipe) -> Box<dyn Session> {
        self.entry.open(recipe).expect("the search has played this run")
    }

    /// Starts to shorten the session's run.
    fn shorten(&mut self) {
        let (found, outcome) = (self.open(&self.session.recipe_here()), Outcome::ever(&self.query.condition));
        self.shortener = Some(Shortener::resume(found, self.start.length, outcome, self.predicate.clone()));
    }

    /// Makes a run the verdict, unless it is like an earlier one.
    fn answer(&mut self, recipe: Recipe) {
        let signature = signature(&mut *self.open(&recipe), self.start.length);
        if !self.answers.contains(&signature) {
            self.answers.push(signature);
            self.verdict = Some(FindVerdict::Found(Found::of(recipe, self.start.length)));
        }
    }

    /// After a run was found, resumes the search for one that differs from all earlier answers in more than names and timing.
    pub fn find_another(&mut self) {
        self.verdict.take_if(|verdict| matches!(verdict, FindVerdict::Found(_)));
    }

    /// Returns the progress.
    pub fn progress(&self) -> FindProgress {
        let phase = match () {
            () if self.verdict.is_some() => FindPhase::Done,
            () if self.shortener.is_some() => FindPhase::Shortening,
            () if self.runs < self.query.runs => FindPhase::Sampling,
            () => FindPhase::Checking,
        };
        FindProgress {
            phase,
            runs: self.runs,
            states: self.exhaustive.as_ref().map_or(0, Exhaustive::states),
        }
    }

    /// Returns the verdict. Before the search has ended, that is [`NoProof::Unfinished`].
    pub fn verdict(&self) -> FindVerdict {
        self.verdict.clone().unwrap_or(FindVerdict::NotFound(NoProof::Unfinished))
    }

    /// Searches until there is a verdict, and returns it.
    pub fn finish(&mut self) -> FindVerdict {
        while self.advance() {}
        self.verdict()
    }

    /// Describes what [`FindVerdict::Impossible`] covers, in whole sentences.
    pub fn proof_bounds(&self) -> String {
        let FindQuery { operations, timers, .. } = self.query;
        let counted =
            |count: u8, one: &str, many: &str| format!("{count} {}", if count == 1 { one } else { many });
        format!(
            "The model checker tried every order, delay and loss of messages, with at most {}, {}, {} and {}. Its operations are \
             each node's first kind of read and of write. A run with more timeouts may still reach the condition.",
            counted(self.query.budget_of(FaultKind::Copy), "duplicate", "duplicates"),
            counted(self.query.budget_of(FaultKind::Crash), "crash", "crashes"),
            counted(operations, "operation", "operations"),
            counted(timers, "timeout", "timeouts"),
        )
    }
}
