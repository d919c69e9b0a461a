//! A lesson's text column.

mod goal_nodes;
mod hints;
mod homework_link;
mod loading;
mod node_row;
mod prediction;
mod reveal;
mod sheet;
mod student;
mod summary;
mod task;
mod view;
mod win;

pub(super) use goal_nodes::figure_lacks_goal_nodes;
pub(super) use loading::LoadingPage;
pub(super) use node_row::NodeRow;
pub(super) use sheet::SheetPage;

use super::guide::{MainButton, OPEN_BREAK_IT, OPEN_COURSE, button, previous_button};
use crate::components::course::{BuiltInLesson, next_entry};
use crate::components::inspector::{ClosableVerdicts, SelectionDetails};
use crate::components::lazy::Lazy;
use crate::components::prose::prose_html;
use crate::playback::lesson::{LessonState, Mode, store};
use crate::state::{
    Dispatcher, GuideAction, LessonAction, RunAction, RunState, Selection, SidePanel, use_dispatcher,
    use_layout, use_query, use_run,
};
use summary::Summary;
use task::{task_buttons, task_head, task_rules};
use view::View;
use yew::prelude::*;

/// Renders a task's goal, the current page, the details of the selection, and the buttons.
#[component]
pub(super) fn LessonCard() -> Html {
    let (run, layout, query, dispatcher) = (use_run(), use_layout(), use_query(), use_dispatcher());
    let state = run.shown_lesson();
    let address = state.filter(|_| !query.embed).and_then(|state| state.origin.address.as_deref());
    let next_lesson = address.and_then(|address| next_entry(address, layout.follows_challenges));
    let (text, index) = (use_node_ref(), state.map_or(0, LessonState::shown_index));
    let (view, on_switch) = view::use_view();
    reveal::use_reveal(text.clone(), view);
    reveal::use_uncovered_picture();
    let onkeydown = reveal::use_next_step();
    let hints = hints::use_hints();
    // The card renders at every step of the run, and its prose changes only with the page.
    let prose = use_memo((run.id, index), |_| {
        let state = state.filter(|state| !(state.has_all_answers && state.is_on_last_page()))?;
        Some(prose_html(
            &state.lesson.pages[index].prose,
            state.origin.base.as_deref(),
            state.lesson.language.as_deref(),
        ))
    });
    let Some(state) = state else { return Html::default() };
    let details = match (layout.selection, layout.panel) {
        (Selection::Nothing, SidePanel::Verdicts) => Some(html! { <Lazy<ClosableVerdicts> /> }),
        (Selection::Nothing, _) => None,
        _ => Some(html! { <Lazy<SelectionDetails> /> }),
    };
    let details =
        details.map(|details| html! { <div class="lesson-details">{ details }</div> }).unwrap_or_default();
    let main_button = if state.lesson.is_homework && state.mode == Mode::OnPage && state.is_ready_to_hand_in()
    {
        summary::hand_in_button(state, &dispatcher)
    } else {
        main_button(state, next_lesson, query.embed, layout.follows_challenges).render(&dispatcher)
    };
    let try_button =
        (view == View::Reading).then(|| button("button primary try-it", "Try it".into(), on_switch.clone()));
    let next = next_step(state, &run, view, main_button, try_button, &dispatcher);
    // In one column the picture stands between the text and the buttons, so that no button lies over the text.
    let (inside, below) = if layout.is_column() {
        let onkeydown = onkeydown.clone();
        (
            Html::default(),
            html! { <section class="lesson-end" aria-label="Next step" {onkeydown}>{ next }{ reveal::scroll_cue("html") }{ details }</section> },
        )
    } else {
        (html! { <>{ details }{ next }</> }, Html::default())
    };
    html! {
        <>
            { task_head(&run, view, hints, on_switch, onkeydown.clone(), &dispatcher) }
            <section class="lesson-card" aria-label="Lesson" data-view={view.name()} {onkeydown}>
                <div class="lesson-text" ref={text} tabindex="0" role="group" aria-label={format!("Page {}", index + 1)}>
                    { page_text(state, &run, (*prose).clone().unwrap_or_default(), &dispatcher) }
                    { inside }
                    { reveal::scroll_cue(".lesson-text") }
                </div>
            </section>
            { below }
        </>
    }
}

