//! Checks that any picture must pass.

use playground_scene::geometry::{Point, Rect};
use playground_scene::{Font, Form, Palette, Picture, Shape, Text, svg};

/// Returns the visible, upright texts of a picture with their areas.
pub(crate) fn texts(picture: &Picture) -> Vec<(&Text, Rect)> {
    let mut found = vec![];
    collect_texts(&picture.shapes, Point::default(), &mut found);
    found
}

fn collect_texts<'a>(shapes: &'a [Shape], origin: Point, found: &mut Vec<(&'a Text, Rect)>) {
    for shape in shapes.iter().filter(|shape| shape.rotation == 0.0 && shape.style.opacity > 0.0) {
        let origin = Point::new(origin.x + shape.offset.x, origin.y + shape.offset.y);
        match &shape.form {
            Form::Group(shapes) => collect_texts(shapes, origin, found),
            Form::Text(text) if !text.content.is_empty() => {
                let area = text.bounds();
                found.push((text, Rect { x: area.x + origin.x, y: area.y + origin.y, ..area }));
            }
            _ => {}
        }
    }
}

/// Returns a line for each text that is too small, leaves the picture or overlaps another.
pub(crate) fn faults(name: &str, picture: &Picture) -> Vec<String> {
    if let Ok(folder) = std::env::var("PICTURES") {
        let file = format!("{folder}/{}.svg", name.replace(['/', ' '], "_"));
        std::fs::write(file, svg::document(picture, Palette::Color)).unwrap();
    }
    let texts = texts(picture);
    let mut faults = vec![];
    for (index, (text, area)) in texts.iter().enumerate() {
        let (content, area) = (&text.content, area.grown(-0.5));
        if text.font.size < Font::SMALL.size {
            faults.push(format!("{name}: “{content}” is too small"));
        }
        if !area.is_inside(picture.width, picture.height) {
            faults.push(format!("{name}: “{content}” leaves the picture"));
        }
        if let Some((other, _)) = texts[..index].iter().find(|(_, other)| other.overlaps(&area)) {
            faults.push(format!("{name}: “{content}” overlaps “{}”", other.content));
        }
    }
    faults
}
