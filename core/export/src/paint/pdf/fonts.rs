//! Embeds the glyphs in use as Type 3 fonts, with their characters. A PDF cannot hold a variable font, but it can hold outlines.

use super::{deflate, name, trace};
use crate::paint::glyphs::{EM, Glyph};
use crate::paint::page::{Line, matrix};
use pdf_writer::types::{SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Filter, Name, Rect, Ref, Str};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The fonts of a file.
#[derive(Default)]
pub(super) struct Fonts {
    fonts: Vec<Font>,
    /// The font and the code of each character and weight.
    codes: BTreeMap<(char, bool), (Ref, u8)>,
}

/// Up to 256 glyphs of one weight. A glyph's code is its index.
struct Font {
    id: Ref,
    glyphs: Vec<Rc<Glyph>>,
}

impl Fonts {
    /// Appends a line of text, and returns the fonts that it uses.
    pub(super) fn show(&mut self, content: &mut Content, line: &Line, next_id: &mut Ref) -> Vec<Ref> {
        let coded: Vec<_> = line.glyphs.iter().map(|(_, glyph)| self.code(glyph, next_id)).collect();
        let mut used = vec![];
        content.begin_text().set_text_matrix(matrix(line.transform.pre_scale(EM, EM)));
        for run in coded.chunk_by(|one, next| one.0 == next.0) {
            let (font, codes) = (run[0].0, Vec::from_iter(run.iter().map(|(_, code)| *code)));
            content.set_font(Name(&name(font.get())), 1.0).show(Str(&codes));
            used.push(font);
        }
        content.end_text();
        used
    }

    pub(super) fn write(&self, file: &mut pdf_writer::Pdf, next_id: &mut Ref) {
        self.fonts.iter().for_each(|font| font.write(file, next_id));
    }

    fn code(&mut self, glyph: &Rc<Glyph>, next_id: &mut Ref) -> (Ref, u8) {
        *self.codes.entry((glyph.character, glyph.is_bold)).or_insert_with(|| {
            let has_room = |font: &Font| font.glyphs[0].is_bold == glyph.is_bold && font.glyphs.len() < 256;
            let index = self.fonts.iter().position(has_room).unwrap_or_else(|| {
                self.fonts.push(Font { id: next_id.bump(), glyphs: vec![] });
                self.fonts.len() - 1
            });
            let font = &mut self.fonts[index];
            font.glyphs.push(glyph.clone());
            (font.id, (font.glyphs.len() - 1) as u8)
        })
    }
}

impl Font {
    fn write(&self, file: &mut pdf_writer::Pdf, next_id: &mut Ref) {
        let info = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"UCS"), supplement: 0 };
        let mut characters = UnicodeCmap::<u8>::new(Name(b"Characters"), info);
        let (mut procedures, mut all) = (vec![], Rect::new(0.0, 0.0, 0.0, 0.0));
        for (code, glyph) in (0..=u8::MAX).zip(&self.glyphs) {
            let (id, mut content) = (next_id.bump(), Content::new());
            let [x1, y1, x2, y2] = glyph.outline.as_ref().map_or([0.0; 4], |outline| {
                let area = outline.bounds();
                [area.left().floor(), area.top().floor(), area.right().ceil(), area.bottom().ceil()]
            });
            content.start_shape_glyph(glyph.advance, x1, y1, x2, y2);
            if let Some(outline) = &glyph.outline {
                trace(&mut content, outline, 1.0).fill_nonzero();
            }
            file.stream(id, &deflate(content)).filter(Filter::FlateDecode);
            all = Rect::new(all.x1.min(x1), all.y1.min(y1), all.x2.max(x2), all.y2.max(y2));
            characters.pair(code, glyph.character);
            procedures.push((glyph_name(glyph.character), id));
        }
        let characters_id = next_id.bump();
        file.stream(characters_id, &characters.finish());

        let mut font = file.type3_font(self.id);
        font.bbox(all).matrix([1.0 / EM, 0.0, 0.0, 1.0 / EM, 0.0, 0.0]).to_unicode(characters_id);
        font.first_char(0).last_char((self.glyphs.len() - 1) as u8);
        font.widths(self.glyphs.iter().map(|glyph| glyph.advance));
        font.char_procs().pairs(procedures.iter().map(|(name, id)| (Name(name.as_bytes()), *id)));
        font.encoding_custom()
            .differences()
            .consecutive(0, procedures.iter().map(|(name, _)| Name(name.as_bytes())));
    }
}

/// Returns a name by the rules of the Adobe Glyph List.
fn glyph_name(character: char) -> String {
    if character.is_ascii_alphabetic() { character.into() } else { format!("u{:04X}", u32::from(character)) }
}
