//! A task: its goal and rules, how the run stands against them, and its buttons.

use super::actions::TaskActions;
use crate::navigation::lesson::plain_goal;
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{Action, Dispatcher, GuideAction, LessonAction, RunState, use_dispatcher, use_run};
use playground_core::protocol::Meta;
use playground_course::lesson::{GoalStatus, Grade, Task, count_faults};
use playground_scene::words::{capitalised, counted};
use std::cmp::Ordering;
use yew::prelude::*;

/// The current page's task.
#[component]
pub(super) fn TaskBox() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let Some((state, task)) = run.shown_lesson().and_then(|state| Some((state, state.task.as_ref()?))) else {
        return Html::default();
    };
    let solution = task.solution.as_ref().filter(|_| state.mode == Mode::Solution);
    let best_known = task.solution.as_ref().filter(|_| task.protection.is_some()).map(|own| own.faults);
    let kind = if task.protection.is_some() { "Challenge" } else { "Task" };
    html! {
        <div class={classes!("lesson-box", "task", state.passing_step().map(|_| "is-passed"))}>
            <h2>{ if state.mode == Mode::HandedIn { format!("{kind}: a handed-in answer") } else { kind.to_owned() } }</h2>
            <p class="asked">{ &task.question }</p>
            <dl class="task-rules">
                <dt>{ "Checked as" }</dt>
                <dd><code>{ plain_goal(task, &|node| run.session.borrow().name(node)) }</code></dd>
                <dt>{ "You may" }</dt>
                <dd>{ allowed_actions(task, run.entry.meta) }</dd>
                <dt>{ "Faults" }</dt>
                <dd class="task-faults">{ faults_used(state, task, run.frame.step) }</dd>
                if let Some(faults) = best_known {
                    <dt>{ "Best known" }</dt>
                    <dd class="task-best">{ counted(faults as usize, "fault") }</dd>
                }
            </dl>
            if let Some(solution) = solution {
                <p class="task-status">{ "A sample solution:" }</p>
                <pre tabindex="0">{ solution.text.trim() }</pre>
                <div class="button-row">{ button(&dispatcher, "Back to my attempt", GuideAction::Back) }</div>
            } else {
                <p class="task-status" role="status">{ state.grade.as_ref().map(|grade| status(grade, best_known)).unwrap_or_default() }</p>
                if state.mode == Mode::HandedIn {
                    <p class="fine">{ "This run comes from the link. Your own progress in the lesson is unchanged." }</p>
                } else {
                    { attempt_controls(state, task, &run, &dispatcher) }
                }
            }
        </div>
    }
}

/// Renders the actions, the hints so far, and the buttons of the student's own attempt.
fn attempt_controls(state: &LessonState, task: &Task, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let (progress, passes) = (state.page_progress(), state.passing_step().is_some());
    let on_copy = {
        let (run, dispatcher) = (run.clone(), dispatcher.clone());
        move |_| dispatcher.copy_link(&run.url(), run.frame.step)
    };
    html! {
        <>
            if !passes {
                <TaskActions />
            }
            <ol class="task-hints" aria-label="Hints" aria-live="polite">
                for hint in task.hints.iter().take(progress.hints) {
                    <li>{ hint }</li>
                }
            </ol>
            <div class="button-row">
                if progress.hints < task.hints.len() && !passes {
                    { button(dispatcher, if progress.hints == 0 { "Show a hint" } else { "Show another hint" }, LessonAction::Hint) }
                }
                { button(dispatcher, "Try again", LessonAction::TryAgain) }
                if progress.passed.is_some() && !passes {
                    { button(dispatcher, "Show my passing run", LessonAction::ShowPassed) }
                }
                if task.solution.is_some() {
                    { button(dispatcher, "Watch the solution", LessonAction::WatchSolution) }
                }
                <button type="button" class="button hand-in" title="Copies a link to the run on the screen" onclick={on_copy}>
                    { if passes { "Copy link to hand in" } else { "Copy link to hand in (unsolved)" } }
                </button>
            </div>
        </>
    }
}

fn button(dispatcher: &Dispatcher, label: &'static str, action: impl Into<Action>) -> Html {
    html! { <button type="button" class="button" onclick={dispatcher.callback(action)}>{ label }</button> }
}

/// Returns the allowed actions, so that they complete “You may”.
fn allowed_actions(task: &Task, meta: &Meta) -> String {
    match task.allowed.as_deref() {
        None => "take any action".into(),
        Some([]) => "only let time pass".into(),
        Some(kinds) => kinds.iter().map(|kind| kind.describe(meta)).collect::<Vec<_>>().join("; "),
    }
}

/// Describes the budget, and how much of it the run has used up to a step.
fn faults_used(state: &LessonState, task: &Task, step: u64) -> String {
    let actions = state.grade.iter().flat_map(|grade| &grade.actions);
    let used = match task.solution.as_ref().filter(|_| state.mode == Mode::Solution) {
        Some(solution) => solution.faults,
        None => count_faults(actions.filter(|(after, _)| *after < step).map(|(_, command)| command)),
    };
    match task.faults_max {
        Some(0) if used == 0 => "none allowed".into(),
        Some(allowed) => format!("{used} of {allowed} used"),
        None => format!("{used} used, no limit"),
    }
}

/// Describes how a run stands. `best_known` is the number of faults to compare it with, in a challenge.
fn status(grade: &Grade, best_known: Option<u32>) -> String {
    let problems: String =
        grade.problems.iter().map(|problem| format!(" {}.", capitalised(&problem.to_string()))).collect();
    match grade.goal {
        GoalStatus::Reached(step) if grade.passes() => {
            let comparison = best_known.map_or("", |best| match grade.faults.cmp(&best) {
                Ordering::Less => " That beats the best known solution.",
                Ordering::Equal => " That equals the best known solution.",
                Ordering::Greater => " It can be done with fewer.",
            });
            format!("✓ Solved at step {step}, with {}.{comparison}", counted(grade.faults as usize, "fault"))
        }
        GoalStatus::Reached(step) => {
            format!("The goal is reached at step {step}, but the run does not pass.{problems}")
        }
        GoalStatus::NotReached => format!("Goal not reached yet.{problems}"),
        GoalStatus::Unknown => format!("The run does not pass.{problems}"),
    }
}
