//! The ids of a program's properties, and the assumptions and anomalies that the program declares.

use crate::error::one_line;
use crate::reader::Reader;
use playground_engine::view::AnomalyKind;

/// Id of the built-in property that fails when one of the program's handlers or properties throws or exceeds a limit.
pub const NO_ERRORS: &str = "no-errors";
/// Id of the built-in assumption that the client history is small enough for its replies to be checked.
pub const SMALL_HISTORY: &str = "small-history";
/// Description of the assumption that is added when a program sets the `fifo` key.
pub(crate) const FIFO_LINKS: &str = "each link delivers in order";
pub(crate) const VALID_REPLIES: &str = "valid-replies";
pub(crate) const LIVENESS: &str = "liveness";
pub(crate) const LATENCY: &str = "latency";
pub(crate) const BUILT_IN_IDS: [&str; 4] = [NO_ERRORS, VALID_REPLIES, LIVENESS, LATENCY];
/// Maximum number of properties of each kind, such as `always`, that a program may declare. Also limits its assumptions.
pub(crate) const PROPERTIES_MAX: usize = 12;
/// The fault names allowed in an assumption's `never` list, which states the faults that are assumed not to occur.
pub(crate) const FAULTS: [&str; 7] =
    ["crash", "loss", "duplication", "clock", "drift", "loss from a running node", "early timer"];

/// An assumption that a program declares under its `assumes` key.
pub(crate) struct Assumed {
    pub(crate) text: &'static str,
    /// The ids of the properties that depend on this assumption. An empty list means that all properties do.
    pub(crate) properties: &'static [&'static str],
    /// The faults that are assumed never to occur, as indices into [`FAULTS`].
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

/// An anomaly detector that a program declares under its `anomalies` key.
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

/// Converts a property's name to its kebab-case id: `One leader` becomes `one-leader`.
pub(crate) fn id_of(name: &str) -> String {
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    Vec::from_iter(words).join("-").to_lowercase()
}
