//! The outlines of characters, from the site's own font. Text is set as on the page: with tabular figures, and without kerning.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tiny_skia::{Path, PathBuilder, Transform};
use ttf_parser::gsub::{SingleSubstitution, SubstitutionSubtable};
use ttf_parser::{Face, GlyphId, OutlineBuilder, Tag};

/// Glyph units in one font size.
pub(super) const EM: f32 = 1_000.0;

static INTER: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/inter.ttf"));

/// Mathematical symbols from DejaVu Sans, each with its advance and its path.
static SYMBOLS: &[(char, f32, &str)] = &include!(concat!(env!("OUT_DIR"), "/symbols.rs"));

/// Drawn in the place of a character that no font has.
const REPLACEMENT: char = '□';

/// A TrueType or OpenType font.
pub struct FontFile {
    bytes: Vec<u8>,
    index: u32,
}

impl FontFile {
    /// Copies a font if it has an outline for a character. `index` is its place in a collection, or else 0.
    pub fn if_it_draws(character: char, bytes: &[u8], index: u32) -> Option<Self> {
        let face = Face::parse(bytes, index).ok()?;
        outline(&face, character)?.0.map(|_| Self { bytes: bytes.into(), index })
    }
}

/// One character at one weight, in glyph units.
pub(super) struct Glyph {
    pub character: char,
    pub is_bold: bool,
    /// With y upwards from the baseline; `None` for a space.
    pub outline: Option<Path>,
    pub advance: f32,
    /// Whether no font has the character.
    pub is_missing: bool,
}

/// Reads glyphs, and keeps them.
pub(crate) struct Glyphs {
    /// Finds a font for a character that the site's font lacks.
    pub find_font: Box<dyn FnMut(char) -> Option<FontFile>>,
    fallbacks: Vec<FontFile>,
    read: BTreeMap<(char, bool), Rc<Glyph>>,
}

impl Glyphs {
    pub(crate) fn new() -> Self {
        Self { find_font: Box::new(|_| None), fallbacks: vec![], read: BTreeMap::new() }
    }

    /// Returns the characters that were asked for, and that no font has.
    pub(crate) fn missing(&self) -> BTreeSet<char> {
        self.read.values().filter(|glyph| glyph.is_missing).map(|glyph| glyph.character).collect()
    }

    /// Returns whether some character was asked for that no font has.
    pub(crate) fn has_missing(&self) -> bool {
        self.read.values().any(|glyph| glyph.is_missing)
    }

    pub(super) fn glyph(&mut self, character: char, is_bold: bool) -> Rc<Glyph> {
        // XML forbids most control characters, and these two.
        let is_blank = character.is_whitespace()
            || character.is_control()
            || matches!(character, '\u{fffe}' | '\u{ffff}');
        let character = if is_blank { ' ' } else { character };
        if let Some(glyph) = self.read.get(&(character, is_bold)) {
            return glyph.clone();
        }
        let inter = face(INTER, 0, is_bold);
        let found = outline(&inter, character)
            .or_else(|| symbol(character))
            .or_else(|| self.fall_back(character, is_bold));
        let is_missing = found.is_none();
        let (outline, advance) =
            found.or_else(|| outline(&inter, REPLACEMENT)).expect("the site's font has the replacement");
        let glyph = Rc::new(Glyph { character, is_bold, outline, advance, is_missing });
        self.read.insert((character, is_bold), glyph.clone());
        glyph
    }

    fn fall_back(&mut self, character: char, is_bold: bool) -> Option<(Option<Path>, f32)> {
        let read = |font: &FontFile| outline(&face(&font.bytes, font.index, is_bold), character);
        self.fallbacks.iter().find_map(read).or_else(|| {
            self.fallbacks.push((self.find_font)(character)?);
            read(self.fallbacks.last()?)
        })
    }
}

fn symbol(character: char) -> Option<(Option<Path>, f32)> {
    let (_, advance, path) = SYMBOLS.iter().find(|(own, ..)| *own == character)?;
    Some((super::page::parse(path), *advance))
}

fn face(bytes: &[u8], index: u32, is_bold: bool) -> Face<'_> {
    let mut face = Face::parse(bytes, index).expect("the font is the site's, or has been parsed before");
    face.set_variation(Tag::from_bytes(b"wght"), if is_bold { 600.0 } else { 400.0 });
    face
}

/// Returns a character's outline and advance; `None` if the font lacks it.
fn outline(face: &Face<'_>, character: char) -> Option<(Option<Path>, f32)> {
    let id = face.glyph_index(character)?;
    let id = tabular(face, id).unwrap_or(id);
    let scale = EM / f32::from(face.units_per_em());
    let mut pen = Pen(PathBuilder::new());
    face.outline_glyph(id, &mut pen);
    let path = pen.0.finish().and_then(|path| path.transform(Transform::from_scale(scale, scale)));
    Some((path, (f32::from(face.glyph_hor_advance(id)?) * scale).round()))
}

/// Returns the glyph that the feature `tnum` puts in the place of another.
fn tabular(face: &Face<'_>, id: GlyphId) -> Option<GlyphId> {
    let table = face.tables().gsub?;
    let lookup = table.lookups.get(table.features.find(Tag::from_bytes(b"tnum"))?.lookup_indices.get(0)?)?;
    match lookup.subtables.get(0)? {
        SubstitutionSubtable::Single(SingleSubstitution::Format2 { coverage, substitutes }) => {
            substitutes.get(coverage.get(id)?)
        }
        _ => None,
    }
}

struct Pen(PathBuilder);

impl OutlineBuilder for Pen {
    fn move_to(&mut self, x: f32, y: f32) {
        self.0.move_to(x, y);
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.0.line_to(x, y);
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.0.quad_to(x1, y1, x, y);
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.0.cubic_to(x1, y1, x2, y2, x, y);
    }

    fn close(&mut self) {
        self.0.close();
    }
}
