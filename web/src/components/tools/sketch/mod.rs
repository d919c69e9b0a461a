//! The sketch.

use yew::prelude::*;

/// TODO: the `<section class="sketch">`.
#[component]
pub fn SketchTool() -> Html {
    html! {}
}
