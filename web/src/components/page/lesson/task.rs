//! A task: its goal and rules, how the run stands against them, and its buttons.

use super::hints::Hints;
use super::summary::{copy_answers, hand_in_button};
use super::view::View;
use super::win;
use crate::components::course::allowed_actions;
use crate::components::prose::lesson_line;
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{Action, Dispatcher, GuideAction, LessonAction, RunState};
use crate::ui::{Menu, menu_item};
use playground_course::lesson::{ActionKind, GoalStatus, Grade, Problem, Task, count_faults};
use playground_scene::words::{capitalised, counted};
use yew::prelude::*;

/// Renders the task's goal, status and hints, or nothing on a page without a task. `on_switch` leads back to the text.
pub(super) fn task_head(
    run: &RunState,
    view: View,
    hints: Hints,
    on_switch: Callback<MouseEvent>,
    onkeydown: Callback<KeyboardEvent>,
    dispatcher: &Dispatcher,
) -> Html {
    let Some((state, task)) = shown_task(run) else { return Html::default() };
    let kind = if task.protection.is_some() { "Challenge" } else { "Task" };
    let points = state.points().map(|_| format!(" · {}", counted(task.points as usize, "point")));
    let language = state.lesson.language.as_deref();
    let passes = state.passing_step().is_some();
    let has_hints = state.mode == Mode::OnPage && !passes && !task.hints.is_empty();
    let hints_shown = hints.shown;
    let is_text_hidden = matches!(view, View::Trying | View::Won);
    html! {
        <section class={classes!("task", passes.then_some("is-passed"))} aria-label={kind} {onkeydown}>
            <div class="task-bar">
                if is_text_hidden {
                    <button type="button" class="button to-text" aria-label="Back to the text" onclick={on_switch}>{ "‹ Text" }</button>
                }
                <h2 class={classes!(is_text_hidden.then_some("hidden"))}>
                    { if state.is_shared_attack() { format!("{kind}: a shared attack") } else if state.mode == Mode::HandedIn { format!("{kind}: a handed-in answer") } else { kind.to_owned() } }{ points }
                </h2>
                <p class="task-faults">{ format!("Faults: {}", faults_used(state, task, run.frame.step)) }</p>
                if has_hints {
                    { hints.button }
                }
                // Under the picture, the playback row could cover a part of the menu's button.
                if view == View::Trying {
                    { task_buttons(state, run, dispatcher) }
                }
                { win::share_button(run, state, task, dispatcher) }
                // In one column, the lesson's own button is far below.
                if view == View::Won && win::repeatable(state).is_none() {
                    <button type="button" class="button primary" onclick={dispatcher.callback(GuideAction::Next)}>{ "Next" }</button>
                }
            </div>
            <p class="asked">{ lesson_line(&task.question, language) }</p>
            <div class="task-status" role="status">
                if state.is_showing_correct_protocol() {
                    { win::headline(state) }
                } else if state.mode == Mode::Solution {
                    { "This is a sample solution." }
                } else if let Some(warning) = &task.ungraded {
                    { capitalised(&warning.text) + "." }
                } else if passes {
                    { win::headline(state) }
                } else if let Some(dead_end) = state.dead_end(run.frame.step) {
                    <p><b>{ "This attempt can no longer be won:" }</b>{ format!(" {}.", dead_end.reason) }</p>
                    <button type="button" class="button primary" onclick={dispatcher.callback(LessonAction::TryAgain)}>{ "Try again" }</button>
                } else if state.has_started_again(run.frame.step) {
                    <p>{ "The task starts again." }</p>
                    { button(dispatcher, "Undo", LessonAction::UndoReset) }
                } else if let Some(grade) = &state.grade {
                    { status(grade) }
                }
            </div>
            // In one column, the win's details are under the picture and off the screen.
            if view != View::Beside {
                { win::rule(state) }
            }
            { win::action_count(state) }
            { win::steps(state, dispatcher) }
            if has_hints {
                <ol class="task-hints" aria-label="Hints" aria-live="polite" tabindex={(hints_shown > 0).then_some("0")}>
                    for hint in task.hints.iter().take(hints_shown) {
                        <li>{ lesson_line(hint, language) }</li>
                    }
                </ol>
            }
        </section>
    }
}

