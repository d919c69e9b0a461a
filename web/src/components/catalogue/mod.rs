//! The catalogue.

use yew::prelude::*;

/// TODO: the `<section class="shelf">` in the dialog.
#[component]
pub fn Catalogue() -> Html {
    html! {}
}
