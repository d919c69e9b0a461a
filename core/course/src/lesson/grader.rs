//! Grades an answer to a task by replaying it. Only the task says what counts: nothing but the run is read from an answer.

use super::actions::ActionKind;
use super::dead_end::{self, DeadEnd};
use super::faults::count_faults;
use super::missing;
use super::replay::Replay;
use super::settings::changed_settings;
use super::task::Task;
use super::{RUN_STEPS_MAX, TASK_STEPS_MAX};
use crate::stored::{have_same_steps, with_newer_rule};
use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Doubts, Predicate};
use playground_engine::view::Lens;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::fmt;

/// An answer with other settings has failed anyway. With more nodes than this, it is not replayed.
const CHANGED_NODES_MAX: usize = 32;

/// The result of one answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    /// Whether the answer reaches the goal.
    pub goal: GoalStatus,
    /// The student's own commands up to the goal, or else to the end, each with the step that it follows.
    pub actions: Vec<(u64, Command)>,
    /// Number of faults in `actions`, plus the number of messages that the student delayed by using manual delivery.
    pub faults: u32,
    /// Why the answer does not pass, besides the goal.
    pub problems: Vec<Problem>,
    /// Whether the actions are exactly those of the sample solution.
    pub is_sample_solution: bool,
    /// The address of a built-in scenario that has the same steps up to the goal. That does not affect the verdict.
    pub same_as_scenario: Option<String>,
    /// What is still missing for the goal, in whole sentences. Only [`Grader::grade_and_explain`] sets it.
    #[serde(skip)]
    pub missing: Option<String>,
    /// Set if no continuation of the run can pass, as far as that is certain. Only [`Grader::grade_and_explain`] sets it.
    #[serde(skip)]
    pub dead_end: Option<DeadEnd>,
}

impl Grade {
    /// Returns whether the answer reaches the goal and has no problem.
    pub fn passes(&self) -> bool {
        matches!(self.goal, GoalStatus::Reached(_)) && self.problems.is_empty()
    }
}

/// Whether a run reaches a task's goal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum GoalStatus {
    /// The goal first holds at this step.
    Reached(u64),
    /// The run never reaches the goal.
    NotReached,
    /// The run was not replayed to its end. [`Grade::problems`] or [`Task::ungraded`] says why.
    Unknown,
}

/// A reason why an answer does not pass.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Problem {
    /// The protocol, a parameter or the seed is not the task's. Holds each difference: `n is 3, not 5`.
    ChangedSettings(Vec<String>),
    /// The submitted run does not begin with the task's prescribed steps: it first differs at this step, or ends before it.
    ChangedStart(u64),
    /// More faults were used than the task allows.
    TooManyFaults {
        /// The number used.
        used: u32,
        /// The task's budget.
        allowed: u32,
    },
    /// The first action that the task does not allow.
    ForbiddenAction {
        /// Its step.
        step: u64,
        /// Its kind, as [`ActionKind::describe`] gives it.
        action: String,
    },
    /// The run goes on for more than [`TASK_STEPS_MAX`] steps without reaching the goal.
    TooLong,
    /// The run cannot be replayed, for this reason.
    Unplayable(String),
    /// The run is from before a correction of its system, and that correction changes its steps. So it is neither right nor wrong.
    OlderRevision,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ChangedSettings(changes) => write!(f, "the settings were changed: {}", changes.join("; ")),
            Self::ChangedStart(step) => write!(f, "the start was changed at step {step}"),
            Self::TooManyFaults { used: 1, .. } => write!(f, "1 fault was used, and the task allows none"),
            Self::TooManyFaults { used, allowed } => {
                write!(f, "{used} faults were used, and the task allows {allowed}")
            }
            Self::ForbiddenAction { step, action } => {
                write!(f, "it is not allowed to {action} in this task (step {step})")
            }
            Self::TooLong => write!(f, "the goal is not reached within {TASK_STEPS_MAX} steps"),
            Self::OlderRevision => f.write_str("the run was made before this system was corrected, and has other steps than it would have today: mark it by hand"),
            Self::Unplayable(why) => write!(f, "the run cannot be replayed: {why}"),
        }
    }
}

/// Grades answers to one task.
///
/// It keeps its last replay. So grading a run again after a few more steps, as the page does, costs only those steps.
pub struct Grader {
    task: Task,
    entry: &'static Entry,
    /// The scenarios that have the task's settings, each with its address.
    scenarios: Vec<(String, Recipe)>,
    last: Option<Replay>,
}

