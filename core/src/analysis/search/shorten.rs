//! Removes the actions that a run does not need for its outcome, by delta debugging (Zeller and Hildebrandt 2002).

use super::actions::{TimedAction, Trial, TrialEnd, actions_of};
use super::error::SearchError;
use super::outcome::{BadRun, Outcome};
use crate::recipe::Recipe;
use crate::registry::Entry;
use crate::script::Predicate;
use crate::session::Session;
use crate::time::MS;
use serde::{Deserialize, Serialize};

/// A shorter run may reach its outcome this much later than the original, or by a quarter of its time if that is more.
const EXTRA_TIME_MIN_US: u64 = 500 * MS;
/// A shorter run may take twice the original's steps, and this many more.
const EXTRA_STEPS: u64 = 2_000;

/// A run from which no single action can be removed without losing its outcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Shortened {
    /// The run. Its last step has the outcome.
    pub recipe: Recipe,
    /// The outcome that it keeps.
    pub outcome: Outcome,
    /// The numbers of actions and attempts.
    pub progress: ShortenProgress,
}

/// How far a [`Shortener`] has come. Waiting is no action.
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
/// It removes halves, quarters and so on of the actions, and then single ones until none can go. The others keep their
/// simulated times.
pub struct Shortener {
    session: Box<dyn Session>,
    outcome: Outcome,
    trial: Trial,
    best: Recipe,
    /// The actions of `best` after the trial's `since`.
    actions: Vec<TimedAction>,
    /// The number of those with which the session's run still begins.
    shared: usize,
    /// The number of actions that an attempt removes, and the index of the first.
    width: usize,
    at: usize,
    /// Whether an attempt of this pass has succeeded.
    has_removed: bool,
    progress: ShortenProgress,
}

impl Shortener {
    /// Starts to shorten a run. Without an outcome, it keeps [the worst thing](Outcome::worst_of) in the run.
    ///
    /// # Errors
    /// The run cannot be opened or is too long, the condition is invalid, or the run does not have the outcome.
    pub fn new(entry: &Entry, recipe: &Recipe, outcome: Option<Outcome>) -> Result<Self, SearchError> {
        let BadRun { mut session, outcome, predicate } = BadRun::open(entry, recipe, outcome)?;
        let present = session.present();
        session.seek(recipe.length);
        let actions_before = actions_of(&mut *session, 0).len();
        session.seek(present);
        let mut shortener = Self::resume(session, 0, outcome, predicate);
        shortener.progress.actions_before = actions_before;
        Ok(shortener)
    }

    /// Starts from a session at the step that has the outcome. Commands before step `from` stay.
    pub(super) fn resume(
        mut session: Box<dyn Session>,
        from: u64,
        outcome: Outcome,
        predicate: Predicate,
    ) -> Self {
        let (now, present) = (session.now(), session.present());
        let extra_us =
            if outcome.at_end { 0 } else { EXTRA_TIME_MIN_US.max(now.since(session.time_of(from)) / 4) };
        let step_max = present + (present - from) + EXTRA_STEPS;
        let trial =
            Trial { predicate, since: from, at_end: outcome.at_end, until: now.after(extra_us), step_max };
        let actions = actions_of(&mut *session, from);
        let count = actions.len();
        let progress =
            ShortenProgress { actions_before: count, actions: count, attempts: 0, is_minimal: count == 0 };
        let (best, width) = (session.recipe_here(), count.div_ceil(2));
        Self {
            session,
            outcome,
            trial,
            best,
            actions,
            shared: count,
            width,
            at: 0,
            has_removed: false,
            progress,
        }
    }

    /// Makes one attempt. Returns `false` once the run is minimal.
    pub fn advance(&mut self) -> bool {
        if self.progress.is_minimal {
            return false;
        }
        if self.attempt() {
            self.best = self.session.recipe_here();
            self.actions = actions_of(&mut *self.session, self.trial.since);
            (self.shared, self.has_removed) = (self.actions.len(), true);
            self.progress.actions = self.actions.len();
        } else {
            self.at += self.width;
        }
        if self.at >= self.actions.len() {
            // Removing one action can make an earlier one unnecessary, so single removals are repeated.
            self.progress.is_minimal = self.actions.is_empty() || (self.width == 1 && !self.has_removed);
            (self.width, self.at, self.has_removed) = ((self.width / 2).max(1), 0, false);
        }
        !self.progress.is_minimal
    }

    /// Plays the run without the next group of actions, from the last action that the session's run shares with it.
    fn attempt(&mut self) -> bool {
        self.progress.attempts += 1;
        let kept = self.shared.min(self.at);
        let previous = self.actions[..kept].last();
        let start = previous.map_or(self.trial.since, |last| last.step + 1);
        self.session.timeline_mut().rewind(start);
        let after = self.actions.len().min(self.at + self.width);
        let actions = self.actions[kept..self.at].iter().chain(&self.actions[after..]);
        let is_reached = self.trial.play(&mut *self.session, previous, actions) == TrialEnd::Reached;
        // The replay leaves out waits that the original did not need, which moves later steps.
        let replayed = self.session.recipe_here().commands;
        let equal = replayed.iter().zip(&self.best.commands).take_while(|(one, other)| one == other);
        let last_equal = equal.last().map(|((step, _), _)| *step);
        self.shared = self.actions.iter().take_while(|action| Some(action.step) <= last_equal).count();
        is_reached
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
