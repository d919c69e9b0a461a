//! Removes the actions that a run does not need for its outcome, by [`DeltaDebugging`].

use super::delta_debugging::DeltaDebugging;
use super::error::SearchError;
use super::outcome::{BadRun, Outcome};
use crate::replay::{TimedAction, Trial, TrialEnd, actions_of};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use serde::{Deserialize, Serialize};

/// A shorter run may reach its outcome this much later than the original, or by a quarter of its time if that is more.
const EXTRA_TIME_MIN_US: u64 = 500 * MS;
/// A shorter run may take twice the original's steps, and this many more.
const EXTRA_STEPS: u64 = 2_000;
/// When shortening a failure, a candidate run is limited to `2 * best.length + FAILURE_EXTRA_STEPS` steps.
const FAILURE_EXTRA_STEPS: u64 = 50;
/// Maximum number of attempts to shorten a counterexample that a random run has found.
const ATTEMPTS_MAX: u32 = 2_000;

/// A run from which no single action can be removed without losing its outcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Shortened {
    /// The run. Its last step has the outcome.
    pub recipe: Recipe,
    /// The outcome, such as a broken property, that the shortened run still reproduces.
    pub outcome: Outcome,
    /// The numbers of actions and attempts.
    pub progress: ShortenProgress,
}

/// Progress of a [`Shortener`]. Its counts of actions exclude `Command::Wait`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ShortenProgress {
    /// The number of actions in the original run.
    pub actions_before: usize,
    /// The number of actions in the shortest run so far.
    pub actions: usize,
    /// The number of runs tried.
    pub attempts: u32,
    /// Whether no single action can be removed any more.
    pub is_minimal: bool,
}

/// Shortens a run, one attempt at a time.
///
/// The shortener removes halves, quarters and so on of the actions, and then single actions until no action can be removed. The
/// remaining actions keep their simulated times.
pub struct Shortener {
    session: Session,
    outcome: Outcome,
    trial: Trial,
    best: Recipe,
    /// The actions of `best` after the trial's `since`.
    actions: Vec<TimedAction>,
    /// Length of the prefix of `actions` that `session` has already played, and which the next attempt can therefore reuse.
    shared: usize,
    /// Whether actions may also move to earlier times.
    may_move: bool,
    pass: Pass,
    progress: ShortenProgress,
}

/// The strategy that the next shortening attempt uses.
#[derive(Clone, Copy)]
enum Pass {
    /// Removes some actions.
    Remove(DeltaDebugging),
    /// Halves the delay before the action at `index`, to save steps. `has_moved` records whether this pass has moved any action yet.
    MoveEarlier { index: usize, has_moved: bool },
}

impl Shortener {
    /// Starts shortening `recipe` while preserving `outcome`, which defaults to the run's [most severe failure](Outcome::worst_of).
    ///
    /// # Errors
    /// The run cannot be opened or is too long, the condition is invalid, or the outcome does not occur in the run.
    pub fn new(entry: &Entry, recipe: &Recipe, outcome: Option<Outcome>) -> Result<Self, SearchError> {
        Self::with_aliases(entry, recipe, outcome, &Aliases::default())
    }

    /// Like [`Shortener::new`], for a condition that may use the names in `aliases`.
    ///
    /// # Errors
    /// See [`Shortener::new`].
    pub fn with_aliases(
        entry: &Entry,
        recipe: &Recipe,
        outcome: Option<Outcome>,
        aliases: &Aliases,
    ) -> Result<Self, SearchError> {
        let BadRun { mut session, outcome, predicate } = BadRun::open(entry, recipe, outcome, aliases)?;
        let present = session.present();
        session.seek(recipe.length);
        let actions_before = actions_of(&mut session, 0).len();
        session.seek(present);
        let mut shortener = Self::resume(session, 0, outcome, predicate);
        shortener.progress.actions_before = actions_before;
        Ok(shortener)
    }

    /// Starts to shorten a session's run, so that a property fails at the same step or sooner. Actions may also move
    /// earlier. Commands before step `from` stay. Returns `None` if the property has not failed.
    #[doc(hidden)]
    pub fn for_failure(mut session: Session, from: u64, property: &str) -> Option<Self> {
        let findings = session.findings();
        let verdict = findings.property(property)?;
        let step = session.seek(verdict.failure.as_ref()?.step);
        // A shorter run may violate an assumption only if the original run does.
        let ending = if verdict.violated_assumption().is_some() { "has failed" } else { "is broken" };
        let outcome = Outcome::ever(&format!("{property} {ending}"));
        let predicate = Predicate::parse(&session, &outcome.condition).ok()?;
        let mut shortener = Self::resume(session, from, outcome, predicate);
        (shortener.trial.step_max, shortener.may_move) = (step, true);
        Some(shortener)
    }

