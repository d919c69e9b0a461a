//! The question.

use yew::prelude::*;

/// TODO: the `<section class="question">`.
#[component]
pub fn Question() -> Html {
    html! {}
}
