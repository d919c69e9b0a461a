//! The two forms of a homework link. Both are stored formats.
//!
//! Version 1 of the fragment is `homework/v1.` and the Markdown as a zlib stream in unpadded base64url.
//! The stream's checksum reveals damage.

use super::Selection;
use crate::lesson::LESSON_BYTES_MAX;
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use percent_encoding::percent_decode_str;
use playground_engine::fingerprint::Fingerprint;
use std::hash::Hasher;

/// The start of a fragment that carries homework.
pub const FRAGMENT_PREFIX: &str = "homework/";
/// Maximum length of a fragment that is written, in characters.
pub const FRAGMENT_CHARS_MAX: usize = 16_000;
/// The error for a link that is incomplete.
pub const CUT_OFF: &str = "the homework link is cut off or damaged: copy the whole link again";
const VERSION: u32 = 1;

/// A link that sets homework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Link {
    /// Tasks of a lesson on the site. Read the lesson, and pass its Markdown to [`derive()`](super::derive()).
    Hosted {
        /// The decoded value of `?lesson=`, such as `course/raft.md`.
        lesson: String,
        /// The tasks.
        selection: Selection,
    },
    /// Homework that the link carries.
    Carried {
        /// The derived lesson.
        markdown: String,
    },
}

impl Link {
    /// Parses a URL. Returns `None` for text that is no homework link, and an error for a damaged link.
    pub fn parse(url: &str) -> Option<Result<Self, String>> {
        let url = url.trim().trim_start_matches('<').trim_end_matches('>');
        let (address, fragment) = url.split_once('#').unwrap_or((url, ""));
        // A lesson's Markdown may mention a homework link.
        if address.contains(char::is_whitespace) {
            return None;
        }
        if let Some(markdown) = from_fragment(fragment) {
            return Some(markdown.map(|markdown| Self::Carried { markdown }));
        }
        let (_, query) = address.split_once('?')?;
        let value = |prefix: &str| {
            let value = query.split('&').find_map(|pair| pair.strip_prefix(prefix))?;
            Some(percent_decode_str(value).decode_utf8_lossy().into_owned())
        };
        Some(Selection::parse(&value("homework=")?).and_then(|selection| {
            let lesson = value("lesson=").filter(|lesson| !lesson.is_empty()).ok_or(CUT_OFF)?;
            Ok(Self::Hosted { lesson, selection })
        }))
    }
}

/// Returns the fragment, without `#`, that carries derived Markdown.
///
/// # Errors
/// Fails if the fragment would be longer than [`FRAGMENT_CHARS_MAX`].
pub fn to_fragment(markdown: &str) -> Result<String, String> {
    let payload = Base64UrlUnpadded::encode_string(&compress_to_vec_zlib(markdown.as_bytes(), 9));
    let fragment = format!("{FRAGMENT_PREFIX}v{VERSION}.{payload}");
    if fragment.len() > FRAGMENT_CHARS_MAX {
        return Err(format!(
            "the homework is too long for a link ({} characters, and the limit is {FRAGMENT_CHARS_MAX}): pick fewer tasks, or shorten their text",
            fragment.len()
        ));
    }
    Ok(fragment)
}

/// Returns the Markdown in a fragment without `#`: `None` for another kind of fragment, and an error for a damaged fragment.
pub fn from_fragment(fragment: &str) -> Option<Result<String, String>> {
    fragment.strip_prefix(FRAGMENT_PREFIX).map(|text| unpack(text).map_err(String::from))
}

fn unpack(text: &str) -> Result<String, &'static str> {
    let (version, payload) = text.strip_prefix('v').and_then(|rest| rest.split_once('.')).ok_or(CUT_OFF)?;
    if version.parse::<u32>().map_err(|_| CUT_OFF)? != VERSION {
        return Err(
            "the homework link needs another version of the playground: open it on the site that made it",
        );
    }
    // Mail programs wrap a long link, and treat the punctuation that follows as part of the link.
    let payload: String = payload.trim_end_matches(['.', ',', ')']).split_whitespace().collect();
    let stream = Base64UrlUnpadded::decode_vec(&payload).map_err(|_| CUT_OFF)?;
    let bytes = decompress_to_vec_zlib_with_limit(&stream, LESSON_BYTES_MAX).map_err(|_| CUT_OFF)?;
    String::from_utf8(bytes).map_err(|_| CUT_OFF)
}

/// Returns the value of `?homework-id=` in the answers to homework that a link carries. Submitted links contain
/// this hash, so the algorithm must never change.
pub fn id_of(markdown: &str) -> String {
    let mut hasher = Fingerprint::default();
    markdown.bytes().for_each(|byte| hasher.write_u8(byte));
    format!("{:08x}", hasher.finish() >> 32)
}
