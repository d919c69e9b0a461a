//! The help.

use yew::prelude::*;

/// TODO: the `<section class="help">` in the dialog.
#[component]
pub fn Help() -> Html {
    html! {}
}
