//! The tab that checks a history from a text or a file.

use super::state::{HistoryAction, HistoryFile, HistoryState};
use crate::state::use_drafts;
use crate::ui::{Checkbox, focus};
use crate::worker::jobs::history::{ImportOptions, NIL_READS};
use js_sys::Uint8Array;
use playground_core::history::INPUT_BYTES_MAX;
use playground_core::linearizability::ModelKind;
use playground_scene::words::grouped;
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The name of the draft that holds the options.
pub(super) const OPTIONS_DRAFT: &str = "history-options";
/// The name of the draft that holds the text.
const TEXT_DRAFT: &str = "history-text";

const EXAMPLE: &str =
    "{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok, :f :write, :value 3}";

#[derive(Properties, PartialEq)]
pub(super) struct ImportTabProps {
    pub(super) state: Rc<HistoryState>,
    /// Is set to the text area. The text can have megabytes, so it is read from there and is not part of the state.
    pub(super) text_area: NodeRef,
    /// The message about the last error, if there is one.
    pub(super) error: Option<Html>,
    pub(super) send: Callback<HistoryAction>,
}

/// The options, and the text or the chosen file. The text area takes the focus when the tab opens.
#[component]
pub(super) fn ImportTab(ImportTabProps { state, text_area, error, send }: &ImportTabProps) -> Html {
    let drafts = use_drafts();
    use_effect_with((text_area.clone(), drafts.clone()), |(text_area, drafts)| {
        if let Some(area) = text_area.cast::<HtmlTextAreaElement>() {
            area.set_value(&drafts.get(TEXT_DRAFT));
            focus::focus(&area);
        }
    });
    let oninput = send.reform(move |event: InputEvent| {
        drafts.set(TEXT_DRAFT, &event.target_unchecked_into::<HtmlTextAreaElement>().value());
        HistoryAction::EditImport
    });
    html! {
        <div class="history-import">
            <OptionsForm options={state.options.clone()} {send} />
            if let Some(file) = &state.file {
                <ChosenFile file={file.clone()} {send} />
            }
            <textarea ref={text_area} id="history-text" data-draft={TEXT_DRAFT} rows="4" hidden={state.file.is_some()}
                spellcheck="false" aria-label="A history as text"
                aria-describedby={error.is_some().then_some("history-error")} placeholder={EXAMPLE} {oninput} />
            { error.clone().unwrap_or_default() }
            <p class="fine">
                { "Paste or choose Jepsen’s history.edn, history.txt or jepsen.log, JSON lines, or Porcupine’s operations \
                   as JSON. Nothing leaves this browser." }
            </p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct OptionsFormProps {
    options: ImportOptions,
    send: Callback<HistoryAction>,
}

/// The model, the checker's assumptions, and the buttons that start a check.
#[component]
fn OptionsForm(OptionsFormProps { options, send }: &OptionsFormProps) -> Html {
    let (drafts, initial_field) = (use_drafts(), use_node_ref());
    let set_options = send.reform(move |options: ImportOptions| {
        drafts.save_setting(OPTIONS_DRAFT, &options);
        HistoryAction::SetOptions(options)
    });
    let on_model = edit(options, &set_options, |options, model| options.model = model);
    let on_nil_reads = edit(options, &set_options, |options, index| options.nil_reads = index);
    let on_order = edit(options, &set_options, |options, is_checked| options.ignores_times = is_checked);
    let on_initial = edit(options, &set_options, |options, event: Event| {
        options.initial = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let on_file = {
        let send = send.clone();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                let send = send.clone();
                spawn_local(async move {
                    send.emit(
                        read_file(file).await.map_or_else(HistoryAction::ShowError, HistoryAction::SetFile),
                    );
                });
            }
            // Otherwise choosing the same file again fires no event.
            input.set_value("");
        }
    };
    // A render must not overwrite what the user is typing.
    let initial = match initial_field.cast::<HtmlInputElement>() {
        Some(input) if focus::active_element().as_ref() == Some(&input) => input.value(),
        _ => options.initial.clone(),
    };
    html! {
        <>
            <div class="button-row">
                <label for="history-model">{ "Data type" }</label>
                { index_select("history-model", &ModelKind::ALL.map(ModelKind::id), options.model, &on_model) }
                <label for="history-initial">{ "Initial value" }</label>
                <input ref={initial_field} id="history-initial" type="text" size="6" placeholder="nothing"
                    title="The object’s value before the first operation, such as 0" value={initial}
                    oninput={send.reform(|_| HistoryAction::EditImport)} onchange={on_initial} />
                <button type="button" class="button primary check-history" onclick={send.reform(|_| HistoryAction::CheckImport)}>
                    { "Check" }
                </button>
                <label class="button file">
                    { "Choose a file" }
                    <input type="file" id="history-file" accept=".edn,.jsonl,.json,.txt,.log" onchange={on_file} />
                </label>
            </div>
            <div class="button-row">
                <label for="history-nil-reads">{ "Reads of nil" }</label>
                { index_select("history-nil-reads", &NIL_READS.map(|(_, label)| label), options.nil_reads, &on_nil_reads) }
                <Checkbox label="Order by lines, not timestamps" checked={options.ignores_times} on_change={on_order} />
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChosenFileProps {
    file: Rc<HistoryFile>,
    send: Callback<HistoryAction>,
}

/// The name and the length of the file that replaces the text.
#[component]
fn ChosenFile(ChosenFileProps { file, send }: &ChosenFileProps) -> Html {
    let lines = file.bytes.split_inclusive(|byte| *byte == b'\n').count();
    html! {
        <p class="history-shown">
            <b>{ &file.name }</b>
            <span>{ if lines == 1 { "1 line".to_owned() } else { format!("{} lines", grouped(lines as u64)) } }</span>
            <button type="button" class="button" onclick={send.reform(|_| HistoryAction::RemoveFile)}>
                { "Paste text instead" }
            </button>
        </p>
    }
}

/// Returns a callback that applies its input to a copy of the options, and passes that to `on_change`.
fn edit<T: 'static>(
    options: &ImportOptions,
    on_change: &Callback<ImportOptions>,
    apply: impl Fn(&mut ImportOptions, T) + 'static,
) -> Callback<T> {
    let options = options.clone();
    on_change.reform(move |input| {
        let mut options = options.clone();
        apply(&mut options, input);
        options
    })
}

/// Renders a drop-down list that reports the index of the chosen label.
fn index_select(
    id: &'static str,
    labels: &[&'static str],
    selected: usize,
    on_change: &Callback<usize>,
) -> Html {
    let onchange = on_change.reform(|event: Event| {
        usize::try_from(event.target_unchecked_into::<HtmlSelectElement>().selected_index()).unwrap_or(0)
    });
    html! {
        <select {id} {onchange}>
            for (index, label) in labels.iter().enumerate() {
                <option selected={index == selected}>{ *label }</option>
            }
        </select>
    }
}

/// Reads a file. Returns a message for the user if it is unreadable or too large to check.
async fn read_file(file: File) -> Result<Rc<HistoryFile>, String> {
    let name = file.name();
    if file.size() > INPUT_BYTES_MAX as f64 {
        return Err(format!("{name}: the file is larger than the limit of {} MB", INPUT_BYTES_MAX >> 20));
    }
    match JsFuture::from(file.array_buffer()).await {
        Ok(buffer) => Ok(Rc::new(HistoryFile { name, bytes: Uint8Array::new(&buffer).to_vec() })),
        Err(_) => Err(format!("{name}: the browser could not read this file")),
    }
}
