//! Draws instants on the time axis as labelled diamonds. Some instants also get a vertical line through all rows.

use super::layout::{Layout, TOP, Taken};
use super::{line, text};
use crate::figures::grid::cell;
use crate::geometry::Point;
use crate::{Color, Shape};
use playground_engine::view::figure::grid::Look;
use playground_engine::view::figure::intervals::{Intervals, Mark};

/// Half the width of the diamond that marks a point in time, in pixels. Must match the SVG path in [`draw`].
const RADIUS: f64 = 7.0;

fn color(mark: &Mark) -> Color {
    if mark.cell.look == Look::Harm { Color::Danger } else { cell::color(&mark.cell) }
}

pub(super) fn guides<'a>(figure: &'a Intervals, layout: &'a Layout) -> impl Iterator<Item = Shape> {
    figure.rows.iter().flat_map(|row| &row.marks).filter(|mark| mark.has_guide).map(|mark| {
        let x = layout.axis.x(mark.at);
        line((x, TOP), (x, layout.axis_y)).stroke(color(mark), 1.5).dashes(&[5.0, 3.0])
    })
}

/// Draws each of `marks` (points in time) as a diamond at `y`, labelled if there is room. Later marks have priority for label space.
pub(super) fn draw(marks: &[Mark], y: f64, taken: &mut Taken, layout: &Layout) -> Vec<Shape> {
    let font = layout.font.bold();
    let xs = Vec::from_iter(marks.iter().map(|mark| layout.axis.x(mark.at)));
    xs.iter().for_each(|x| taken.add(x - RADIUS, x + RADIUS));
    let mut shapes = vec![];
    for (mark, x) in marks.iter().zip(xs).rev() {
        let diamond = Shape::path("M0 -8L7 0L0 8L-7 0Z").translate(Point::new(x, y));
        shapes.push(match mark.cell.look {
            Look::Solid | Look::Harm => diamond.fill(color(mark)).stroke(Color::Page, 1.0),
            _ => diamond.fill(Color::Surface).stroke(color(mark), 2.0),
        });
        let width = font.width(&mark.cell.text) + 6.0;
        let reach = RADIUS + width + 0.1;
        let bounds = ((x - reach).max(layout.left), (x + reach).min(layout.width));
        let ink = if mark.cell.look == Look::Harm { Color::Danger } else { Color::Ink };
        let place = taken.place(width, x + 1.0, bounds);
        shapes.extend(place.map(|x| text(x, y, font, &mark.cell.text).fill(ink).halo()));
    }
    shapes
}
