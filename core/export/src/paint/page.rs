//! Reduces a picture to filled paths, stroked paths and lines of glyphs, in the picture's own coordinates.

use super::glyphs::{EM, Glyph, Glyphs};
use crate::Size;
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Form, Palette, Picture, Shape, Style, Text};
use std::rc::Rc;
use svgtypes::{SimplePathSegment, SimplifyingPathParser};
use tiny_skia::{Path, PathBuilder, Transform};

/// Marks on white.
pub(crate) struct Page {
    pub(super) size: Size,
    /// From back to front.
    pub(super) marks: Vec<Mark>,
}

pub(super) enum Mark {
    Fill(Path, Ink),
    Stroke(Path, Ink, Pen),
    Text(Line, Ink),
    /// The outlines of a line's glyphs, stroked with this width in glyph units.
    Halo(Line, Ink, f32),
    /// Marks that are painted together, and then blended with this opacity.
    Layer(Vec<Mark>, f32),
}

#[derive(Clone, Copy)]
pub(super) struct Ink {
    pub rgb: [u8; 3],
    pub opacity: f32,
}

/// How a path is stroked. Joins are round.
pub(super) struct Pen {
    pub width: f32,
    /// An even number of lengths.
    pub dashes: Vec<f32>,
    pub has_round_caps: bool,
}

/// One line of text.
#[derive(Clone)]
pub(super) struct Line {
    /// From glyph units, whose origin is the start of the baseline, to the page.
    pub transform: Transform,
    /// The glyphs, each with its distance from the start.
    pub glyphs: Vec<(f32, Rc<Glyph>)>,
}

impl Page {
    pub(crate) fn new(picture: &Picture, palette: Palette, glyphs: &mut Glyphs) -> Self {
        let marks = Painter { palette, glyphs, scale: 1.0 }.group(&picture.shapes, Transform::identity());
        Self { size: Size::around(picture.width, picture.height), marks }
    }

    /// Paints another picture in colour, enlarged by `scale`, with its top left corner at a point.
    pub(crate) fn add(&mut self, picture: &Picture, corner: Point, scale: f64, glyphs: &mut Glyphs) {
        let scale = snap(scale);
        let transform = Transform::from_row(scale, 0.0, 0.0, scale, snap(corner.x), snap(corner.y));
        self.marks
            .extend(Painter { palette: Palette::Color, glyphs, scale }.group(&picture.shapes, transform));
    }
}

struct Painter<'a> {
    palette: Palette,
    glyphs: &'a mut Glyphs,
    /// The factor for the widths and dashes of lines, which a path's transform does not change.
    scale: f32,
}

impl Painter<'_> {
    fn group(&mut self, shapes: &[Shape], outer: Transform) -> Vec<Mark> {
        let visible = shapes.iter().filter(|shape| shape.style.opacity > 0.0);
        visible.flat_map(|shape| fade(self.shape(shape, outer), shape.style.opacity as f32)).collect()
    }

    fn shape(&mut self, shape: &Shape, outer: Transform) -> Vec<Mark> {
        let (sin, cos) = shape.rotation.to_radians().sin_cos();
        let [sin, cos, x, y] = [sin, cos, shape.offset.x, shape.offset.y].map(snap);
        let transform = outer.pre_concat(Transform::from_row(cos, sin, -sin, cos, x, y));
        let path = match &shape.form {
            Form::Group(shapes) => return self.group(shapes, transform),
            Form::Text(text) => return self.text(text, &shape.style, transform),
            Form::Tooltip(_) => None,
            Form::Rect(area, radius) => rounded(*area, *radius),
            Form::Circle(center, radius) => {
                rounded(Rect::around(*center, radius * 2.0, radius * 2.0), *radius)
            }
            Form::Path(data) => parse(data),
        };
        let Some(path) = path.and_then(|path| path.transform(transform)) else { return vec![] };
        let Style { dashes, has_round_caps, .. } = shape.style;
        let fill = self.fill(&shape.style).map(|ink| Mark::Fill(path.clone(), ink));
        let stroke = self.stroke(&shape.style).map(|(ink, width)| {
            let dashes = dashes
                .repeat(1 + dashes.len() % 2)
                .into_iter()
                .map(|length| length as f32 * self.scale)
                .collect();
            Mark::Stroke(path, ink, Pen { width: width * self.scale, dashes, has_round_caps })
        });
        fill.into_iter().chain(stroke).collect()
    }

    fn text(&mut self, text: &Text, style: &Style, outer: Transform) -> Vec<Mark> {
        if text.content.is_empty() {
            return vec![];
        }
        let (mut glyphs, mut length) = (vec![], 0.0);
        for character in text.content.chars() {
            let glyph = self.glyphs.glyph(character, text.font.is_bold);
            glyphs.push((length, glyph.clone()));
            length += glyph.advance;
        }
        let scale = text.font.size as f32 / EM;
        // The layout only estimates the width of a rare character, and the text must not outgrow the room that it was given.
        let scale_x = scale.min((text.font.width(&text.content) as f32 + 1.0) / length);
        let x = snap(text.at.x) - length * scale_x * text.anchor.share() as f32;
        let transform = outer.pre_concat(Transform::from_row(scale_x, 0.0, 0.0, -scale, x, snap(text.at.y)));
        let line = Line { transform, glyphs };
        let halo = self.stroke(style).map(|(ink, width)| Mark::Halo(line.clone(), ink, width / scale));
        halo.into_iter().chain(self.fill(style).map(|ink| Mark::Text(line, ink))).collect()
    }

    fn fill(&self, style: &Style) -> Option<Ink> {
        let (color, opacity) = style.fill.filter(|(_, opacity)| *opacity > 0.0)?;
        Some(Ink { rgb: color.rgb(self.palette), opacity: opacity as f32 })
    }

    fn stroke(&self, style: &Style) -> Option<(Ink, f32)> {
        let (color, width) = style.stroke.filter(|(_, width)| *width > 0.0)?;
        Some((Ink { rgb: color.rgb(self.palette), opacity: 1.0 }, width as f32))
    }
}

