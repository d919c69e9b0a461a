//! The run in the run language, to copy, edit or replace. A worker writes the text, and plays what the user has entered.

use super::copy_with_notice;
use crate::components::manual;
use crate::playback::fits_link;
use crate::protocols;
use crate::state::{
    Dispatcher, LayoutAction, NoticeAction, RunAction, TaskHandle, use_dispatcher, use_drafts, use_run,
    use_task,
};
use crate::ui::focus;
use crate::worker::jobs::text::Played;
use crate::worker::jobs::{PlayText, WriteRun};
use playground_engine::recipe::LINK_CHARS_MAX;
use playground_engine::script::{Aliases, LINES_MAX, TEXT_BYTES_MAX};
use playground_scene::words::{capitalised, grouped};
use playground_service::address::{Address, Target};
use playground_service::edit::with_protocol;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlTextAreaElement};
use yew::prelude::*;

/// The field's id and the name of its draft. The draft stays after it is played: a run keeps no comments or conditions.
const FIELD_ID: &str = "run-text";
const ERROR_ID: &str = "run-text-error";
const HELP: &str = "Edit the text, or paste a run or a link, and play it. Example lines for Raft: \
                    until there is a leader; crash leader; cut n1 | others; run 400 ms; heal.";

/// The text field with its buttons. It starts with the user's draft, or else with the text of the current run.
#[component]
pub(super) fn RunText() -> Html {
    let (run, dispatcher, drafts) = (use_run(), use_dispatcher(), use_drafts());
    let (write, play) = (use_task::<WriteRun>(), use_task::<PlayText>());
    // The user's text; `None` shows the run's text.
    let edited = use_state(|| Some(AttrValue::from(drafts.get(FIELD_ID))).filter(|draft| !draft.is_empty()));
    // Why a text was not pasted, or its run not opened.
    let error = use_state(|| None);
    use_panel_as_focus_fallback();
    let write_run = {
        let (write, run) = (write.clone(), run.clone());
        move || write.start(run.fragment())
    };
    use_effect_with((), {
        let write_run = edited.is_none().then(|| write_run.clone());
        move |()| write_run.into_iter().for_each(|write_run| write_run())
    });
    let text = (*edited).clone().or_else(|| Some((*write.result()?).clone().into())).unwrap_or_default();
    let write_error = write.phase().error().filter(|_| edited.is_none());
    let shown_error = (*error).clone().or(play.phase().error()).or(write_error.clone());
    let (has_draft, is_playing) = (!drafts.get(FIELD_ID).is_empty(), play.phase().is_busy());
    let oninput = {
        let (drafts, edited) = (drafts.clone(), edited.setter());
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            drafts.set(FIELD_ID, &text);
            edited.set(Some(text.into()));
        }
    };
    let on_discard = {
        let (play, error) = (play.clone(), error.setter());
        Callback::from(move |_| {
            drafts.set(FIELD_ID, "");
            edited.set(None);
            error.set(None);
            play.clear();
            write_run();
        })
    };
    let [on_play, on_stop] =
        play_and_stop(&play, for_open_program(&text, run.entry.meta.slug), &dispatcher, &error.setter());
    let onpaste =
        move |event: Event| reject_long_paste(&event).into_iter().for_each(|reason| error.set(Some(reason)));
    let copied = text.clone();
    let on_copy = move |_| copy_with_notice(&dispatcher, &copied, "run");
    html! {
        <>
            <textarea
                id={FIELD_ID}
                data-draft={FIELD_ID}
                rows="14"
                spellcheck="false"
                aria-label="The run as text"
                aria-describedby={shown_error.is_some().then_some(ERROR_ID)}
                value={text}
                {onpaste}
                {oninput}
            />
            <div class="button-row">
                <button type="button" class="button primary" onclick={on_copy}>{ "Copy as text" }</button>
                if !is_playing {
                    { button(play.phase().start_label("Play this text"), on_play) }
                }
                if has_draft {
                    { button("Discard my edits", on_discard.clone()) }
                } else if write_error.is_some() {
                    { button("Try again", on_discard) }
                }
                if let Some(label) = stop_label(&play) {
                    { button(&label, on_stop) }
                }
            </div>
            if let Some(error) = &shown_error {
                <p class="lost" role="alert" id={ERROR_ID}>{ format!("{}.", capitalised(error)) }</p>
                { manual::link_row(&[manual::RUN_LANGUAGE]) }
            }
            <p class="fine">{ HELP }</p>
        </>
    }
}

