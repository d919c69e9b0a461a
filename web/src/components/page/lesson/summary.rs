//! The end of a lesson: how its predictions and tasks went.

use crate::components::tools::SaveAsHtml;
use crate::state::{LessonAction, use_dispatcher, use_query, use_run};
use playground_course::lesson::Next;
use yew::prelude::*;

/// The student's results, each with a button that goes back to its page.
#[component]
pub(super) fn Summary() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(state) = run.shown_lesson() else { return Html::default() };
    let rows = state.lesson.pages.iter().zip(&state.progress.pages).enumerate().filter_map(|(index, (page, done))| {
        let (question, result) = match &page.next {
            Next::Predict(prediction) => (&prediction.question, match done.answer {
                Some(answer) if answer == prediction.correct => "✓ Right",
                Some(_) => "✗ Wrong",
                None => "Skipped",
            }),
            Next::Task(task) => (&task.question, if done.passed.is_some() { "✓ Solved" } else { "Unsolved" }),
            Next::Play | Next::NewRun | Next::End => return None,
        };
        let onclick = dispatcher.callback(LessonAction::ShowPage(index));
        Some(html! { <li><b>{ result }</b><button type="button" class="quiet" {onclick}>{ question }</button></li> })
    });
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
