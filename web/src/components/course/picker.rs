//! The choice of a built-in lesson or a lesson file.

use super::built_in::{BuiltInLesson, LessonKind};
use super::index::LESSON_FILES;
use super::sheets;
use crate::navigation::lesson::{fetch_text, resolve};
use crate::navigation::location;
use crate::state::LessonSource;
use crate::ui::file::TextFileButton;
use crate::ui::{Select, SelectOption};
use playground_course::lesson::LESSON_BYTES_MAX;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What a [`LessonPicker`] lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Offered {
    Lessons,
    Sheets,
    Both,
}

#[derive(Properties, PartialEq)]
pub(super) struct LessonPickerProps {
    /// The id of the file input. A dialog's picker can be open over the page's picker.
    pub(super) id: &'static str,
    /// Which of the built-in lessons and sheets the list has.
    pub(super) offered: Offered,
    /// Called with the chosen lesson, and with `None` when the previous choice no longer holds.
    pub(super) on_pick: Callback<Option<LessonSource>>,
}

/// A list of the built-in lessons, challenges and real failures, and a button that reads a file.
#[component]
pub(super) fn LessonPicker(props: &LessonPickerProps) -> Html {
    let error = use_state(|| None::<String>);
    let chosen = use_mut_ref(String::new);
    let on_result = {
        let set_error = error.setter();
        props.on_pick.reform(move |result: Result<Option<LessonSource>, String>| {
            set_error.set(result.as_ref().err().cloned());
            result.ok().flatten()
        })
    };
    let on_read = {
        let chosen = chosen.clone();
        on_result.reform(move |text: Result<String, String>| {
            chosen.borrow_mut().clear();
            text.map(|text| Some(LessonSource { markdown: text.into(), address: None, page: None }))
        })
    };
    let value = chosen.borrow().clone();
    let on_change = move |address: String| {
        chosen.borrow_mut().clone_from(&address);
        let sheet = sheets::markdown_of(&address);
        on_result.emit(Ok(sheet.map(|text| LessonSource {
            markdown: text.into(),
            address: None,
            page: None,
        })));
        let Some(url) = resolve(&address).ok().filter(|_| !address.is_empty() && sheet.is_none()) else {
            return;
        };
        let chosen = chosen.clone();
        let on_result = on_result.clone();
        spawn_local(async move {
            let text = fetch_text(&url).await.map_err(|reason| format!("“{address}” {reason}."));
            if *chosen.borrow() != address {
                return;
            }
            // After a failure, the same lesson can be chosen again.
            if text.is_err() {
                chosen.borrow_mut().clear();
            }
            on_result.emit(text.map(|text| {
                Some(LessonSource { markdown: text.into(), address: Some(url.href()), page: None })
            }));
        });
    };
    html! {
        <div class="button-row lesson-picker">
            if location::site_of_saved_file().is_none() {
                <Select label="Built-in lesson" options={options(props.offered)} {value} {on_change} />
            }
            <TextFileButton id={props.id} label="Choose a file" accept={LESSON_FILES} bytes_max={LESSON_BYTES_MAX} {on_read} />
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
        </div>
    }
}

fn options(offered: Offered) -> Vec<SelectOption> {
    let prompt =
        if offered == Offered::Sheets { "Choose a built-in sheet…" } else { "Choose a built-in lesson…" };
    let mut options = vec![SelectOption::new("", prompt)];
    options.extend(sheets::options().filter(|_| offered != Offered::Lessons));
    let kinds = [LessonKind::Lesson, LessonKind::Challenge, LessonKind::RealFailure];
    for kind in kinds.into_iter().filter(|_| offered != Offered::Sheets) {
        for lesson in BuiltInLesson::of_kind(kind) {
            let label = format!("{} {}: {}", kind.name(), lesson.number(), lesson.short_title());
            options.push(SelectOption::new(lesson.address(), label));
        }
    }
    options
}
