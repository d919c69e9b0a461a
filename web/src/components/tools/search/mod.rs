//! The search.

use yew::prelude::*;

/// TODO: the `<section class="explore">`.
#[component]
pub fn SearchTool() -> Html {
    html! {}
}

/// TODO: state that outlives the panel.
#[component]
pub fn SearchProvider(props: &yew::html::ChildrenProps) -> Html {
    props.children.clone()
}
