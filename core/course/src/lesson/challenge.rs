//! Challenges: tasks that should become impossible once a protecting rule is switched on.

use super::actions::ActionKind;
use super::task::Task;
use playground_analysis::search::{
    FaultKind, FindOptions, FindProgress, FindQuery, FindVerdict, Finder, Found, NoProof,
};
use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// A check gives up after this many runs that reach the goal against the task's rules.
const FORBIDDEN_RUNS_MAX: u32 = 20;
/// Explains why there is no proof when the search reaches the goal, but only with actions that the task forbids.
const REACHED_OTHERWISE: &str = "the goal can still be reached with actions that this task does not allow";

/// Highest bound on timeouts to model-check. The bound starts at 0 and is incremented after each successful proof.
const TIMERS_MAX: u8 = 2;
/// The model checker's state limit when no timeouts are allowed, and in the control search with the protecting rule disabled.
const STATES_MAX: u64 = 1_000_000;
/// The model checker's state limit when one or more timeouts are allowed.
const DEEPER_STATES_MAX: u64 = 100_000;

/// The kinds of fault that a search has, each with the action that permits it.
const FAULTS: [(FaultKind, ActionKind); 9] = [
    (FaultKind::Crash, ActionKind::Crash),
    (FaultKind::Cut, ActionKind::Cut),
    (FaultKind::Pause, ActionKind::Pause),
    (FaultKind::Drop, ActionKind::Drop),
    (FaultKind::Delay, ActionKind::Delay),
    (FaultKind::Copy, ActionKind::Copy),
    (FaultKind::Clock, ActionKind::Clock),
    (FaultKind::Byzantine, ActionKind::Byzantine),
    (FaultKind::Disk, ActionKind::Disk),
];

/// Whether a challenge can be won with its protecting rule switched on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProtectionVerdict {
    /// Within the model checker's bounds, the goal is reachable only with the protecting rule disabled. Holds a description of the bounds.
    Proved(String),
    /// No play that was tried wins. Holds the reason why that is no proof.
    Sampled(String),
    /// This run wins, perhaps under another seed or order of delivery. So the rule does not protect.
    Wins(Recipe),
}

/// Searches for a play that wins a challenge although its protecting rule is on.
pub struct ProtectionCheck {
    entry: &'static Entry,
    task: Task,
    /// The task's start with the rule on.
    start: Recipe,
    /// The bounds of the current search.
    query: FindQuery,
    finder: Finder,
    stage: Stage,
    /// Total `(random runs, model-checker states)` of the searches that have already finished.
    done: (u32, u64),
    /// The number of runs found that the task's rules forbid.
    forbidden: u32,
}

enum Stage {
    /// Random runs, and the model checker without timeouts.
    First,
    /// Model checking with the bound on timeouts raised by one. Holds a description of the previous proof's bounds, if any.
    Deeper(Option<String>),
    /// A control experiment: model checking within the last proof's bounds, described by the string, but with the protecting rule
    /// disabled. If the goal is still unreachable, the proof says nothing about the rule.
    Control(String),
}

impl ProtectionCheck {
    /// Starts searching for a run that reaches the goal of `task` with its protecting rule enabled, using only the faults it allows.
    ///
    /// # Errors
    /// The task has no `protection:`, its protocol is not in the catalogue, or its goal is not valid with the rule enabled.
    pub fn new(catalogue: Catalogue, task: &Task) -> Result<Self, String> {
        let protection = task.protection.as_ref().ok_or("the task names no protecting rule")?;
        let entry = catalogue.entry_of(&task.start).map_err(|error| error.to_string())?;
        let allows = |action| task.allows_kind(action);
        let mut query = FindQuery::new(&task.whole_goal());
        query.kinds = FAULTS.iter().filter(|(_, action)| allows(*action)).map(|(kind, _)| *kind).collect();
        query.faults = task.faults_max.map_or(query.faults, |budget| budget.min(u8::MAX.into()) as u8);
        // The bounds must hold at least as many operations as the known solution needs.
        let sample = task.solution.iter().flat_map(|solution| &solution.run.commands);
        let needed = sample.filter(|(step, command)| {
            *step >= task.start.length && matches!(command, Command::Operate { .. })
        });
        let needed = task
            .solution
            .as_ref()
            .map_or(query.operations, |_| needed.count().clamp(1, u8::MAX.into()) as u8);
        let may_operate =
            (0..=u8::MAX).map(ActionKind::Operation).chain([ActionKind::Operations]).any(allows);
        (query.operations, query.timers) = (if may_operate { needed } else { 0 }, 0);
        let mut finder = search(entry, task, &protection.start, &query)?;
        // Many states are worth their time only if they can end in a proof.
        if finder.may_prove() {
            query.states = STATES_MAX;
            finder = search(entry, task, &protection.start, &query)?;
        }
        let (task, start) = (task.clone(), protection.start.clone());
        Ok(Self { entry, task, start, query, finder, stage: Stage::First, done: (0, 0), forbidden: 0 })
    }