/// Lets `protocol program` mean the open program, as it means the given file in `quorum`.
fn for_open_program(text: &AttrValue, slug: &str) -> AttrValue {
    let is_header = |line: &str| line.split_whitespace().take(2).eq(["protocol", "program"]);
    let applies = protocols::is_user_program(slug) && text.lines().any(is_header);
    applies.then(|| with_protocol(text, slug)).flatten().map_or(text.clone(), Into::into)
}

/// Returns the callbacks that play a text and open its run, and that stop playing and open the run so far.
fn play_and_stop(
    play: &TaskHandle<PlayText>,
    text: AttrValue,
    dispatcher: &Dispatcher,
    set_error: &UseStateSetter<Option<String>>,
) -> [Callback<MouseEvent>; 2] {
    let open = {
        let (dispatcher, set_error) = (dispatcher.clone(), set_error.clone());
        Callback::from(move |Played { address, note, aliases }| {
            let opened = open_run(&dispatcher, &address, aliases);
            if let (Ok(()), Some(note)) = (&opened, note) {
                dispatcher.send_background(NoticeAction::hint(note));
            }
            set_error.set(opened.err());
        })
    };
    let on_play = {
        let (play, open, set_error) = (play.clone(), open.clone(), set_error.clone());
        move |_| {
            set_error.set(None);
            let (open, set_error) = (open.clone(), set_error.clone());
            play.start_then(text.to_string(), move |played| {
                if let Ok(played) = played {
                    match (*played).clone() {
                        Ok(played) => open.emit(played),
                        Err(error) => set_error.set(Some(error.text)),
                    }
                }
            });
        }
    };
    let play = play.clone();
    let on_stop = move |_| {
        if let Some(progress) = play.progress() {
            open.emit(Played::of_address(&progress.1));
        }
        play.clear();
    };
    [on_play.into(), on_stop.into()]
}

/// Returns the label of the button that stops playing; `None` if there is none. The run so far survives an error in a later line.
fn stop_label(play: &TaskHandle<PlayText>) -> Option<String> {
    let is_playing = play.phase().is_busy();
    match play.progress().map(|progress| grouped(progress.0)) {
        Some(step) if is_playing => Some(format!("Stop here: step {step}")),
        Some(step) => Some(format!("Open it up to step {step}")),
        None => is_playing.then(|| "Cancel".into()),
    }
}

/// Focuses the panel if a render removes the focused button. The panel cannot notice, since it does not render then.
#[hook]
fn use_panel_as_focus_fallback() {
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

/// Cancels the pasting of a text that is too long for a run, which a browser would take minutes to lay out. Returns why.
fn reject_long_paste(event: &Event) -> Option<String> {
    let text = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text").ok()?;
    let lines = text.lines().count();
    (text.len() > TEXT_BYTES_MAX || lines > LINES_MAX).then(|| {
        event.prevent_default();
        let [lines, lines_max, bytes_max] = [lines, LINES_MAX, TEXT_BYTES_MAX].map(|count| grouped(count as u64));
        format!("nothing was pasted: that text has {lines} lines, and a run has at most {lines_max} lines and {bytes_max} bytes")
    })
}

/// Closes the dialog and opens a run. Fails if the run's link is too long, or would become so as the run plays on.
fn open_run(dispatcher: &Dispatcher, fragment: &str, aliases: Aliases) -> Result<(), String> {
    let link_chars = fragment.split('@').next().map_or(0, str::len);
    let fits = match Address::parse(fragment) {
        Ok(Address { target: Target::Link { recipe, .. }, .. }) => fits_link(&recipe),
        _ => link_chars <= LINK_CHARS_MAX,
    };
    if !fits {
        return Err(format!("the run is too long: its link has {link_chars} characters"));
    }
    dispatcher.send_background(LayoutAction::CloseDialog);
    dispatcher.send_background(RunAction::OpenPlayed(fragment.into(), aliases));
    Ok(())
}
