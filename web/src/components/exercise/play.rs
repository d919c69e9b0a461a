//! The button that opens the run of an answer.

use crate::components::panel::worker_failure;
use crate::navigation::location;
use crate::state::{use_query, use_task};
use crate::ui::focus;
use crate::worker::jobs::PlayText;
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`PlayButton`].
#[derive(Properties, PartialEq)]
pub(super) struct PlayButtonProps {
    /// The run text. Give it as the key too.
    pub text: AttrValue,
}

/// Plays a run text in a worker, and goes to the run. A frame has no way back, so it offers a link to a new tab instead.
#[component]
pub(super) fn PlayButton(PlayButtonProps { text }: &PlayButtonProps) -> Html {
    let (query, task, link) = (use_query(), use_task::<PlayText>(), use_node_ref());
    let result = task.result();
    let address = result.as_deref().and_then(|played| Some(played.as_ref().ok()?.address.clone()));
    use_effect_with((address.clone(), link.clone()), |(address, link)| {
        match (address, link.cast::<Element>()) {
            (_, Some(link)) => focus::focus_in_place(&link),
            (Some(address), None) => location::go_to_fragment(address),
            (None, None) => {}
        }
    });
    let onclick = {
        let (task, text) = (task.clone(), text.to_string());
        move |_| task.start(text.clone())
    };
    html! {
        <div class="exercise-play" data-tool-panel="" tabindex="-1">
            <div class="button-row">
                if let Some(address) = address.filter(|_| query.embed) {
                    <a ref={link} class="button primary" href={format!("{}#{address}", location::base_url())} target="_blank" rel="noopener">
                        { "Open the run in a new tab" }
                    </a>
                } else {
                    <button type="button" class="button primary" {onclick}>{ "Play this" }</button>
                }
                if task.phase().is_busy() {
                    <p class="loading" role="status"><progress aria-label="Loading" />{ "Opening the run" }</p>
                }
            </div>
            if let Some(Err(error)) = result.as_deref() {
                <p class="exercise-error" role="alert">{ format!("This state can’t be played: {}.", error.text) }</p>
            }
            { worker_failure(&task) }
        </div>
    }
}
