//! The tab that shows the run's history as text, to be copied or downloaded.

use super::state::HistoryAction;
use crate::components::tools::share::copy_with_notice;
use crate::state::{NoticeAction, use_dispatcher};
use crate::ui::file::save_text;
use crate::ui::{focus, select_all_text};
use crate::worker::jobs::history::Exported;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ExportTabProps {
    pub(super) exported: Rc<Exported>,
    pub(super) send: Callback<HistoryAction>,
}

/// The text, with a choice of its format.
#[component]
pub(super) fn ExportTab(ExportTabProps { exported, send }: &ExportTabProps) -> Html {
    let dispatcher = use_dispatcher();
    let on_copy = {
        let (exported, dispatcher) = (exported.clone(), dispatcher.clone());
        move |_| {
            focus::release_after_click();
            copy_with_notice(&dispatcher, &exported.text, "history");
        }
    };
    let on_download = {
        let exported = exported.clone();
        move |_| {
            focus::release_after_click();
            let name = if exported.is_json { "history.jsonl" } else { "history.edn" };
            if save_text(&exported.text, name).is_err() {
                dispatcher
                    .send(NoticeAction::hint("The browser blocked the download. Copy the text instead."));
            }
        }
    };
    html! {
        <div class="history-import">
            <div class="button-row">
                for (as_json, label) in [(false, "EDN"), (true, "JSON lines")] {
                    <button type="button" class="button" aria-pressed={(exported.is_json == as_json).to_string()}
                        onclick={send.reform(move |_| HistoryAction::Export { as_json })}>
                        { label }
                    </button>
                }
                <button type="button" class="button" onclick={on_copy}>{ "Copy" }</button>
                <button type="button" class="button" onclick={on_download}>{ "Download" }</button>
            </div>
            <textarea id="history-written" readonly=true rows="6" aria-label="The history of this run as text"
                value={exported.text.clone()} onfocus={select_all_text} />
            if !exported.is_json {
                <p class="fine">
                    { "For Knossos, clients are numbered from 0. A value [key value] is a tuple of jepsen.independent, and \
                       every key begins at 0." }
                </p>
            }
        </div>
    }
}
