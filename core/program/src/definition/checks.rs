//! The ids of a program's properties, and the assumptions and anomalies that the program declares.

use crate::error::one_line;
use crate::reader::Reader;
use playground_engine::view::AnomalyKind;

/// The id of the property that no handler or property throws or exceeds a limit.
pub const NO_ERRORS: &str = "no-errors";
/// The id of the assumption that the checker of replies does not give up.
pub const SMALL_HISTORY: &str = "small-history";
/// The text of the assumption that `fifo` adds.
pub(crate) const FIFO_LINKS: &str = "each link delivers in order";
pub(crate) const VALID_REPLIES: &str = "valid-replies";
pub(crate) const LIVENESS: &str = "liveness";
pub(crate) const LATENCY: &str = "latency";
pub(crate) const BUILT_IN_IDS: [&str; 4] = [NO_ERRORS, VALID_REPLIES, LIVENESS, LATENCY];
/// Maximum number of properties of each kind.
pub(crate) const PROPERTIES_MAX: usize = 12;
/// The faults that an assumption can exclude with `never`.
pub(crate) const FAULTS: [&str; 7] =
    ["crash", "loss", "duplication", "clock", "drift", "loss from a running node", "early timer"];

/// An entry of `assumes`.
pub(crate) struct Assumed {
    pub(crate) text: &'static str,
    /// The ids of the properties that depend on the assumption; empty for all.
    pub(crate) properties: &'static [&'static str],
    /// The excluded faults, as indices into [`FAULTS`].
    pub(crate) never: Vec<usize>,
    pub(crate) has_function: bool,
}

impl Assumed {
    pub(crate) fn read(text: &'static str, own: &Reader<'_>) -> Result<Self, String> {
        own.allow(&["never", "holds", "properties"])?;
        own.require(one_line(text) == text, "a line of words as its name")?;
        let never = own.field("never").list(FAULTS.len(), |fault| fault.choice(&FAULTS))?;
        let has_function = own.field("holds").is_given();
        own.require(has_function || !never.is_empty(), "“never” or “holds”")?;
        let properties = own.field("properties").list(32, |name| Ok(&*id_of(name.string()?).leak()))?;
        Ok(Self { text, properties: properties.leak(), never, has_function })
    }
}

/// An entry of `anomalies`.
pub(crate) struct Detected {
    pub(crate) kind: AnomalyKind,
    pub(crate) note: &'static str,
}

impl Detected {
    pub(crate) fn read(id: &'static str, own: &Reader<'_>) -> Result<Self, String> {
        own.allow(&["note", "detect"])?;
        own.require(own.field("detect").is_given(), "a function “detect”")?;
        let ids = Vec::from_iter(AnomalyKind::ALL.iter().map(|kind| kind.id()));
        let index = ids.iter().position(|known| *known == id);
        let index = index.ok_or_else(|| own.needs(&format!("one of the names {}", ids.join(", "))))?;
        Ok(Self { kind: AnomalyKind::ALL[index], note: own.field("note").prose_or("")? })
    }
}

/// Returns the id of the property with this name.
pub(crate) fn id_of(name: &str) -> String {
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    Vec::from_iter(words).join("-").to_lowercase()
}
