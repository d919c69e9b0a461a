//! The buttons that open a recording, with the progress, an error or the choice of a run.

use super::files::Source;
use super::loader::{Loader, Status};
use crate::components::manual;
use crate::ui::file::take_chosen;
use crate::ui::focus::STAGE_ID;
use crate::ui::{Button, menu_item};
use playground_maelstrom::store::Overrides;
use playground_recording::Workload;
use yew::prelude::*;

const COMMAND: &str = "quorum maelstrom test -w broadcast --bin ./node --nemesis partition";

/// Renders the page before a recording is open.
pub(super) fn welcome(loader: &Loader) -> Html {
    html! {
        <main class="recording-welcome" id={STAGE_ID} tabindex="-1">
            <h2>{ "Step through a test of your own program" }</h2>
            <p>{ "See each message, fault and line of standard error, go to the evidence of a failure, and follow a value from node to node." }</p>
            { opener(loader) }
            <p>{ "This command tests a Maelstrom node in any language, and writes a recording:" }</p>
            <pre translate="no" class="recording-text">{ COMMAND }</pre>
            { manual::link_row(&[manual::MAELSTROM]) }
        </main>
    }
}

pub(super) fn opener(loader: &Loader) -> Html {
    let activity = if loader.is_judging() { "Judging the run" } else { "Reading the recording" };
    let runs = &loader.folder().runs;
    html! {
        <div class="recording-opener">
            <div class="recording-drop">
                <p>{ "Drop a .wasm module, a recording or a Maelstrom store folder here." }</p>
                <div class="button-row">
                    { file_button(loader, "recording-file", "Open a file", false) }
                    { file_button(loader, "recording-folder", "Open a folder", true) }
                    <Button label="Test a Go program" onclick={loader.callback(|loader, _| loader.test_module(None))} />
                </div>
                <p class="fine">{ "It stays on this computer." }</p>
            </div>
            if *loader.status() == Status::Reading {
                <div class="notice way" role="status">
                    <p>{ activity }</p>
                    <progress class="way-bar" aria-label={activity} />
                    <button type="button" class="button" onclick={loader.callback(|loader, _| loader.reset(Status::Choosing))}>{ "Cancel" }</button>
                </div>
            }
            if let Status::Failed(reason) | Status::Interrupted(reason, _) = loader.status() {
                <p class="recording-error" role="alert">{ format!("This can't be opened: {}.", reason.trim_end_matches('.')) }</p>
            }
            if let Status::Interrupted(_, retry) = loader.status() {
                <div class="button-row"><button type="button" class="button" onclick={retry.reform(|_| ())}>{ "Try again" }</button></div>
            }
            if let Status::NeedsWorkload(reopen) = loader.status() {
                <div class="recording-runs">
                    <h3>{ "Choose the workload: this run does not name it" }</h3>
                    for workload in Workload::ALL {
                        { menu_item(workload.name(), "", reopen.reform(move |_| Overrides { workload: Some(workload), ..Overrides::default() })) }
                    }
                </div>
            }
            if !runs.is_empty() {
                <div class="recording-runs">
                    <h3>{ format!("Choose one of {} runs, newest first", runs.len()) }</h3>
                    for (index, run) in runs.iter().enumerate() {
                        { menu_item(&run.path, "", loader.callback(move |loader, _| loader.open_run(loader.folder().clone(), index, Overrides::default()))) }
                    }
                </div>
            }
        </div>
    }
}

fn file_button(loader: &Loader, id: &'static str, label: &'static str, is_folder: bool) -> Html {
    let onchange = loader.callback(|loader, event: Event| {
        if let Some(source) = Source::of_files(take_chosen(&event)) {
            loader.open(source);
        }
    });
    html! {
        <label class={classes!("button", "file-button", (!is_folder).then_some("primary"))}>
            { label }
            <input type="file" {id} webkitdirectory={is_folder} {onchange} />
        </label>
    }
}
