//! The format of links.
//!
//! A link is `v1.` followed by unpadded base64url. The payload is a [`Payload`] in postcard and a two-byte checksum, because a damaged
//! link that opens a different run would be worse than one that fails. Links are untrusted: their size is capped before allocation,
//! their content is checked after decoding, and the format has no recursion.
//!
//! A payload is not compressed: three hundred commands take about a thousand characters, half of what chat and mail programs accept.
//! In the link of a program, its deflated source stands between the payload and the checksum, if it fits.

use super::revisions;
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::regions::{REGIONS_MAX, ROUND_TRIP_MS_MAX, Region};
use crate::run::given::{ROW_CHARS_MAX, ROWS_MAX};
use crate::run::program_source::{PROGRAM_PREFIX, ProgramSource};
use crate::run::recipe::{
    COMMANDS_MAX, LENGTH_MAX, LIST_MAX, NAME_CHARS_MAX, OtherSide, PARAMS_MAX, REVISION, Recipe,
};
use base64ct::{Base64UrlUnpadded, Encoding};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum length of a link, in characters.
pub const LINK_CHARS_MAX: usize = 32 * 1024;
/// What a link holds besides its version and its checksum.
const PAYLOAD_BYTES_MAX: usize = (LINK_CHARS_MAX - "v1.".len()) * 3 / 4 - 2;
/// The key of the pair that states the revision. No parameter has a full stop at the end of its id.
const REVISION_KEY: &str = "r.";
/// What the key of a story name begins with: `name.n1.East`.
const NAME_PREFIX: &str = "name.";
/// What the key of a row of the given state begins with: `given 1 1 2`. No parameter has a space in its id.
const ROW_PREFIX: &str = "given ";
/// What the key of a region begins with. Its name and its nodes follow: `region West n1 n2`.
const REGION_PREFIX: &str = "region ";
/// The key of each round trip of the region before it.
const ROUND_TRIP_KEY: &str = "to ";
/// What the key of a pair's other side begins with: `other quorum:r 1`. The slug may be empty, and the value is the revision.
const OTHER_SIDE_PREFIX: &str = "other ";
/// Maximum length of the settings of a pair's other side, in characters.
const SETTINGS_CHARS_MAX: usize = 2_000;
/// The node of the [`Command::Answer`] that stands for a [`Command::Reseed`]. No roster is this long.
const EVERY_NODE: NodeId = NodeId(u16::MAX);

/// A recipe as a link stores it.
#[derive(Serialize, Deserialize)]
struct Payload {
    protocol: String,
    /// The parameters that differ from the defaults of the link's revision, the node numbers, the story names, the revision unless it is 0,
    /// the rows of the given state, the regions, and the other side of a pair.
    pairs: Vec<(String, u64)>,
    seed: u64,
    commands: Vec<(u64, Command)>,
    length: u64,
}

impl Payload {
    fn of(recipe: &Recipe) -> Self {
        let Recipe { protocol, params: mut pairs, node_numbers, names, seed, mut commands, length, .. } =
            recipe.clone();
        let revision = revisions::stated(recipe);
        pairs.extend(node_numbers.into_iter().enumerate().map(|(index, number)| (number_key(index), number)));
        pairs.extend(names.iter().map(|(original, name)| (format!("{NAME_PREFIX}{original}.{name}"), 0)));
        revisions::encode(&protocol, revision, &mut pairs);
        pairs.extend((revision > 0).then(|| (REVISION_KEY.into(), revision.into())));
        pairs.extend(recipe.given.iter().map(|row| (format!("{ROW_PREFIX}{row}"), 0)));
        for Region { name, nodes, round_trips_ms } in &recipe.regions.0 {
            pairs
                .push((nodes.iter().fold(format!("{REGION_PREFIX}{name}"), |key, node| key + " " + node), 0));
            pairs.extend(round_trips_ms.iter().map(|ms| (ROUND_TRIP_KEY.into(), u64::from(*ms))));
        }
        if let Some(OtherSide { protocol, settings, revision }) = recipe.other_side.as_deref() {
            let slug = protocol.as_deref().unwrap_or_default();
            pairs.push((format!("{OTHER_SIDE_PREFIX}{slug}:{settings}"), u64::from(*revision)));
        }
        for (_, command) in &mut commands {
            if let Command::Reseed(seed) = *command {
                *command =
                    Command::Answer { node: EVERY_NODE, answers: vec![(seed >> 32) as u32, seed as u32] };
            }
        }
        Self { protocol, pairs, seed, commands, length }
    }

