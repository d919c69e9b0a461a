//! The footer: notices, the progress of a long seek, the main actions, and the playback controls or a tour's card.

use super::notices::NoticeList;
use super::tour::TourCard;
use crate::components::controls::{MainActions, Transport};
use crate::components::inspector::nothing_selected;
use crate::components::narration::StoryLine;
use crate::components::spacetime::Scrubber;
use crate::navigation::query::{Controls, PanelName, Query};
use crate::state::{RunAction, RunState, is_plain_simulator, use_dispatcher, use_layout, use_query, use_run};
use playground_course::live::suggestion;
use yew::prelude::*;

/// The footer.
#[component]
pub(super) fn Footer() -> Html {
    let (run, query) = (use_run(), use_query());
    let is_plain = is_plain_simulator(&run, &use_layout());
    html! {
        <footer class="foot">
            <NoticeList />
            <SeekProgress />
            if is_plain || shows_live_actions(&run, &query) {
                <div class="action-row">
                    if query.controls != Some(Controls::None) {
                        <MainActions />
                    }
                    if is_plain {
                        <StoryLine>
                            <div>
                                if let Some(text) = suggestion(run.entry, &run.recipe).filter(|_| run.is_live()) {
                                    <p><b>{ "Try this: " }</b>{ text }</p>
                                } else {
                                    { nothing_selected() }
                                }
                            </div>
                        </StoryLine>
                    }
                </div>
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

/// Returns whether the footer has the main actions of a live cluster or a pair, which even a phone and a frame show.
pub(super) fn shows_live_actions(run: &RunState, query: &Query) -> bool {
    (run.is_live() || run.pair.is_some())
        && run.shown_lesson().is_none()
        && query.controls != Some(Controls::None)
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
