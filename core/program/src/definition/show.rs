//! The key `show`, which says how a program is drawn.

use serde::Deserialize;
use std::collections::BTreeMap;

/// The program's `show` key, which configures its pictures.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Show {
    pub(crate) headline: Option<String>,
    /// The name prefix of the nodes that are drawn with the value of the `headline` state field inside them. `None` means all nodes.
    #[serde(rename = "headlineOf")]
    pub(crate) headline_of: Option<String>,
    pub(crate) log: Option<String>,
    pub(crate) commit: Option<String>,
    #[serde(default)]
    pub(crate) figure: FigureKind,
    /// The number of recent steps that are passed to the program's `figure` function.
    #[serde(default)]
    pub(crate) steps: u64,
    pub(crate) arrangement: Option<ArrangementKind>,
    pub(crate) place: Option<PlaceKind>,
    /// The clause that follows “n1 crashes, and”, by the name prefix of a group of nodes.
    #[serde(default)]
    pub(crate) crash: BTreeMap<String, String>,
    /// Whether `show.label` is a function; `None` if the key is missing.
    pub(crate) label: Option<bool>,
    /// Whether `show.fields` is a function; `None` if the key is missing.
    pub(crate) fields: Option<bool>,
    /// Whether `show.topology` is a function; `None` if the key is missing.
    pub(crate) topology: Option<bool>,
    /// Whether `show.phases` is a function; `None` if the key is missing.
    pub(crate) phases: Option<bool>,
    /// Whether `show.inspect` is a function; `None` if the key is missing.
    pub(crate) inspect: Option<bool>,
}

/// The built-in figures that a program can select with `show.figure`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum FigureKind {
    #[default]
    Fields,
    Logs,
    Timeline,
}

impl FigureKind {
    /// Returns the number of recent steps needed to draw this kind of figure.
    pub(crate) const fn steps(self) -> u64 {
        match self {
            Self::Fields => 1,
            Self::Logs => 0,
            Self::Timeline => 400,
        }
    }
}

/// The node layouts that a program can select with `show.arrangement`.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ArrangementKind {
    Ring,
    Line,
    Hub,
}

/// The places of the topology that a program can select with `show.place`.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum PlaceKind {
    Beside,
    Narrow,
    Above,
}
