//! Plays continuations of a run under other seeds.

use super::curve::Point;
use crate::replay::{TimedAction, Trial, TrialEnd, actions_of};
use crate::search::error::SearchError;
use crate::search::outcome::{BadRun, Outcome};
use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::kernel::LinkProfile;
use playground_engine::recipe::Recipe;
use playground_engine::script::Aliases;
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use serde::{Deserialize, Serialize};

/// By default a continuation may reach the outcome this much later than the run did, or by half its time if that is more.
const EXTRA_TIME_MIN_US: u64 = 1_000 * MS;
/// A continuation may take four times the run's steps, and this many more.
const EXTRA_STEPS: u64 = 20_000;
/// The number of continuations from step 0 by which the default of [`LaterActions`] is chosen.
const PILOT_SAMPLES: u32 = 16;

/// What a continuation does with the actions that the run took after the step that it starts from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LaterActions {
    /// Replays all later actions at their original times, where still possible, so that only the random seed differs.
    All,
    /// Replays the later client operations and repairs, but not the later faults.
    NoFaults,
    /// Replays none of the later actions. Faults that are already in effect are not repaired.
    None,
}

impl LaterActions {
    /// Describes what continuations do, as a whole sentence.
    pub const fn describe(self) -> &'static str {
        match self {
            Self::All => "Each continuation repeats the run's later actions at their times.",
            Self::NoFaults => {
                "Each continuation repeats the run's later operations and repairs, but not its later faults."
            }
            Self::None => "No continuation repeats any of the run's later actions.",
        }
    }

    fn repeats(self, command: &Command) -> bool {
        match (self, command) {
            // Repeating an `Answer` command would make all continuations alike again.
            (_, Command::Answer { .. } | Command::Reseed(_)) | (Self::None, _) => false,
            (Self::All, _) => true,
            (Self::NoFaults, Command::Deliver(_) | Command::Manual(_)) => false,
            (Self::NoFaults, Command::Link { profile, .. }) => *profile == LinkProfile::default(),
            (Self::NoFaults, _) => !command.injects_fault(),
        }
    }
}

/// What is measured, with every default resolved. Give its parts to [`Sampler::new`] for an equal sampler in another worker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Experiment {
    /// What makes a continuation bad.
    pub outcome: Outcome,
    /// The step at which the bad outcome occurs in the original run. No later step is sampled.
    pub step: u64,
    /// What continuations do with the run's later actions.
    pub later: LaterActions,
    /// The simulated time at which a continuation ends.
    pub until: Time,
}

/// Some continuations from one step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// The step from which the continuations start.
    pub step: u64,
    /// The seed of the first continuation. The other continuations have consecutive seeds.
    pub first_seed: u64,
    /// The number of continuations.
    pub samples: u32,
}

/// The results of a [`Batch`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally(pub(super) Point);

/// Plays continuations of one run.
pub struct Sampler {
    experiment: Experiment,
    trial: Trial,
    recipe: Recipe,
    actions: Vec<TimedAction>,
    session: Session,
    /// The step up to which the session's run is the original.
    shared: u64,
}

impl Sampler {
    /// Prepares to continue a run.
    ///
    /// | if `None` | the default is |
    /// |---|---|
    /// | `outcome` | [the worst thing](Outcome::worst_of) in the run |
    /// | `later` | the first choice under which at most half the continuations from step 0 are bad, so that the curve can rise |
    /// | `until` | the run's end, but for an outcome at any step at least 1 s, and half its time, after the run had it |
    ///
    /// # Errors
    /// The run cannot be opened or is too long, the condition is invalid, or the run does not have the outcome.
    pub fn new(
        entry: &Entry,
        recipe: &Recipe,
        outcome: Option<Outcome>,
        later: Option<LaterActions>,
        until: Option<Time>,
    ) -> Result<Self, SearchError> {
        Self::with_aliases(entry, recipe, outcome, later, until, &Aliases::default())
    }

