//! The stage.

use yew::prelude::*;

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// TODO
    pub scene: crate::state::Scene,
    /// TODO
    pub placement: crate::state::Placement,
    /// TODO
    pub has_margin: bool,
}

/// TODO: old `Stage`; the legend goes into `#legend` if `has_margin`.
#[component]
pub fn Stage(_props: &StageProps) -> Html {
    html! {}
}
