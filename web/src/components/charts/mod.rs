//! Charts for the panels that protocols describe: curves, time intervals and graphs.
//!
//! Each chart comes with a text version for screen readers.

mod graph;
mod legend;
mod series;
mod spans;

use crate::ui::Section;
use playground_engine::view::{Panel, Tint};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{PathData, px};
pub use series::{PlotFigure, series_figure};
use yew::prelude::*;

/// The width of a chart in SVG units. Intervals and graphs are scaled to the width of their panel.
const WIDTH: f64 = 280.0;

/// Properties of [`Chart`].
#[derive(Properties, PartialEq)]
pub struct ChartProps {
    /// The panel to show.
    pub panel: Panel,
}

/// A chart under its heading. Renders nothing for a panel that is no chart.
#[component]
pub fn Chart(ChartProps { panel }: &ChartProps) -> Html {
    let (title, figure) = match panel {
        Panel::Series(view) => (view.title, series_figure(view)),
        Panel::Spans(view) => (view.title, spans::draw(view).render(view.told())),
        Panel::Graph(view) => (view.title, graph::draw(view).render(view.told())),
        _ => return Html::default(),
    };
    html! { <Section {title}>{ figure }</Section> }
}

/// The visible parts of a chart.
struct Drawing {
    /// The height, in SVG units.
    height: f64,
    /// The content of the `<svg>`.
    shapes: Html,
    /// The legend under the chart.
    legend: Html,
}

impl Drawing {
    /// Renders the chart, with the `lines` of its text version for screen readers.
    fn render(self, lines: Vec<String>) -> Html {
        html! {
            <>
                <svg class="chart" viewBox={format!("0 0 {WIDTH} {}", self.height)} aria-hidden="true">
                    { self.shapes }
                </svg>
                { description(lines) }
                { self.legend }
            </>
        }
    }
}

/// Renders a chart's text version, for screen readers.
fn description(lines: Vec<String>) -> Html {
    html! {
        <ul class="hidden">
            for line in lines {
                <li>{ line }</li>
            }
        </ul>
    }
}

/// Returns the CSS class of a tint.
const fn tint_class(tint: Tint) -> &'static str {
    match tint {
        Tint::Plain => "plain",
        Tint::Strong => "strong",
        Tint::Believed => "believed",
        Tint::Wrong => "wrong",
    }
}

/// Renders a text. `anchor` is its `text-anchor`.
pub fn label(class: &'static str, at: Point, anchor: Option<&'static str>, text: &str) -> Html {
    html! { <text {class} x={px(at.x)} y={px(at.y)} text-anchor={anchor}>{ text }</text> }
}

/// Renders straight lines through the points.
pub fn polyline(class: impl Into<Classes>, points: &[Point]) -> Html {
    html! { <path class={class.into()} d={PathData::polyline(points).0} /> }
}

/// Renders a line across the chart, from `left` to the right edge.
fn horizontal_line(class: &'static str, left: f64, y: f64) -> Html {
    polyline(class, &[Point::new(left, y), Point::new(WIDTH, y)])
}

fn rounded_rect(class: Classes, area: Rect) -> Html {
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)} rx="3" /> }
}
