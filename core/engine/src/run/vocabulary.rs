//! What conditions can say about a protocol, with the protocol's type erased.

use crate::kernel::trace::Why;
use crate::spec::action::{ActionSpec, ProgramWords};
use crate::spec::value::{Reads, ValueSpec};
use crate::view::{AnomalyKind, AnomalySpec, MarkKind};

/// A protocol's declarations for conditions and searches. They come from its `Words` and its `Checks`.
#[derive(Debug, Clone)]
pub struct Vocabulary {
    /// The labelled values; empty if the protocol declares none.
    pub values: &'static [ValueSpec],
    /// The named situations.
    pub situations: Vec<SituationSpec>,
    /// What roles depend on.
    pub role_reads: Reads,
    /// The ids of the assumptions that name an algorithm.
    pub algorithm_assumptions: Vec<&'static str>,
    pub(crate) has_leader: bool,
    pub(crate) unused_marks: &'static [MarkKind],
    #[doc(hidden)]
    pub actions: &'static [ActionSpec],
    pub(crate) program: ProgramWords,
    pub(crate) nouns: &'static [(&'static str, &'static str)],
    pub(crate) condition_caveat: Option<&'static str>,
    pub(crate) state_anomalies: Vec<AnomalyKind>,
    pub(crate) unprovable_properties: &'static [&'static str],
    #[doc(hidden)]
    pub other_modes: OtherModes,
}

/// The checks that a system has only with other parameters. Each comes with those parameters: `mode locking or optimistic`.
#[derive(Debug, Clone, Copy, Default)]
pub struct OtherModes {
    /// The id of each property that this mode does not promise, and the modes that do.
    pub properties: &'static [(&'static str, &'static str)],
    /// The anomalies that this mode does not detect.
    pub anomalies: &'static [(AnomalySpec, &'static str)],
}

/// A [`Situation`](crate::protocol::Situation) without its test of the state.
#[derive(Debug, Clone, Copy)]
pub struct SituationSpec {
    /// The name to offer, and then its synonyms.
    pub names: &'static [&'static str],
    /// One sentence that says what is tested.
    pub meaning: &'static str,
    pub(crate) kind: SituationKind,
}

impl SituationSpec {
    /// Returns the name and its meaning.
    pub(crate) fn definition(&self) -> String {
        format!("“{}”: {}", self.names[0], self.meaning)
    }

    /// Returns whether the model checker's states decide the situation.
    pub const fn is_of_state(&self) -> bool {
        matches!(self.kind, SituationKind::State)
    }
}

/// How a situation is recognised.
#[derive(Debug, Clone, Copy)]
pub(crate) enum SituationKind {
    /// By a test of hashed state.
    State,
    /// By a test that also reads time or unhashed state.
    Timed,
    /// By a rule that fires.
    Rule(fn(&Why) -> bool),
    /// By a condition of the run language.
    Condition(&'static str),
}
