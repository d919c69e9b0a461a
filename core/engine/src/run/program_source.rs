//! The source of a program. A recipe holds the source of a user's program, so that its link can carry the source.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::fmt;
use std::sync::{Arc, OnceLock};

/// What the slug of a user's program begins with. A hash of its source follows.
pub const PROGRAM_PREFIX: &str = "js-";
/// Maximum size of a source, in bytes.
pub const SOURCE_BYTES_MAX: usize = 96 << 10;

/// A program's source. It need not be valid. Clones share the text.
#[derive(Clone, Serialize, Deserialize)]
#[serde(into = "String", from = "String")]
pub struct ProgramSource(Arc<Contents>);

struct Contents {
    slug: String,
    text: String,
    deflated: OnceLock<Vec<u8>>,
}

impl ProgramSource {
    /// Creates the source of a user's program. Returns `None` if `text` is larger than [`SOURCE_BYTES_MAX`].
    pub fn new(text: &str) -> Option<Self> {
        (text.len() <= SOURCE_BYTES_MAX).then(|| Self::from(text.to_owned()))
    }

    /// Creates the source of a built-in program. It has the fixed `slug` instead of a hash, and is not embedded in links.
    pub fn built_in(slug: &str, text: &str) -> Self {
        Self::with_slug(slug.into(), normalised(text))
    }

    /// Returns the slug that a user's program with this source has.
    pub fn slug_of(text: &str) -> String {
        let hash = Sha256::digest(normalised(text));
        format!("{PROGRAM_PREFIX}{}", String::from_iter(hash[..8].iter().map(|byte| format!("{byte:02x}"))))
    }

    /// Returns the slug by which recipes and run texts name the program.
    pub fn slug(&self) -> &str {
        &self.0.slug
    }

    /// Returns the text, without a byte order mark or trailing white space, and with `\n` as its line end.
    pub fn text(&self) -> &str {
        &self.0.text
    }

    /// Returns the text in the format of RFC 1951.
    pub(crate) fn deflated(&self) -> &[u8] {
        self.0.deflated.get_or_init(|| compress_to_vec(self.text().as_bytes(), 9))
    }

    /// Reads what [`Self::deflated`] has returned.
    pub(crate) fn inflate(bytes: &[u8]) -> Option<Self> {
        String::from_utf8(decompress_to_vec_with_limit(bytes, SOURCE_BYTES_MAX).ok()?).ok().map(Self::from)
    }

    fn with_slug(slug: String, text: String) -> Self {
        Self(Arc::new(Contents { slug, text, deflated: OnceLock::new() }))
    }
}

impl From<String> for ProgramSource {
    fn from(text: String) -> Self {
        Self::with_slug(Self::slug_of(&text), normalised(&text))
    }
}

impl From<ProgramSource> for String {
    fn from(source: ProgramSource) -> Self {
        source.text().into()
    }
}

impl PartialEq for ProgramSource {
    fn eq(&self, other: &Self) -> bool {
        self.slug() == other.slug()
    }
}

impl fmt::Debug for ProgramSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("ProgramSource").field(&self.slug()).finish()
    }
}

fn normalised(text: &str) -> String {
    text.trim_start_matches('\u{feff}').trim_end().replace("\r\n", "\n").replace('\r', "\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recipe::{LinkError, Recipe};

    fn recipe_of(text: &str) -> Recipe {
        Recipe { source: ProgramSource::new(text), ..Recipe::new(&ProgramSource::slug_of(text)) }
    }

    fn read(slug: &str, text: &str) -> Result<Recipe, LinkError> {
        Recipe::from_bytes(&[Recipe::new(slug).to_bytes(), compress_to_vec(text.as_bytes(), 1)].concat())
    }

    #[test]
    fn a_link_holds_only_the_source_that_its_slug_names() {
        let slug = ProgramSource::slug_of("one");
        for (slug, text) in [(&*slug, "other"), ("raft", "one")] {
            assert!(matches!(read(slug, text), Err(LinkError::Trailing { .. })));
        }
        assert_eq!(read(&slug, "one").unwrap().source.unwrap().text(), "one");
    }

    #[test]
    fn reading_one_link_does_not_change_another() {
        let without_source = Recipe::new(&ProgramSource::slug_of("one"));
        let before = without_source.to_link();
        assert!(Recipe::from_link(&recipe_of("one").to_link()).unwrap().source.is_some());
        assert_eq!((without_source.to_link(), without_source.link_lacks_source()), (before, true));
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
            let recipe = recipe_of(&text);
            assert_eq!(recipe.link_lacks_source(), !is_whole);
            let read = Recipe::from_link(&recipe.to_link()).unwrap();
            assert_eq!((read.source.is_some(), read), (is_whole, recipe));
        }
    }
}
