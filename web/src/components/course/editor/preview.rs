//! The preview: all pages of the lesson, with their slides and with the answers that the engine has found.

use super::check::Passed;
use super::slides::page_slides;
use crate::components::course::{allowed_actions, lab_html};
use crate::components::lazy::use_placeholder;
use crate::components::prose::{lesson_line, prose_html};
use crate::navigation::Downloads;
use crate::protocols;
use crate::state::{Dispatcher, LessonSource, RunAction, use_dispatcher};
use playground_course::lesson::{Next, Page, Prediction, Task};
use playground_course::slides::Deck;
use playground_scene::words::{counted, grouped};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PreviewProps {
    /// The last text that has passed the check.
    pub(super) passed: Option<Rc<Passed>>,
    /// Whether a later text has errors.
    pub(super) has_errors: bool,
    /// Called with a line and a column to edit.
    pub(super) on_go_to: Callback<(u32, u32)>,
}

/// The pages, one below the other.
#[component]
pub(super) fn Preview(PreviewProps { passed, has_errors, on_go_to }: &PreviewProps) -> Html {
    let dispatcher = use_dispatcher();
    let downloads = passed.as_ref().map(|passed| Downloads::of_lesson(&passed.lesson));
    let placeholder = use_placeholder(downloads.unwrap_or_default());
    let deck = passed.as_ref().map(|passed| Deck::of_lesson(&passed.lesson));
    let page = |passed: &Passed, index: usize, page: &Page| {
        let source = LessonSource { markdown: passed.markdown.clone(), address: None, page: Some(index) };
        let (dispatcher, line) = (dispatcher.clone(), page.line);
        let language = passed.lesson.language.as_deref();
        let on_play = move |_| dispatcher.send(RunAction::OpenLesson(source.clone()));
        html! {
            <li class="preview-page">
                <div class="preview-head">
                    <b>{ format!("Page {}", index + 1) }</b>
                    <button type="button" class="quiet" title="Go to this line" disabled={*has_errors}
                        onclick={on_go_to.reform(move |_| (line, 1))}>
                        { format!("Line {line}") }
                    </button>
                    <button type="button" class="button" onclick={on_play}>{ "Play from here" }</button>
                </div>
                <div class="prose">{ prose_html(&page.prose, None, language) }</div>
                { next_html(&page.next, language) }
                { deck.as_ref().filter(|_| !passed.lesson.is_sheet()).map(|deck| page_slides(deck, index, page)) }
            </li>
        }
    };
    let note = match (passed, has_errors) {
        (Some(_), true) => Some("Outdated: this is the last version without errors."),
        (None, true) => Some("The preview appears when the errors are fixed."),
        (None, false) => Some("Playing the lesson…"),
        (Some(_), false) => None,
    };
    html! {
        <section class="editor-preview" aria-label="Preview" tabindex="0">
            if let Some(note) = note {
                <p class="preview-note">{ note }</p>
            }
            if let Some(placeholder) = placeholder {
                { placeholder }
            } else if let Some(passed) = passed {
                <h3 class="preview-title">{ lesson_line(&passed.lesson.title, passed.lesson.language.as_deref()) }</h3>
                <ol>{ for passed.lesson.pages.iter().enumerate().map(|(index, own)| page(passed, index, own)) }</ol>
                { lab_preview(passed, &dispatcher) }
            }
        </section>
    }
}

fn lab_preview(Passed { markdown, lesson, .. }: &Passed, dispatcher: &Dispatcher) -> Html {
    let Some(lab) = &lesson.lab else { return Html::default() };
    let source = LessonSource { markdown: markdown.clone(), address: None, page: Some(lesson.pages.len()) };
    html! {
        <div class="preview-page">
            <div class="preview-head">
                <b>{ "Lab" }</b>
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::OpenLesson(source))}>{ "Open the lab" }</button>
            </div>
            { lab_html(lab, None, lesson.language.as_deref()) }
        </div>
    }
}

fn next_html(next: &Next, language: Option<&str>) -> Html {
    match next {
        Next::Play => html! { <p class="fine">{ "The student continues, and the run plays on." }</p> },
        Next::NewRun => html! { <p class="fine">{ "The next page starts another run." }</p> },
        Next::Predict(prediction) => prediction_html(prediction, language),
        Next::Task(task) => task_html(task, language),
        Next::End => Html::default(),
    }
}

fn prediction_html(prediction: &Prediction, language: Option<&str>) -> Html {
    html! {
        <div class="preview-block">
            <small>{ "Prediction" }</small>
            <p><b>{ lesson_line(&prediction.question, language) }</b></p>
            <ul class="preview-options">
                for (index, option) in prediction.options.iter().enumerate() {
                    <li class={(index == prediction.correct).then_some("is-correct")}>
                        { lesson_line(option, language) }
                        if index == prediction.correct {
                            <small>{ "✓ true in this run" }</small>
                        }
                    </li>
                }
            </ul>
        </div>
    }
}

fn task_html(task: &Task, language: Option<&str>) -> Html {
    let faults = match task.faults_max {
        None => "any number".to_owned(),
        Some(0) => "none".to_owned(),
        Some(count) => format!("at most {count}"),
    };
    let allowed = protocols::entry_of(&task.start).ok().map(|entry| allowed_actions(task, entry.meta));
    let variant = task.is_varied.then_some(" · an example variant");
    html! {
        <div class="preview-block">
            <small>{ format!("Task {} · {}", task.id, counted(task.points as usize, "point")) }{ variant }</small>
            <p><b>{ lesson_line(&task.question, language) }</b></p>
            <dl class="preview-rules">
                <dt>{ "Goal" }</dt><dd>{ task.whole_goal() }</dd>
                <dt>{ "Faults" }</dt><dd>{ faults }</dd>
                <dt>{ "Actions" }</dt><dd>{ allowed }</dd>
                for hint in &task.hints {
                    <dt>{ "Hint" }</dt><dd>{ lesson_line(hint, language) }</dd>
                }
                <dt>{ "Solution" }</dt>
                <dd>
                    if let Some(solution) = &task.solution {
                        { format!("✓ reaches the goal at step {} with {}", grouped(solution.run.length),
                            counted(solution.faults as usize, "fault")) }
                        <pre translate="no">{ solution.text.trim() }</pre>
                    } else {
                        { "none, so the check cannot tell whether the task can be solved" }
                    }
                </dd>
            </dl>
        </div>
    }
}
