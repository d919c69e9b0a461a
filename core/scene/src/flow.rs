//! Arranges small pictures in rows and columns: paragraphs, cards and legends.

use crate::geometry::{Point, Rect};
use crate::{Anchor, BoxStyle, Color, Font, Picture, Shape};

/// The CSS class of the SVG group that contains a [`legend`].
pub const LEGEND_CLASS: &str = "picture-legend";

/// Returns one line of text. An empty text takes no room.
pub fn text(content: &str, font: Font, color: Color) -> Picture {
    if content.is_empty() {
        return Picture::default();
    }
    let height = font.line_height();
    Picture::new(
        font.width(content),
        height,
        [Shape::label(Point::new(0.0, height / 2.0), Anchor::Start, font, content).fill(color)],
    )
}

/// Returns a text, broken into lines of at most `width`.
pub fn paragraph(content: &str, font: Font, color: Color, width: f64, align: Anchor) -> Picture {
    column(font.wrap(content, width).iter().map(|line| text(line, font, color)), 0.0, align)
}

/// Puts pictures one under the other. One without height gets no gap.
pub fn column(parts: impl IntoIterator<Item = Picture>, gap: f64, align: Anchor) -> Picture {
    let parts: Vec<_> = parts.into_iter().filter(|part| part.height > 0.0).collect();
    let mut whole = Picture::new(parts.iter().map(|part| part.width).fold(0.0, f64::max), 0.0, []);
    for part in parts {
        let corner = Point::new((whole.width - part.width) * align.share(), after(whole.height, gap));
        whole.add(part, corner);
    }
    whole
}

/// Puts pictures side by side. One without width gets no gap.
pub fn row(parts: impl IntoIterator<Item = Picture>, gap: f64, align: Anchor) -> Picture {
    let parts: Vec<_> = parts.into_iter().filter(|part| part.width > 0.0).collect();
    let mut whole = Picture::new(0.0, parts.iter().map(|part| part.height).fold(0.0, f64::max), []);
    for part in parts {
        let corner = Point::new(after(whole.width, gap), (whole.height - part.height) * align.share());
        whole.add(part, corner);
    }
    whole
}

/// Puts pictures side by side, in as many rows of at most `width` as they need.
pub fn rows(parts: impl IntoIterator<Item = Picture>, gap: f64, align: Anchor, width: f64) -> Vec<Picture> {
    let (mut rows, mut current, mut used) = (vec![], vec![], 0.0);
    for part in parts.into_iter().filter(|part| part.width > 0.0) {
        used = after(used, gap) + part.width;
        if used > width && !current.is_empty() {
            rows.push(row(std::mem::take(&mut current), gap, align));
            used = part.width;
        }
        current.push(part);
    }
    rows.push(row(current, gap, align));
    rows
}

/// Returns a legend of at most `width`: samples, each with its meaning.
pub fn legend(entries: impl IntoIterator<Item = (Picture, impl AsRef<str>)>, width: f64) -> Picture {
    let entries = entries.into_iter().map(|(sample, meaning)| {
        let words = paragraph(
            meaning.as_ref(),
            Font::new(13.0),
            Color::Ink2,
            width - sample.width - 6.0,
            Anchor::Start,
        );
        row([sample, words], 6.0, Anchor::Middle)
    });
    let Picture { width, height, shapes } =
        column(rows(entries, 16.0, Anchor::Middle, width), 2.0, Anchor::Start);
    Picture::new(width, height, [Shape::group(shapes).class(LEGEND_CLASS)])
}

/// Returns where the next part starts.
fn after(used: f64, gap: f64) -> f64 {
    if used > 0.0 { used + gap } else { 0.0 }
}

impl Picture {
    /// Adds a part with its top left corner at a point, and grows to hold it.
    pub fn add(&mut self, part: Self, corner: Point) {
        self.width = self.width.max(corner.x + part.width);
        self.height = self.height.max(corner.y + part.height);
        self.shapes.extend(part.shapes.into_iter().map(|shape| shape.translate(corner)));
    }

    /// Adds a margin left and right, and one above and below.
    #[must_use]
    pub fn padded(self, sides: f64, ends: f64) -> Self {
        let mut whole = Self::new(self.width + 2.0 * sides, self.height + 2.0 * ends, []);
        whole.add(self, Point::new(sides, ends));
        whole
    }

    /// Centres the picture in one that is at least this wide.
    #[must_use]
    pub fn centered_in(self, width: f64) -> Self {
        let sides = (width - self.width).max(0.0) / 2.0;
        self.padded(sides, 0.0)
    }

    /// Extends the picture downwards, to at least this height.
    #[must_use]
    pub fn with_height_min(self, height: f64) -> Self {
        Self { height: self.height.max(height), ..self }
    }

    /// Puts a box with round corners behind the picture.
    #[must_use]
    pub fn boxed(mut self, style: BoxStyle, radius: f64) -> Self {
        let area = Rect { x: 0.0, y: 0.0, w: self.width, h: self.height };
        self.shapes.insert(0, style.paint(Shape::rect(area.grown(-1.0), radius)));
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_break_where_the_next_part_does_not_fit() {
        let parts = [40.0, 0.0, 50.0, 120.0, 10.0].map(|width| Picture::new(width, 5.0, []));
        let widths: Vec<_> = rows(parts, 10.0, Anchor::Start, 100.0).iter().map(|row| row.width).collect();
        assert_eq!(widths, [100.0, 120.0, 10.0]);
    }
}