impl Grader {
    /// Creates the grader of a task.
    ///
    /// # Errors
    /// The task's protocol is not in the catalogue.
    pub fn new(catalogue: Catalogue, task: &Task) -> Result<Self, String> {
        let entry = catalogue.entry_of(&task.start).map_err(|error| error.to_string())?;
        let slug = entry.meta.slug;
        let alike = entry
            .scenarios
            .iter()
            .filter(|own| changed_settings(entry, &task.start, &own.begins(entry.meta)).is_empty());
        let played = alike.filter_map(|own| {
            Some((format!("{slug}/{}", own.id), entry.scenario(own.id).ok()?.session.recipe()))
        });
        Ok(Self { task: task.clone(), entry, scenarios: played.collect(), last: None })
    }

    /// Returns the task.
    pub fn task(&self) -> &Task {
        &self.task
    }

    /// Returns whether a run has the task's settings and start, without replaying it. An old link may lack a newer rule.
    pub fn is_continued_by(&self, run: &Recipe) -> bool {
        let start = &self.task.start;
        let has_settings = changed_settings(self.entry, start, run).is_empty()
            || with_newer_rule(self.entry, start, run).is_some();
        has_settings && shared_steps(start, run) == start.length
    }

    /// Grades a run, up to its length. What happens after the goal is reached does not count.
    ///
    /// An old link that lacks a newer rule counts as having the task's settings if that rule changes none of its steps.
    /// Otherwise its only problem is [`Problem::OlderRevision`].
    pub fn grade(&mut self, run: &Recipe) -> Grade {
        if let Some(newer) = with_newer_rule(self.entry, &self.task.start, run) {
            let grade = self.grade_as_given(&newer);
            let end = match grade.goal {
                GoalStatus::Reached(step) => step,
                _ => run.length.min(self.task.start.length + TASK_STEPS_MAX),
            };
            if have_same_steps(self.entry, [run, &newer], end) {
                return grade;
            }
            let (goal, problems) = (GoalStatus::Unknown, vec![Problem::OlderRevision]);
            return Grade { goal, problems, ..self.grade_as_given(run) };
        }
        self.grade_as_given(run)
    }

    /// Returns whether `run`, which reaches the goal at step `end`, has the actions of the solution with the lines `script`.
    pub(crate) fn is_solution(&self, script: &str, run: &Recipe, end: u64) -> bool {
        let Task { start, aliases, .. } = &self.task;
        let Ok(mut session) = self.entry.open(start) else { return false };
        session.seek(start.length);
        // Equal commands give equal steps, so the solution reaches the goal at `end` too.
        aliases.clone().play(&mut session, script, RUN_STEPS_MAX).is_ok()
            && truncated(&session.recipe(), end).commands == truncated(run, end).commands
    }

    fn grade_as_given(&mut self, run: &Recipe) -> Grade {
        let mut problems = vec![];
        let changes = changed_settings(self.entry, &self.task.start, run);
        let has_settings = changes.is_empty();
        if !has_settings {
            problems.push(Problem::ChangedSettings(changes));
        }
        if run.protocol != self.task.start.protocol || self.task.ungraded.is_some() {
            return Grade {
                goal: GoalStatus::Unknown,
                actions: vec![],
                faults: 0,
                problems,
                is_sample_solution: false,
                same_as_scenario: None,
                missing: None,
                dead_end: None,
            };
        }
        let since = shared_steps(&self.task.start, run);
        if since < self.task.start.length {
            problems.push(Problem::ChangedStart(since + 1));
        }
        let (goal, held) = self.replay(run, since, has_settings).unwrap_or_else(|problem| {
            problems.push(problem);
            (GoalStatus::Unknown, 0)
        });
        let end = if let GoalStatus::Reached(step) = goal { step } else { run.length };
        let actions: Vec<_> =
            run.commands.iter().filter(|(step, _)| (since..end).contains(step)).cloned().collect();
        let faults = held + count_faults(actions.iter().map(|(_, command)| command));
        problems.extend(self.broken_rules(&actions, faults));
        let same_as_scenario = (self.scenarios.iter())
            .find(|(_, own)| {
                has_settings && goal == GoalStatus::Reached(end) && shared_steps(own, run) >= end
            })
            .map(|(address, _)| address.clone());
        let is_sample =
            |sample: &Recipe| has_settings && sample.length == end && shared_steps(sample, run) == end;
        let is_sample_solution = self.task.solution.as_ref().is_some_and(|solution| is_sample(&solution.run));
        Grade {
            goal,
            actions,
            faults,
            problems,
            is_sample_solution,
            same_as_scenario,
            missing: None,
            dead_end: None,
        }
    }

