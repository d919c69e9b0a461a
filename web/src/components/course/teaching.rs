//! The course page's tab for lecturers.

use super::picker::{LessonPicker, Offered};
use crate::components::manual;
use crate::state::{DialogKind, LayoutAction, LessonSource, PresentAction, use_dispatcher};
use yew::prelude::*;

/// The jobs that have their own dialog, each with its heading, its description and the label of its button.
const JOBS: [(DialogKind, &str, &str, &str); 4] = [
    (
        DialogKind::Homework,
        "Set homework",
        "Pick tasks and questions from a lesson, and give the class one link.",
        "Set as homework",
    ),
    (
        DialogKind::Marking,
        "Mark it",
        "Replay the links that students have handed in, and save the marks for Moodle or Canvas.",
        "Mark homework",
    ),
    (
        DialogKind::Sheets,
        "Problem sheets",
        "Print different exam questions for each student, with a key for each sheet.",
        "Print sheets and keys",
    ),
    (
        DialogKind::LessonEditor,
        "Your own material",
        "A lesson is one Markdown file with runs, tasks and questions. The editor checks it as you type.",
        "Write a lesson",
    ),
];

/// What a lecturer can do in the browser, and the links to the manual.
#[component]
pub(super) fn TeachingJobs() -> Html {
    let dispatcher = use_dispatcher();
    let source = use_state(|| None::<LessonSource>);
    let set_source = source.setter();
    let on_present =
        (*source).clone().map(|source| dispatcher.callback::<MouseEvent>(PresentAction::OpenLesson(source)));
    let is_file = source.as_ref().is_some_and(|source| source.address.is_none());
    html! {
        <>
            <section class="teaching-job">
                <h2>{ "Give a lecture" }</h2>
                <p>{ "Show a lesson as slides. A clicker turns the pages, and the class answers on their phones." }</p>
                <div class="button-row">
                    <LessonPicker id="presented-lesson" offered={Offered::Lessons} on_pick={move |source| set_source.set(source)} />
                    <button type="button" class="button primary" disabled={source.is_none()} onclick={on_present}>
                        { if is_file { "Present the file" } else { "Present" } }
                    </button>
                </div>
            </section>
            for (dialog, heading, text, label) in JOBS {
                <section class="teaching-job">
                    <h2>{ heading }</h2>
                    <p>{ text }</p>
                    <div class="button-row">
                        <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::OpenDialog(dialog))}>{ label }</button>
                    </div>
                </section>
            }
            { manual::link_row(&[manual::TEACHING, manual::LESSONS, manual::SHEETS, manual::HOMEWORK, manual::LABS, manual::EMBEDDING]) }
        </>
    }
}
