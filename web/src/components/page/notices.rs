//! The notices over the playback controls.

use crate::components::lazy::download_progress;
use crate::state::{NoticeAction, RunAction, Severity, use_dispatcher, use_notices, use_run};
use yew::prelude::*;

/// The latest notice, or the sign that an action waits for a download, in a live region.
#[component]
pub(super) fn NoticeList() -> Html {
    let (notices, dispatcher) = (use_notices(), use_dispatcher());
    let run = use_run();
    html! {
        <div class="notices" role="status" aria-live="polite">
            if let Some(downloads) = &run.awaited_downloads {
                <div class="download-sign">
                    { download_progress(downloads) }
                    <button type="button" class="button" onclick={dispatcher.callback(RunAction::CancelDownloads)}>{ "Cancel" }</button>
                </div>
            } else if let Some((index, notice)) = notices.list.iter().enumerate().next_back() {
                <div class={classes!("notice", (notice.severity == Severity::Error).then_some("is-failure"))}>
                    <p>{ &notice.text }</p>
                    if let Some(link) = &notice.link {
                        <input class="notice-link" readonly=true value={link.clone()} aria-label="The link" />
                    }
                    if let Some(offer) = &notice.offer {
                        <button type="button" class="button" onclick={dispatcher.callback(offer.action.clone())}>
                            { offer.label }
                        </button>
                    }
                    <button type="button" class="quiet" aria-label="Close this notice"
                        onclick={dispatcher.callback(NoticeAction::Dismiss(index))}>
                        { "Close" }
                    </button>
                </div>
            }
        </div>
    }
}
