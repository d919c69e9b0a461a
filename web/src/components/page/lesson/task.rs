//! A task: its goal and rules, how the run stands against them, and its buttons.

use super::prediction::outcome_line;
use super::summary::hand_in_button;
use crate::components::course::{allowed_actions, lesson_line};
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{
    Action, Dispatcher, GuideAction, LessonAction, RunState, use_dispatcher, use_layout, use_run,
};
use crate::ui::{Menu, menu_item};
use playground_course::lesson::{ActionKind, GoalStatus, Grade, Task, count_faults};
use playground_scene::words::{capitalised, counted};
use std::cmp::Ordering;
use yew::prelude::*;

/// The task's question and status, which never leave the screen. Renders nothing on a page without a task.
#[component]
pub(in crate::components::page) fn TaskHead() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let Some((state, task)) = shown_task(&run) else { return Html::default() };
    let kind = if task.protection.is_some() { "Challenge" } else { "Task" };
    let points = state.points().map(|_| format!(" · {}", counted(task.points as usize, "point")));
    let answered = state.shown_index().checked_sub(1).and_then(|page| state.prediction(page));
    html! {
        <>
            if let Some((asked, Some(answer))) = answered.filter(|_| layout.is_column()) {
                { outcome_line(asked, answer, state.lesson.language.as_deref()) }
            }
            <section class={classes!("task", state.passing_step().map(|_| "is-passed"))} aria-label={kind}>
                <h2>{ if state.mode == Mode::HandedIn { format!("{kind}: a handed-in answer") } else { kind.to_owned() } }{ points }</h2>
                <p class="task-faults">{ format!("Faults: {}", faults_used(state, task, run.frame.step)) }</p>
                <p class="asked">{ lesson_line(&task.question, state.lesson.language.as_deref()) }</p>
                <p class="task-status" role="status">
                    if state.mode == Mode::Solution {
                        { "This is a sample solution." }
                    } else if let Some(warning) = &task.ungraded {
                        { capitalised(&warning.text) + "." }
                    } else if let Some(grade) = &state.grade {
                        { status(grade, best_known(task)) }
                    }
                </p>
                // In one column, the lesson's own button is far below.
                if layout.is_column() && state.mode == Mode::OnPage && state.passing_step().is_some() {
                    <button type="button" class="button primary" onclick={dispatcher.callback(GuideAction::Next)}>{ "Next" }</button>
                }
            </section>
        </>
    }
}

/// The task's rules, and the hints so far or the sample solution.
#[component]
pub(super) fn TaskBox() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let Some((state, task)) = shown_task(&run) else { return Html::default() };
    html! {
        <div class="task-rules">
            if state.mode == Mode::OnPage && state.page_progress().outdated.is_some() && state.page_progress().passed.is_none() {
                <div class="task-outdated">
                    <p>
                        { if task.is_varied { "This task or the student id" } else { "This task" } }
                        { " has changed since you solved it. Your run is kept, but " }
                        { if task.ungraded.is_some() { "is not graded." } else { "does not pass now." } }
                    </p>
                    { button(&dispatcher, "Show that run", LessonAction::ShowPassed) }
                </div>
            }
            if state.mode == Mode::OnPage && state.page_progress().passed.is_some() && state.passing_step().is_none() {
                <p>{ "You have solved this task before, and that run still counts." }</p>
            }
            <p><b>{ "You may " }</b>{ allowed_actions(task, run.entry.meta) }{ "." }</p>
            if let Some(faults) = best_known(task) {
                <p class="task-best">{ format!("The best known solution has {}.", counted(faults as usize, "fault")) }</p>
            }
            if let Some(solution) = task.solution.as_ref().filter(|_| state.mode == Mode::Solution) {
                <pre>{ solution.text.trim() }</pre>
                <div class="button-row">{ button(&dispatcher, "Return to my attempt", GuideAction::Back) }</div>
            } else if state.mode == Mode::HandedIn {
                <p>{ "This run comes from the link. Your own progress in the lesson is unchanged." }</p>
            } else {
                <p>
                    { "Select a node or a message to act on it. " }
                    <span class="with-keyboard">{ "The keys 1 to 9 select nodes. " }</span>
                    if state.permissions(&run.recipe, run.frame.step).allows_kind(ActionKind::Cut) {
                        { "To partition the network, drag a line across the topology, or use a node’s More. " }
                    }
                    { "Play lets time pass." }
                </p>
                <ol class="task-hints" aria-label="Hints" aria-live="polite">
                    for hint in task.hints.iter().take(state.page_progress().hints) {
                        <li>{ lesson_line(hint, state.lesson.language.as_deref()) }</li>
                    }
                </ol>
            }
        </div>
    }
}

