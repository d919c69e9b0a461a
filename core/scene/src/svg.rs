//! Maps shapes to SVG elements, for the page's DOM and for files.

use crate::geometry::Point;
use crate::path::{px, translate};
use crate::{Anchor, Color, Form, Palette, Picture, Shape, Style};
use std::borrow::Cow;

/// The name and value of an attribute.
pub type Attribute = (&'static str, Cow<'static, str>);

/// Returns the name and the attributes of a shape's element. Without a palette, colours follow the page's theme.
///
/// The root element must have `stroke-linejoin="round"`.
pub fn element(shape: &Shape, palette: Option<Palette>) -> (&'static str, Vec<Attribute>) {
    let mut attributes: Vec<Attribute> = Vec::with_capacity(8);
    let mut set_lengths = |lengths: &[(&'static str, f64)]| {
        let nonzero = lengths.iter().filter(|(_, length)| *length != 0.0);
        attributes.extend(nonzero.map(|(name, length)| (*name, px(*length).into())));
    };
    let name = match &shape.form {
        Form::Group(_) => "g",
        Form::Tooltip(_) => return ("title", attributes),
        Form::Rect(area, radius) => {
            set_lengths(&[
                ("x", area.x),
                ("y", area.y),
                ("width", area.w),
                ("height", area.h),
                ("rx", *radius),
            ]);
            "rect"
        }
        Form::Circle(center, radius) => {
            set_lengths(&[("cx", center.x), ("cy", center.y), ("r", *radius)]);
            "circle"
        }
        Form::Path(data) => {
            attributes.push(("d", data.clone().into()));
            "path"
        }
        Form::Text(text) => {
            set_lengths(&[("x", text.at.x), ("y", text.at.y), ("font-size", text.font.size)]);
            attributes.extend(text.font.is_bold.then(|| ("font-weight", "600".into())));
            attributes.extend(shape.style.stroke.map(|_| ("paint-order", "stroke".into())));
            match text.anchor {
                Anchor::Start => {}
                Anchor::Middle => attributes.push(("text-anchor", "middle".into())),
                Anchor::End => attributes.push(("text-anchor", "end".into())),
            }
            "text"
        }
    };
    if name != "g" {
        push_paint(&mut attributes, &shape.style, palette);
    }
    if shape.style.opacity < 1.0 {
        attributes.push(("opacity", format!("{:.2}", shape.style.opacity).into()));
    }
    if shape.rotation != 0.0 {
        attributes.push((
            "transform",
            format!("{} rotate({})", translate(shape.offset), px(shape.rotation)).into(),
        ));
    } else if shape.offset != Point::default() {
        attributes.push(("transform", translate(shape.offset).into()));
    }
    (name, attributes)
}

fn push_paint(attributes: &mut Vec<Attribute>, style: &Style, palette: Option<Palette>) {
    let value = |color: Color| match palette.map(|palette| color.rgb(palette)) {
        Some([red, green, blue]) => Cow::Owned(format!("#{red:02x}{green:02x}{blue:02x}")),
        None => Cow::Borrowed(color.css()),
    };
    attributes.push(("fill", style.fill.map_or("none".into(), |(color, _)| value(color))));
    if let Some((_, opacity)) = style.fill.filter(|(_, opacity)| *opacity < 1.0) {
        attributes.push(("fill-opacity", format!("{opacity:.2}").into()));
    }
    let Some((color, width)) = style.stroke else { return };
    attributes.extend([("stroke", value(color)), ("stroke-width", px(width).into())]);
    if !style.dashes.is_empty() {
        let lengths: Vec<String> = style.dashes.iter().copied().map(px).collect();
        attributes.push(("stroke-dasharray", lengths.join(" ").into()));
    }
    if style.has_round_caps {
        attributes.push(("stroke-linecap", "round".into()));
    }
}

/// Returns a picture as an SVG file with a white background.
pub fn document(picture: &Picture, palette: Palette) -> String {
    let (width, height) = (picture.width.ceil(), picture.height.ceil());
    let mut file = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         font-family=\"Inter, Helvetica, Arial, sans-serif\" stroke-linejoin=\"round\">\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"#ffffff\"/>\n"
    );
    for shape in &picture.shapes {
        write(&mut file, shape, palette);
    }
    file + "</svg>\n"
}

fn write(file: &mut String, shape: &Shape, palette: Palette) {
    let (name, attributes) = element(shape, Some(palette));
    file.extend(["<", name]);
    for (name, value) in attributes {
        file.extend([" ", name, "=\"", &value, "\""]);
    }
    file.push('>');
    match &shape.form {
        Form::Group(shapes) => shapes.iter().for_each(|shape| write(file, shape, palette)),
        Form::Text(text) => file.push_str(&escape(&text.content)),
        Form::Tooltip(content) => file.push_str(&escape(content)),
        Form::Rect(..) | Form::Circle(..) | Form::Path(_) => {}
    }
    file.extend(["</", name, ">\n"]);
}

/// Escapes text for use inside an XML element, and replaces control characters with spaces.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace(char::is_control, " ")
}
