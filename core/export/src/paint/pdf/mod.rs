//! Writes pages as a PDF of version 1.4, which pdfLaTeX includes without a warning. It has no date and no identifier.

mod fonts;

use super::page::{Ink, Line, Mark, Page, matrix, round};
use flate2::Compression;
use flate2::write::ZlibEncoder;
use fonts::Fonts;
use pdf_writer::types::{LineCapStyle, LineJoinStyle};
use pdf_writer::{Content, Filter, Finish, Name, Rect, Ref, TextStr};
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use tiny_skia::{Path, PathSegment, Point};

/// Points in a CSS pixel.
const POINTS_PER_PIXEL: f32 = 0.75;
/// The longest side of a page that Acrobat opens, in points. TeX's limit is a little higher.
const SIDE_MAX: f32 = 14_400.0;

const CATALOG: Ref = Ref::new(1);
const PAGES: Ref = Ref::new(2);

pub(crate) struct Pdf {
    file: pdf_writer::Pdf,
    next_id: Ref,
    pages: Vec<Ref>,
    fonts: Fonts,
    /// The forms that stroke one glyph, by its character and weight.
    halos: BTreeMap<(char, bool), Ref>,
}

/// The resources that one content stream uses.
#[derive(Default)]
struct Resources {
    fonts: BTreeSet<Ref>,
    forms: BTreeSet<Ref>,
    opacities_percent: BTreeSet<u8>,
}

impl Pdf {
    pub(crate) fn new(title: &str) -> Self {
        let (mut file, mut next_id) = (pdf_writer::Pdf::new(), PAGES.next());
        file.set_version(1, 4);
        file.catalog(CATALOG).pages(PAGES);
        file.document_info(next_id.bump()).title(TextStr(title)).creator(TextStr("Quorum Playground"));
        Self { file, next_id, pages: vec![], fonts: Fonts::default(), halos: BTreeMap::new() }
    }

    pub(crate) fn add(&mut self, page: &Page) {
        let (width, height) = (page.size.width as f32, page.size.height as f32);
        let scale = POINTS_PER_PIXEL.min(SIDE_MAX / width.max(height));
        let mut content = Content::new();
        content.transform([scale, 0.0, 0.0, -scale, 0.0, height * scale]);
        content.set_fill_gray(1.0).rect(0.0, 0.0, width, height).fill_nonzero();
        let resources = self.draw(&mut content, &page.marks, Rect::new(0.0, 0.0, width, height));
        let (id, content_id) = (self.next_id.bump(), self.next_id.bump());
        self.file.stream(content_id, &deflate(content)).filter(Filter::FlateDecode);
        let mut entry = self.file.page(id);
        entry
            .parent(PAGES)
            .media_box(Rect::new(0.0, 0.0, width * scale, height * scale))
            .contents(content_id);
        resources.write(entry.resources());
        self.pages.push(id);
    }

    /// Returns the size of the file so far, in bytes.
    pub(crate) fn len(&self) -> usize {
        self.file.len()
    }

    pub(crate) fn finish(mut self) -> Vec<u8> {
        self.fonts.write(&mut self.file, &mut self.next_id);
        self.file.pages(PAGES).count(self.pages.len() as i32).kids(self.pages);
        self.file.finish()
    }

    fn draw(&mut self, content: &mut Content, marks: &[Mark], area: Rect) -> Resources {
        let mut resources = Resources::default();
        content.set_line_join(LineJoinStyle::RoundJoin);
        for mark in marks {
            content.save_state();
            match mark {
                Mark::Fill(path, ink) => {
                    resources.set_ink(content, *ink);
                    trace(content, path, 100.0).fill_nonzero();
                }
                Mark::Stroke(path, ink, pen) => {
                    resources.set_ink(content, *ink);
                    content.set_line_width(pen.width).set_dash_pattern(pen.dashes.iter().copied(), 0.0);
                    if pen.has_round_caps {
                        content.set_line_cap(LineCapStyle::RoundCap);
                    }
                    trace(content, path, 100.0).stroke();
                }
                Mark::Text(line, ink) => {
                    resources.set_ink(content, *ink);
                    resources.fonts.extend(self.fonts.show(content, line, &mut self.next_id));
                }
                Mark::Halo(line, ink, width) => {
                    resources.set_ink(content, *ink);
                    self.draw_halo(content.set_line_width(width.round()), line, &mut resources);
                }
                Mark::Layer(marks, opacity) => {
                    resources.set_opacity(content, *opacity);
                    resources.show_form(content, self.add_layer(marks, area));
                }
            }
            content.restore_state();
        }
        resources
    }