/// Renders the task's rules, and how to act or the sample solution.
pub(super) fn task_rules(run: &RunState, dispatcher: &Dispatcher) -> Html {
    let Some((state, task)) = shown_task(run).filter(|(state, _)| !state.is_showing_correct_protocol())
    else {
        return Html::default();
    };
    html! {
        <div class="task-rules">
            if state.mode == Mode::OnPage && state.page_progress().outdated.is_some() && state.page_progress().passed.is_none() {
                <div class="task-outdated">
                    <p>
                        { if task.is_varied { "This task or the student id" } else { "This task" } }
                        { " has changed since you solved it. Your run is kept, but " }
                        { if task.ungraded.is_some() { "is not graded." } else { "does not pass now." } }
                    </p>
                    { button(dispatcher, "Show that run", LessonAction::ShowPassed) }
                </div>
            }
            if state.mode == Mode::OnPage && state.page_progress().passed.is_some() && state.passing_step().is_none() {
                <p>{ "You have solved this task before, and that run still counts." }</p>
            }
            <p><b>{ "You may " }</b>{ allowed_actions(task, run.entry.meta) }{ "." }</p>
            if let Some(solution) = task.solution.as_ref().filter(|_| state.mode == Mode::Solution) {
                <pre translate="no">{ solution.text.trim() }</pre>
                <div class="button-row">{ button(dispatcher, "Return to my attempt", GuideAction::Back) }</div>
            } else if state.mode == Mode::HandedIn {
                <p>{ "This run comes from the link. Your own progress in the lesson is unchanged." }</p>
            } else {
                <p>
                    { "Select a node or a message to act on it. " }
                    <span class="with-keyboard">{ "The keys 1 to 9 select nodes. " }</span>
                    if state.permissions(&run.recipe, run.frame.step).allows_kind(ActionKind::Cut) {
                        { "To partition the network, select a node and press Partition. " }
                        <span class="with-mouse">{ "You can also drag a line across the topology. " }</span>
                    }
                    { "Play lets time pass." }
                </p>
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
    let hands_in_all = state.passed_tasks() > 1 || state.lesson.is_homework;
    // A win shows one button that copies a link.
    let has_hand_in_button = passes && !win::is_shareable(state);
    let on_hand_in = if hands_in_all { copy_answers(state, dispatcher) } else { on_copy.clone() };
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
        ("Copy link to hand in", passes && !has_hand_in_button, on_hand_in),
        ("Copy link to hand in (unsolved)", !passes && !state.lesson.is_homework, on_copy.clone()),
        ("Previous page", run.has_previous_page(), dispatcher.callback(GuideAction::Back)),
        ("Skip task", progress.passed.is_none(), dispatcher.callback(GuideAction::Next)),
    ];
    html! {
        <>
            if has_hand_in_button && hands_in_all {
                { hand_in_button(state, dispatcher) }
            } else if has_hand_in_button {
                <button type="button" class="button hand-in" title="Copies a link to the run on the screen" onclick={on_copy}>
                    { "Copy link to hand in" }
                </button>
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
    let is_operation = |kind: &ActionKind| matches!(kind, ActionKind::Operations | ActionKind::Operation(_));
    let has_only_operations = task.allowed.as_ref().is_some_and(|kinds| kinds.iter().all(is_operation));
    match task.faults_max.or(has_only_operations.then_some(0)) {
        Some(0) if used == 0 => "none allowed".into(),
        Some(allowed) => format!("{used} of {allowed} used"),
        None => format!("{used} used, no limit"),
    }
}

/// Returns the status text for a run that does not pass the task.
fn status(grade: &Grade) -> String {
    let problems: String =
        grade.problems.iter().map(|problem| format!(" {}.", capitalised(&problem.to_string()))).collect();
    match grade.goal {
        GoalStatus::Reached(step) => {
            format!("The goal is reached at step {step}, but the run does not pass.{problems}")
        }
        GoalStatus::NotReached => {
            format!("Goal not reached yet. {}{problems}", grade.missing.as_deref().unwrap_or_default())
        }
        GoalStatus::Unknown if grade.problems == [Problem::OlderRevision] => format!("Not graded.{problems}"),
        GoalStatus::Unknown => format!("The run does not pass.{problems}"),
    }
}
