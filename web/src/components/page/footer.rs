//! The footer: notices, the progress of a long seek, and the playback controls or a tour's card.

use super::notices::NoticeList;
use super::tour::TourCard;
use crate::components::controls::{LiveControls, Transport};
use crate::components::spacetime::Scrubber;
use crate::navigation::query::{Controls, PanelName};
use crate::state::{RunAction, use_dispatcher, use_query, use_run};
use yew::prelude::*;

/// The footer.
#[component]
pub(super) fn Footer() -> Html {
    let (run, query) = (use_run(), use_query());
    html! {
        <footer class="foot">
            <NoticeList />
            <SeekProgress />
            if run.is_live() && run.shown_lesson().is_none() && query.controls != Some(Controls::None) {
                <LiveControls />
            }
            if run.tour.is_some() {
                <TourCard />
            } else {
                <Transport>
                    if query.shows(PanelName::Timeline, true) || query.shows(PanelName::Spacetime, true) {
                        <Scrubber />
                    }
                </Transport>
            }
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
