//! Finds a font of this computer for a character that the built-in font lacks.

use fontdb::{Database, Style};
use playground_export::FontFile;
use std::cell::LazyCell;

/// Returns a function that finds a font with a character. It reads no font until it is first called.
pub(crate) fn finder() -> impl FnMut(char) -> Option<FontFile> {
    let fonts = LazyCell::new(|| {
        let mut fonts = Database::new();
        fonts.load_system_fonts();
        fonts
    });
    move |character| {
        let mut faces = Vec::from_iter(fonts.faces());
        // Such a character is nearly always in the heading, which is upright, semibold and without serifs.
        faces.sort_by_key(|face| {
            let name = &face.post_script_name;
            (
                face.style != Style::Normal,
                face.monospaced,
                !name.contains("Sans"),
                face.weight.0.abs_diff(600),
                name,
            )
        });
        let read = |bytes: &[u8], index| FontFile::if_it_draws(character, bytes, index);
        faces.iter().find_map(|face| fonts.with_face_data(face.id, read)?)
    }
}