    /// Like [`Sampler::new`], for a condition that may use the names in `aliases`.
    ///
    /// # Errors
    /// See [`Sampler::new`].
    pub fn with_aliases(
        entry: &Entry,
        recipe: &Recipe,
        outcome: Option<Outcome>,
        later: Option<LaterActions>,
        until: Option<Time>,
        aliases: &Aliases,
    ) -> Result<Self, SearchError> {
        let BadRun { mut session, outcome, predicate } = BadRun::open(entry, recipe, outcome, aliases)?;
        let (step, at) = (session.present(), session.now());
        let shared = session.seek(recipe.length);
        let extra_us = if outcome.at_end { 0 } else { EXTRA_TIME_MIN_US.max(at.us() / 2) };
        let until = until.unwrap_or(session.now().max(at.after(extra_us))).max(at);
        let trial = Trial {
            predicate: Some(predicate),
            at_end: outcome.at_end,
            ..Trial::new(until, 4 * shared + EXTRA_STEPS)
        };
        let experiment = Experiment { outcome, step, later: later.unwrap_or(LaterActions::All), until };
        let actions = actions_of(&mut session, 0);
        let mut sampler = Self { experiment, trial, recipe: recipe.clone(), actions, session, shared };
        if later.is_none() {
            sampler.choose_later_actions();
        }
        Ok(sampler)
    }

    fn choose_later_actions(&mut self) {
        let can_rise = |later: &LaterActions| {
            self.experiment.later = *later;
            2 * self.sample(Batch { step: 0, first_seed: 1, samples: PILOT_SAMPLES }).0.bad <= PILOT_SAMPLES
        };
        let chosen =
            [LaterActions::All, LaterActions::NoFaults, LaterActions::None].into_iter().find(can_rise);
        self.experiment.later = chosen.unwrap_or(LaterActions::All);
    }

    /// Returns what is measured.
    pub fn experiment(&self) -> &Experiment {
        &self.experiment
    }

    /// Returns the steps that follow the run's actions, where the curve often changes.
    pub(super) fn action_steps(&self) -> impl Iterator<Item = u64> {
        self.actions.iter().map(|action| action.step + 1)
    }

    /// Plays a batch of continuations.
    pub fn sample(&mut self, batch: Batch) -> Tally {
        let is_exact = self.has_outcome_at(batch.step);
        let mut point = Point { step: batch.step, samples: batch.samples, is_exact, ..Point::default() };
        for seed in (batch.first_seed..).take(batch.samples as usize) {
            match self.play(batch.step, seed) {
                TrialEnd::Reached => {
                    (point.bad, point.bad_seed) = (point.bad + 1, point.bad_seed.or(Some(seed)))
                }
                TrialEnd::Missed => point.good_seed = point.good_seed.or(Some(seed)),
                TrialEnd::OutOfSteps => point.undecided += 1,
            }
        }
        Tally(point)
    }

    /// Continues the run from `step` with `seed`, and returns the resulting recipe. If the bad outcome occurs, the recipe ends at that step.
    pub fn continuation(&mut self, step: u64, seed: u64) -> Recipe {
        self.play(step, seed);
        self.session.recipe_here()
    }

    /// Returns whether every continuation from `step` has the outcome before it takes a step of its own.
    fn has_outcome_at(&self, step: u64) -> bool {
        step >= self.experiment.step && !self.trial.at_end
    }

    fn play(&mut self, step: u64, seed: u64) -> TrialEnd {
        let step = step.min(self.experiment.step);
        self.rewind(step);
        if self.has_outcome_at(step) {
            return TrialEnd::Reached;
        }
        let (session, later) = (&mut self.session, self.experiment.later);
        // Without the later deliveries, held messages would wait for ever.
        let releases = later != LaterActions::All && session.holds_messages();
        for command in [Command::Reseed(seed)].into_iter().chain(releases.then_some(Command::Manual(false))) {
            if session.command(command).is_err() {
                return TrialEnd::OutOfSteps;
            }
        }
        let (earlier, rest) =
            self.actions.split_at(self.actions.partition_point(|action| action.step < step));
        self.trial.play(session, earlier.last(), rest.iter().filter(|action| later.repeats(&action.command)))
    }

    /// Makes the session's run the original one up to `step`.
    fn rewind(&mut self, step: u64) {
        let shared = self.shared.min(step);
        self.session.rewind(shared);
        for (at, command) in self.recipe.commands.iter().filter(|(at, _)| (shared..step).contains(at)) {
            self.session.seek(*at);
            self.session.command(command.clone()).expect("the original run has this command");
        }
        self.shared = self.session.seek(step);
    }
}
