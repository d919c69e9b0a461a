//! Controls.

use yew::prelude::*;

/// TODO: old `transport::draw`, with the controls that the query asks for, and its clock animated by the painter.
#[component]
pub fn Transport() -> Html {
    html! {}
}

/// TODO: old `choice::draw`.
#[component]
pub fn Chooser() -> Html {
    html! {}
}

/// TODO: old `params::switches`: the children of `.switches`.
#[component]
pub fn Switches() -> Html {
    html! {}
}
