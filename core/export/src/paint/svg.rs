//! Writes a page as SVG. Letters are outlines, so the file needs no font. Over them lies the text itself, transparent, for
//! searching and screen readers.

use super::glyphs::EM;
use super::page::{Ink, Line, Mark, Page, matrix, round};
use crate::Size;
use playground_scene::svg::escape;
use std::collections::BTreeMap;
use tiny_skia::{Path, PathSegment};

/// The font size of `<text>` elements. Their transform gives them their real size.
const TEXT_SIZE: f32 = 10.0;

pub(crate) fn write(page: &Page) -> Vec<u8> {
    let mut writer = Writer { body: String::new(), glyphs: BTreeMap::new() };
    writer.marks(&page.marks);
    let Size { width, height } = page.size;
    let (glyphs, body): (String, _) = (writer.glyphs.into_values().collect(), writer.body);
    let document = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" xmlns:xlink=\"http://www.w3.org/1999/xlink\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" font-family=\"Inter, Helvetica, Arial, sans-serif\" font-size=\"{TEXT_SIZE}\" \
         stroke-linejoin=\"round\">\n<defs>\n{glyphs}</defs>\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"#ffffff\"/>\n{body}</svg>\n"
    );
    document.into()
}

struct Writer {
    body: String,
    /// The definitions of the glyphs in use, by id. An id means the same in every file, so several can be inlined in one document.
    glyphs: BTreeMap<String, String>,
}

impl Writer {
    fn marks(&mut self, marks: &[Mark]) {
        for mark in marks {
            match mark {
                Mark::Fill(path, ink) => {
                    self.body += &format!("<path d=\"{}\" {}/>\n", data(path, 100.0), paint("fill", *ink));
                }
                Mark::Stroke(path, ink, pen) => {
                    self.body += &format!("<path d=\"{}\" {}", data(path, 100.0), stroke(*ink, pen.width));
                    if !pen.dashes.is_empty() {
                        self.body += &format!(" stroke-dasharray=\"{}\"", list(&pen.dashes));
                    }
                    self.body += if pen.has_round_caps { " stroke-linecap=\"round\"/>\n" } else { "/>\n" };
                }
                // The viewer may have a font for it.
                Mark::Text(line, ink) if lacks_a_glyph(line) => self.text(line, &paint("fill", *ink)),
                Mark::Halo(line, ..) if lacks_a_glyph(line) => {}
                Mark::Text(line, ink) => {
                    self.outlines(line, &paint("fill", *ink));
                    let length =
                        line.glyphs.last().map_or(0.0, |(x, glyph)| x + glyph.advance) * TEXT_SIZE / EM;
                    self.text(line, &format!("fill-opacity=\"0\" textLength=\"{length}\""));
                }
                Mark::Halo(line, ink, width) => self.outlines(line, &stroke(*ink, width.round())),
                Mark::Layer(marks, opacity) => {
                    self.body += &format!("<g opacity=\"{opacity:.2}\">\n");
                    self.marks(marks);
                    self.body += "</g>\n";
                }
            }
        }
    }

    fn outlines(&mut self, line: &Line, attributes: &str) {
        self.body += &format!("<g transform=\"matrix({})\" {attributes}>", list(&matrix(line.transform)));
        for (x, glyph) in &line.glyphs {
            let Some(outline) = &glyph.outline else { continue };
            let id = format!("{}{:x}", if glyph.is_bold { "qb" } else { "qr" }, u32::from(glyph.character));
            self.body += &format!("<use xlink:href=\"#{id}\" x=\"{x}\"/>");
            let define = |id: &String| format!("<path id=\"{id}\" d=\"{}\"/>\n", data(outline, 1.0));
            self.glyphs.entry(id).or_insert_with_key(define);
        }
        self.body += "</g>\n";
    }

    fn text(&mut self, line: &Line, attributes: &str) {
        let content: String = line.glyphs.iter().map(|(_, glyph)| glyph.character).collect();
        let content = escape(&content);
        let transform = list(&matrix(line.transform.pre_scale(EM / TEXT_SIZE, -EM / TEXT_SIZE)));
        let weight =
            if line.glyphs.iter().any(|(_, glyph)| glyph.is_bold) { " font-weight=\"600\"" } else { "" };
        self.body +=
            &format!("<text transform=\"matrix({transform})\"{weight} {attributes}>{content}</text>\n");
    }
}

fn lacks_a_glyph(line: &Line) -> bool {
    line.glyphs.iter().any(|(_, glyph)| glyph.is_missing)
}

fn paint(property: &str, Ink { rgb: [red, green, blue], opacity }: Ink) -> String {
    let color = format!("{property}=\"#{red:02x}{green:02x}{blue:02x}\"");
    if opacity < 1.0 { format!("{color} {property}-opacity=\"{opacity:.2}\"") } else { color }
}

fn stroke(ink: Ink, width: f32) -> String {
    format!("fill=\"none\" {} stroke-width=\"{width}\"", paint("stroke", ink))
}

fn list(numbers: &[f32]) -> String {
    numbers.iter().map(f32::to_string).collect::<Vec<_>>().join(" ")
}

/// Returns path data whose numbers are rounded to one part in `parts`.
fn data(path: &Path, parts: f32) -> String {
    let segments = path.segments().map(|segment| {
        let (command, points): (_, &[_]) = match segment {
            PathSegment::MoveTo(to) => ('M', &[to]),
            PathSegment::LineTo(to) => ('L', &[to]),
            PathSegment::QuadTo(control, to) => ('Q', &[control, to]),
            PathSegment::CubicTo(first, second, to) => ('C', &[first, second, to]),
            PathSegment::Close => ('Z', &[]),
        };
        let numbers: Vec<f32> =
            points.iter().flat_map(|at| [round(at.x, parts), round(at.y, parts)]).collect();
        format!("{command}{}", list(&numbers))
    });
    segments.collect()
}