    /// Like [`Grader::grade`], and says what is missing at the end of a run that has the task's settings but not its goal, and
    /// whether the run is a dead end.
    pub fn grade_and_explain(&mut self, run: &Recipe) -> Grade {
        let mut grade = self.grade(run);
        let mut reason = dead_end::broken_rule(&grade);
        if let Some(replay) = self.last.as_mut().filter(|_| grade.goal == GoalStatus::NotReached) {
            let may_act = dead_end::may_act(&self.task, &replay.session, grade.faults);
            reason = reason.or_else(|| dead_end::reason(&self.task, replay, may_act));
            grade.missing = Some(match &self.task.lasts {
                Some(time) if replay.holds => {
                    format!("The goal holds now, but it would not last for {time}.")
                }
                _ => missing::explain(&self.task, replay, may_act),
            });
        }
        Grade { dead_end: reason.map(|reason| DeadEnd { step: run.length, reason }), ..grade }
    }

    /// Returns the address of a built-in scenario that passes the task.
    pub fn solving_scenario(&mut self) -> Option<String> {
        let mut scenarios = self.scenarios.clone();
        scenarios.retain(|(_, run)| self.is_continued_by(run));
        scenarios.into_iter().find(|(_, run)| self.grade(run).passes()).map(|(address, _)| address)
    }

    /// Validates the goal again in the final state of the last replay, and returns the problems if it is now rejected.
    /// This can happen because a field that was initially `null` may hold a list by then.
    pub(super) fn late_refusal(&self) -> Option<Doubts> {
        let session = &self.last.as_ref()?.session;
        let (goal, doubts) =
            Predicate::parse_stored(session, &self.task.goal, &self.task.aliases, true).ok()?;
        goal.is_none().then_some(doubts)
    }

    fn broken_rules(&self, actions: &[(u64, Command)], faults: u32) -> impl Iterator<Item = Problem> + use<> {
        let exceeded = self.task.faults_max.filter(|allowed| faults > *allowed);
        let forbidden =
            actions.iter().find(|(_, command)| !self.task.allows(command)).and_then(|(step, command)| {
                Some(Problem::ForbiddenAction {
                    step: step + 1,
                    action: ActionKind::of(command)?.describe(self.entry.meta),
                })
            });
        exceeded.map(|allowed| Problem::TooManyFaults { used: faults, allowed }).into_iter().chain(forbidden)
    }

    /// Returns whether a run reaches the goal, and the number of messages that it holds by hand until then.
    fn replay(&mut self, run: &Recipe, since: u64, has_settings: bool) -> Result<(GoalStatus, u32), Problem> {
        let is_prefix = |last: &Replay| {
            has_settings
                && last.since == since
                && shared_steps(&last.session.recipe_here(), run) == last.session.present()
        };
        let mut replay = match self.last.take().filter(is_prefix) {
            Some(last) => last,
            None => self.begin(run, since, has_settings)?,
        };
        let result = (replay.advance(run)?, replay.held.len() as u32);
        self.last = has_settings.then_some(replay);
        Ok(result)
    }

    /// Replays a run up to step `since`.
    fn begin(&self, run: &Recipe, since: u64, has_settings: bool) -> Result<Replay, Problem> {
        let unplayable = |why: &dyn fmt::Display| Problem::Unplayable(why.to_string());
        let mut session = self.entry.begin(&truncated(run, since)).map_err(|error| unplayable(&error))?;
        if !has_settings && session.frame(&Lens::BARE).nodes.len() > CHANGED_NODES_MAX {
            return Err(unplayable(&format_args!("it has more than {CHANGED_NODES_MAX} nodes")));
        }
        session.approach(since, u64::MAX).map_err(|error| unplayable(&error))?;
        Replay::new(session, since, &self.task)
            .ok_or_else(|| unplayable(&"the goal does not apply to its settings"))
    }
}

/// Returns a run up to a step.
pub(crate) fn truncated(run: &Recipe, length: u64) -> Recipe {
    let commands = run.commands.iter().filter(|(step, _)| *step < length).cloned().collect();
    Recipe { commands, length, ..run.start() }
}

/// Returns the number of first steps in which two runs give the same commands.
pub(super) fn shared_steps(one: &Recipe, other: &Recipe) -> u64 {
    let equal = one.commands.iter().zip(&other.commands).take_while(|(one, other)| one == other).count();
    let own_end =
        |run: &Recipe| run.commands.get(equal).map_or(run.length, |(step, _)| run.length.min(*step));
    own_end(one).min(own_end(other))
}
