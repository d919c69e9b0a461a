//! Sharing.

use yew::prelude::*;

/// TODO: the `<section class="run-text">` in the dialog.
#[component]
pub fn SharePanel() -> Html {
    html! {}
}
