//! The footer: notices, the progress of a long seek, and the playback controls.

use super::notices::NoticeList;
use crate::components::controls::Transport;
use crate::state::{RunAction, use_dispatcher, use_query, use_run};
use crate::ui::{Icon, IconImage};
use yew::prelude::*;

/// The footer.
#[component]
pub(super) fn Footer() -> Html {
    let query = use_query();
    html! {
        <footer class="foot">
            <NoticeList />
            <SeekProgress />
            <div class="foot-row">
                <Transport />
                if query.embed && !query.hides_links {
                    <FullPageLink />
                }
            </div>
        </footer>
    }
}

/// The progress of a background seek, with a button that stops it.
#[component]
fn SeekProgress() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let Some(seek) = &run.pending_seek else { return Html::default() };
    let activity = if seek.is_loading() { "Opening the run" } else { "Replaying the run" };
    let (step, end) = (run.frame.step, seek.phase_end());
    html! {
        <div class="notice way">
            <p>{ format!("{activity}: step {step} of {end}") }</p>
            <progress class="way-bar" max={end.max(1).to_string()} value={step.to_string()} aria-label={activity} />
            <button type="button" class="button" onclick={dispatcher.callback(RunAction::CancelSeek)}>{ "Stop here" }</button>
        </div>
    }
}

#[component]
fn FullPageLink() -> Html {
    let run = use_run();
    html! {
        <a class="full" href={run.url()} target="_blank" rel="noopener" title="Open the full page at this step">
            <IconImage icon={Icon::Full} />
            <span class="word">{ "Open full page" }</span>
        </a>
    }
}
