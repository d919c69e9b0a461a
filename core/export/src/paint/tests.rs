//! Tests of the font and of the writers, on small pictures.

use super::*;
use crate::Size;
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Anchor, Color, Font, Palette, Picture, Shape};

fn page(shapes: impl IntoIterator<Item = Shape>, palette: Palette) -> Page {
    Page::new(&Picture::new(40.0, 20.0, shapes), palette, &mut Glyphs::new())
}

fn square(x: f64, color: Color) -> Shape {
    Shape::rect(Rect { x, y: 0.0, w: 10.0, h: 10.0 }, 0.0).fill(color)
}

/// Returns the grey levels of some pixels.
fn levels<const N: usize>(shape: Shape, pixels: [(u32, u32); N]) -> [u8; N] {
    let image = rasterise(&page([shape], Palette::Grey), 1.0);
    pixels.map(|(x, y)| image.pixel(x, y).unwrap().red())
}

#[test]
fn the_layouts_widths_are_those_of_the_font() {
    let mut glyphs = Glyphs::new();
    let fonts = [Font::new(1_000.0), Font::new(1_000.0).bold()];
    let listed = |character: char| fonts.map(|font| font.width(&character.to_string()));
    // Any other symbol is estimated as one of these two.
    let is_listed = |character: &char| ![listed('я'), listed('法')].contains(&listed(*character));
    let symbols = Vec::from_iter(('¡'..'\u{3000}').filter(|it| !it.is_whitespace()).filter(is_listed));
    assert!(symbols.contains(&'→'));
    for character in (' '..='~').chain(symbols) {
        let [regular, bold] =
            [false, true].map(|is_bold| f64::from(glyphs.glyph(character, is_bold).advance));
        let real = if character.is_ascii() { [regular, bold] } else { [regular.max(bold); 2] };
        // The table and the font round differently.
        let agrees = real.iter().zip(listed(character)).all(|(real, listed)| (real - listed).abs() <= 1.0);
        assert!(agrees, "{character}: {real:?} in the font, {:?} in the table", listed(character));
    }
    assert_eq!(String::from_iter(glyphs.missing()), "");
}

#[test]
fn a_translucent_group_is_blended_as_a_whole() {
    let group = Shape::group([square(0.0, Color::Ink), square(5.0, Color::Page)]).opacity(0.6);
    assert_eq!(levels(group.translate(Point::new(20.0, 5.0)), [(19, 7), (22, 7), (27, 7)]), [255, 102, 255]);
}

#[test]
fn a_shape_turns_clockwise_about_its_offset() {
    let turned = square(0.0, Color::Ink).rotate(90.0).translate(Point::new(20.0, 10.0));
    assert_eq!(levels(turned, [(15, 15), (25, 15), (25, 5), (15, 5)]), [0, 255, 255, 255]);
}

#[test]
fn arcs_dots_and_odd_dashes_are_painted_as_in_svg() {
    let arc = Shape::path("M10 10a8 8 0 0 1 16 0z").fill(Color::Ink);
    assert_eq!(levels(arc, [(18, 5), (18, 15)]), [0, 255]);
    let dot = Shape::path("M10 10h0").stroke(Color::Ink, 6.0).round_caps();
    assert_eq!(levels(dot, [(10, 10), (14, 10)]), [0, 255]);
    let dashed = Shape::path("M0 10H40").stroke(Color::Ink, 4.0).dashes(&[5.0]);
    assert_eq!(levels(dashed, [(2, 10), (7, 10), (12, 10)]), [0, 255, 0]);
}

#[test]
fn a_halo_lies_behind_its_text() {
    let letter = Shape::text(Point::new(20.0, 25.0), Anchor::Middle, Font::new(40.0), "I");
    let outlined = letter.stroke(Color::Hairline, 8.0);
    assert_eq!(levels(outlined, [(12, 10), (16, 10), (20, 10), (23, 10)]), [255, 200, 0, 200]);
}

#[test]
fn a_png_holds_the_pixels_and_their_density() {
    for (palette, first) in
        [(Palette::Color, &[0x00, 0x72, 0xb2][..]), (Palette::Grey, &Color::ToneA.rgb(Palette::Grey)[..1])]
    {
        let file = png(&rasterise(&page([square(0.0, Color::ToneA)], palette), 3.0), 3.0, palette).unwrap();
        let mut reader = ::png::Decoder::new(std::io::Cursor::new(file)).read_info().unwrap();
        assert_eq!((reader.info().size(), reader.info().pixel_dims.unwrap().xppu), ((120, 60), 11_339));
        let row = [first.repeat(30), vec![0xff; 90 * first.len()]].concat();
        assert_eq!(reader.next_row().unwrap().unwrap().data(), row);
    }
}

#[test]
fn a_gif_stores_only_what_changed_in_exact_colours() {
    let squares = [square(0.0, Color::ToneA), square(20.0, Color::ToneB)];
    let mut gif = Gif::new(Size { width: 40, height: 20 }).unwrap();
    for (count, hold_ms) in [(1, 600), (2, 850), (2, 3_000), (1, 600)] {
        gif.add(rasterise(&page(squares[..count].to_vec(), Palette::Color), 1.0), hold_ms).unwrap();
    }
    let (file, mut options) = (gif.finish().unwrap(), ::gif::DecodeOptions::new());
    options.set_color_output(::gif::ColorOutput::RGBA);
    let frames = options.read_info(&file[..]).unwrap().into_iter().map(Result::unwrap);
    let frames = frames
        .map(|it| (it.left, it.width, it.height, it.delay, u32::from_be_bytes(it.buffer.as_chunks().0[0])));
    assert_eq!(
        Vec::from_iter(frames),
        [
            (0, 40, 20, 60, 0x0072b2ff),
            (20, 10, 10, 85, 0xb35f00ff),
            (0, 1, 1, 300, 0xffffff00),
            (20, 10, 10, 60, 0xffffffff)
        ]
    );
}

#[test]
fn a_pdf_maps_each_glyph_to_its_character_in_as_many_fonts_as_it_takes() {
    let text = String::from_iter(['→'].into_iter().chain(('一'..).take(256)));
    let mut pdf = Pdf::new("");
    pdf.add(&page([Shape::text(Point::default(), Anchor::Start, Font::SMALL, &text)], Palette::Color));
    let file = String::from_utf8_lossy(&pdf.finish()).into_owned();
    assert_eq!(file.matches("/ToUnicode").count(), 2);
    for pair in ["<00> <2192>", "<FF> <4EFE>", "<00> <4EFF>"] {
        assert!(file.contains(pair), "{pair}");
    }
}

#[test]
fn the_lines_of_an_enlarged_picture_are_thicker() {
    let line = Shape::line(Point::new(0.0, 2.0), Point::new(5.0, 2.0)).stroke(Color::Ink, 2.0);
    let mut page = page([], Palette::Color);
    page.add(&Picture::new(5.0, 4.0, [line]), Point::new(10.0, 4.0), 3.0, &mut Glyphs::new());
    let image = rasterise(&page, 1.0);
    assert_eq!([6, 7, 12, 13].map(|y| image.pixel(20, y).unwrap().red()), [0xff, 0x1b, 0x1b, 0xff]);
}
