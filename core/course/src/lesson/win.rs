//! Describes a run that passes a task, and repeats the run's actions with the protecting rule in place.

use super::grader::{GoalStatus, shared_steps, truncated};
use super::replay::Replay;
use super::task::Task;
use super::{Lesson, Prose, RUN_STEPS_MAX, TASK_STEPS_MAX, Tag};
use playground_analysis::replay::{Ties, by_time};
use playground_engine::action::Command;
use playground_engine::param::ParamGroup;
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;
use playground_engine::session::Session;
use playground_program::Catalogue;

/// How long a repeated attack keeps running, in simulated microseconds. The protecting rule might only postpone the
/// goal.
const RUN_ON_US: u64 = 1_000_000;
/// Maximum number of steps within [`RUN_ON_US`].
const RUN_ON_STEPS_MAX: u64 = 200;

/// A run that passes a task.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Win {
    /// The run, which ends at the step that reaches the goal.
    pub run: Recipe,
    /// What went wrong after the task's start; `None` if the goal was reached without harm.
    pub damage: Option<Damage>,
    /// The number of the student's actions.
    pub actions: usize,
    /// The number of actions in the sample solution, if the task has a sample solution.
    pub sample_actions: Option<usize>,
    /// The settings that should stop the attack; `None` if the task has neither a `protection:` nor a faulty variant.
    pub fix: Option<Fix>,
}

/// What a winning run broke.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Damage {
    /// A property failed.
    Property {
        /// The property's id.
        id: &'static str,
        /// Why the property was not guaranteed in this run; `None` if the property was guaranteed.
        caveat: Option<String>,
        /// What happened, as a sentence without its full stop.
        text: String,
    },
    /// A harmful anomaly occurred.
    Anomaly {
        /// The anomaly's title.
        title: &'static str,
        /// What happened, as a sentence without its full stop.
        text: String,
    },
}

/// A task's settings with the protecting rule in place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fix {
    /// Whether the settings replace a faulty variant with the correct protocol, rather than select another design.
    pub is_correct_protocol: bool,
    /// The titles of the faulty variants that the settings switch off.
    pub removed_variants: Vec<&'static str>,
    /// A recipe with the parameters and node numbers of the fix.
    settings: Recipe,
}

/// The actions of a [`Win`], repeated at the same simulated times under the win's [`Fix`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RepeatedAttack {
    /// The new run. If the run reaches the goal, the run ends there.
    pub run: Recipe,
    /// The step of `run` that corresponds to the task's start.
    pub start: u64,
    /// Whether `run` reaches the goal. This says nothing about other runs.
    pub goal: GoalStatus,
    /// The number of the student's actions that were not possible, such as dropping a message that is never sent.
    pub left_out: usize,
}

impl Win {
    /// Describes `run`, which must pass `task` at its last step. Returns `None` if the run cannot be opened.
    pub fn new(catalogue: Catalogue, task: &Task, run: Recipe) -> Option<Self> {
        let entry = catalogue.entry_of(&run).ok()?;
        let since = task.start.length;
        Some(Self {
            damage: Damage::find(&entry.open(&run).ok()?, task),
            actions: count_actions(&run, since),
            sample_actions: task.solution.as_ref().map(|sample| count_actions(&sample.run, since)),
            fix: Fix::of(entry.meta, task),
            run,
        })
    }

    /// Repeats the attack under [`Win::fix`]. Returns `None` if there is no fix, or the run cannot be replayed with the fix.
    pub fn repeat_with_fix(&self, catalogue: Catalogue, task: &Task) -> Option<RepeatedAttack> {
        let entry = catalogue.entry_of(&self.run).ok()?;
        let settings = &self.fix.as_ref()?.settings;
        let repeat = |run: &Recipe| by_time(entry, run, settings, Ties::Kept, RUN_STEPS_MAX + TASK_STEPS_MAX);
        let before = repeat(&task.start)?;
        let mut whole = repeat(&self.run)?;
        run_on(&mut whole.session);
        let run = whole.session.recipe();
        let start = shared_steps(&before.session.recipe(), &run);
        let replay = Replay::new(entry.open(&truncated(&run, start)).ok()?, start, task);
        let goal = replay.and_then(|mut replay| replay.advance(&run).ok()).unwrap_or(GoalStatus::Unknown);
        let end = if let GoalStatus::Reached(step) = goal { step } else { run.length };
        let left_out = whole.left_out.saturating_sub(before.left_out) as usize;
        Some(RepeatedAttack { run: truncated(&run, end), start, goal, left_out })
    }
}

impl Lesson {
    /// Returns the rule that the task on `page` teaches: the next page's paragraph that begins with a bold “The rule”.
    pub fn rule_after(&self, page: usize) -> Option<&Prose> {
        self.pages.get(page + 1)?.prose.iter().find(|part| {
            let Prose::Element(Tag::Paragraph, parts) = part else { return false };
            matches!(parts.first(), Some(Prose::Element(Tag::Strong, _)))
                && part.plain_text().starts_with("The rule")
        })
    }
}

