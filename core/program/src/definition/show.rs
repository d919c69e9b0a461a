//! The key `show`, which says how a program is drawn.

use serde::Deserialize;

/// The program's `show` key, which configures its pictures.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Show {
    pub(crate) headline: Option<String>,
    /// The prefix of the nodes that show the headline; by default all do.
    #[serde(rename = "headlineOf")]
    pub(crate) headline_of: Option<String>,
    pub(crate) log: Option<String>,
    pub(crate) commit: Option<String>,
    #[serde(default)]
    pub(crate) figure: FigureKind,
    /// How many of the last steps the program's own figure sees.
    #[serde(default)]
    pub(crate) steps: u64,
    pub(crate) arrangement: Option<ArrangementKind>,
    /// Whether `show.label` is a function; `None` if the key is missing.
    pub(crate) label: Option<bool>,
    /// Whether `show.topology` is a function; `None` if the key is missing.
    pub(crate) topology: Option<bool>,
}

/// The values of `show.figure`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum FigureKind {
    #[default]
    Fields,
    Logs,
    Timeline,
}

impl FigureKind {
    /// Returns how many of the last steps this kind of figure shows.
    pub(crate) const fn steps(self) -> u64 {
        match self {
            Self::Fields => 1,
            Self::Logs => 0,
            Self::Timeline => 400,
        }
    }
}

/// The values of `show.arrangement`.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ArrangementKind {
    Ring,
    Line,
    Hub,
}
