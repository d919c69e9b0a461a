//! One cell of a grid, and text that is fitted to its room.

use crate::geometry::{Point, Rect};
use crate::path::px;
use crate::{Anchor, BoxStyle, Color, Font, Shape};
use playground_engine::view::figure::grid::{GridCell, Look};

/// Returns a text and its font, at most `font`, so that it fits a width. It loses its last parts first, and then characters.
fn fitted(mut text: &str, width: f64, font: Font) -> (String, Font) {
    let smallest = Font::SMALL.bold_if(font.is_bold);
    while let Some((first, _)) = text.rsplit_once(", ").filter(|_| smallest.width(text) > width) {
        text = first;
    }
    (smallest.shorten(text, width), font.fitted(text, width - 10.0))
}

/// Draws a text and notes under it, centred vertically in an area. Notes for which there is no room are left out.
pub(super) fn lines(area: Rect, text: &str, notes: &[&str], anchor: Anchor) -> Vec<Shape> {
    let (size, note_size) = match area.h {
        50.0.. => (18.0, 14.0),
        38.0.. => (15.0, 13.0),
        _ => (13.0, Font::SMALL.size),
    };
    let (line, note_line) = (size * 1.2, note_size * 1.25);
    let room = ((area.h + 4.0 - line) / note_line) as usize;
    let notes: Vec<_> = notes.iter().filter(|note| !note.is_empty()).take(room).collect();
    let top = area.y + (area.h - line - notes.len() as f64 * note_line) / 2.0;
    let draw = |text: &str, middle: f64, font: Font| {
        let (text, font) = fitted(text, area.w, font);
        Shape::label(Point::new(area.x + area.w * anchor.share(), middle), anchor, font, &text)
    };
    let notes = notes.into_iter().enumerate().map(|(index, note)| {
        draw(note, top + line + (index as f64 + 0.5) * note_line, Font::new(note_size)).fill(Color::Ink2)
    });
    std::iter::once(draw(text, top + line / 2.0, Font::new(size).bold())).chain(notes).collect()
}

pub(crate) fn color(cell: &GridCell) -> Color {
    cell.tone.map_or(Color::Ink2, Color::from)
}

/// Returns the style of a cell that is drawn as a box.
pub(crate) fn style(cell: &GridCell) -> BoxStyle {
    match cell.look {
        Look::Pending => BoxStyle::filled(Color::Page, Color::Ink).edge(color(cell), 1.5).dashed(),
        Look::Solid => BoxStyle::filled(color(cell), Color::OnTone).edge(Color::Page, 1.0),
        Look::Struck => BoxStyle::filled(Color::Inset, Color::Ink3).edge(Color::Edge, 1.0),
        Look::Harm => BoxStyle::HARM,
        _ => BoxStyle::outlined(color(cell), 2.0),
    }
}

/// Draws a cell that fills an area.
pub(crate) fn draw(cell: &GridCell, area: Rect, radius: f64) -> Shape {
    let style = style(cell);
    let (shapes, text_area) = match cell.look {
        Look::Text => (vec![], area),
        Look::Distance => {
            let level = area.center().y + 9.0;
            let [left, right, y] = [area.x + 3.0, area.x + area.w - 3.0, level].map(px);
            let arrows = Shape::path(format!("M{left} {y}H{right}m-6 -4l6 4l-6 4M{left} {y}m6 -4l-6 4l6 4"));
            (vec![arrows.stroke(color(cell), 2.0)], Rect { y: level - 24.0, h: 20.0, ..area })
        }
        Look::Bar(percent) => {
            let thickness = if area.h >= 44.0 { 12.0 } else { 7.0 };
            let track = Rect { y: area.y + area.h - thickness - 2.0, h: thickness, ..area };
            let filled = Rect { w: area.w * f64::from(percent.min(100)) / 100.0, ..track };
            let bars =
                vec![Shape::rect(track, 2.0).fill(Color::Inset), Shape::rect(filled, 2.0).fill(color(cell))];
            (bars, Rect { h: area.h - thickness - 4.0, ..area })
        }
        _ => (vec![style.paint(Shape::rect(area, radius))], area),
    };
    let texts = lines(text_area.inset(1.0, 0.0), &cell.text, &[&cell.note], Anchor::Middle);
    let texts = texts.into_iter().enumerate().map(|(index, line)| match (index, cell.look) {
        (0, Look::Struck) => line.fill(style.text).struck(),
        (0, _) => line.fill(style.text),
        _ => line.fill(style.secondary_text()),
    });
    Shape::group(shapes.into_iter().chain(texts))
}