    /// Starts from a session at the step that has the outcome. Commands before step `from` stay.
    pub(super) fn resume(mut session: Session, from: u64, outcome: Outcome, predicate: Predicate) -> Self {
        let (now, present) = (session.now(), session.present());
        let extra_us =
            if outcome.at_end { 0 } else { EXTRA_TIME_MIN_US.max(now.since(session.time_of(from)) / 4) };
        let step_max = present + (present - from) + EXTRA_STEPS;
        let trial = Trial {
            predicate: Some(predicate),
            since: from,
            at_end: outcome.at_end,
            ..Trial::new(now.after(extra_us), step_max)
        };
        let actions = actions_of(&mut session, from);
        let count = actions.len();
        let progress =
            ShortenProgress { actions_before: count, actions: count, attempts: 0, is_minimal: count == 0 };
        let best = session.recipe_here();
        let pass = Pass::Remove(DeltaDebugging::new(count));
        Self { session, outcome, trial, best, actions, shared: count, may_move: false, pass, progress }
    }

    /// Makes one attempt. Returns `false` once the run is minimal.
    pub fn advance(&mut self) -> bool {
        if self.progress.is_minimal {
            return false;
        }
        let next = match self.pass {
            Pass::Remove(removals) => self.try_removal(removals),
            Pass::MoveEarlier { index, has_moved } => self.try_move(index, has_moved),
        };
        match next.filter(|_| !self.actions.is_empty()) {
            Some(pass) => self.pass = pass,
            None => self.progress.is_minimal = true,
        }
        !self.progress.is_minimal
    }

    /// Like [`Shortener::advance`], but also returns `false` after [`ATTEMPTS_MAX`] attempts.
    pub(crate) fn advance_within_limit(&mut self) -> bool {
        self.advance() && self.progress.attempts < ATTEMPTS_MAX
    }

    /// Replays the run without the actions that `removals` proposes, and keeps it if the outcome still occurs. Returns the next pass, if any.
    fn try_removal(&mut self, mut removals: DeltaDebugging) -> Option<Pass> {
        let range = removals.proposal()?;
        let candidate = [&self.actions[..range.start], &self.actions[range.end..]].concat();
        let is_reached = self.attempt(&candidate, range.start);
        if is_reached {
            self.keep_attempt();
        }
        removals.advance(is_reached.then_some(self.actions.len()));
        match removals.proposal() {
            Some(_) => Some(Pass::Remove(removals)),
            None => self.may_move.then_some(Pass::MoveEarlier { index: 0, has_moved: false }),
        }
    }

    /// Tries halving the delay before the action at `index`, to reach the outcome in fewer steps. Returns the next pass, if any.
    fn try_move(&mut self, mut index: usize, mut has_moved: bool) -> Option<Pass> {
        let before = match self.actions[..index].last() {
            Some(previous) => previous.at,
            None => self.session.time_of(self.trial.since),
        };
        let by_us = self.actions[index].at.since(before) / 2;
        let mut candidate = self.actions.clone();
        candidate[index..].iter_mut().for_each(|action| action.at = Time(action.at.us() - by_us));
        if self.attempt(&candidate, index) && self.session.present() < self.best.length {
            self.keep_attempt();
            has_moved = true;
        } else {
            index += 1;
        }
        if index < self.actions.len() {
            return Some(Pass::MoveEarlier { index, has_moved });
        }
        has_moved.then(|| Pass::Remove(DeltaDebugging::of_single_items(self.actions.len())))
    }

    /// Accepts the candidate that was just played as the best run so far.
    fn keep_attempt(&mut self) {
        self.best = self.session.recipe_here();
        self.actions = actions_of(&mut self.session, self.trial.since);
        self.shared = self.actions.len();
        self.progress.actions = self.actions.len();
        if self.may_move {
            // An attempt that misses the failure would otherwise cost as much as the original run.
            self.trial.step_max = self.trial.step_max.min(2 * self.best.length + FAILURE_EXTRA_STEPS);
        }
    }

    /// Plays the actions in `candidate` and returns whether the outcome occurs. The first `unchanged` of them must match the best run so far.
    fn attempt(&mut self, candidate: &[TimedAction], unchanged: usize) -> bool {
        self.progress.attempts += 1;
        let (kept, rest) = candidate.split_at(self.shared.min(unchanged));
        self.session.rewind(kept.last().map_or(self.trial.since, |last| last.step + 1));
        let is_reached = self.trial.play(&mut self.session, kept.last(), rest) == TrialEnd::Reached;
        // The replay leaves out waits that the original did not need, which moves later steps.
        let replayed = self.session.recipe_here().commands;
        let equal = replayed.iter().zip(&self.best.commands).take_while(|(one, other)| one == other);
        let last_equal = equal.last().map(|((step, _), _)| *step);
        self.shared = self.actions.iter().take_while(|action| Some(action.step) <= last_equal).count();
        is_reached
    }

    /// Returns the session of the most recently tried candidate run, positioned at its last step.
    #[doc(hidden)]
    pub fn last_attempt(&self) -> &Session {
        &self.session
    }

    /// Returns the progress.
    pub fn progress(&self) -> ShortenProgress {
        self.progress
    }

    /// Returns the shortest run so far.
    pub fn best(&self) -> Shortened {
        Shortened { recipe: self.best.clone(), outcome: self.outcome.clone(), progress: self.progress }
    }

    /// Makes all remaining attempts, and returns the minimal run.
    pub fn finish(&mut self) -> Shortened {
        while self.advance() {}
        self.best()
    }
}