    /// A halo is not text, or a search would find each label twice.
    fn draw_halo(&mut self, content: &mut Content, line: &Line, resources: &mut Resources) {
        content.transform(matrix(line.transform));
        for (_, glyph) in &line.glyphs {
            if let Some(outline) = &glyph.outline {
                let id = self.halos.entry((glyph.character, glyph.is_bold)).or_insert_with(|| {
                    let (id, mut stroke) = (self.next_id.bump(), Content::new());
                    trace(&mut stroke, outline, 1.0).stroke();
                    let stream = deflate(stroke);
                    let mut form = self.file.form_xobject(id, &stream);
                    form.bbox(Rect::new(-1_000.0, -1_000.0, 3_000.0, 2_000.0)).filter(Filter::FlateDecode);
                    id
                });
                resources.show_form(content, *id);
            }
            content.transform([1.0, 0.0, 0.0, 1.0, glyph.advance, 0.0]);
        }
    }

    fn add_layer(&mut self, marks: &[Mark], area: Rect) -> Ref {
        let (id, mut content) = (self.next_id.bump(), Content::new());
        let resources = self.draw(&mut content, marks, area);
        let stream = deflate(content);
        let mut form = self.file.form_xobject(id, &stream);
        form.bbox(area).filter(Filter::FlateDecode);
        form.group().transparency().isolated(true);
        resources.write(form.resources());
        form.finish();
        id
    }
}

impl Resources {
    /// A grey is written as one, so that a printer uses only black ink for it.
    fn set_ink(&mut self, content: &mut Content, ink: Ink) {
        let [red, green, blue] = ink.rgb.map(|value| round(f32::from(value) / 255.0, 1_000.0));
        if ink.rgb == [ink.rgb[0]; 3] {
            content.set_fill_gray(red).set_stroke_gray(red);
        } else {
            content.set_fill_rgb(red, green, blue).set_stroke_rgb(red, green, blue);
        }
        self.set_opacity(content, ink.opacity);
    }

    fn set_opacity(&mut self, content: &mut Content, opacity: f32) {
        let percent = (opacity * 100.0).round() as u8;
        if percent < 100 {
            content.set_parameters(Name(&name(percent.into())));
            self.opacities_percent.insert(percent);
        }
    }

    fn show_form(&mut self, content: &mut Content, id: Ref) {
        content.x_object(Name(&name(id.get())));
        self.forms.insert(id);
    }

    fn write(&self, mut resources: pdf_writer::writers::Resources<'_>) {
        for (kind, ids) in [(Name(b"Font"), &self.fonts), (Name(b"XObject"), &self.forms)] {
            let mut names = resources.insert(kind).dict();
            for id in ids {
                names.pair(Name(&name(id.get())), *id);
            }
        }
        let mut states = resources.ext_g_states();
        for &percent in &self.opacities_percent {
            let opacity = f32::from(percent) / 100.0;
            states
                .insert(Name(&name(percent.into())))
                .dict()
                .pair(Name(b"CA"), opacity)
                .pair(Name(b"ca"), opacity);
        }
    }
}

/// Returns the name of a resource, from a number that no other of its kind has.
fn name(number: i32) -> Vec<u8> {
    format!("R{number}").into()
}

/// Appends a path whose numbers are rounded to one part in `parts`.
fn trace<'c>(content: &'c mut Content, path: &Path, parts: f32) -> &'c mut Content {
    let rounded = |at: Point| Point::from_xy(round(at.x, parts), round(at.y, parts));
    let mut from = Point::zero();
    for segment in path.segments() {
        let points = match segment {
            PathSegment::MoveTo(to) | PathSegment::LineTo(to) => [to; 3],
            PathSegment::CubicTo(first, second, to) => [first, second, to],
            // PDF has only cubic curves.
            PathSegment::QuadTo(Point { x, y }, to) => {
                let control = |end: Point| Point::from_xy((end.x + x * 2.0) / 3.0, (end.y + y * 2.0) / 3.0);
                [control(from), control(to), to]
            }
            PathSegment::Close => [from; 3],
        };
        let [first, second, to] = points.map(rounded);
        match segment {
            PathSegment::MoveTo(_) => content.move_to(to.x, to.y),
            PathSegment::LineTo(_) => content.line_to(to.x, to.y),
            PathSegment::Close => content.close_path(),
            _ => content.cubic_to(first.x, first.y, second.x, second.y, to.x, to.y),
        };
        from = to;
    }
    content
}

fn deflate(content: Content) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(vec![], Compression::default());
    encoder.write_all(&content.finish()).and_then(|()| encoder.finish()).expect("writing to memory succeeds")
}
