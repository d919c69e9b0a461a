//! Draws a [`Plot`] at a given size: for the figures of systems, and for the line charts of panels.

mod axes;
mod names;

use super::{LEGEND_GAP, font_for};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Picture, Shape, flow};
use axes::Axes;
pub use axes::horizontal_ticks;
use names::Name;
use playground_engine::view::SeriesView;
use playground_engine::view::figure::plot::{Band, Line, LineKind, Plot};

/// A measured line with at most this many points has a marker at each.
const MARKERS_MAX: usize = 12;
/// The dashes of successive measured lines of one colour.
const MEASURED_DASHES: [&[f64]; 4] = [&[], &[7.0, 4.0], &[2.0, 3.0], &[12.0, 3.0]];
/// The dashes of successive lines of theory.
const THEORY_DASHES: [&[f64]; 4] = [&[6.0, 3.0], &[1.5, 3.0], &[12.0, 3.0, 2.0, 3.0], &[16.0, 5.0]];
/// The right margin if the lines are named in a legend. The last tick's label reaches into it.
const MARGIN: f64 = 30.0;
/// The length of the piece of line beside a name.
const SAMPLE_WIDTH: f64 = 18.0;
/// The height of a panel's chart, as a share of its width and at its extremes in pixels.
const ASPECT: f64 = 0.72;
const HEIGHT_MIN: f64 = 180.0;
const HEIGHT_MAX: f64 = 300.0;

/// Lays out the line chart of a panel, without its heading.
pub fn draw_series(series: &SeriesView, width: f64) -> Picture {
    draw_in_panel(&of_series(series), width)
}

/// Lays out a plot at the height that suits a panel of this width.
pub fn draw_in_panel(plot: &Plot, width: f64) -> Picture {
    draw(plot, width, (width * ASPECT).clamp(HEIGHT_MIN, HEIGHT_MAX))
}

/// Converts the line chart of a panel to a plot.
pub fn of_series(series: &SeriesView) -> Plot {
    let mut plot = Plot::new(series.axes[0], series.axes[1]);
    for curve in &series.curves {
        let kind = if curve.is_theory { LineKind::Theory } else { LineKind::Measured };
        plot = plot.line(&curve.label, kind, curve.points.clone());
    }
    series.limits.iter().fold(plot, |plot, (name, level)| plot.limit(*name, *level))
}

/// Lays out a plot. Lines are named at their ends, or in a legend below `height` if there is no room.
pub fn draw(plot: &Plot, width: f64, height: f64) -> Picture {
    let (font, names) = (font_for(width), names_of(plot));
    let column = names::Column::fit(&names, width, height, font.bold());
    let axes = Axes::fit(plot, (width, height), column.as_ref().map_or(MARGIN, names::Column::width), font);
    let mut shapes = vec![axes.draw(plot)];
    shapes.extend(plot.bands.iter().map(|band| shaded(outline(band, &axes))));
    shapes.extend(plot.limits.iter().map(|(_, level)| limit(axes.level(*level))));
    // The most important line is drawn last, on top.
    for (index, own) in plot.lines.iter().enumerate().rev() {
        let points: Vec<Point> = own.points.iter().map(|&(x, y)| axes.point(x, y)).collect();
        let marked = if points.len() <= MARKERS_MAX { &points[..] } else { &points[points.len() - 1..] };
        shapes.push(line(&plot.lines, index, &points, marked));
    }
    shapes.push(axes.draw_annotations(plot));
    if let Some(column) = column {
        shapes.push(column.draw(&axes));
        return Picture::new(width, height, shapes);
    }
    let entries = names.into_iter().map(|name| (Picture::new(SAMPLE_WIDTH, 0.0, [name.sample]), name.text));
    flow::column(
        [Picture::new(width, height, shapes), flow::legend(entries, width)],
        LEGEND_GAP,
        Anchor::Start,
    )
}

/// Returns the names of the lines, limits and bands, each with the value at which it ends.
fn names_of(plot: &Plot) -> Vec<Name<'_>> {
    let [left, middle, right] = [0.0, 0.5, 1.0].map(|share| Point::new(share * SAMPLE_WIDTH, 0.0));
    let lines = plot.lines.iter().enumerate().map(|(index, own)| Name {
        text: &own.label,
        sample: line(&plot.lines, index, &[left, right], &[middle]),
        value: own.points.last().map_or(0, |point| point.1),
    });
    let limits =
        plot.limits.iter().map(|(text, value)| Name { text, sample: limit([left, right]), value: *value });
    let bands = plot.bands.iter().map(|band| Name {
        text: &band.label,
        sample: shaded(Shape::rect(Rect::around(middle, SAMPLE_WIDTH, 10.0), 0.0)),
        value: band.points.last().map_or(0, |point| point.2),
    });
    limits.chain(bands).chain(lines).filter(|name| !name.text.is_empty()).collect()
}

/// Draws points in the style of a line. Lines differ by dashes and markers, because colours stand for message kinds.
fn line(lines: &[Line], index: usize, points: &[Point], marked: &[Point]) -> Shape {
    let kind = lines[index].kind;
    let pattern = lines[..index].iter().filter(|other| other.kind == kind).count() % MEASURED_DASHES.len();
    let path = Shape::path(PathData::polyline(points).0);
    let color = match kind {
        LineKind::Theory => return path.stroke(Color::Ink2, 1.25).dashes(THEORY_DASHES[pattern]),
        LineKind::Harmful => Color::Danger,
        LineKind::Toned(tone) => tone.into(),
        _ => Color::Ink,
    };
    // The markers shift after each round of dashes, so that sixteen lines differ.
    let marker = match (index + index / 4) % 4 {
        0 => Shape::circle(Point::default(), 3.5).fill(color),
        1 => Shape::path("M-3-3h6v6h-6z").fill(Color::Page).stroke(color, 1.5),
        2 => Shape::path("M0-5l4.5 8h-9z").fill(color),
        _ => Shape::circle(Point::default(), 3.0).fill(Color::Page).stroke(color, 1.5),
    };
    let markers = marked.iter().map(|point| marker.clone().translate(*point));
    Shape::group([path.stroke(color, 2.2).dashes(MEASURED_DASHES[pattern])].into_iter().chain(markers))
}

fn limit([from, to]: [Point; 2]) -> Shape {
    Shape::line(from, to).stroke(Color::Ink2, 1.0).dashes(&[2.0, 3.0])
}

fn shaded(area: Shape) -> Shape {
    area.tint(Color::ToneA, 0.18)
}

fn outline(band: &Band, axes: &Axes) -> Shape {
    let upper = band.points.iter().map(|&(x, _, high)| axes.point(x, high));
    let lower = band.points.iter().rev().map(|&(x, low, _)| axes.point(x, low));
    let points: Vec<Point> = upper.chain(lower).collect();
    let path = Shape::path(PathData::polyline(&points).0);
    // A band that has only just begun has no area to shade.
    let is_thin = points.iter().all(|point| (point.x - points[0].x).abs() < 2.0);
    if is_thin { path.stroke(Color::ToneA, 4.0).opacity(0.3) } else { path }
}
