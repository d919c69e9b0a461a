//! The tab's reducer, and the context that starts and stops measurements.

use crate::navigation::fragment;
use crate::state::{Phase, RunAction, RunState, TaskHandle};
use crate::worker::jobs::MeasureCurve;
use crate::worker::jobs::likelihood::Explanation;
use playground_analysis::search::{Curve, Experiment, LaterActions, Outcome};
use playground_engine::recipe::Recipe;
use playground_engine::trace::Mark;
use playground_service::likelihood::{Request, SAMPLES_DEFAULT};
use std::rc::Rc;
use yew::prelude::*;

/// What the form holds.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Options {
    /// What makes a continuation bad; empty for the worst thing in the run.
    pub(super) condition: String,
    /// Whether the condition must hold at the end, rather than at any step.
    pub(super) at_end: bool,
    /// `None` lets the sampler choose.
    pub(super) later: Option<LaterActions>,
    /// The number of continuations.
    pub(super) samples: u32,
}

impl Default for Options {
    fn default() -> Self {
        Self { condition: String::new(), at_end: false, later: None, samples: SAMPLES_DEFAULT }
    }
}

impl Options {
    /// Returns the outcome that the user has asked for, if any.
    pub(super) fn outcome(&self) -> Option<Outcome> {
        let condition = self.condition.trim();
        (!condition.is_empty()).then(|| Outcome { condition: condition.into(), at_end: self.at_end })
    }
}

/// The run that is measured.
#[derive(PartialEq)]
pub(super) struct Subject {
    pub(super) title: String,
    pub(super) recipe: Recipe,
    pub(super) marks: Rc<Vec<Mark>>,
}

impl Subject {
    /// Returns whether a recipe is this run, which may have gone on since.
    pub(super) fn is_start_of(&self, open: &Recipe) -> bool {
        let own = &self.recipe;
        (&own.protocol, own.seed) == (&open.protocol, open.seed)
            && own.has_params_of(open)
            && own.commands.iter().eq(open.commands.iter().take_while(|(step, _)| *step < own.length))
    }

    /// Returns the action that shows a step of the measured run. If another run is open, the action reopens the measured run.
    pub(super) fn show_step(&self, step: u64, open: &Recipe) -> RunAction {
        if self.is_start_of(open) {
            RunAction::Seek(step)
        } else {
            RunAction::OpenFragment(fragment::with_step(&self.recipe.to_link(), step))
        }
    }
}

/// The current or last measurement.
#[derive(Clone, PartialEq)]
pub(super) struct Measurement {
    pub(super) subject: Rc<Subject>,
    /// The number of continuations that were asked for.
    pub(super) samples: u32,
    pub(super) phase: Phase,
    /// `None` until the worker has answered.
    pub(super) experiment: Option<Experiment>,
    /// `None` until the first results have arrived.
    pub(super) curve: Option<Rc<Curve>>,
    /// `None` until the curve is finished.
    pub(super) explanation: Option<Rc<Explanation>>,
}

impl Measurement {
    /// Returns what a task has measured so far, if it has been started.
    pub(super) fn of(state: &State, task: &TaskHandle<MeasureCurve>) -> Option<Self> {
        let (experiment, curve) = task.progress().map(Rc::unwrap_or_clone).unzip();
        Some(Self {
            subject: state.subject.clone()?,
            samples: task.request()?.samples,
            phase: task.phase(),
            experiment,
            curve: curve.filter(|curve| curve.samples() > 0).map(Rc::new),
            explanation: task.result().and_then(Rc::unwrap_or_clone).map(Rc::new),
        })
    }

    /// Returns the number of continuations in the curve.
    pub(super) fn samples_done(&self) -> u32 {
        self.curve.as_ref().map_or(0, |curve| curve.samples())
    }
}

/// What the tab keeps while it is closed.
#[derive(Clone, PartialEq, Default)]
pub(super) struct State {
    pub(super) is_tab_open: bool,
    /// The slug of the protocol for which the options were chosen. A condition means nothing in another.
    protocol: &'static str,
    options: Options,
    /// While an example is being opened: the id of the run that it replaces.
    pub(super) replaced_run: Option<u32>,
    subject: Option<Rc<Subject>>,
}

impl State {
    /// Returns the options for a run.
    pub(super) fn options(&self, run: &RunState) -> Options {
        if self.protocol == run.entry.meta.slug { self.options.clone() } else { Options::default() }
    }
}

/// A change of the [`State`].
pub(super) enum Action {
    /// The tab has opened or closed.
    SetTabOpen(bool),
    /// These are the options for the protocol with this slug.
    SetOptions(&'static str, Options),
    /// An example is replacing the run with this id, and is to be measured once it is open.
    AwaitExample(u32),
    /// The measurement of a run has started.
    Started(Subject),
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        match action {
            Action::SetTabOpen(is_open) => state.is_tab_open = is_open,
            Action::SetOptions(protocol, options) => (state.protocol, state.options) = (protocol, options),
            Action::AwaitExample(run_id) => state.replaced_run = Some(run_id),
            Action::Started(subject) => (state.subject, state.replaced_run) = (Some(Rc::new(subject)), None),
        }
        Rc::new(state)
    }
}

/// The state, its dispatcher, and the task with its results.
#[derive(Clone, PartialEq)]
pub(in crate::components::tools) struct LikelihoodContext {
    pub(super) state: Rc<State>,
    pub(super) actions: UseReducerDispatcher<State>,
    pub(super) task: TaskHandle<MeasureCurve>,
    pub(super) measurement: Option<Measurement>,
}

impl LikelihoodContext {
    /// Measures the current branch of a run, up to its last step.
    pub(super) fn start(&self, run: &RunState) {
        let (options, recipe) = (self.state.options(run), run.session.borrow().recipe());
        let (outcome, Options { later, samples, .. }) = (options.outcome(), options);
        let subject = Subject { title: run.title(), recipe: recipe.clone(), marks: run.marks.clone() };
        self.actions.dispatch(Action::Started(subject));
        self.task.start(Request {
            run: recipe,
            outcome,
            aliases: (*run.aliases).clone(),
            later,
            horizon: None,
            samples,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::action::Command;

    #[test]
    fn a_run_stays_the_measured_one_until_an_earlier_step_changes() {
        let with_commands_at = |steps: &[u64]| {
            let commands = steps.iter().map(|step| (*step, Command::Manual(true))).collect();
            Recipe { commands, length: 10, ..Recipe::new("raft") }
        };
        let subject = Subject { title: String::new(), recipe: with_commands_at(&[3]), marks: Rc::default() };
        assert!(subject.is_start_of(&with_commands_at(&[3])));
        assert!(subject.is_start_of(&with_commands_at(&[3, 10])));
        assert!(!subject.is_start_of(&with_commands_at(&[3, 9])));
        assert!(!subject.is_start_of(&with_commands_at(&[])));
        assert!(!subject.is_start_of(&Recipe { seed: 2, ..with_commands_at(&[3]) }));
    }
}
