//! The content of the course's page, with tabs for the whole course, its challenges, its labs, and the lecturers' tools.

use super::ProgressFile;
use super::built_in::{BuiltInLesson, LessonKind};
use super::cards::lesson_list;
use super::path::{challenge_path, course_path};
use super::teaching::TeachingJobs;
use crate::navigation::location;
use crate::state::{DialogKind, LayoutAction, LessonSource, RunAction, use_dispatcher, use_layout};
use crate::ui::file::TextFileButton;
use crate::ui::storage::Storage;
use crate::ui::{dom, focus};
use playground_course::lesson::LESSON_BYTES_MAX;
use std::rc::Rc;
use yew::prelude::*;

/// The file endings of a lesson.
pub(super) const LESSON_FILES: &str = ".md,.markdown,.txt";

const MAIN_ID: &str = "course";

const TABS: [(DialogKind, &str); 4] = [
    (DialogKind::Course, "Whole course"),
    (DialogKind::BreakIt, "Break it"),
    (DialogKind::Labs, "Labs"),
    (DialogKind::Teaching, "For lecturers"),
];

/// Renders the content of the course's page.
#[component]
pub fn CourseIndex() -> Html {
    let (layout, dispatcher) = (use_layout(), use_dispatcher());
    let view = layout.course.map(DialogKind::from);
    use_effect_with((), |()| {
        focus::focus_id_in_place(MAIN_ID);
        dom::scroll_page_to(0.0);
        || dom::scroll_page_to(0.0)
    });
    let rerender = use_force_update();
    let on_read = dispatcher
        .reform(|markdown| RunAction::OpenLesson(LessonSource { markdown, address: None, page: None }));
    let content = match (view, location::site_of_saved_file()) {
        (Some(DialogKind::Teaching), _) => html! { <TeachingJobs /> },
        (_, Some(href)) => html! {
            <p>
                { "The course is not part of this saved file. " }
                <a {href} target="_blank" rel="noopener">{ "Open the site" }</a>
            </p>
        },
        (Some(DialogKind::Labs), None) => html! {
            <>
                <p>{ "Build a protocol in JavaScript. Each failed test opens as a run to step through." }</p>
                { lesson_list(&BuiltInLesson::of_kind(LessonKind::Lab), &dispatcher) }
            </>
        },
        (Some(DialogKind::BreakIt), None) => challenge_path(&dispatcher),
        _ => course_path(&dispatcher),
    };
    html! {
        <main id={MAIN_ID} class="course" tabindex="-1">
            <nav class="tabs" aria-label="Views of the course">
                for (tab, label) in TABS {
                    <button type="button" aria-pressed={(view == Some(tab)).to_string()}
                        onclick={dispatcher.callback(LayoutAction::OpenDialog(tab))}>
                        { label }
                    </button>
                }
            </nav>
            { content }
            if !Storage::Local.is_available() {
                <p class="fine">{ "This browser blocks storage, so your progress is not kept." }</p>
            }
            <div class="course-own">
                <div class="button-row"><LessonFileButton {on_read} /></div>
                <ProgressFile on_import={move |()| rerender.force_update()} />
            </div>
        </main>
    }
}

/// Properties of [`LessonFileButton`].
#[derive(Properties, PartialEq)]
pub struct LessonFileButtonProps {
    /// Called with the file's Markdown.
    pub on_read: Callback<Rc<str>>,
}

/// A button that opens a lesson file, with an error message if reading the file failed. Place it inside a row of buttons.
#[component]
pub fn LessonFileButton(props: &LessonFileButtonProps) -> Html {
    let error = use_state(|| None::<String>);
    let (set_error, on_text) = (error.setter(), props.on_read.clone());
    let on_read = move |text: Result<String, String>| {
        set_error.set(text.as_ref().err().cloned());
        if let Ok(text) = text {
            on_text.emit(text.into());
        }
    };
    html! {
        <>
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
            <TextFileButton id="lesson-file" label="Open a lesson file" accept={LESSON_FILES} bytes_max={LESSON_BYTES_MAX} {on_read} />
        </>
    }
}