/// Renders the buttons of the student's own attempt.
pub(super) fn task_buttons(state: &LessonState, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let Some(task) = &state.task else { return Html::default() };
    let (progress, passes) = (state.page_progress(), state.passing_step().is_some());
    let on_copy = {
        let (run, dispatcher) = (run.clone(), dispatcher.clone());
        Callback::from(move |_| dispatcher.copy_link(&run.url(), run.frame.step))
    };
    let title = if task.solution.is_some() {
        "Try again, watch the solution, or skip the task"
    } else {
        "Try again, or skip the task"
    };
    let items = [
        ("Try again", true, dispatcher.callback(LessonAction::TryAgain)),
        (
            "Show my passing run",
            progress.passed.is_some() && !passes,
            dispatcher.callback(LessonAction::ShowPassed),
        ),
        (
            "Show my other attempt",
            !progress.other_attempts.is_empty(),
            dispatcher.callback(LessonAction::SwapAttempts),
        ),
        ("Watch the solution", task.solution.is_some(), dispatcher.callback(LessonAction::WatchSolution)),
        ("Copy link to hand in (unsolved)", !passes && !state.lesson.is_homework, on_copy.clone()),
        ("Previous page", run.has_previous_page(), dispatcher.callback(GuideAction::Back)),
        ("Skip task", progress.passed.is_none(), dispatcher.callback(GuideAction::Next)),
    ];
    html! {
        <>
            if passes && (state.passed_tasks() > 1 || state.lesson.is_homework) {
                { hand_in_button(state, dispatcher) }
            } else if passes {
                <button type="button" class="button hand-in" title="Copies a link to the run on the screen" onclick={on_copy}>
                    { "Copy link to hand in" }
                </button>
            } else if progress.hints < task.hints.len() {
                { button(dispatcher, if progress.hints == 0 { "Hint" } else { "Another hint" }, LessonAction::Hint) }
            }
            <Menu id="task-menu" label={html! { "More" }} {title}>
                for (label, _, onclick) in items.into_iter().filter(|(_, is_offered, _)| *is_offered) {
                    { menu_item(label, "", onclick) }
                }
            </Menu>
        </>
    }
}

fn shown_task(run: &RunState) -> Option<(&LessonState, &Task)> {
    let state = run.shown_lesson().filter(|state| state.mode != Mode::Arriving)?;
    Some((state, state.task.as_ref()?))
}

/// Returns the number of faults in a challenge's sample solution.
fn best_known(task: &Task) -> Option<u32> {
    task.solution.as_ref().filter(|_| task.protection.is_some()).map(|solution| solution.faults)
}

fn button(dispatcher: &Dispatcher, label: &'static str, action: impl Into<Action>) -> Html {
    html! { <button type="button" class="button" onclick={dispatcher.callback(action)}>{ label }</button> }
}

/// Describes the budget, and how much of it the run has used up to a step.
fn faults_used(state: &LessonState, task: &Task, step: u64) -> String {
    let actions = state.grade.iter().flat_map(|grade| &grade.actions);
    let used = match task.solution.as_ref().filter(|_| state.mode == Mode::Solution) {
        Some(solution) => solution.faults,
        // Only the grade counts the messages that are held by hand.
        None if actions.clone().all(|(after, _)| *after < step) => {
            state.grade.as_ref().map_or(0, |grade| grade.faults)
        }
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
        GoalStatus::NotReached => {
            format!("Goal not reached yet. {}{problems}", grade.missing.as_deref().unwrap_or_default())
        }
        GoalStatus::Unknown => format!("The run does not pass.{problems}"),
    }
}
