//! Recipes, which describe a run in a few bytes, and their encoding as links.
//!
//! Version 1 of the link format is `v1.` followed by unpadded base64url. The payload is the recipe in postcard and a two-byte
//! checksum, because a damaged link that opens a different run would be worse than one that fails. Links are untrusted: their
//! size is capped before allocation, their content is checked after decoding, and the format has no recursion.
//!
//! A recipe is not compressed: three hundred commands take about a thousand characters, half of what chat and mail programs accept.
//! In the link of a program, its deflated source stands between the recipe and the checksum, if it fits.

use super::link_defaults;
use super::program_source::{PROGRAM_PREFIX, ProgramSource};
use crate::base::action::Command;
use base64ct::{Base64UrlUnpadded, Encoding};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum length of a link, in characters.
pub const LINK_CHARS_MAX: usize = 32 * 1024;
/// Maximum number of commands in a recipe.
pub const COMMANDS_MAX: usize = 5_000;
/// Maximum number of parameters in a recipe.
pub const PARAMS_MAX: usize = 64;
/// Maximum length of a protocol slug or parameter id in a recipe, in characters.
pub const NAME_CHARS_MAX: usize = 64;
/// Maximum length of a list in a command, such as its nodes or arguments.
pub const LIST_MAX: usize = 1_024;
/// Maximum length of a run, in steps.
pub const LENGTH_MAX: u64 = 5_000_000;

/// What a link holds besides its version and its checksum.
const PAYLOAD_BYTES_MAX: usize = (LINK_CHARS_MAX - "v1.".len()) * 3 / 4 - 2;

/// Everything that determines a run: its protocol, parameters, seed and user commands.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Recipe {
    /// Slug of the protocol.
    pub protocol: String,
    /// Parameters that override the defaults, by id.
    pub params: Vec<(String, u64)>,
    /// The only source of randomness.
    pub seed: u64,
    /// The commands, each with the step that it follows: `(12, c)` makes `c` step 13. Steps are strictly increasing.
    pub commands: Vec<(u64, Command)>,
    /// The length of the run, in steps.
    pub length: u64,
}

impl Recipe {
    /// Creates a recipe with default parameters, seed 1 and no commands.
    pub fn new(protocol: &str) -> Self {
        Self { protocol: protocol.into(), params: vec![], seed: 1, commands: vec![], length: 0 }
    }

    /// Encodes the recipe as a link fragment, without the `#`.
    pub fn to_link(&self) -> String {
        let mut plain = self.to_bytes();
        if plain.is_empty() {
            return String::new();
        }
        plain.extend(self.source_for_link().unwrap_or_default());
        plain.extend(checksum(&plain));
        format!("v1.{}", Base64UrlUnpadded::encode_string(&plain))
    }

    /// Returns whether this is the run of a program whose source is unknown, or too long for its link.
    #[doc(hidden)]
    pub fn link_lacks_source(&self) -> bool {
        self.protocol.starts_with(PROGRAM_PREFIX) && self.source_for_link().is_none()
    }

