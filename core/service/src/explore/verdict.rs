//! What a search has shown, and the sentence that says so.

use crate::text::counted;
use playground_analysis::search;
use playground_engine::explore::{Ending, Omissions};
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};

/// What a search has shown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// A run breaks a property.
    Counterexample(Counterexample),
    /// A run makes a property fail, but one of its assumptions was violated before the search began.
    NotGuaranteed {
        /// The run.
        found: Counterexample,
        /// The assumption and its violation, as a clause.
        caveat: String,
    },
    /// Every state within the bounds was checked, and no property fails in any. See [`Verdict::PROOF_CAVEAT`].
    Proved,
    /// Nothing was found, but a counterexample may exist within the bounds.
    NoProof(NoProof),
}

impl Verdict {
    /// The sentence that follows that of a proof.
    pub const PROOF_CAVEAT: &str = "Clocks stand still in this search.";

    /// Returns the run that was found.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        match self {
            Self::Counterexample(found) | Self::NotGuaranteed { found, .. } => Some(found),
            Self::Proved | Self::NoProof(_) => None,
        }
    }

    /// Returns why the property that fails is not guaranteed, if it is not.
    pub fn caveat(&self) -> Option<&str> {
        if let Self::NotGuaranteed { caveat, .. } = self { Some(caveat) } else { None }
    }

    /// Returns the verdict as a sentence.
    pub fn sentence(&self, wording: &Wording) -> String {
        match self {
            Self::Counterexample(found) => {
                format!("Counterexample: {} is broken {}.", found.name, found.when())
            }
            Self::NotGuaranteed { found, caveat } => {
                format!("{} fails {}, but is not guaranteed here: {caveat}.", found.name, found.when())
            }
            Self::Proved => "No counterexample: every state within these bounds was checked.".into(),
            Self::NoProof(gap) => gap.sentence(wording),
        }
    }
}

/// A run in which a property fails.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The id of the property.
    pub property: String,
    /// The name of the property, in quotation marks.
    pub name: String,
    /// The property in prose.
    pub text: String,
    /// How it fails, as a clause.
    pub witness: String,
    /// The number of steps from where the search began.
    pub steps: u64,
    /// The run. It ends with the failure.
    pub recipe: Recipe,
}

impl Counterexample {
    fn when(&self) -> String {
        match self.steps {
            0 => "where the search begins".into(),
            steps => format!("after {}", counted(steps, "step")),
        }
    }
}

/// Why a search without a counterexample is no proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoProof {
    /// The protocol has no safety property with these parameters.
    NoProperties,
    /// The model checker has not ended.
    Unfinished,
    /// A random run has failed, and is still being shortened.
    Shortening,
    /// The limit of states was reached.
    States,
    /// There are states beyond the limit of depth.
    Depth,
    /// No event can happen within the bounds.
    NoEvents,
    /// Paths to a failure were discarded, and the states after them were not checked.
    DiscardedPaths,
    /// The model checker gave up after too many discarded paths.
    TooManyDiscardedPaths,
    /// The model checker has left out something that a run within the bounds can have.
    Omitted(search::NoProof),
}

impl NoProof {
    fn sentence(self, wording: &Wording) -> String {
        let reason: &str = match self {
            Self::NoProperties => {
                return "Nothing was checked: with these parameters the protocol has no safety property."
                    .into();
            }
            Self::Shortening => {
                return "A random run breaks a property, but the search was stopped before it was shortened."
                    .into();
            }
            Self::Unfinished => &format!("the search {}", wording.stopped),
            Self::States => &format!("the search stopped at {}", wording.states_max),
            Self::Depth => &format!("there are states beyond {}", wording.depth_max),
            Self::NoEvents => "no event can happen within these bounds",
            Self::DiscardedPaths => "the states after the discarded paths were not checked",
            Self::TooManyDiscardedPaths => "the search gave up after too many discarded paths",
            Self::Omitted(why) => why.reason(),
        };
        format!("No counterexample found, but this is no proof: {reason}.")
    }
}

/// A front end's names for its own options, for use in a sentence.
#[derive(Debug, Clone, Copy)]
pub struct Wording {
    /// The limit of states: `--max-states`.
    pub states_max: &'static str,
    /// The limit of depth: `--max-depth`.
    pub depth_max: &'static str,
    /// What happened to a search that was stopped: `was cancelled`.
    pub stopped: &'static str,
}

impl Wording {
    /// The wording that names no option.
    pub const PLAIN: Self = Self {
        states_max: "its limit of states",
        depth_max: "the limit of steps",
        stopped: "did not finish",
    };
}

/// The evidence of how much the model checker has covered.
#[derive(Clone, Copy)]
pub(super) struct Coverage {
    pub(super) ending: Option<Ending>,
    pub(super) has_properties: bool,
    pub(super) transitions: u64,
    pub(super) discarded_paths: u32,
    pub(super) omissions: Omissions,
}

impl Coverage {
    pub(super) fn is_complete(self) -> bool {
        self.ending == Some(Ending::Complete) && !self.omissions.choices
    }

    /// Returns what keeps the search from being a proof. Only the first case is one, and it names every field.
    pub(super) fn gap(self) -> Option<NoProof> {
        Some(match self {
            Self {
                ending: Some(Ending::Complete),
                has_properties: true,
                transitions: 1..,
                discarded_paths: 0,
                omissions,
            } if omissions == Omissions::default() => return None,
            Self { has_properties: false, .. } => NoProof::NoProperties,
            Self { ending: None, .. } => NoProof::Unfinished,
            Self { ending: Some(Ending::States), .. } => NoProof::States,
            Self { ending: Some(Ending::Depth), .. } => NoProof::Depth,
            Self { ending: Some(Ending::Violation), .. } => NoProof::TooManyDiscardedPaths,
            Self { transitions: 0, .. } => NoProof::NoEvents,
            Self { discarded_paths: 1.., .. } => NoProof::DiscardedPaths,
            Self { omissions, .. } => NoProof::Omitted(search::NoProof::of_omissions(omissions)?),
        })
    }
}
