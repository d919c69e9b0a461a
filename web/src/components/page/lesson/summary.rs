//! The end of a lesson: how its predictions and tasks went.

use crate::components::tools::SaveAsHtml;
use crate::navigation::{fragment, lesson};
use crate::playback::Run;
use crate::playback::lesson::{Origin, SavedRun};
use crate::state::{Dispatcher, LessonAction, Notice, NoticeAction, use_dispatcher, use_query, use_run};
use playground_course::lesson::{Next, Task};
use yew::prelude::*;

/// The student's results, each with a button that goes back to its page.
#[component]
pub(super) fn Summary() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(state) = run.shown_lesson() else { return Html::default() };
    let rows = state.lesson.pages.iter().zip(&state.progress.pages).enumerate().filter_map(
        |(index, (page, done))| {
            let (question, result) = match &page.next {
                Next::Predict(prediction) => (
                    &prediction.question,
                    match done.answer {
                        Some(answer) if answer == prediction.correct => "✓ Right",
                        Some(_) => "✗ Wrong",
                        None => "Skipped",
                    },
                ),
                Next::Task(task) => {
                    (&task.question, if done.passed.is_some() { "✓ Solved" } else { "Unsolved" })
                }
                Next::Play | Next::NewRun | Next::End => return None,
            };
            let onclick = dispatcher.callback(LessonAction::ShowPage(index));
            Some(html! {
                <li>
                    <b>{ result }</b>
                    <button type="button" class="quiet" {onclick}>{ question }</button>
                    if let (Next::Task(task), Some(passed)) = (&page.next, &done.passed) {
                        { hand_in_button(&state.origin, task, passed, &dispatcher) }
                    }
                </li>
            })
        },
    );
    let scores = [
        ("Predictions right", state.correct_predictions(), state.lesson.predictions().count()),
        ("Tasks solved", state.passed_tasks(), state.lesson.tasks().count()),
    ];
    let file = (AttrValue::from(state.lesson.title.clone()), AttrValue::from(state.origin.markdown.clone()));
    html! {
        <div class="lesson-box lesson-summary">
            <h2>{ "End of the lesson" }</h2>
            <dl>
                for (label, count, total) in scores.into_iter().filter(|(.., total)| *total > 0) {
                    <div><dt>{ label }</dt><dd>{ format!("{count} of {total}") }</dd></div>
                }
            </dl>
            <ul>{ for rows }</ul>
            if !query.embed {
                <div class="button-row"><SaveAsHtml lesson={Some(file)} /></div>
            }
        </div>
    }
}

/// Renders the button that copies the link to a run that has passed a task.
fn hand_in_button(origin: &Origin, task: &Task, passed: &SavedRun, dispatcher: &Dispatcher) -> Html {
    let (origin, task, passed, dispatcher) =
        (origin.clone(), task.clone(), passed.clone(), dispatcher.clone());
    // The task's nodes may have other names than those on the screen.
    let onclick = move |_| match Run::open(&task.start, Some(0)) {
        Ok(run) => {
            let fragment = fragment::with_step(&passed.link, passed.step);
            let url = lesson::hand_in_url(&origin, &task, &fragment, &|node| run.session.borrow().name(node));
            dispatcher.copy_link(&url, passed.step);
        }
        Err(error) => {
            dispatcher.send(NoticeAction::Show(Notice::error(format!("This run can't be opened: {error}."))))
        }
    };
    html! { <button type="button" class="button hand-in" {onclick}>{ "Copy link to hand in" }</button> }
}
