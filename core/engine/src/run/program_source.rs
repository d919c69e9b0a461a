//! The sources of users' programs, for their links.
//!
//! A recipe names a program by a hash of its source, and its link carries the source. `Recipe` has no field for the
//! source, and `Recipe::to_link` takes no argument. So sources are interned in one table for the process. That is safe because a slug
//! can only ever mean one text. Sources are never freed.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use sha2::{Digest, Sha256};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

/// What the slug of a user's program begins with. A hash of its source follows.
pub const PROGRAM_PREFIX: &str = "js-";
/// The largest source.
pub const SOURCE_BYTES_MAX: usize = 96 << 10;

/// A program's source. It need not be valid.
#[derive(Debug)]
pub struct ProgramSource {
    /// The slug by which recipes name it.
    pub slug: String,
    /// The text, without a byte order mark or trailing white space, and with `\n` as its line end.
    pub text: String,
    deflated: OnceLock<Vec<u8>>,
}

impl ProgramSource {
    /// Makes a source known, unless it is larger than [`SOURCE_BYTES_MAX`].
    pub fn add(text: &str) -> Option<&'static Self> {
        (text.len() <= SOURCE_BYTES_MAX).then(|| Self::new(text).register())
    }

    /// Creates the source of a built-in program. It has the fixed `slug` instead of a hash, and is not embedded in links.
    pub fn built_in(slug: &str, text: &str) -> Self {
        Self { slug: slug.into(), ..Self::new(text) }
    }

    /// Returns the slug that a source has, without making it known.
    pub fn slug_of(text: &str) -> String {
        Self::new(text).slug
    }

    /// Returns the known source with a slug.
    pub fn find(slug: &str) -> Option<&'static Self> {
        known().iter().copied().rfind(|source| source.slug == slug)
    }

    /// Returns the known sources, oldest first.
    pub fn all() -> Vec<&'static Self> {
        known().clone()
    }

    /// Returns the text in the format of RFC 1951.
    pub(crate) fn deflated(&self) -> &[u8] {
        self.deflated.get_or_init(|| compress_to_vec(self.text.as_bytes(), 9))
    }

    /// Makes a deflated source known, if it is the one with this slug.
    pub(crate) fn add_deflated(slug: &str, bytes: &[u8]) -> Option<&'static Self> {
        let text = String::from_utf8(decompress_to_vec_with_limit(bytes, SOURCE_BYTES_MAX).ok()?).ok()?;
        Some(Self::new(&text)).filter(|source| source.slug == slug).map(Self::register)
    }

    fn new(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').trim_end().replace("\r\n", "\n").replace('\r', "\n");
        let hash = String::from_iter(Sha256::digest(&text)[..8].iter().map(|byte| format!("{byte:02x}")));
        Self { slug: format!("{PROGRAM_PREFIX}{hash}"), text, deflated: OnceLock::new() }
    }

    fn register(self) -> &'static Self {
        Self::find(&self.slug).unwrap_or_else(|| {
            let source = &*Box::leak(Box::new(self));
            known().push(source);
            source
        })
    }
}

fn known() -> MutexGuard<'static, Vec<&'static ProgramSource>> {
    static KNOWN: Mutex<Vec<&'static ProgramSource>> = Mutex::new(vec![]);
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recipe::{LinkError, Recipe};

    fn read(slug: &str, text: &str) -> Result<Recipe, LinkError> {
        Recipe::from_bytes(&[Recipe::new(slug).to_bytes(), compress_to_vec(text.as_bytes(), 1)].concat())
    }

    #[test]
    fn a_link_makes_only_the_source_known_that_its_slug_names() {
        let slug = ProgramSource::slug_of("one");
        for (slug, text) in [(&*slug, "other"), ("raft", "one")] {
            assert!(matches!(read(slug, text), Err(LinkError::Trailing { .. })));
        }
        assert!(ProgramSource::find(&slug).is_none());
        assert_eq!(read(&slug, "one"), Ok(Recipe::new(&slug)));
        assert_eq!(ProgramSource::find(&slug).unwrap().text, "one");
    }

    #[test]
    fn a_link_does_not_inflate_beyond_the_limit() {
        for (bytes, is_read) in [(SOURCE_BYTES_MAX, true), (SOURCE_BYTES_MAX + 1, false)] {
            let text = "a".repeat(bytes);
            assert_eq!(read(&ProgramSource::slug_of(&text), &text).is_ok(), is_read);
        }
    }

    #[test]
    fn a_source_that_would_make_a_link_too_long_is_left_out() {
        for (hashes, is_whole) in [(2_000, true), (3_400, false)] {
            let text =
                String::from_iter((0..hashes).map(|number| ProgramSource::slug_of(&number.to_string())));
            let recipe = Recipe::new(&ProgramSource::add(&text).unwrap().slug);
            assert_eq!((recipe.link_lacks_source(), recipe.to_link().len() > 100), (!is_whole, is_whole));
            assert_eq!(Recipe::from_link(&recipe.to_link()), Ok(recipe));
        }
    }
}