/// Renders all the text of the current lesson page.
fn page_text(state: &LessonState, run: &RunState, prose: Html, dispatcher: &Dispatcher) -> Html {
    // The page's text describes the faulty variant, which a repeated attack does not run.
    let is_about_run = !state.is_showing_correct_protocol();
    let answered = state.shown_index().checked_sub(1).and_then(|page| state.prediction(page));
    html! {
        <>
            { storage_warning(state, dispatcher) }
            <win::WinDetails />
            if state.lesson.is_varied() {
                { student::student_line(state, dispatcher) }
            }
            <div class="lesson-explanation" tabindex="-1" aria-live="polite">
                if let Some((asked, Some(answer))) = answered.filter(|_| is_about_run) {
                    { prediction::outcome(asked, answer, state.lesson.language.as_deref()) }
                }
                if is_about_run {
                    <div class="prose">{ prose }</div>
                }
            </div>
            { task_rules(run, dispatcher) }
            if state.mode != Mode::Arriving && state.is_on_last_page() {
                <Summary />
            }
        </>
    }
}

/// Renders a warning if storage has refused the student's work.
fn storage_warning(state: &LessonState, dispatcher: &Dispatcher) -> Html {
    html! {
        if store::is_full() || store::has_unsaved_work() && state.has_answers() {
            <div class="not-saved" role="alert">
                <p>{ "This browser’s storage is full or blocked, so your progress is not saved." }</p>
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::ExportProgress)}>
                    { "Download progress" }
                </button>
            </div>
        }
    }
}

/// Renders the page's question and its buttons. `try_button` leads from a task's text to its picture.
fn next_step(
    state: &LessonState,
    run: &RunState,
    view: View,
    main_button: Html,
    try_button: Option<Html>,
    dispatcher: &Dispatcher,
) -> Html {
    let is_attempt = state.mode == Mode::OnPage && state.task.is_some();
    let is_solved = state.page_progress().passed.is_some();
    html! {
        <div class="lesson-next">
            if let Some((asked, answer)) = state.prediction(state.shown_index()) {
                { prediction::question(asked, answer, state.choice, state.lesson.language.as_deref(), dispatcher) }
            }
            <div class="button-row guide-buttons">
                { try_button.unwrap_or_default() }
                if (is_solved || !is_attempt) && win::repeatable(state).is_none() {
                    { main_button }
                }
                if is_attempt {
                    if view != View::Trying {
                        { task_buttons(state, run, dispatcher) }
                    }
                } else if !matches!(state.mode, Mode::Solution | Mode::CorrectProtocol) && run.has_previous_page() {
                    { previous_button("Previous page", run, dispatcher) }
                }
            </div>
        </div>
    }
}

fn main_button(
    state: &LessonState,
    next_lesson: Option<&BuiltInLesson>,
    is_embedded: bool,
    follows_challenges: bool,
) -> MainButton {
    let is_unanswered = matches!(state.prediction(state.progress.page), Some((_, None)));
    match state.mode {
        Mode::Arriving => MainButton::plain("Skip ahead", GuideAction::Next),
        Mode::HandedIn if state.has_all_answers && !state.is_on_last_page() => {
            MainButton::primary("All answers", LessonAction::ShowPage(state.lesson.pages.len() - 1))
        }
        Mode::HandedIn if state.is_shared_attack() => {
            MainButton::primary("Try it yourself", GuideAction::Next)
        }
        Mode::HandedIn => MainButton::plain("Open the lesson", GuideAction::Next),
        _ if state.is_on_last_page() && state.lesson.lab.is_some() => {
            MainButton::primary("Open the lab", LessonAction::OpenLab)
        }
        _ if state.is_on_last_page() && state.lesson.is_homework => {
            MainButton::primary("Back to the tasks", LessonAction::ShowPage(0))
        }
        _ if state.is_on_last_page() => match next_lesson {
            Some(next) => MainButton::primary(next.next_label(), RunAction::FetchLesson(next.address())),
            None if is_embedded => MainButton::plain("Replay", RunAction::Replay),
            None if follows_challenges => MainButton::plain("All challenges", OPEN_BREAK_IT),
            None if state.points().is_some() => MainButton::plain("All lessons", OPEN_COURSE),
            None => MainButton::primary("All lessons", OPEN_COURSE),
        },
        _ if is_unanswered && state.choice.is_none() => MainButton::plain("Check answer", GuideAction::Next),
        _ if is_unanswered => MainButton::primary("Check answer", GuideAction::Next),
        _ => MainButton::primary("Next", GuideAction::Next),
    }
}
