//! Charts.

use yew::prelude::*;

/// Properties of [`Chart`].
#[derive(Properties, PartialEq)]
pub struct ChartProps {
    /// TODO
    pub panel: playground_core::view::Panel,
}

/// TODO: old `chart::draw`; renders nothing for a panel that is no chart.
#[component]
pub fn Chart(_props: &ChartProps) -> Html {
    html! {}
}

/// Properties of [`SeriesFigure`].
#[derive(Properties, PartialEq)]
pub struct SeriesFigureProps {
    /// TODO
    pub series: playground_core::view::SeriesView,
}

/// TODO: old `chart::figure`.
#[component]
pub fn SeriesFigure(_props: &SeriesFigureProps) -> Html {
    html! {}
}
