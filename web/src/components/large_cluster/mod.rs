//! The large-cluster view.

use yew::prelude::*;

/// Properties of [`LargeCluster`].
#[derive(Properties, PartialEq)]
pub struct LargeClusterProps {
    /// TODO
    pub scene: crate::state::Scene,
}

/// TODO: old `crowd::draw`.
#[component]
pub fn LargeCluster(_props: &LargeClusterProps) -> Html {
    html! {}
}
