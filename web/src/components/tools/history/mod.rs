//! The history.

use yew::prelude::*;

/// TODO: the `<section class="history">`.
#[component]
pub fn HistoryTool() -> Html {
    html! {}
}

/// TODO: state that outlives the panel.
#[component]
pub fn HistoryProvider(props: &yew::html::ChildrenProps) -> Html {
    props.children.clone()
}
