//! A line chart in a panel, drawn as a plot at the panel's width.

use super::description;
use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_core::view::SeriesView;
use playground_core::view::figure::plot::{LineKind, Plot};
use playground_scene::figures::plot;
use yew::prelude::*;

/// The height of a chart, as a share of its width and at its extremes in pixels.
const ASPECT: f64 = 0.72;
const HEIGHT_MIN: f64 = 180.0;
const HEIGHT_MAX: f64 = 300.0;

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
                { paint::picture(&plot::draw(&to_plot(series), width, (width * ASPECT).clamp(HEIGHT_MIN, HEIGHT_MAX))) }
            </div>
            { description(series.told()) }
        </>
    }
}

fn to_plot(series: &SeriesView) -> Plot {
    let mut plot = Plot::new(series.axes[0], series.axes[1]);
    for curve in &series.curves {
        let kind = if curve.is_theory { LineKind::Theory } else { LineKind::Measured };
        plot = plot.line(&curve.label, kind, curve.points.clone());
    }
    series.limits.iter().fold(plot, |plot, (name, level)| plot.limit(*name, *level))
}
