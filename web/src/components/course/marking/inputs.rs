//! The fields of the marking view: the lesson with its task, and the answers.

use super::state::{AnswerFile, ChosenLesson, MarkingAction, MarkingState};
use crate::components::course::index::{BuiltInLesson, LESSON_FILES};
use crate::state::TaskHandle;
use crate::ui::file::{TextFileButton, fetch_text};
use crate::ui::{Button, Select, SelectOption};
use crate::worker::jobs::CheckLesson;
use js_sys::Uint8Array;
use playground_course::homework::LIST_BYTES_MAX;
use playground_course::lesson::LESSON_BYTES_MAX;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Returns the fields of the lesson. `choices` counts the lessons chosen, so that a slow download cannot replace a later one.
pub(super) fn lesson(
    state: &MarkingState,
    send: &Callback<MarkingAction>,
    check: &TaskHandle<CheckLesson>,
    choices: Rc<RefCell<u32>>,
) -> Html {
    let begin = {
        let (send, check) = (send.clone(), check.clone());
        Callback::from(move |address| {
            let choice = choices.replace_with(|count| *count + 1) + 1;
            check.clear();
            send.emit(MarkingAction::LoadLesson(address));
            let (send, check, choices) = (send.clone(), check.clone(), choices.clone());
            Callback::from(move |text: Result<String, String>| match text {
                _ if *choices.borrow() != choice => {}
                Ok(markdown) => {
                    let send = send.clone();
                    let stopped = |why| MarkingAction::ShowError(format!("The work stopped: {why}."));
                    check.start_then(markdown, move |checked| {
                        send.emit(checked.map_or_else(stopped, MarkingAction::Checked))
                    });
                }
                Err(why) => send.emit(MarkingAction::ShowError(why)),
            })
        })
    };
    let on_read = {
        let begin = begin.clone();
        move |text: Result<String, String>| begin.emit(String::new()).emit(text)
    };
    let on_change = move |address: String| {
        if !address.is_empty() {
            let finish = begin.emit(address.clone());
            spawn_local(async move {
                finish
                    .emit(fetch_text(&address).await.ok_or_else(|| "The lesson could not be loaded.".into()));
            });
        }
    };
    let own = state.lesson.as_ref().filter(|_| state.address.is_empty());
    let first =
        own.map_or("Choose a built-in lesson".into(), |lesson| format!("Your file: {}", lesson.title));
    let built_in = BuiltInLesson::all().iter().map(|own| SelectOption::new(own.address(), own.title.clone()));
    let options: Vec<_> = std::iter::once(SelectOption::new("", first)).chain(built_in).collect();
    html! {
        <fieldset>
            <legend>{ "Lesson" }</legend>
            <div class="marking-row">
                <TextFileButton id="marking-lesson" label="Open a lesson file" accept={LESSON_FILES}
                    bytes_max={LESSON_BYTES_MAX} {on_read} />
                <Select label="Lesson" {options} value={state.address.clone()} {on_change} />
            </div>
            if let Some(lesson) = &state.lesson {
                { tasks(lesson, &state.task, send) }
            }
        </fieldset>
    }
}

/// Returns the choice of a task, and what the chosen one asks.
fn tasks(lesson: &ChosenLesson, selected: &str, send: &Callback<MarkingAction>) -> Html {
    let own = lesson
        .tasks
        .iter()
        .map(|task| SelectOption::new(task.id.clone(), format!("Task {}: {}", task.id, task.question)));
    let options: Vec<_> = std::iter::once(SelectOption::new("", "All tasks")).chain(own).collect();
    let text = match lesson.tasks.iter().find(|task| task.id == selected || lesson.tasks.len() == 1) {
        Some(task) => {
            let budget = task.faults_max.map_or("any number".into(), |count| format!("at most {count}"));
            format!("{} Goal: {}. Faults: {budget}.", task.question, task.goal)
        }
        None => "Each link is graded against the task whose start it continues.".into(),
    };
    html! {
        <>
            if lesson.tasks.len() > 1 {
                <Select label="Task" {options} value={selected.to_owned()} on_change={send.reform(MarkingAction::SetTask)} />
            }
            <p class="fine marking-task">{ text }</p>
        </>
    }
}

/// Returns the fields of the answers.
pub(super) fn answers(state: &MarkingState, send: &Callback<MarkingAction>) -> Html {
    let onchange = {
        let send = send.clone();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                let send = send.clone();
                spawn_local(async move { send.emit(read_file(file).await) });
            }
            // Otherwise choosing the same file again fires no event.
            input.set_value("");
        }
    };
    let oninput = send.reform(|event: InputEvent| {
        MarkingAction::SetPasted(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <fieldset>
            <legend>{ "Answers" }</legend>
            <div class="marking-row">
                <label class="button file-button">
                    { "Open a CSV file" }
                    <input type="file" id="marking-answers" accept=".csv,.tsv,.txt" {onchange} />
                </label>
                if let Some(file) = &state.file {
                    <span class="marking-file">{ &file.name }</span>
                    <Button label="Remove" description="Remove the file" onclick={send.reform(|_| MarkingAction::SetFile(None))} />
                }
            </div>
            if state.file.is_none() {
                <textarea id="marking-pasted" rows="3" wrap="off" spellcheck="false" aria-label="Pasted answers"
                    placeholder="Or paste rows from a spreadsheet, or one link on each line"
                    value={state.pasted.clone()} {oninput} />
            }
        </fieldset>
    }
}

/// Reads a file, up to one byte over the limit. The worker then refuses it in the same words as `quorum grade`.
async fn read_file(file: File) -> MarkingAction {
    let name = file.name();
    let bytes = async {
        let start = file.slice_with_f64_and_f64(0.0, (LIST_BYTES_MAX + 1) as f64).ok()?;
        Some(Uint8Array::new(&JsFuture::from(start.array_buffer()).await.ok()?).to_vec())
    };
    match bytes.await {
        Some(bytes) => MarkingAction::SetFile(Some(AnswerFile { name, bytes })),
        None => MarkingAction::ShowError(format!("“{name}” could not be read by the browser.")),
    }
}
