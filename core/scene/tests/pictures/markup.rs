//! Writes pictures as short SVG markup, for the generated files that the page loads. By default, colours stay CSS variables.

use playground_scene::geometry::{Point, Rect};
use playground_scene::{Form, Palette, Picture, Shape, flow, svg};

/// The SVG elements of a picture. Coordinates are rounded, to keep the file small.
pub(crate) struct Markup {
    pub(crate) elements: String,
    pub(crate) height: f64,
    has_legend: bool,
    palette: Option<Palette>,
}

impl Markup {
    pub(crate) fn of(picture: Picture) -> Self {
        Self::new(picture, true, None)
    }

    /// Leaves out the legend, and the height that the legend takes below the picture.
    pub(crate) fn without_legend(picture: Picture) -> Self {
        Self::new(picture, false, None)
    }

    /// Writes the colours themselves, for an image that is shown outside the page.
    pub(crate) fn in_color(picture: Picture) -> Self {
        Self::new(picture, true, Some(Palette::Color))
    }

    fn new(picture: Picture, has_legend: bool, palette: Option<Palette>) -> Self {
        let mut markup = Self { elements: String::new(), height: picture.height, has_legend, palette };
        picture.shapes.into_iter().for_each(|shape| markup.add(shape, Point::default()));
        markup
    }

    fn add(&mut self, shape: Shape, origin: Point) {
        let mut shape = shape.translate(origin);
        if !self.has_legend && shape.attributes.iter().any(|(_, value)| value == flow::LEGEND_CLASS) {
            if shape.offset.y > self.height / 2.0 {
                self.height = self.height.min(shape.offset.y);
            }
            return;
        }
        let is_plain = shape.rotation == 0.0 && shape.style.opacity == 1.0;
        match shape.form {
            Form::Group(children) if is_plain => {
                return children.into_iter().for_each(|child| self.add(child, shape.offset));
            }
            Form::Group(_) => {}
            _ if shape.style.fill.is_none() && shape.style.stroke.is_none() => return,
            _ if is_plain => apply_offset(&mut shape),
            _ => {}
        }
        let (name, mut attributes) = svg::element(&shape, self.palette);
        // The attributes that repeat come first, and compress as one string.
        attributes.sort_by_key(|(name, _)| is_geometry(name));
        self.elements += &format!("<{name}");
        for (name, value) in attributes {
            let value = if is_geometry(name) { rounded(&value) } else { value.into() };
            self.elements += &format!(" {name}=\"{value}\"");
        }
        self.elements.push('>');
        match shape.form {
            Form::Group(children) => children.into_iter().for_each(|child| self.add(child, Point::default())),
            Form::Text(text) => self.elements += &svg::escape(&text.content),
            _ => {}
        }
        self.elements += &format!("</{name}>");
    }
}

pub(crate) fn is_geometry(attribute: &str) -> bool {
    ["x", "y", "width", "height", "cx", "cy", "d", "transform"].contains(&attribute)
}

/// Adds `shape.offset` to the coordinates of a rectangle, circle or text, and resets the offset to zero. Other shapes are unchanged.
fn apply_offset(shape: &mut Shape) {
    let (x, y) = match &mut shape.form {
        Form::Rect(Rect { x, y, .. }, _) | Form::Circle(Point { x, y }, _) => (x, y),
        Form::Text(text) => (&mut text.at.x, &mut text.at.y),
        _ => return,
    };
    let offset = std::mem::take(&mut shape.offset);
    (*x, *y) = (*x + offset.x, *y + offset.y);
}

/// Rounds each number in `text` to an integer, except numbers below 10, since small symbols need the precision.
pub(crate) fn rounded(text: &str) -> String {
    let is_separator = |letter: char| !letter.is_ascii_digit() && letter != '.';
    let round = |part: &str| {
        let (number, separator) = part.split_at(part.trim_end_matches(is_separator).len());
        match number.parse::<f64>() {
            Ok(number) if number >= 10.0 => format!("{}{separator}", number.round()),
            _ => part.to_owned(),
        }
    };
    text.split_inclusive(is_separator).map(round).collect()
}
