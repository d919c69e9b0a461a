//! The space-time diagram.

use yew::prelude::*;

/// TODO: old `layout::lanes`: the whole `.lanes-box` with scrubber, diagram, slide, zoom and fold buttons, and `<HistoryTool>` or `<SketchTool>` if `layout.bottom_tool` says so.
#[component]
pub fn Timeline() -> Html {
    html! {}
}
