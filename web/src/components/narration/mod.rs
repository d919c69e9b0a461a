//! Narration.

use yew::prelude::*;

/// TODO: old `caption::draw`.
#[component]
pub fn Caption() -> Html {
    html! {}
}

/// TODO: old `ribbon::draw`.
#[component]
pub fn PhaseRibbon() -> Html {
    html! {}
}

/// TODO: old `why::draw`, with `caption::premise`.
#[component]
pub fn StepSummary() -> Html {
    html! {}
}

/// TODO: old `banner::failure`.
#[component]
pub fn FailureBanner() -> Html {
    html! {}
}

/// TODO: old `banner::caveats`.
#[component]
pub fn Caveats() -> Html {
    html! {}
}

/// TODO: old `about::folded`.
#[component]
pub fn FoldedAbout() -> Html {
    html! {}
}

/// Properties of [`Announcer`].
#[derive(Properties, PartialEq)]
pub struct AnnouncerProps {
    /// TODO
    pub scene: crate::state::Scene,
}

/// TODO: old `why::Heard`: the live region that the stage renders.
#[component]
pub fn Announcer(_props: &AnnouncerProps) -> Html {
    html! {}
}
