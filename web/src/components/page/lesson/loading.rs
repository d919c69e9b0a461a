//! The page while a lesson loads, and when it cannot be opened.

use super::homework_link::HomeworkLinkForm;
use super::student::StudentForm;
use crate::components::course::LessonFileButton;
use crate::components::manual;
use crate::components::page::dialogs::Dialogs;
use crate::components::page::guide::OPEN_COURSE;
use crate::navigation::homework;
use crate::state::{LessonLoading, LoadEvent, RunAction, use_dispatcher, use_query, use_run};
use yew::prelude::*;

/// The most mistakes that are listed.
const MISTAKES_MAX: usize = 20;

/// The progress with a button that cancels, a question that must be answered first, or the reason for the failure.
#[component]
pub(in crate::components::page) fn LoadingPage() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(loading) = &run.lesson_loading else { return Html::default() };
    let has_failed = matches!(loading, LessonLoading::Failed { .. });
    let title = match loading {
        LessonLoading::Waiting | LessonLoading::Checking { .. } => "Opening the lesson",
        LessonLoading::NeedsStudent { title, .. } => title.as_str(),
        LessonLoading::NeedsFile => "Handed-in answers",
        LessonLoading::Failed { .. } => "This lesson can't be opened",
    };
    let content = match loading {
        LessonLoading::Waiting => html! { <progress aria-label="Opening the lesson" /> },
        LessonLoading::Checking { done, total } => html! {
            <progress aria-label="Blocks played" max={total.to_string()} value={done.to_string()} />
        },
        LessonLoading::NeedsStudent { problem, .. } => html! {
            <>
                <StudentForm />
                if let Some(problem) = problem {
                    <p class="course-error" role="alert">{ problem }</p>
                }
            </>
        },
        LessonLoading::NeedsFile if homework::answered_id().is_some() => html! { <HomeworkLinkForm /> },
        LessonLoading::NeedsFile => html! {
            <p>{ "This link holds answers to a lesson that came from a file or another page. To see them, open the lesson’s Markdown file." }</p>
        },
        LessonLoading::Failed { reason, mistakes, .. } => html! {
            <div role="alert">
                <p>{ reason }</p>
                <ul>
                    for mistake in mistakes.iter().take(MISTAKES_MAX) {
                        <li><b>{ format!("Line {}, column {}: ", mistake.line, mistake.column) }</b>{ &mistake.text }</li>
                    }
                    if mistakes.len() > MISTAKES_MAX {
                        <li>{ format!("and {} more", mistakes.len() - MISTAKES_MAX) }</li>
                    }
                </ul>
                { manual::link_row(&[if mistakes.is_empty() { manual::COURSE } else { manual::LESSONS }]) }
            </div>
        },
    };
    html! {
        <div class="layout" data-tour="">
            <main class={classes!("lesson-loading", has_failed.then_some("has-failed"))}>
                <h1>{ title }</h1>
                { content }
                <div class="button-row">
                    if matches!(loading, LessonLoading::Failed { can_retry: true, .. }) {
                        <button type="button" class="button primary" onclick={dispatcher.callback(RunAction::LessonLoad(LoadEvent::Retry))}>
                            { "Try again" }
                        </button>
                    }
                    if *loading == LessonLoading::NeedsFile && homework::answered_id().is_none() {
                        <LessonFileButton on_read={dispatcher.reform(|text| RunAction::LessonLoad(LoadEvent::File(text)))} />
                    }
                    if !(matches!(loading, LessonLoading::NeedsStudent { .. }) || has_failed && query.embed) {
                        <button type="button" class="button" onclick={dispatcher.callback(RunAction::CancelLessonLoad)}>
                            { if has_failed { "Close" } else { "Cancel" } }
                        </button>
                    }
                    if has_failed && !query.embed {
                        <button type="button" class="button" onclick={dispatcher.callback(OPEN_COURSE)}>{ "Choose another lesson" }</button>
                    }
                </div>
            </main>
            <Dialogs />
        </div>
    }
}
