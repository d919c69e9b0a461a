//! Draws a part of the system that is not simulated, as a dashed band under the nodes.

use super::View;
use super::markup::decoration;
use crate::geometry::{Point, Rect};
use crate::{Anchor, Color, Font, Shape};

/// The space between the band's edge and its text, in pixels.
const PADDING: f64 = 4.0;

/// Draws the outline of the band, or of its symbol in the legend.
pub(super) fn band(area: Rect) -> Shape {
    Shape::rect(area, 0.0).fill(Color::Page).stroke(Color::Edge, 1.0).dashes(&[5.0, 3.0])
}

/// Draws the band, with a line to each node that uses the part.
pub(super) fn draw_unsimulated(view: &View<'_>) -> Shape {
    let geometry = &view.drawing.geometry;
    let mut shapes = vec![];
    if let (Some(part), Some(area)) = (&view.frame.annotations.unsimulated, geometry.band) {
        for spot in part.nodes.iter().filter_map(|node| geometry.spot(*node)) {
            let line = Shape::line(Point::new(spot.center.x, area.y), spot.center);
            shapes.push(line.stroke(Color::Edge, 1.0).dashes(&[5.0, 3.0]));
        }
        shapes.push(band(area));
        let font = Font::SMALL;
        let width = area.w - 2.0 * PADDING;
        let mut lines = font.wrap(&part.text, width);
        let lines_max = ((area.h / font.line_height()) as usize).max(1);
        if lines.len() > lines_max {
            let rest = lines.split_off(lines_max - 1).join(" ");
            lines.push(rest);
        }
        for (index, line) in lines.iter().enumerate() {
            let offset = (index as f64 + 0.5 - lines.len() as f64 / 2.0) * font.line_height();
            let at = Point::new(area.center().x, area.center().y + offset);
            shapes.push(Shape::label(at, Anchor::Middle, font, &font.shorten(line, width)).fill(Color::Ink2));
        }
    }
    decoration("unsimulated", shapes)
}
