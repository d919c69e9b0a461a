//! A line chart in a panel, drawn as a plot at the panel's width.

use super::description;
use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_engine::view::SeriesView;
use playground_scene::figures::plot;
use yew::prelude::*;

/// Properties of [`SeriesFigure`].
#[derive(Properties, PartialEq)]
pub struct SeriesFigureProps {
    /// The curves to show.
    pub series: SeriesView,
}

/// A line chart without a heading.
#[component]
pub fn SeriesFigure(SeriesFigureProps { series }: &SeriesFigureProps) -> Html {
    let node = use_node_ref();
    let width = use_element_size(&node).map_or(super::WIDTH, |(width, _)| width);
    html! {
        <>
            <div class="chart" ref={node} aria-hidden="true">
                { paint::picture(&plot::draw_series(series, width)) }
            </div>
            { description(series.told()) }
        </>
    }
}
