//! The run in the run language, to copy, edit or replace. A worker writes the text, and plays what the user has entered.

use super::copy_with_notice;
use super::editor::{Editor, EditorAction, Job};
use crate::navigation::fragment::split_step;
use crate::playback::fits_link;
use crate::state::{
    Dispatcher, LayoutAction, NoticeAction, RunAction, use_dispatcher, use_drafts, use_run, use_worker,
};
use crate::ui::focus;
use crate::ui::text::capitalised;
use crate::worker::client::WorkerEvent;
use crate::worker::messages::{Reply, Request};
use playground_core::recipe::{LINK_CHARS_MAX, Recipe};
use playground_core::script::{LINES_MAX, TEXT_BYTES_MAX};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlTextAreaElement};
use yew::prelude::*;

/// The field's id and the name of its draft. The draft stays after it is played: a run keeps no comments or conditions.
const FIELD_ID: &str = "run-text";
const ERROR_ID: &str = "run-text-trouble";
const HELP: &str = "Edit the text, or paste a run or a link, and play it. Example lines for Raft: \
                    until there is a leader; crash leader; cut n1 | others; run 400 ms; heal.";

/// The text field with its buttons. It starts with the user's draft, or else with the text of the current run.
#[component]
pub(super) fn RunText() -> Html {
    let (dispatcher, drafts) = (use_dispatcher(), use_drafts());
    let editor = use_reducer(|| Editor::new(drafts.get(FIELD_ID)));
    use_editor_worker(&editor);
    use_focus_fallback();
    let send = Callback::from({
        let editor = editor.dispatcher();
        move |action| editor.dispatch(action)
    });
    let has_draft = !drafts.get(FIELD_ID).is_empty();
    let oninput = send.reform({
        let drafts = drafts.clone();
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            drafts.set(FIELD_ID, &text);
            EditorAction::Edit(text)
        }
    });
    let on_discard = send.reform(move |_| {
        drafts.set(FIELD_ID, "");
        EditorAction::Discard
    });
    let on_stop = send.reform({
        let (dispatcher, progress) = (dispatcher.clone(), editor.progress.clone());
        move |_| {
            EditorAction::Stop(
                progress.as_ref().and_then(|(_, fragment)| open_run(&dispatcher, fragment).err()),
            )
        }
    });
    let onpaste = {
        let send = send.clone();
        move |event: Event| {
            if let Some(action) = reject_long_paste(&event) {
                send.emit(action);
            }
        }
    };
    let text = editor.text.clone();
    let on_copy = move |_| copy_with_notice(&dispatcher, &text, "run");
    html! {
        <>
            <textarea
                id={FIELD_ID}
                data-draft={FIELD_ID}
                rows="14"
                spellcheck="false"
                aria-label="The run as text"
                aria-describedby={editor.error.is_some().then_some(ERROR_ID)}
                value={&editor.text}
                {onpaste}
                {oninput}
            />
            <div class="button-row">
                <button type="button" class="button primary" onclick={on_copy}>{ "Copy as text" }</button>
                if !editor.is_playing() {
                    { button("Play this text", send.reform(|_| EditorAction::Play)) }
                }
                if has_draft {
                    { button("Discard my edits", on_discard.clone()) }
                } else if editor.has_write_failed {
                    { button("Try again", on_discard) }
                }
                if let Some(label) = editor.stop_label() {
                    { button(&label, on_stop) }
                }
            </div>
            if let Some(error) = &editor.error {
                <p class="lost" role="alert" id={ERROR_ID}>{ format!("{}.", capitalised(error)) }</p>
            }
            <p class="fine">{ HELP }</p>
        </>
    }
}

/// Has a worker do the editor's job, and opens the run that a played text results in.
#[hook]
fn use_editor_worker(editor: &UseReducerHandle<Editor>) {
    let (run, dispatcher, editor_dispatcher) = (use_run(), use_dispatcher(), editor.dispatcher());
    let worker = use_worker(Callback::from(move |event| {
        editor_dispatcher.dispatch(match event {
            WorkerEvent::Reply(Reply::Written(text)) => EditorAction::Written(text),
            WorkerEvent::Reply(Reply::Playing { step, run }) => EditorAction::Progress(step, run),
            WorkerEvent::Reply(Reply::Played(run)) => EditorAction::Stop(open_run(&dispatcher, &run).err()),
            WorkerEvent::Reply(Reply::PlayedWithNote { run, note }) => {
                let opened = open_run(&dispatcher, &run);
                if opened.is_ok() {
                    dispatcher.send_background(NoticeAction::hint(note));
                }
                EditorAction::Stop(opened.err())
            }
            WorkerEvent::Reply(Reply::Refused(reason)) | WorkerEvent::Failed(reason) => {
                EditorAction::Fail(reason)
            }
            WorkerEvent::Reply(_) => return,
        });
    }));
    use_effect_with(editor.job.clone(), move |job| {
        match job {
            Some(Job::Write) => worker.send(&Request::Write { run: run.fragment() }),
            Some(Job::Play(text)) => worker.send(&Request::Play { text: text.to_string() }),
            None => {}
        }
        move || worker.cancel()
    });
}

/// Focuses the panel if a render removes the focused button. The panel cannot notice, since it does not render then.
#[hook]
fn use_focus_fallback() {
    let panel = focus::active_element().and_then(|element| element.closest("[data-tool-panel]").ok()?);
    use_effect(move || {
        if let Some(panel) = panel.filter(|_| focus::active_element().is_none()) {
            focus::focus(&panel);
        }
    });
}

fn button(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}

/// Cancels the pasting of a text that is too long for a run, which a browser would take minutes to lay out.
fn reject_long_paste(event: &Event) -> Option<EditorAction> {
    let text = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text").ok()?;
    let lines = text.lines().count();
    (text.len() > TEXT_BYTES_MAX || lines > LINES_MAX).then(|| {
        event.prevent_default();
        EditorAction::RejectPaste(lines)
    })
}

/// Closes the dialog and opens a run. Fails if the run's link is too long, or would become so as the run plays on.
fn open_run(dispatcher: &Dispatcher, fragment: &str) -> Result<(), String> {
    let (link, _) = split_step(fragment);
    if link.len() > LINK_CHARS_MAX || Recipe::from_link(link).is_ok_and(|recipe| !fits_link(&recipe)) {
        return Err(format!("the run is too long: its link has {} characters", link.len()));
    }
    dispatcher.send_background(LayoutAction::CloseDialog);
    dispatcher.send_background(RunAction::OpenFragment(fragment.into()));
    Ok(())
}
