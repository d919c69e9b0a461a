//! A question in the address, `?question=…&goal=…`. A worker checks whether the run on the screen answers it.
//!
//! The goal is a condition of the run language, as after `until`: `violation`, `n3 is leader`. The question belongs to the run with
//! which the page opened. While another run is shown, the address has no question, so a reload or a link cannot attach it to that run.

use crate::components::panel::{ToolPanel, WorkerFailure};
use crate::navigation::embed::{self, PageMessage, ReaderResult};
use crate::navigation::location;
use crate::navigation::query::Query;
use crate::state::{RunAction, RunState, use_dispatcher, use_query, use_run, use_task};
use crate::worker::jobs::FindGoal;
use crate::worker::jobs::text::Goal;
use playground_engine::recipe::Recipe;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The question, and whether the run has reached its goal.
#[component]
pub fn Question() -> Html {
    let (query, dispatcher) = (use_query(), use_dispatcher());
    let Some(GoalCheck { outcome, on_retry }) = use_context() else { return Html::default() };
    let (class, verdict) = match &outcome {
        Outcome::Pending | Outcome::Failed(_) => (None, String::new()),
        Outcome::NotReached => (None, "Not yet.".into()),
        Outcome::Reached(step) => (Some("explained"), format!("Yes, at step {step}.")),
        Outcome::OtherRun(_) => (None, "Not checked: the question is about another run.".into()),
        Outcome::Refused(reason) => {
            let reason = if query.goal.is_none() { "the link has no goal" } else { reason };
            (Some("unexplained"), format!("This question can’t be checked: {reason}."))
        }
    };
    let button = |label: &'static str, action: RunAction| {
        html! { <button type="button" class="button" onclick={dispatcher.callback(action)}>{ label }</button> }
    };
    let offer = match outcome {
        Outcome::Reached(step) => button("Show it", RunAction::Seek(step)),
        Outcome::OtherRun(fragment) => button("Open that run", RunAction::OpenFragment(fragment)),
        Outcome::Failed(reason) => html! { <WorkerFailure {reason} {on_retry} /> },
        _ => Html::default(),
    };
    html! {
        <ToolPanel id="tool-question" class="question" label="Question">
            <p>{ query.question.clone().unwrap_or_default() }</p>
            <p class={classes!("verdict", class)} role="status" aria-live="polite">{ verdict }</p>
            { offer }
        </ToolPanel>
    }
}

/// Checks the address's question, if there is one, also while [`Question`] is not shown.
#[component]
pub fn QuestionProvider(ChildrenProps { children }: &ChildrenProps) -> Html {
    if use_query().question.is_some() {
        html! { <GoalChecker>{ children.clone() }</GoalChecker> }
    } else {
        children.clone()
    }
}

#[component]
fn GoalChecker(ChildrenProps { children }: &ChildrenProps) -> Html {
    let context = use_goal_check();
    html! { <ContextProvider<GoalCheck> {context}>{ children.clone() }</ContextProvider<GoalCheck>> }
}

/// The state of the check.
#[derive(Clone, PartialEq)]
struct GoalCheck {
    outcome: Outcome,
    /// Checks again after a failure of the worker.
    on_retry: Callback<()>,
}

/// The result of the latest check.
#[derive(Clone, PartialEq)]
enum Outcome {
    /// No check of this run has finished yet.
    Pending,
    /// The goal has not held so far.
    NotReached,
    /// The goal first held at this step.
    Reached(u64),
    /// The run is not the question's, which this fragment opens.
    OtherRun(String),
    /// The goal cannot be checked, for this reason.
    Refused(String),
    /// The worker has failed, for this reason.
    Failed(String),
}

/// The run that the question is about.
struct AskedRun {
    /// The run's recipe, truncated at the step from which the question's goal is checked.
    start: Recipe,
    /// The id of the scenario that the run plays, if any.
    scenario: Option<&'static str>,
    /// The URL fragment that opens the run.
    fragment: String,
    /// The question's part of the address. It has `since`, so that a reload checks the same steps.
    query: String,
    /// The ids of the runs that were opened as another scenario. Their commands are not the reader's.
    other_scenarios: Vec<u32>,
}

impl AskedRun {
    fn new(run: &RunState, query: &Query) -> Self {
        let since = query.since.unwrap_or_else(|| run.session.borrow().present());
        let added = if query.since.is_none() { format!("&since={since}") } else { String::new() };
        Self {
            start: start_of(run, since),
            scenario: run.scenario.map(|scenario| scenario.id),
            fragment: run.fragment(),
            query: location::question_query() + &added,
            other_scenarios: vec![],
        }
    }