    /// Does one unit of work. Returns the verdict once there is one.
    pub fn advance(&mut self) -> Option<ProtectionVerdict> {
        if self.finder.advance() {
            return None;
        }
        let sampled = |reason: &str| Some(ProtectionVerdict::Sampled(reason.into()));
        let verdict = match self.finder.verdict() {
            // The rule itself may keep a part of the goal false. A win with the rule off then shows that the part can be true.
            FindVerdict::NotFound(NoProof::UnseenPart) => FindVerdict::Impossible,
            verdict => verdict,
        };
        match (verdict, &self.stage) {
            (FindVerdict::NotFound(why @ NoProof::UnseenNegation), _) => {
                sampled(&format!("{} (“{}”)", why.reason(), self.finder.unseen_parts().join("”, “")))
            }
            (FindVerdict::Found(_), Stage::Control(bounds)) => {
                Some(ProtectionVerdict::Proved(bounds.clone()))
            }
            (_, Stage::Control(_)) => sampled(
                "the model checker's bounds are too small to hold a winning play even with the rule off",
            ),
            (FindVerdict::Found(found), _) if self.is_allowed(&found) => {
                Some(ProtectionVerdict::Wins(found.recipe))
            }
            (FindVerdict::Found(_), _) if self.forbidden < FORBIDDEN_RUNS_MAX => {
                self.forbidden += 1;
                self.finder.find_another();
                None
            }
            (FindVerdict::Found(_), _) => sampled(REACHED_OTHERWISE),
            _ if self.forbidden > 0 => sampled(REACHED_OTHERWISE),
            // One change to a link can duplicate any number of messages.
            _ if self.task.allows_kind(ActionKind::Links) => sampled(NoProof::Unmodelled.reason()),
            (FindVerdict::Impossible, _) if self.query.timers < TIMERS_MAX => {
                self.begin(Stage::Deeper(Some(self.finder.proof_bounds())), self.query.timers + 1)
            }
            (FindVerdict::Impossible, _) => {
                self.begin(Stage::Control(self.finder.proof_bounds()), self.query.timers)
            }
            (FindVerdict::NotFound(NoProof::NoEvents), Stage::First) => self.begin(Stage::Deeper(None), 1),
            (_, Stage::Deeper(Some(bounds))) => {
                self.begin(Stage::Control(bounds.clone()), self.query.timers - 1)
            }
            (FindVerdict::NotFound(why), _) => sampled(why.reason()),
        }
    }

    /// Starts the model checker of the next stage. Returns a verdict only if that fails.
    fn begin(&mut self, stage: Stage, timers: u8) -> Option<ProtectionVerdict> {
        let (start, states) = match stage {
            Stage::Control(_) => (&self.task.start, STATES_MAX),
            _ => (&self.start, DEEPER_STATES_MAX),
        };
        let (progress, query) =
            (self.progress(), FindQuery { timers, states, runs: 0, ..self.query.clone() });
        match search(self.entry, &self.task, start, &query) {
            Ok(finder) => {
                (self.finder, self.query, self.stage, self.done) =
                    (finder, query, stage, (progress.runs, progress.states))
            }
            Err(why) => return Some(ProtectionVerdict::Sampled(why)),
        }
        None
    }

    /// Returns the progress of all stages together.
    pub fn progress(&self) -> FindProgress {
        let (mut progress, (runs, states)) = (self.finder.progress(), self.done);
        (progress.runs, progress.runs_max) = (progress.runs + runs, progress.runs_max + runs);
        (progress.states, progress.states_max) = (progress.states + states, progress.states_max + states);
        progress
    }

    /// Returns whether a run keeps to the task's rules. Another seed, or another order of delivery, could happen by chance.
    fn is_allowed(&self, found: &Found) -> bool {
        let since = self.start.length;
        let is_chance = |command: &Command| {
            matches!(
                command,
                Command::Answer { .. } | Command::Reseed(_) | Command::Deliver(_) | Command::Manual(_)
            )
        };
        let mut added = found.recipe.commands.iter().filter(|(step, _)| *step >= since);
        added.all(|(_, command)| is_chance(command) || self.task.allows(command))
            && self.task.faults_max.is_none_or(|budget| found.faults + found.early_timers <= budget)
    }
}

fn search(entry: &Entry, task: &Task, start: &Recipe, query: &FindQuery) -> Result<Finder, String> {
    // A student may use any operation that the task allows.
    let mut options = FindOptions::default();
    options.settings = true;
    Finder::with_options(entry, start, query.clone(), &task.aliases, options)
        .map_err(|error| error.to_string())
}
