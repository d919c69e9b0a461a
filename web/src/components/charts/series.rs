//! A line chart in a panel, drawn as a plot at the panel's width.

use super::description;
use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_engine::view::SeriesView;
use playground_engine::view::figure::plot::Plot;
use playground_scene::figures::plot;
use yew::prelude::*;

/// Renders a line chart without a heading.
pub fn series_figure(series: &SeriesView) -> Html {
    html! { <PlotFigure plot={plot::of_series(series)} lines={series.told()} /> }
}

/// Properties of [`PlotFigure`].
#[derive(Properties, PartialEq)]
pub struct PlotFigureProps {
    /// The curves to show.
    pub plot: Plot,
    /// The text version, for screen readers.
    pub lines: Vec<String>,
}

/// A plot without a heading.
#[component]
pub fn PlotFigure(props: &PlotFigureProps) -> Html {
    let node = use_node_ref();
    let width = use_element_size(&node).map_or(super::WIDTH, |(width, _)| width);
    html! {
        <>
            <div class="chart" ref={node} aria-hidden="true">
                { paint::picture(&plot::draw_in_panel(&props.plot, width)) }
            </div>
            { description(props.lines.clone()) }
        </>
    }
}