    fn source_for_link(&self) -> Option<&'static [u8]> {
        let source = ProgramSource::find(&self.protocol)?.deflated();
        (self.to_bytes().len() + source.len() <= PAYLOAD_BYTES_MAX).then_some(source)
    }

    /// Decodes a link fragment, with or without the `#`.
    ///
    /// # Errors
    /// The fragment is malformed, damaged or over a limit. No input causes a panic or an allocation beyond the limits.
    pub fn from_link(fragment: &str) -> Result<Self, LinkError> {
        let text = fragment.strip_prefix('#').unwrap_or(fragment);
        if text.len() > LINK_CHARS_MAX {
            return Err(LinkError::TooLong { chars: text.len() });
        }
        let (version, body) = text.split_once('.').ok_or(LinkError::NoVersion)?;
        if version != "v1" {
            return Err(LinkError::Version { given: version.chars().take(12).collect() });
        }
        let is_strange = |letter: u8| !letter.is_ascii_alphanumeric() && letter != b'-' && letter != b'_';
        if let Some(position) = body.bytes().position(is_strange) {
            return Err(LinkError::Text { position: version.len() + 1 + position });
        }
        // All characters are valid, so only a truncated ending can fail to decode.
        let plain = Base64UrlUnpadded::decode_vec(body).map_err(|_| LinkError::CutShort)?;
        let (plain, sum) = plain.split_last_chunk::<2>().ok_or(LinkError::CutShort)?;
        if *sum != checksum(plain) {
            return Err(LinkError::Checksum);
        }
        Self::from_bytes(plain)
    }

    /// Encodes the recipe as a link's payload, without a program's source and the checksum.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(&link_defaults::encode(self.clone())).unwrap_or_default()
    }

    /// Decodes a link's payload. A program's source in it becomes known, and is not run.
    ///
    /// # Errors
    /// The bytes are not exactly one recipe, or it fails [`Recipe::check`].
    pub(crate) fn from_bytes(bytes: &[u8]) -> Result<Self, LinkError> {
        let (recipe, rest) = postcard::take_from_bytes::<Self>(bytes).map_err(|_| LinkError::CutShort)?;
        if !rest.is_empty() && ProgramSource::add_deflated(&recipe.protocol, rest).is_none() {
            return Err(LinkError::Trailing { bytes: rest.len() });
        }
        recipe.check()?;
        Ok(link_defaults::decode(recipe))
    }

    /// Checks the recipe's size limits, its names and the order of its commands.
    ///
    /// # Errors
    /// Returns the first check that fails.
    pub fn check(&self) -> Result<(), LinkError> {
        let cap = |what, given: usize, max: usize| {
            if given > max { Err(LinkError::TooMany { what, given, max }) } else { Ok(()) }
        };
        cap("parameters", self.params.len(), PARAMS_MAX)?;
        cap("commands", self.commands.len(), COMMANDS_MAX)?;
        cap("steps", usize::try_from(self.length).unwrap_or(usize::MAX), LENGTH_MAX as usize)?;
        for name in self.params.iter().map(|(name, _)| name).chain([&self.protocol]) {
            cap("characters in a name", name.chars().count(), NAME_CHARS_MAX)?;
            if !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '.') {
                return Err(LinkError::Name);
            }
        }
        for (_, command) in &self.commands {
            cap("items in a command", list_length(command), LIST_MAX)?;
        }
        let rising = self.commands.windows(2).all(|pair| pair[0].0 < pair[1].0);
        let within = self.commands.last().is_none_or(|(step, _)| *step < self.length.max(1));
        if rising && within { Ok(()) } else { Err(LinkError::Order) }
    }
}

/// Returns the checksum that follows a link's payload.
fn checksum(payload: &[u8]) -> [u8; 2] {
    let mut hasher = crate::base::fingerprint::Fingerprint::default();
    std::hash::Hasher::write(&mut hasher, payload);
    (std::hash::Hasher::finish(&hasher) as u16).to_le_bytes()
}

fn list_length(command: &Command) -> usize {
    match command {
        Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => from.len().max(to.len()),
        Command::Operate { args, .. } => args.len(),
        Command::Answer { answers, .. } => answers.len(),
        Command::Link { profile, .. } => profile.latency.0.len(),
        _ => 0,
    }
}

/// Why a link can't be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkError {
    /// Longer than [`LINK_CHARS_MAX`].
    TooLong {
        /// The link's length, in bytes of UTF-8.
        chars: usize,
    },
    /// The link does not begin with a version and a dot.
    NoVersion,
    /// The version is not supported.
    Version {
        /// The first 12 characters of the version.
        given: String,
    },
    /// The link contains a character that is not base64url.
    Text {
        /// The character's offset in the fragment, from 0.
        position: usize,
    },
    /// The checksum does not match: a character was changed or lost.
    Checksum,
    /// The link is truncated, or its payload is not a recipe.
    CutShort,
    /// Extra bytes follow the recipe.
    Trailing {
        /// The number of extra bytes.
        bytes: usize,
    },
    /// A limit is exceeded.
    TooMany {
        /// The name of what is limited.
        what: &'static str,
        /// The actual count.
        given: usize,
        /// The limit.
        max: usize,
    },
    /// A name contains characters other than ASCII letters, digits, dashes and dots.
    Name,
    /// The steps of the commands are not strictly increasing, or lie beyond the run's length.
    Order,
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong { chars } => {
                write!(f, "the link has {chars} characters, at most {LINK_CHARS_MAX} are read")
            }
            Self::NoVersion => write!(f, "the link does not begin with a version such as “v1.”"),
            Self::Version { given } => {
                write!(f, "the link is of version “{given}”, this page reads v1")
            }
            Self::Text { position } => {
                write!(f, "character {position} of the link is not one that links use")
            }
            Self::Checksum => write!(f, "the link is damaged or cut short: its checksum does not fit"),
            Self::CutShort => write!(f, "the link is cut short: it holds no whole run"),
            Self::Trailing { bytes } => write!(f, "the link is damaged: {bytes} bytes follow the run"),
            Self::TooMany { what, given, max } => {
                write!(f, "the link has {given} {what}, at most {max} are allowed")
            }
            Self::Name => {
                write!(f, "the link holds a name with characters other than letters, digits and dashes")
            }
            Self::Order => write!(f, "the link is damaged: its steps are out of order"),
        }
    }
}

impl std::error::Error for LinkError {}
