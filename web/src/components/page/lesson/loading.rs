//! The page while a lesson loads, and when it cannot be opened.

use crate::components::page::dialogs::Dialogs;
use crate::components::page::guide::OPEN_COURSE;
use crate::state::{LessonAction, LessonLoading, use_dispatcher, use_query, use_run};
use yew::prelude::*;

/// The most mistakes that are listed.
const MISTAKES_MAX: usize = 20;

/// The progress with a button that cancels, or the reason for the failure.
#[component]
pub(in crate::components::page) fn LoadingPage() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(loading) = &run.lesson_loading else { return Html::default() };
    let has_failed = matches!(loading, LessonLoading::Failed { .. });
    let content = match loading {
        LessonLoading::Waiting => html! { <progress aria-label="Opening the lesson" /> },
        LessonLoading::Checking { done, total } => html! {
            <progress aria-label="Blocks played" max={total.to_string()} value={done.to_string()} />
        },
        LessonLoading::Failed { reason, mistakes } => html! {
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
            </div>
        },
    };
    html! {
        <div class="layout" data-tour="">
            <main class={classes!("lesson-loading", has_failed.then_some("has-failed"))}>
                <h1>{ if has_failed { "This lesson can't be opened" } else { "Opening the lesson" } }</h1>
                { content }
                <div class="button-row">
                    <button type="button" class="button" onclick={dispatcher.callback(LessonAction::CancelLoading)}>
                        { if has_failed { "Close" } else { "Cancel" } }
                    </button>
                    if has_failed && !query.embed {
                        <button type="button" class="button" onclick={dispatcher.callback(OPEN_COURSE)}>{ "Choose another lesson" }</button>
                    }
                </div>
            </main>
            <Dialogs />
        </div>
    }
}
