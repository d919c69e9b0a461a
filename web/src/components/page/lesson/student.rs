//! The student's id, in a lesson whose tasks depend on it.

use crate::playback::lesson::{LessonState, Mode, store};
use crate::state::{
    Dispatcher, LessonAction, LoadEvent, PresentAction, RunAction, use_dispatcher, use_query, use_run,
};
use playground_course::lesson::StudentId;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The form that asks for the id before the lesson opens.
#[component]
pub(super) fn StudentForm() -> Html {
    let (dispatcher, input, error) = (use_dispatcher(), use_node_ref(), use_state(|| None::<String>));
    let (query, run) = (use_query(), use_run());
    use_effect_with((input.clone(), query.embed), |(input, is_embedded)| {
        let Some(input) = input.cast::<HtmlInputElement>() else { return };
        input.set_value(store::student().as_ref().map_or("", StudentId::as_str));
        // A frame must not take the focus from its host.
        if !is_embedded {
            let _ = input.focus();
        }
    });
    let on_present = dispatcher.callback(PresentAction::Start);
    let on_cancel = dispatcher.callback(RunAction::CancelLessonLoad);
    let (field, set_error) = (input.clone(), error.setter());
    let on_open = Callback::from(move |()| {
        match StudentId::parse(
            &field.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default(),
        ) {
            Ok(id) => dispatcher.send(RunAction::LessonLoad(LoadEvent::Student(id))),
            Err(why) => set_error.set(Some(format!("This id can't be used: {why}."))),
        }
    });
    // A sandboxed frame may forbid a `<form>` to submit.
    let on_enter = on_open.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            on_enter.emit(());
        }
    };
    html! {
        <>
            <p id="student-why">
                { "Enter the student id that your lecturer has asked for. Your tasks may differ from those of other students, \
                   and answers count only under that id. It is kept in this browser, and in the links that you hand in." }
            </p>
            <div class="button-row student-form">
                <input ref={input} id="student-id" type="text" aria-label="Student id" aria-describedby="student-why"
                    placeholder="Student id" autocomplete="off" autocapitalize="none" spellcheck="false" {onkeydown} />
                <button type="button" class="button primary" onclick={on_open.reform(|_| ())}>{ "Open the lesson" }</button>
                if run.can_present {
                    <button type="button" class="button" onclick={on_present}>{ "Present" }</button>
                }
                // A frame has nothing to show but its lesson.
                if !query.embed || run.shown_lesson().is_some() {
                    <button type="button" class="quiet" onclick={on_cancel}>{ "Cancel" }</button>
                }
            </div>
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
        </>
    }
}

/// Renders whose variant is shown, with a button that corrects the id.
pub(super) fn student_line(state: &LessonState, dispatcher: &Dispatcher) -> Html {
    html! {
        <p class="lesson-student">
            if let Some(id) = &state.lesson.student {
                <span>{ "Student id: " }<b><bdi>{ id.as_str() }</bdi></b></span>
            } else {
                <span>{ "An example variant, for no student" }</span>
            }
            if state.mode != Mode::HandedIn {
                <button type="button" class="quiet" onclick={dispatcher.callback(LessonAction::ChangeStudent)}>{ "Change id" }</button>
            }
        </p>
    }
}
