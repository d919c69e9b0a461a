//! A line chart: measured and theoretical curves, and thresholds.

use super::scale::Scale;
use super::{Drawing, WIDTH, horizontal_line, label, legend, polyline};
use crate::ui::geometry::Point;
use crate::ui::svg::px;
use crate::ui::text::estimated_width;
use playground_core::view::{Curve, SeriesView};
use yew::prelude::*;

/// The edges of the plot area. All lengths are in SVG units.
const LEFT: f64 = 4.0;
const TOP: f64 = 18.0;
const BOTTOM: f64 = 118.0;
/// The height of the chart with its axis labels.
const HEIGHT: f64 = 136.0;
/// The size of a node's name at the end of a curve.
const NAME_WIDTH: f64 = 26.0;
const NAME_HEIGHT: f64 = 11.0;
/// A measured curve with at most this many points has a dot at each.
const DOTS_MAX: usize = 24;

/// Draws the curves, the thresholds and the axes.
pub(super) fn draw(view: &SeriesView) -> Drawing {
    let curves = &view.curves;
    let points = || curves.iter().flat_map(|curve| &curve.points);
    let y_values = || points().map(|point| point.1).chain(view.limits.iter().map(|(_, level)| *level));
    // If all values are 0, an upper bound puts them at the bottom and not in the middle.
    let upper_bound = y_values().all(|value| value == 0).then_some(1_000);
    let x = Scale::fit(points().map(|point| point.0), (LEFT, WIDTH - 4.0));
    let y = Scale::fit(y_values().chain([0]).chain(upper_bound), (BOTTOM, TOP));
    let shapes = html! {
        <>
            { horizontal_line("axis", LEFT, BOTTOM) }
            { thresholds(view, y) }
            for (index, curve) in curves.iter().enumerate() {
                { curve_shapes(curve, curve_class(curves, index), x, y) }
            }
            { curve_names(curves, x, y) }
            { axis_labels(view, x, y) }
        </>
    };
    let entries = curves.iter().enumerate().map(|(index, curve)| (curve_class(curves, index), &*curve.label));
    Drawing { height: HEIGHT, shapes, legend: legend::lines(entries) }
}

fn thresholds(view: &SeriesView, y: Scale) -> Html {
    // Labels alternate between two columns, so that those of close thresholds do not overlap.
    let columns = [LEFT, WIDTH / 3.0].into_iter().cycle();
    let thresholds = view.limits.iter().zip(columns).map(|((name, level), label_x)| {
        let line_y = y.position(*level);
        let label_y = if line_y < TOP + 12.0 { line_y + 12.0 } else { line_y - 4.0 };
        html! {
            <>
                { horizontal_line("limit", LEFT, line_y) }
                { label("chart-words", Point::new(label_x, label_y), None, name) }
            </>
        }
    });
    thresholds.collect()
}

fn axis_labels(view: &SeriesView, x: Scale, y: Scale) -> Html {
    let [x_axis, y_axis] = view.axes;
    let ((first, last), (lowest, highest)) = (x.bounds(), y.bounds());
    let y_label = format!("↑ {} ({} to {})", y_axis.label, y_axis.show(lowest), y_axis.show(highest));
    let below = |x, anchor, text: &str| label("chart-words", Point::new(x, HEIGHT - 4.0), Some(anchor), text);
    html! {
        <>
            { label("chart-words", Point::new(LEFT, 11.0), Some("start"), &y_label) }
            if x.has_extent() {
                { below(LEFT, "start", &x_axis.show(first)) }
                { below(WIDTH - 2.0, "end", &x_axis.show(last)) }
            }
            { below(WIDTH / 2.0, "middle", x_axis.label) }
        </>
    }
}

/// Returns the classes of a curve. Curves differ by line style, because colours stand for message kinds.
fn curve_class(curves: &[Curve], index: usize) -> String {
    let is_theory = curves[index].is_theory;
    let style = curves[..index].iter().filter(|other| other.is_theory == is_theory).count().min(3);
    if is_theory { format!("curve theory theory-{style}") } else { format!("curve curve-{style}") }
}

/// Renders short labels, such as node names, at the ends of their curves, moved apart where they would overlap.
fn curve_names(curves: &[Curve], x: Scale, y: Scale) -> Html {
    let mut placed: Vec<(Point, &str)> = Vec::new();
    for curve in curves.iter().filter(|curve| estimated_width(&curve.label) <= NAME_WIDTH) {
        let Some(&(last_x, last_y)) = curve.points.last() else { continue };
        let mut at = Point::new(x.position(last_x).max(NAME_WIDTH), y.position(last_y) - 5.0);
        let towards_middle = if at.y < (TOP + BOTTOM) / 2.0 { NAME_HEIGHT } else { -NAME_HEIGHT };
        let overlap = |a: Point, b: Point| (a.x - b.x).abs() < NAME_WIDTH && (a.y - b.y).abs() < NAME_HEIGHT;
        while placed.iter().any(|(other, _)| overlap(*other, at)) {
            at.y += towards_middle;
        }
        placed.push((at, &curve.label));
    }
    placed.into_iter().map(|(at, name)| label("chart-name", at, Some("end"), name)).collect()
}

fn curve_shapes(curve: &Curve, class: String, x: Scale, y: Scale) -> Html {
    let points: Vec<Point> =
        curve.points.iter().map(|point| Point::new(x.position(point.0), y.position(point.1))).collect();
    html! {
        <>
            { polyline(class, &points) }
            if !curve.is_theory && points.len() <= DOTS_MAX {
                for point in &points {
                    <circle class="chart-dot" cx={px(point.x)} cy={px(point.y)} r="2.5" />
                }
            }
        </>
    }
}
