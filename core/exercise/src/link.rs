//! The address of an exercise, which is a stored format.
//!
//! `exercise/KIND` names a kind. `exercise/KIND/TEXT/v1` also has a text, percent-encoded. The version stands last, and so reveals
//! a link that was cut off. A further `/practise` hides the answers. `exercise/KIND/practise` stands for a random question.

use crate::Kind;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The characters that are encoded. Markdown and mail programs leave the others alone.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b':').remove(b'=');
const VERSION: &str = "v1";
const PRACTICE: &str = "practise";

/// What the fragment of an exercise's address holds.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Link {
    /// The kind.
    pub kind: Kind,
    /// The text; `None` if the link names only the kind.
    pub text: Option<String>,
    /// Whether the page hides the answers and asks the student for them.
    pub is_practice: bool,
}

impl Link {
    /// Maximum length of a fragment that is written, in bytes.
    pub const FRAGMENT_BYTES_MAX: usize = 32 * 1024;

    /// Creates a link.
    pub const fn new(kind: Kind, text: Option<String>, is_practice: bool) -> Self {
        Self { kind, text, is_practice }
    }

    /// Reads a fragment that begins with `exercise`.
    ///
    /// # Errors
    /// The kind is unknown, or the link is damaged. The error is a clause.
    pub fn parse(fragment: &str) -> Result<Self, String> {
        // A link at the end of a sentence may include the punctuation.
        let parts = Vec::from_iter(fragment.trim_end_matches(['/', '.', ',', ')']).split('/').skip(1));
        let kind = parts.first().map_or(Ok(Kind::History), |id| Kind::named(id))?;
        let (text, is_practice) = match parts[..] {
            [] | [_] => return Ok(Self::new(kind, None, false)),
            [_, PRACTICE] => return Ok(Self::new(kind, None, true)),
            [_, text, VERSION] => (text, false),
            [_, text, VERSION, PRACTICE] => (text, true),
            _ => return Err(format!("it is cut off or damaged, since it does not end in “/{VERSION}”")),
        };
        let text = percent_decode_str(text).decode_utf8().map_err(|_| "its text is not UTF-8")?;
        Ok(Self::new(kind, Some(text.into()), is_practice))
    }

    /// Returns the fragment, without the `#`; `None` if the text is too long for a link.
    pub fn fragment(&self) -> Option<String> {
        let mut fragment = format!("exercise/{}", self.kind.id());
        if let Some(text) = &self.text {
            fragment += &format!("/{}/{VERSION}", utf8_percent_encode(text, ENCODED));
        }
        fragment.extend(self.is_practice.then(|| format!("/{PRACTICE}")));
        (fragment.len() <= Self::FRAGMENT_BYTES_MAX).then_some(fragment)
    }
}
