//! The inspector.

use yew::prelude::*;

/// TODO: old `side::inspector`: the children of `<aside class="inspector">` (properties, tool buttons, state, events), as the query asks.
#[component]
pub fn Inspector() -> Html {
    html! {}
}

/// TODO: the `<dl>` in the line over the stage; nothing without facts.
#[component]
pub fn OverviewFacts() -> Html {
    html! {}
}

/// TODO: old `overview::others`: the panels, without the `.overview` element around them.
#[component]
pub fn OverviewPanels() -> Html {
    html! {}
}

/// Properties of [`Slider`].
#[derive(Properties, PartialEq)]
pub struct SliderProps {
    /// TODO
    pub scene: crate::state::Scene,
    /// TODO
    pub node: playground_core::id::NodeId,
    /// TODO
    pub dial: crate::ui::ByAddress<playground_core::protocol::Dial>,
}

/// TODO: old `dials::draw`.
#[component]
pub fn Slider(_props: &SliderProps) -> Html {
    html! {}
}