impl Damage {
    /// Returns the latest finding among those that the goal names, or else the latest failure, or else the latest harmful anomaly.
    fn find(session: &Session, task: &Task) -> Option<Self> {
        let since = task.start.length;
        let findings = session.findings();
        let goal =
            Predicate::parse_stored(session, &task.goal, &task.aliases, true).ok().and_then(|(goal, _)| goal);
        let (anomalies, properties) = goal.map(|goal| goal.named_findings()).unwrap_or_default();
        let failures = findings.properties.iter().filter_map(|own| {
            let failure = own.failure.as_ref().filter(|failure| failure.step > since)?;
            let damage = Self::Property { id: own.id, caveat: own.caveat(), text: failure.text.clone() };
            Some((properties.contains(&Some(own.id)), failure.step, damage))
        });
        let harms = findings.harms().filter(|own| own.latest.step > since).map(|own| {
            let title = own.spec.title();
            let is_named = anomalies.iter().flatten().any(|named| named.title() == title);
            (is_named, own.latest.step, Self::Anomaly { title, text: own.latest.text.clone() })
        });
        failures
            .chain(harms)
            .max_by_key(|(is_named, step, damage)| {
                (*is_named, matches!(damage, Self::Property { .. }), *step)
            })
            .map(|(_, _, damage)| damage)
    }
}

impl Fix {
    /// Returns the task's `protection:`, or else the task's settings without their faulty variants.
    fn of(meta: &Meta, task: &Task) -> Option<Self> {
        let is_faulty = |(id, value): &(String, u64)| {
            meta.params
                .iter()
                .any(|spec| id == spec.id && spec.group == ParamGroup::Twin && *value != spec.default_value())
        };
        let was_faulty = task.start.params.iter().any(is_faulty);
        let settings = match &task.protection {
            Some(protection) => protection.start.start(),
            None if was_faulty => {
                let mut settings = task.start.start();
                settings.params.retain(|param| !is_faulty(param));
                settings
            }
            None => return None,
        };
        let is_on =
            |params: &[(String, u64)], id: &str| params.iter().any(|own| own.0 == id && is_faulty(own));
        let removed = meta
            .params
            .iter()
            .filter(|spec| is_on(&task.start.params, spec.id) && !is_on(&settings.params, spec.id));
        let removed_variants = removed.map(|spec| spec.title).collect();
        Some(Self {
            is_correct_protocol: was_faulty && !settings.params.iter().any(is_faulty),
            removed_variants,
            settings,
        })
    }
}

fn run_on(session: &mut Session) {
    let until = session.now().after(RUN_ON_US);
    for _ in 0..RUN_ON_STEPS_MAX {
        if session.next_at().is_none_or(|at| at > until) || !session.step() {
            break;
        }
    }
}

/// Counts the actions after step `since`. Waiting and switching to manual delivery are not actions, and moving a slider is one action.
fn count_actions(run: &Recipe, since: u64) -> usize {
    let mut count = 0;
    let mut previous: Option<(u64, &Command)> = None;
    for (step, command) in &run.commands {
        if *step < since || matches!(command, Command::Wait { .. } | Command::Manual(_)) {
            continue;
        }
        let is_adjustment =
            previous.is_some_and(|(at, earlier)| at + 1 == *step && is_same_setting(earlier, command));
        count += usize::from(!is_adjustment);
        previous = Some((*step, command));
    }
    count
}

/// Returns whether two commands set the rate of the same clock, or the behaviour of the same link in either direction.
fn is_same_setting(first: &Command, second: &Command) -> bool {
    match (first, second) {
        (Command::ClockSpeed { node, .. }, Command::ClockSpeed { node: other, .. })
        | (Command::ClockDrift { node, .. }, Command::ClockDrift { node: other, .. }) => node == other,
        (Command::Link { from, to, .. }, Command::Link { from: sender, to: receiver, .. }) => {
            [(from, to), (to, from)].contains(&(sender, receiver))
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::id::NodeId;

    #[test]
    fn the_start_and_waiting_are_not_actions_and_a_slider_is_one_action() {
        let node = NodeId(0);
        let commands = vec![
            (0, Command::Crash(node)),
            (1, Command::Restart(node)),
            (2, Command::Wait { by_us: 5 }),
            (3, Command::ClockSpeed { node, percent: 110 }),
            (4, Command::ClockSpeed { node, percent: 120 }),
            (9, Command::ClockSpeed { node, percent: 100 }),
        ];
        assert_eq!(count_actions(&Recipe { commands, length: 10, ..Recipe::new("raft") }, 1), 3);
    }
}
