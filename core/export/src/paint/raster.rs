//! Paints a page into pixels, and writes those as PNG.

use super::page::{Ink, Line, Mark, Page};
use playground_scene::Palette;
use std::io::Write;
use tiny_skia::{
    FillRule, IntSize, LineCap, LineJoin, Paint, Path, PathBuilder, Pixmap, PixmapPaint, Rect, Stroke,
    StrokeDash, Transform,
};

/// CSS pixels in a metre.
const PIXELS_PER_METRE: f64 = 96.0 / 0.0254;

/// Returns the page with `scale` pixels for each of its own. All are opaque.
pub(crate) fn rasterise(page: &Page, scale: f64) -> Pixmap {
    let size = page.size.scaled(scale);
    let white = vec![0xff; size.width as usize * size.height as usize * 4];
    let image = IntSize::from_wh(size.width, size.height).and_then(|size| Pixmap::from_vec(white, size));
    let mut image = image.expect("a page has a margin, and its size has been checked");
    draw(&mut image, &page.marks, Transform::from_scale(scale as f32, scale as f32));
    image
}

/// Encodes an image. The file states its resolution, so that a document shows it at the page's size.
pub(crate) fn png(image: &Pixmap, scale: f64, palette: Palette) -> Result<Vec<u8>, png::EncodingError> {
    let (mut file, density) = (vec![], (PIXELS_PER_METRE * scale).round() as u32);
    let color = if palette == Palette::Grey { png::ColorType::Grayscale } else { png::ColorType::Rgb };
    let mut encoder = png::Encoder::new(&mut file, image.width(), image.height());
    encoder.set_color(color);
    encoder.set_deflate_compression(png::DeflateCompression::Level(4));
    // Filters help photographs. A drawing with few colours is smaller without.
    encoder.set_filter(png::Filter::NoFilter);
    encoder.set_pixel_dims(Some(png::PixelDimensions {
        xppu: density,
        yppu: density,
        unit: png::Unit::Meter,
    }));
    let mut writer = encoder.write_header()?;
    let (mut stream, mut samples) = (writer.stream_writer()?, vec![]);
    for row in image.data().as_chunks::<4>().0.chunks(image.width() as usize) {
        samples.clear();
        row.iter().for_each(|pixel| samples.extend_from_slice(&pixel[..color.samples()]));
        stream.write_all(&samples)?;
    }
    stream.finish()?;
    writer.finish()?;
    Ok(file)
}

fn draw(image: &mut Pixmap, marks: &[Mark], transform: Transform) {
    let solid = |width| Stroke { width, line_join: LineJoin::Round, ..Stroke::default() };
    for mark in marks {
        match mark {
            Mark::Fill(path, ink) => image.fill_path(path, &paint(*ink), FillRule::Winding, transform, None),
            Mark::Stroke(path, ink, pen) => {
                let line_cap = if pen.has_round_caps { LineCap::Round } else { LineCap::Butt };
                let stroke =
                    Stroke { line_cap, dash: StrokeDash::new(pen.dashes.clone(), 0.0), ..solid(pen.width) };
                image.stroke_path(path, &paint(*ink), &stroke, transform, None);
            }
            Mark::Text(line, ink) => {
                let Some(path) = outline(line) else { continue };
                image.fill_path(
                    &path,
                    &paint(*ink),
                    FillRule::Winding,
                    transform.pre_concat(line.transform),
                    None,
                );
            }
            Mark::Halo(line, ink, width) => {
                let Some(path) = outline(line) else { continue };
                image.stroke_path(
                    &path,
                    &paint(*ink),
                    &solid(*width),
                    transform.pre_concat(line.transform),
                    None,
                );
            }
            Mark::Layer(marks, opacity) => {
                draw_layer(image, marks, *opacity, transform);
            }
        }
    }
}

/// Returns `None` if no part of the layer is in the image.
fn draw_layer(image: &mut Pixmap, marks: &[Mark], opacity: f32, transform: Transform) -> Option<()> {
    let whole = IntSize::from_wh(image.width(), image.height())?.to_int_rect(0, 0);
    let area = bounds(marks)?.transform(transform)?.outset(2.0, 2.0)?.round_out()?.intersect(&whole)?;
    let mut layer = Pixmap::new(area.width(), area.height())?;
    draw(&mut layer, marks, transform.post_translate(-area.x() as f32, -area.y() as f32));
    let paint = PixmapPaint { opacity, ..PixmapPaint::default() };
    image.draw_pixmap(area.x(), area.y(), layer.as_ref(), &paint, Transform::identity(), None);
    Some(())
}

/// Returns a rectangle that contains the marks.
fn bounds(marks: &[Mark]) -> Option<Rect> {
    let of_line = |line: &Line, margin: f32| {
        let around = PathBuilder::from_rect(outline(line)?.bounds().outset(margin, margin)?);
        Some(around.transform(line.transform)?.bounds())
    };
    let mut all = PathBuilder::new();
    let each = marks.iter().filter_map(|mark| match mark {
        Mark::Fill(path, _) => Some(path.bounds()),
        Mark::Stroke(path, _, pen) => path.bounds().outset(pen.width, pen.width),
        Mark::Text(line, _) => of_line(line, 0.0),
        Mark::Halo(line, _, width) => of_line(line, *width),
        Mark::Layer(marks, _) => bounds(marks),
    });
    each.for_each(|area| all.push_rect(area));
    Some(all.finish()?.bounds())
}

/// Returns the glyphs of a line as one path, in glyph units.
fn outline(line: &Line) -> Option<Path> {
    let mut path = PathBuilder::new();
    let placed = line
        .glyphs
        .iter()
        .filter_map(|(x, glyph)| glyph.outline.clone()?.transform(Transform::from_translate(*x, 0.0)));
    placed.for_each(|glyph| path.push_path(&glyph));
    path.finish()
}

fn paint(Ink { rgb: [red, green, blue], opacity }: Ink) -> Paint<'static> {
    let mut paint = Paint::default();
    paint.set_color_rgba8(red, green, blue, (opacity * 255.0).round() as u8);
    paint
}
