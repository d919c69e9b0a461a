//! The manual's page on the program API, beside the code.

use crate::components::manual::PROGRAM_API;
use yew::prelude::*;

/// A button that toggles the API reference for programs, which is shown in an iframe.
#[component]
pub(super) fn Reference() -> Html {
    let is_open = use_state_eq(|| false);
    let Some(src) = PROGRAM_API.address() else { return Html::default() };
    let onclick = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
    html! {
        <>
            <button type="button" class="quiet" title="Show the API reference" aria-expanded={is_open.to_string()} {onclick}>
                { if *is_open { "Hide API" } else { "API" } }
            </button>
            if *is_open {
                // By this name the manual knows to leave out its navigation.
                <iframe class="program-reference" name="reference" title="Program API" {src} />
            }
        </>
    }
}
