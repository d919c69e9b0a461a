//! What the conditions of the run language can say about a protocol.

use super::{ActionSpec, Protocol, Reads, Situation, ValueSpec};
use crate::view::MarkKind;

/// The situations, values and nouns that conditions can name. Set those that the protocol has: `Words { values: VALUES, ..Words::DEFAULT }`.
pub struct Words<P: Protocol> {
    /// The situations that conditions can name, such as a split vote.
    pub situations: &'static [Situation<P>],
    /// Every labelled value that a view can show. A condition on any other is refused. If the list is empty, any label is
    /// accepted, and no condition on a value is proved impossible.
    pub values: &'static [ValueSpec],
    /// Nouns for the nodes whose names have a prefix, whatever their role: `("participant", "r")`. Conditions can use them.
    pub nouns: &'static [(&'static str, &'static str)],
    /// Extra information for parsing conditions about what nodes do, such as synonyms for rules and which nodes send which messages.
    pub actions: &'static [ActionSpec],
    /// What a node's role and rank depend on.
    pub role_reads: Reads,
    /// Whether the protocol has a leader role. If not, conditions that mention “the leader” are rejected.
    pub has_leader: bool,
    /// The kinds of event (`MarkKind`) that the protocol never reports. Conditions that wait for one are rejected.
    pub unused_marks: &'static [MarkKind],
    /// A sentence for the answer to a condition that combines several roles, values or actions, if that is easily misread.
    pub condition_caveat: Option<&'static str>,
}

impl<P: Protocol> Words<P> {
    /// The defaults, for the fields that a protocol does not set.
    pub const DEFAULT: Self = Self {
        situations: &[],
        values: &[],
        nouns: &[],
        actions: &[],
        role_reads: Reads::AllNodes,
        has_leader: true,
        unused_marks: &[],
        condition_caveat: None,
    };
}