    /// Returns whether a run has the same settings and start, and was not opened as another built-in scenario.
    fn is_continued_by(&mut self, run: &RunState) -> bool {
        let is_other_scenario = run.scenario.is_some_and(|scenario| Some(scenario.id) != self.scenario);
        if is_other_scenario && !self.other_scenarios.contains(&run.id) {
            self.other_scenarios.push(run.id);
        }
        !self.other_scenarios.contains(&run.id) && start_of(run, self.start.length) == self.start
    }
}

/// Returns the recipe of a run's first steps, which it need not have reached.
fn start_of(run: &RunState, length: u64) -> Recipe {
    let mut recipe = run.session.borrow().recipe();
    recipe.commands.retain(|(step, _)| *step < length);
    Recipe { length, ..recipe }
}

/// The facts about a run whose change calls for another check.
///
/// A check encodes and replays the whole run. During playback it is therefore repeated only when an operation starts or returns.
#[derive(Clone, Copy, PartialEq)]
struct RunVersion {
    run_id: u32,
    branch: usize,
    operations_started: usize,
    operations_returned: usize,
    /// The current step; `None` during playback.
    paused_step: Option<u64>,
}

impl RunVersion {
    fn of(run: &RunState) -> Self {
        let session = run.session.borrow();
        let operations = session.operations();
        Self {
            run_id: run.id,
            branch: run.branch,
            operations_started: operations.len(),
            operations_returned: operations.iter().filter(|operation| operation.returned.is_some()).count(),
            paused_step: (!run.playing).then(|| session.present()),
        }
    }
}

/// Checks whether the question's goal is reached whenever the run changes, with at most one worker request in flight.
/// Notifies the embedding page the first time that the goal is reached.
#[hook]
fn use_goal_check() -> GoalCheck {
    let (run, query, task) = (use_run(), use_query(), use_task::<FindGoal>());
    // The version of the run that was checked last, with its outcome if that needed no worker.
    let last = use_mut_ref(|| None::<(RunVersion, Option<Outcome>)>);
    let (asked, is_reported) = (use_mut_ref(|| None), use_mut_ref(|| false));
    let on_retry = use_callback((), {
        let task = task.clone();
        move |(), ()| task.retry()
    });
    let outcome =
        match (last.borrow().clone().filter(|(version, _)| version.run_id == run.id), task.phase().error()) {
            (None, _) => Outcome::Pending,
            (Some((_, Some(known))), _) => known,
            (_, Some(reason)) => Outcome::Failed(reason),
            (_, None) => match task.result().as_deref() {
                None => Outcome::Pending,
                Some(Ok(step)) => step.map_or(Outcome::NotReached, Outcome::Reached),
                Some(Err(reason)) => Outcome::Refused(reason.clone()),
            },
        };
    // This runs after a reply too, and catches up with changes made while the worker was busy.
    use_effect(move || {
        // A run that is still loading has not reached the step at which the question is asked.
        if run.pending_seek.is_some() {
            return;
        }
        let version = RunVersion::of(&run);
        match last
            .borrow()
            .as_ref()
            .map(|(previous, _)| *previous)
            .filter(|previous| previous.run_id == run.id)
        {
            Some(previous) if previous == version || !task.phase().is_ready() => return,
            Some(_) => {}
            None => task.clear(),
        }
        let goal =
            goal_request(asked.borrow_mut().get_or_insert_with(|| AskedRun::new(&run, &query)), &run, &query);
        last.replace(Some((version, goal.clone().err())));
        let Ok(goal) = goal else { return task.clear() };
        let link = run.url();
        task.refresh_then(goal, move |report| {
            if let Ok(&Ok(Some(step))) = report.as_deref()
                && !is_reported.replace(true)
            {
                embed::post(&PageMessage::Result(ReaderResult::Goal { step, link: link.clone() }));
            }
        });
    });
    GoalCheck { outcome, on_retry }
}

/// Puts the question in the address or takes it out. Returns the request that checks the run, or the outcome if it needs none.
fn goal_request(asked: &mut AskedRun, run: &RunState, query: &Query) -> Result<Goal, Outcome> {
    if !asked.is_continued_by(run) {
        location::set_question_query("");
        return Err(Outcome::OtherRun(asked.fragment.clone()));
    }
    location::set_question_query(&asked.query);
    let (recipe, since) = (run.session.borrow().recipe_here(), asked.start.length);
    if recipe.length < since {
        return Err(Outcome::NotReached);
    }
    Ok(Goal { link: recipe.to_link(), condition: query.goal.clone().unwrap_or_default(), since })
}
