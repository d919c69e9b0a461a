//! A lesson's text column.

mod homework_link;
mod loading;
mod node_row;
mod prediction;
mod reveal;
mod student;
mod summary;
mod task;

pub(super) use loading::LoadingPage;
pub(super) use node_row::NodeRow;
pub(super) use task::TaskHead;

use super::guide::{MainButton, OPEN_COURSE, button, previous_button};
use crate::components::course::{BuiltInLesson, prose_html};
use crate::components::inspector::{ClosableVerdicts, SelectionDetails};
use crate::components::tools::find::ProtectionSearch;
use crate::playback::lesson::{LessonState, Mode, store};
use crate::state::{
    GuideAction, LessonAction, RunAction, Selection, SidePanel, use_dispatcher, use_layout, use_query,
    use_run,
};
use summary::Summary;
use task::{TaskBox, task_buttons};
use yew::prelude::*;

/// The current page, the details of the selection, and the buttons.
#[component]
pub(super) fn LessonCard() -> Html {
    let (run, layout, query, dispatcher) = (use_run(), use_layout(), use_query(), use_dispatcher());
    let state = run.shown_lesson();
    let address = state.filter(|_| !query.embed).and_then(|state| state.origin.address.as_deref());
    let next_lesson = address.and_then(BuiltInLesson::after);
    let (text, index) = (use_node_ref(), state.map_or(0, LessonState::shown_index));
    reveal::use_reveal(text.clone());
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
    let language = state.lesson.language.as_deref();
    let has_arrived = state.mode != Mode::Arriving;
    let is_attempt = state.mode == Mode::OnPage && state.task.is_some();
    let is_solved = state.page_progress().passed.is_some();
    let details = match (layout.selection, layout.panel) {
        (Selection::Nothing, SidePanel::Verdicts) => Some(html! { <ClosableVerdicts /> }),
        (Selection::Nothing, _) => None,
        _ => Some(html! { <SelectionDetails /> }),
    };
    let is_choosing =
        has_arrived && matches!(state.prediction(index), Some((_, None))) && state.choice.is_none();
    // In one column the question stays on the screen, and its options follow the prose.
    let main_button = if is_choosing && layout.is_column() && state.mode != Mode::HandedIn {
        let text = text.clone();
        button("button primary", "Choose an answer".into(), (move |_| reveal::show_options(&text)).into())
    } else if state.lesson.is_homework && state.mode == Mode::OnPage && state.is_ready_to_hand_in() {
        summary::hand_in_button(state, &dispatcher)
    } else {
        main_button(state, next_lesson, query.embed).render(&dispatcher)
    };
    html! {
        <section class="lesson-card" aria-label="Lesson">
            <div class="lesson-text" ref={text} tabindex="0" role="group" aria-label={format!("Page {}", index + 1)}>
                if store::is_full() || store::has_unsaved_work() && state.passed_tasks() > 0 {
                    <div class="not-saved" role="alert">
                        <p>{ "This browser’s storage is full or blocked, so your progress is not saved." }</p>
                        <button type="button" class="button" onclick={dispatcher.callback(LessonAction::ExportProgress)}>
                            { "Download progress" }
                        </button>
                    </div>
                }
                if state.lesson.is_varied() {
                    { student::student_line(state, &dispatcher) }
                }
                <div aria-live="polite">
                    if let Some((asked, Some(answer))) = index.checked_sub(1).and_then(|page| state.prediction(page)) {
                        { prediction::outcome(asked, answer, language) }
                    }
                    <div class="prose">{ (*prose).clone().unwrap_or_default() }</div>
                </div>
                if let Some(task) = state.task.as_ref().filter(|_| has_arrived) {
                    <TaskBox />
                    // Hidden in homework, because a run that reaches the goal despite the rule could reveal a solution.
                    if (is_solved || !is_attempt) && !state.lesson.is_homework {
                        <ProtectionSearch key={format!("{}:{}", state.lesson.title, task.id)} task={task.clone()} />
                    }
                }
                if has_arrived && state.is_on_last_page() {
                    <Summary />
                }
                if let Some(details) = details {
                    <div class="lesson-details">{ details }</div>
                }
                <div class="lesson-next">
                    if let Some((asked, answer)) = state.prediction(index) {
                        { prediction::question(asked, answer, state.choice, language, &dispatcher) }
                    }
                    <div class="button-row guide-buttons">
                        if is_solved || !is_attempt {
                            { main_button }
                        }
                        if is_attempt {
                            { task_buttons(state, &run, &dispatcher) }
                        } else if state.mode != Mode::Solution && run.has_previous_page() {
                            { previous_button("Previous page", &run, &dispatcher) }
                        }
                    </div>
                </div>
            </div>
        </section>
    }
}

fn main_button(state: &LessonState, next_lesson: Option<&BuiltInLesson>, is_embedded: bool) -> MainButton {
    let is_unanswered = matches!(state.prediction(state.progress.page), Some((_, None)));
    match state.mode {
        Mode::Arriving => MainButton::plain("Skip ahead", GuideAction::Next),
        Mode::HandedIn if state.has_all_answers && !state.is_on_last_page() => {
            MainButton::primary("All answers", LessonAction::ShowPage(state.lesson.pages.len() - 1))
        }
        Mode::HandedIn => MainButton::plain("Open the lesson", GuideAction::Next),
        _ if state.is_on_last_page() && state.lesson.lab.is_some() => {
            MainButton::primary("Open the lab", LessonAction::OpenLab)
        }
        _ if state.is_on_last_page() && state.lesson.is_homework => {
            MainButton::primary("Back to the tasks", LessonAction::ShowPage(0))
        }
        _ if state.is_on_last_page() => match next_lesson {
            Some(next) => {
                let label = format!("Next {}", next.kind().name().to_lowercase());
                MainButton::primary(label, RunAction::FetchLesson(next.address()))
            }
            None if is_embedded => MainButton::plain("Replay", RunAction::Replay),
            None if state.points().is_some() => MainButton::plain("All lessons", OPEN_COURSE),
            None => MainButton::primary("All lessons", OPEN_COURSE),
        },
        _ if is_unanswered && state.choice.is_none() => MainButton::plain("Check answer", GuideAction::Next),
        _ if is_unanswered => MainButton::primary("Check answer", GuideAction::Next),
        _ => MainButton::primary("Next", GuideAction::Next),
    }
}