    fn into_recipe(self) -> Result<Recipe, LinkError> {
        let Self { protocol, pairs, seed, mut commands, length } = self;
        for (_, command) in &mut commands {
            if let Command::Answer { node: EVERY_NODE, answers } = command
                && let [high, low] = answers[..]
            {
                *command = Command::Reseed(u64::from(high) << 32 | u64::from(low));
            }
        }
        let mut recipe = Recipe { revision: 0, seed, commands, length, ..Recipe::new(&protocol) };
        for (key, value) in pairs {
            let revision = || value.try_into().ok().filter(|own| *own <= REVISION).ok_or(LinkError::Revision);
            if key == REVISION_KEY {
                recipe.revision = revision()?;
            } else if let Some((slug, settings)) =
                key.strip_prefix(OTHER_SIDE_PREFIX).and_then(|own| own.split_once(':'))
            {
                let side = OtherSide::new(Some(slug).filter(|slug| !slug.is_empty()), settings);
                recipe.other_side = Some(Box::new(OtherSide { revision: revision()?, ..*side }));
            } else if let Some(row) = key.strip_prefix(ROW_PREFIX) {
                recipe.given.push(row.into());
            } else if let Some(words) = key.strip_prefix(REGION_PREFIX) {
                let mut words = words.split(' ').map(String::from);
                let name = words.next().unwrap_or_default();
                recipe.regions.0.push(Region { name, nodes: words.collect(), round_trips_ms: vec![] });
            } else if let Some(region) = recipe.regions.0.last_mut().filter(|_| key == ROUND_TRIP_KEY) {
                region.round_trips_ms.push(value.try_into().map_err(|_| LinkError::Regions)?);
            } else if key == number_key(recipe.node_numbers.len()) {
                recipe.node_numbers.push(value);
            } else if let Some((original, name)) =
                key.strip_prefix(NAME_PREFIX).and_then(|own| own.rsplit_once('.'))
            {
                recipe.names.push((original.into(), name.into()));
            } else {
                recipe.params.push((key, value));
            }
        }
        recipe.check()?;
        revisions::decode(&mut recipe);
        Ok(recipe)
    }
}

impl Recipe {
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

    /// Returns whether this is the run of a program whose source is missing, or too long for its link.
    #[doc(hidden)]
    pub fn link_lacks_source(&self) -> bool {
        self.protocol.starts_with(PROGRAM_PREFIX) && self.source_for_link().is_none()
    }

    fn source_for_link(&self) -> Option<&[u8]> {
        let source = self.source.as_ref().filter(|source| source.slug() == self.protocol)?.deflated();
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
        postcard::to_vec(&Payload::of(self)).unwrap_or_default()
    }

    /// Decodes a link's payload. A program's source in it is not run.
    ///
    /// # Errors
    /// The bytes are not exactly one recipe, or it fails [`Recipe::check`].
    pub(crate) fn from_bytes(bytes: &[u8]) -> Result<Self, LinkError> {
        let (payload, rest) = postcard::take_from_bytes::<Payload>(bytes).map_err(|_| LinkError::CutShort)?;
        if rest.is_empty() {
            return payload.into_recipe();
        }
        let source = ProgramSource::inflate(rest).filter(|source| source.slug() == payload.protocol);
        let source = source.ok_or(LinkError::Trailing { bytes: rest.len() })?;
        Ok(Self { source: Some(source), ..payload.into_recipe()? })
    }

    /// Checks the recipe's size limits, its names and the order of its commands.
    ///
    /// # Errors
    /// Returns the first check that fails.
    pub fn check(&self) -> Result<(), LinkError> {
        let cap = |what, given: usize, max: usize| {
            if given > max { Err(LinkError::TooMany { what, given, max }) } else { Ok(()) }
        };
        cap("parameters", self.params.len() + self.node_numbers.len() + self.names.len(), PARAMS_MAX)?;
        cap("commands", self.commands.len(), COMMANDS_MAX)?;
        cap("steps", usize::try_from(self.length).unwrap_or(usize::MAX), LENGTH_MAX as usize)?;
        let story = self.names.iter().flat_map(|(original, name)| [original, name]);
        if !self.regions.is_valid() {
            return Err(LinkError::Regions);
        }
        let placed = self.regions.0.iter().flat_map(|region| region.nodes.iter().chain([&region.name]));
        let names = self.params.iter().map(|(name, _)| name).chain(story).chain(placed);
        for name in names.map(String::as_str).chain(self.systems()) {
            cap("characters in a name", name.chars().count(), NAME_CHARS_MAX)?;
            if !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '.') {
                return Err(LinkError::Name);
            }
        }
        cap("rows", self.given.len(), ROWS_MAX)?;
        for row in &self.given {
            cap("characters in a row", row.chars().count(), ROW_CHARS_MAX)?;
            if row.contains(char::is_control) {
                return Err(LinkError::Name);
            }
        }
        if let Some(side) = &self.other_side {
            cap("characters in its settings", side.settings.chars().count(), SETTINGS_CHARS_MAX)?;
            if side.settings.contains(char::is_control) {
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

/// Returns the key of the node number at `index`: `n.01` for the first.
fn number_key(index: usize) -> String {
    format!("n.{:02}", index + 1)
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
    /// The link was made by a later version, in which its system behaves differently.
    Revision,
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
    /// A name contains characters other than ASCII letters, digits, dashes and dots, or a row has a control character.
    Name,
    /// There are too many regions, or a round trip is missing or too long.
    Regions,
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
            Self::Revision => {
                write!(f, "the link was made by a later version of the playground: open it there")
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
            Self::Regions => write!(
                f,
                "wanted at most {REGIONS_MAX} regions, with a round trip of at most {ROUND_TRIP_MS_MAX} ms for each pair"
            ),
            Self::Order => write!(f, "the link is damaged: its steps are out of order"),
        }
    }
}

impl std::error::Error for LinkError {}
