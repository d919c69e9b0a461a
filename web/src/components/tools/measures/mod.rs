//! The measures.

use yew::prelude::*;

/// TODO: the `<section class="measures">`.
#[component]
pub fn MeasuresTool() -> Html {
    html! {}
}

/// TODO: state that outlives the panel.
#[component]
pub fn MeasuresProvider(props: &yew::html::ChildrenProps) -> Html {
    props.children.clone()
}
