//! Decides whether a figure that is laid out on a smaller canvas and then magnified reads better than the plain figure.

use crate::geometry::{Point, Rect};
use crate::{Form, Picture, Shape, Text};

/// A picture with more texts than this is too dense to magnify.
const TEXTS_MAX: usize = 160;

/// A text with its area in the picture.
type Placed<'a> = (&'a Text, Rect);

/// Returns whether `small`, magnified by `zoom`, has the words of `plain` in the same arrangement, larger and without new collisions.
pub(super) fn is_better(small: &Picture, zoom: f64, plain: &Picture) -> bool {
    let before = texts(plain);
    let after = texts(small);
    before.len() <= TEXTS_MAX
        && lost_share(&before, &after) == 0.0
        && mean_size(&after) * zoom >= mean_size(&before)
        && collisions(&after, small) <= collisions(&before, plain)
        && !is_transposed(&before, &after)
}

/// Returns the visible, upright texts of a picture.
pub(crate) fn texts(picture: &Picture) -> Vec<Placed<'_>> {
    let mut found = vec![];
    collect_texts(&picture.shapes, Point::default(), &mut found);
    found
}

fn collect_texts<'a>(shapes: &'a [Shape], origin: Point, found: &mut Vec<Placed<'a>>) {
    for shape in shapes.iter().filter(|shape| shape.rotation == 0.0 && shape.style.opacity > 0.0) {
        let origin = Point::new(origin.x + shape.offset.x, origin.y + shape.offset.y);
        match &shape.form {
            Form::Group(shapes) => collect_texts(shapes, origin, found),
            Form::Text(text) if !text.content.is_empty() => {
                let area = text.bounds();
                found.push((text, Rect { x: area.x + origin.x, y: area.y + origin.y, ..area }.grown(-0.5)));
            }
            _ => {}
        }
    }
}

/// Returns the share of the words of `before` that `after` lacks. Line breaks may differ, and a shorter time axis may have fewer ticks.
pub(crate) fn lost_share(before: &[Placed<'_>], after: &[Placed<'_>]) -> f64 {
    let mut unmatched = Vec::from_iter(after.iter().flat_map(|(text, _)| text.content.split_whitespace()));
    let needed = before.iter().filter(|(text, _)| !is_time_tick(text));
    let words = Vec::from_iter(needed.flat_map(|(text, _)| text.content.split_whitespace()));
    let lost = words.iter().filter(|word| {
        let index = unmatched.iter().position(|other| other == *word);
        index.map(|index| unmatched.swap_remove(index)).is_none()
    });
    lost.count() as f64 / words.len().max(1) as f64
}

fn is_time_tick(text: &Text) -> bool {
    let unit = text.content.trim_start_matches(|character| matches!(character, '0'..='9' | '.'));
    !text.font.is_bold && unit.len() < text.content.len() && matches!(unit.trim_start(), "µs" | "ms" | "s")
}

fn mean_size(texts: &[Placed<'_>]) -> f64 {
    texts.iter().map(|(text, _)| text.font.size).sum::<f64>() / texts.len().max(1) as f64
}

/// Counts the texts that leave the picture or overlap an earlier text.
pub(crate) fn collisions(texts: &[Placed<'_>], picture: &Picture) -> usize {
    let colliding = texts.iter().enumerate().filter(|(index, (_, area))| {
        !area.is_inside(picture.width, picture.height)
            || texts[..*index].iter().any(|(_, other)| other.overlaps(area))
    });
    colliding.count()
}

/// Returns whether two texts of one row have moved into one column.
fn is_transposed(before: &[Placed<'_>], after: &[Placed<'_>]) -> bool {
    let same = before.iter().zip(after).filter(|(old, new)| old.0.content == new.0.content);
    let moves = Vec::from_iter(same.map(|(old, new)| (old.1.center(), new.1.center())));
    moves.iter().enumerate().any(|(index, (old, new))| {
        moves[..index].iter().any(|(other_old, other_new)| {
            (old.y - other_old.y).abs() < 0.01 && (new.x - other_new.x).abs() < 0.01
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Anchor, Font};

    fn picture(size: f64, texts: &[(f64, f64, &str)]) -> Picture {
        let shapes = texts
            .iter()
            .map(|&(x, y, text)| Shape::text(Point::new(x, y), Anchor::Middle, Font::new(size), text));
        Picture::new(300.0, 100.0, shapes)
    }

    #[test]
    fn a_magnified_figure_may_lose_only_ticks() {
        let first = (50.0, 20.0, "read");
        let plain = picture(15.0, &[first, (200.0, 20.0, "write"), (50.0, 80.0, "20 ms")]);
        let accepts = |size, second| is_better(&picture(size, &[first, second]), 1.125, &plain);
        assert!(accepts(15.0, (150.0, 20.0, "write")));
        assert!(!accepts(12.0, (150.0, 20.0, "write")), "smaller");
        assert!(!accepts(15.0, (150.0, 20.0, "wr…")), "cut");
        assert!(!accepts(15.0, (60.0, 20.0, "write")), "overlapping");
        assert!(!accepts(15.0, (299.0, 20.0, "write")), "outside");
        assert!(!accepts(15.0, (50.0, 50.0, "write")), "transposed");
    }
}
