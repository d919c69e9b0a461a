//! Asks for the link of the homework that a hand-in link answers.

use crate::navigation::homework;
use crate::state::{LoadEvent, RunAction, use_dispatcher};
use playground_course::assignment::{Link, id_of};
use playground_scene::words::capitalised;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A field that opens the answers as soon as the right link is pasted.
#[component]
pub(super) fn HomeworkLinkForm() -> Html {
    let dispatcher = use_dispatcher();
    let error = use_state(|| None::<String>);
    let set_error = error.setter();
    let oninput = move |event: InputEvent| match Link::parse(
        &event.target_unchecked_into::<HtmlInputElement>().value(),
    ) {
        Some(Ok(Link::Carried { markdown })) if homework::answered_id() == Some(id_of(&markdown)) => {
            homework::remember(&markdown);
            dispatcher.send(RunAction::LessonLoad(LoadEvent::File(markdown.into())));
        }
        Some(Ok(_)) => set_error.set(Some("These answers belong to other homework.".into())),
        Some(Err(why)) => set_error.set(Some(capitalised(&why) + ".")),
        None => set_error.set(Some("This is not a link from “Set as homework”.".into())),
    };
    html! {
        <>
            <p>{ "This link holds answers to homework. To see them, paste the link with which the homework was set." }</p>
            <div class="button-row student-form">
                <input id="answered-homework" type="text" aria-label="Homework link" autocomplete="off" {oninput} />
            </div>
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
        </>
    }
}
