//! The two forms of a homework link. Both are stored formats.
//!
//! Version 1 of the fragment is `homework/v1.` and the [packed](crate::packing) Markdown.

use super::Selection;
use crate::lesson::LESSON_BYTES_MAX;
use crate::packing;
use crate::wrapping::{JOINED_MARKS_MAX, decoded, ends_address, layers, skip_break, split_payload};
use playground_engine::fingerprint::Fingerprint;
use std::hash::Hasher;

/// The start of a fragment that carries homework.
pub const FRAGMENT_PREFIX: &str = "homework/";
/// Maximum length of a fragment that is written, in characters.
pub const FRAGMENT_CHARS_MAX: usize = 16_000;
/// The error for a link that is incomplete.
pub const CUT_OFF: &str = "the homework link is cut off or damaged: copy the whole link again";
const SEVERAL: &str = "the text has links to different homework: keep only the link that you want to mark";
const VERSION: u32 = 1;
/// What identifies a homework link. Proofpoint replaces `#` by `*`.
const MARKS: [&str; 4] = ["#homework/", "*homework/", "?homework=", "&homework="];
/// The greatest number of links in one text that are compared.
const LINKS_MAX: usize = 20;
/// The greatest number of lines over which a link is joined.
const PIECES_MAX: usize = FRAGMENT_CHARS_MAX / 40;
/// What may follow a link in a sentence or in Markdown.
const CLOSING_MARKS: [char; 16] =
    ['.', ',', ';', ':', '!', '?', ')', ']', '*', '_', '`', '\'', '’', '”', '“', '»'];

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
    /// Finds the homework link in `text`, however an editor or a mail filter has wrapped it. Returns `None` for a lesson or
    /// other text without such a link, and an error for a damaged link or for links to different homework.
    pub fn parse(text: &str) -> Option<Result<Self, String>> {
        let (text, at) = locate(text)?;
        let link = Self::parse_at(&text, at)?;
        let marks = MARKS.iter().flat_map(|mark| text.match_indices(mark)).take(LINKS_MAX);
        let mut all = marks.filter_map(|(at, _)| Self::parse_at(&text, at)?.ok());
        let is_ambiguous = link.as_ref().is_ok_and(|link| all.any(|other| other != *link));
        Some(if is_ambiguous { Err(SEVERAL.into()) } else { link })
    }

    /// Reads the link that has one of the [`MARKS`] at the offset `at`.
    fn parse_at(text: &str, at: usize) -> Option<Result<Self, String>> {
        if let Some(rest) = text[at + 1..].strip_prefix(FRAGMENT_PREFIX) {
            return Some(
                unpack_wrapped(rest).map(|markdown| Self::Carried { markdown }).map_err(String::from),
            );
        }
        let query = &text[text[..=at].rfind('?')? + 1..];
        let query = query
            .split(|letter| letter == '#' || ends_address(letter) || is_wide_punctuation(letter))
            .next()?;
        // Markdown and Proofpoint follow an address with these marks, and a sentence with its punctuation.
        let query = query.split("](").next()?.split("__;").next()?.trim_end_matches(CLOSING_MARKS);
        let value = |prefix: &str| query.split('&').find_map(|pair| pair.strip_prefix(prefix)).map(decoded);
        Some(Selection::parse(&value("homework=")?).and_then(|selection| {
            let lesson = value("lesson=").filter(|lesson| !lesson.is_empty()).ok_or(CUT_OFF)?;
            Ok(Self::Hosted { lesson, selection })
        }))
    }

    /// Returns the address of the page that the homework link in `text` opens, without its query. It is empty for a relative link.
    pub fn site(text: &str) -> Option<String> {
        let (text, at) = locate(text)?;
        let address = text[..at].rsplit(ends_address).next()?;
        let scheme = address.rfind("://").map_or(address, |end| {
            address[..end].trim_end_matches(|letter: char| letter.is_ascii_alphabetic())
        });
        address[scheme.len()..].split('?').next().map(String::from)
    }
}

/// Returns `text` unwrapped as far as its first homework link needs, and the offset of the mark before that link's `homework`.
fn locate(text: &str) -> Option<(String, usize)> {
    // A lesson may mention a homework link, and each link in a list of answers may repeat one.
    let is_fence = |line: &str| {
        ["```", "~~~"].iter().any(|fence| line.trim_start_matches([' ', '>']).starts_with(fence))
    };
    if text.lines().any(is_fence) || text.lines().filter(|line| line.contains("#answers/")).count() > 1 {
        return None;
    }
    layers(text).find_map(|layer| {
        let at = MARKS.iter().find_map(|mark| layer.find(mark))?;
        Some((layer, at))
    })
}

/// Returns whether a character is Chinese or Japanese punctuation, which follows an address without a space.
fn is_wide_punctuation(letter: char) -> bool {
    matches!(letter, '\u{3001}'..='\u{303f}' | '\u{ff01}'..='\u{ff65}') && !letter.is_alphanumeric()
}

/// Reads the rest of a fragment, which may be broken over lines and followed by other text. The checksum shows where it ends.
fn unpack_wrapped(text: &str) -> Result<String, &'static str> {
    let (version, mut rest) = text.split_once('.').ok_or(CUT_OFF)?;
    let mut joined = format!("{version}.");
    for _ in 0..PIECES_MAX {
        let (piece, after) = split_payload(skip_break(rest));
        if piece.is_empty() {
            break;
        }
        (joined, rest) = (joined + piece, after);
        let mut lengths = (0..=piece.len().min(JOINED_MARKS_MAX)).map(|extra| joined.len() - extra);
        if let Some(markdown) = lengths.find_map(|length| unpack(&joined[..length]).ok()) {
            return Ok(markdown);
        }
    }
    unpack(&joined)
}

/// Returns the fragment, without `#`, that carries derived Markdown.
///
/// # Errors
/// Fails if the fragment would be longer than [`FRAGMENT_CHARS_MAX`].
pub fn to_fragment(markdown: &str) -> Result<String, String> {
    let fragment = format!("{FRAGMENT_PREFIX}v{VERSION}.{}", packing::pack(markdown));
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
    packing::unpack(&payload, LESSON_BYTES_MAX).ok_or(CUT_OFF)
}

/// Returns the value of `?homework-id=` in the answers to homework that a link carries. Submitted links contain
/// this hash, so the algorithm must never change.
pub fn id_of(markdown: &str) -> String {
    let mut hasher = Fingerprint::default();
    markdown.bytes().for_each(|byte| hasher.write_u8(byte));
    format!("{:08x}", hasher.finish() >> 32)
}