/// Applies a shape's opacity. Only marks that can cover each other need a layer.
fn fade(mut marks: Vec<Mark>, opacity: f32) -> Vec<Mark> {
    match &mut marks[..] {
        [Mark::Fill(_, ink) | Mark::Stroke(_, ink, _) | Mark::Text(_, ink)] => ink.opacity *= opacity,
        [_, ..] if opacity < 1.0 => return vec![Mark::Layer(marks, opacity)],
        _ => {}
    }
    marks
}

/// Rounds away the last bits of a number, in which the sines of two platforms may differ.
fn snap(number: f64) -> f32 {
    (number * 4_096.0).round() as i64 as f32 / 4_096.0
}

fn rounded(Rect { x, y, w, h }: Rect, radius: f64) -> Option<Path> {
    if w <= 0.0 || h <= 0.0 {
        return None;
    }
    let [left, top, right, bottom, radius] = [x, y, x + w, y + h, radius].map(snap);
    if radius == 0.0 {
        return tiny_skia::Rect::from_ltrb(left, top, right, bottom).map(PathBuilder::from_rect);
    }
    // The distance from a corner to the control points of the cubic curve that is nearest to a quarter circle.
    let control = radius * 0.447_715;
    let mut path = PathBuilder::new();
    path.move_to(left + radius, top);
    for (x, y, dx, dy) in
        [(right, top, 1.0, 0.0), (right, bottom, 0.0, 1.0), (left, bottom, -1.0, 0.0), (left, top, 0.0, -1.0)]
    {
        path.line_to(x - dx * radius, y - dy * radius);
        let (end_x, end_y) = (x - dy * radius, y + dx * radius);
        path.cubic_to(x - dx * control, y - dy * control, x - dy * control, y + dx * control, end_x, end_y);
    }
    path.close();
    path.finish()
}

/// Reads SVG path data up to its first error, as a browser does.
pub(super) fn parse(data: &str) -> Option<Path> {
    let mut path = PathBuilder::new();
    for segment in SimplifyingPathParser::from(data).map_while(Result::ok) {
        match segment {
            SimplePathSegment::MoveTo { x, y } => path.move_to(snap(x), snap(y)),
            SimplePathSegment::LineTo { x, y } => path.line_to(snap(x), snap(y)),
            SimplePathSegment::Quadratic { x1, y1, x, y } => {
                path.quad_to(snap(x1), snap(y1), snap(x), snap(y))
            }
            SimplePathSegment::CurveTo { x1, y1, x2, y2, x, y } => {
                path.cubic_to(snap(x1), snap(y1), snap(x2), snap(y2), snap(x), snap(y));
            }
            SimplePathSegment::ClosePath => path.close(),
        }
    }
    path.finish()
}

/// Rounds a number for a file, to one part in `parts`. The result is never minus zero.
pub(super) fn round(number: f32, parts: f32) -> f32 {
    (number * parts).round() / parts + 0.0
}

/// Returns a transform in the order that SVG and PDF use.
pub(super) fn matrix(Transform { sx, ky, kx, sy, tx, ty }: Transform) -> [f32; 6] {
    [round(sx, 1e6), round(ky, 1e6), round(kx, 1e6), round(sy, 1e6), round(tx, 100.0), round(ty, 100.0)]
}
