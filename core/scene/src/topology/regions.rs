//! Draws the regions as labelled areas, with their round trips.

use super::layout::region_areas::{RegionAreas, name_box, name_font};
use super::markup::decoration;
use crate::geometry::Point;
use crate::{Anchor, Color, Font, Shape};

pub(super) fn draw_regions(RegionAreas { areas, connectors, caption }: &RegionAreas) -> Shape {
    let mut shapes = vec![];
    for (area, name) in areas {
        let text = name_box(area, name);
        let name = name_font().shorten(name, text.w + 1.0);
        shapes.extend([
            // The tint of a partition's side shows through.
            Shape::rect(*area, 12.0).fill(Color::Inset).opacity(0.6),
            Shape::rect(*area, 12.0).stroke(Color::Edge, 1.0),
            Shape::label(Point::new(text.x, text.center().y), Anchor::Start, name_font(), &name)
                .fill(Color::Ink),
        ]);
    }
    for connector in connectors {
        let label = connector.label_box();
        shapes.extend([
            Shape::line(connector.ends[0], connector.ends[1]).stroke(Color::Edge, 1.0),
            Shape::rect(label, 4.0).fill(Color::Page),
            Shape::label(label.center(), Anchor::Middle, Font::SMALL, &connector.label).fill(Color::Ink),
        ]);
    }
    shapes.extend(caption.iter().map(|(area, line)| {
        Shape::label(area.center(), Anchor::Middle, Font::SMALL, line).fill(Color::Ink2)
    }));
    decoration("regions", shapes)
}
