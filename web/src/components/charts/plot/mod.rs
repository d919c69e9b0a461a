//! Draws a [`Plot`] at a given size: for the figures of systems, and for the line charts of panels.

mod axes;
mod names;

use super::{legend, polyline};
use axes::Axes;
pub use axes::horizontal_ticks;
use names::Name;
use playground_core::protocol::Tone;
use playground_core::view::figure::plot::{Band, Line, LineKind, Plot};
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px};
use yew::prelude::*;

/// From this width on, in pixels, the text is larger.
const WIDE: f64 = 480.0;
/// A measured line with at most this many points has a dot at each.
const DOTS_MAX: usize = 12;
/// The number of dash patterns for lines of one kind.
const PATTERNS: usize = 4;
/// The right margin if the lines are named in a legend, in pixels. The last tick's label reaches into it.
const MARGIN: f64 = 24.0;

/// Draws a plot of `width` by `height` CSS pixels. Lines are named at their ends, or in a legend below if there is no room.
pub fn draw(plot: &Plot, width: f64, height: f64) -> Html {
    let font_size = if width >= WIDE { 14.0 } else { 12.0 };
    let names = names_of(plot);
    let column = names::Column::fit(&names, width, height, font_size);
    let axes =
        Axes::fit(plot, (width, height), column.as_ref().map_or(MARGIN, names::Column::width), font_size);
    html! {
        <>
            <svg class="plot" width={px(width)} height={px(height)} font-size={px(font_size)} aria-hidden="true">
                { axes.draw(plot) }
                { for plot.bands.iter().map(|it| band(it, &axes)) }
                for (_, level) in &plot.limits {
                    { polyline("limit", &axes.level(*level)) }
                }
                // The most important line is drawn last, on top.
                for (index, it) in plot.lines.iter().enumerate().rev() {
                    { line(it, line_class(&plot.lines, index), &axes) }
                }
                if let Some(column) = &column {
                    { column.draw(&axes) }
                }
            </svg>
            if column.is_none() {
                { legend::lines(names.iter().map(|name| (name.class.clone(), name.text))) }
            }
        </>
    }
}

/// Returns the names of the lines, limits and bands, each with the value at which it ends.
fn names_of(plot: &Plot) -> Vec<Name<'_>> {
    let lines = plot.lines.iter().enumerate().map(|(index, line)| Name {
        text: &line.label,
        class: line_class(&plot.lines, index),
        value: line.points.last().map_or(0, |point| point.1),
    });
    let limits = plot.limits.iter().map(|(text, value)| Name { text, class: "limit".into(), value: *value });
    let bands = plot.bands.iter().map(|band| Name {
        text: &band.label,
        class: "plot-band-sample".into(),
        value: band.points.last().map_or(0, |point| point.2),
    });
    limits.chain(bands).chain(lines).filter(|name| !name.text.is_empty()).collect()
}

/// Returns the classes of a line. Lines of one kind differ by their dashes, because colours stand for message kinds.
fn line_class(lines: &[Line], index: usize) -> String {
    let kind = lines[index].kind;
    let pattern = lines[..index].iter().filter(|other| other.kind == kind).count() % PATTERNS;
    let colour = match kind {
        LineKind::Theory => return format!("curve theory theory-{pattern}"),
        LineKind::Harmful => " plot-harmful",
        LineKind::Toned(Tone::A) => " plot-a",
        LineKind::Toned(Tone::B) => " plot-b",
        LineKind::Toned(Tone::C) => " plot-c",
        LineKind::Toned(Tone::D) => " plot-d",
        LineKind::Toned(Tone::E) => " plot-e",
        _ => "",
    };
    format!("curve curve-{pattern}{colour}")
}

fn line(line: &Line, class: String, axes: &Axes) -> Html {
    let points: Vec<Point> = line.points.iter().map(|&(x, y)| axes.point(x, y)).collect();
    let dots = match line.kind {
        LineKind::Theory => &[],
        _ if points.len() <= DOTS_MAX => &points[..],
        _ => &points[points.len() - 1..],
    };
    html! {
        <>
            { polyline(class.clone(), &points) }
            for dot in dots {
                <circle class={classes!("chart-dot", class.replace("curve", "dot"))} cx={px(dot.x)} cy={px(dot.y)} r="3" />
            }
        </>
    }
}

fn band(band: &Band, axes: &Axes) -> Html {
    let upper = band.points.iter().map(|&(x, _, high)| axes.point(x, high));
    let lower = band.points.iter().rev().map(|&(x, low, _)| axes.point(x, low));
    html! { <path class="plot-band" d={PathData::polyline(&upper.chain(lower).collect::<Vec<_>>()).0} /> }
}
