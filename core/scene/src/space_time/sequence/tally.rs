//! What a node has collected in a phase.

use super::columns::Scale;
use crate::geometry::{Point, Rect};
use crate::{Anchor, Color, Font, Shape};
use playground_engine::view::figure::sequence::{Band, Sequence, Tally};

const CENTER: Point = Point::new(0.0, 0.0);

/// Draws a tally around the origin. It is solid once it is complete.
pub(super) fn tally(figure: &Sequence, band: &Band, tally: Tally, scale: Scale, tone: Color) -> Shape {
    let needed = band.threshold.map_or(0, |threshold| threshold.needed);
    let (count, needed, text) = match tally {
        Tally::Accepted(value) => return tag(figure, value, scale.font, scale.font + scale.dot / 2.0),
        Tally::Count(count) => {
            (count, needed, (needed > scale.dots_max).then(|| format!("{count}/{needed}")))
        }
        Tally::Share { done, of } => (done, of, Some(format!("{}%", done * 100 / of.max(1)))),
    };
    let is_complete = count >= needed;
    let (height, radius) = if text.is_some() { (20.0, 4.0) } else { (scale.dot + 7.0, scale.dot) };
    let area = Rect::around(CENTER, scale.tally_width(band), height);
    let frame =
        Shape::rect(area, radius).fill(if is_complete { tone } else { Color::Surface }).stroke(tone, 1.2);
    if let Some(text) = text {
        let filled = Rect { w: area.w * count.min(needed) as f64 / needed.max(1) as f64, ..area };
        let text = Shape::label(CENTER, Anchor::Middle, Font::SMALL.bold(), &text);
        let ink = if is_complete { Color::OnTone } else { Color::Ink };
        return Shape::group([frame, Shape::rect(filled, radius).tint(tone, 0.3), text.fill(ink)]);
    }
    let dots = (0..needed).map(|index| {
        let dot = Shape::circle(
            Point::new((index as f64 - (needed - 1) as f64 / 2.0) * scale.dot, 0.0),
            scale.dot / 3.0,
        );
        if is_complete {
            dot.fill(Color::OnTone)
        } else {
            dot.fill(if index < count { tone } else { Color::Surface }).stroke(tone, 1.2)
        }
    });
    Shape::group([frame].into_iter().chain(dots))
}

/// Draws the mark of a value in a square around the origin.
pub(super) fn tag(figure: &Sequence, value: usize, font: f64, side: f64) -> Shape {
    let mark = figure.values.get(value).map_or("", |value| &value.mark);
    let (fill, ink) = if value == 0 { (Color::Ink2, Color::Surface) } else { (Color::Surface, Color::Ink) };
    Shape::group([
        Shape::rect(Rect::around(CENTER, side, side), 3.0).fill(fill).stroke(Color::Ink2, 1.5),
        Shape::label(CENTER, Anchor::Middle, Font::new(font).bold(), mark).fill(ink),
    ])
}
