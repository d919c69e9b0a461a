//! What is checked in a protocol's runs, besides its properties.

use super::{Anomaly, Assumption, Goal, Nodes, Part, Protocol, Renaming};
use crate::base::id::NodeId;

/// The goals, assumptions and anomalies of a protocol, and its aids for the model checker. Set those that the protocol has:
/// `Checks { anomalies: ANOMALIES, ..Checks::DEFAULT }`. If it uses [`properties!`](crate::properties), end with `..properties::CHECKS`.
pub struct Checks<P: Protocol> {
    /// The liveness goals: each must be reached once faults have ended.
    pub goals: &'static [Goal<P>],
    /// The conditions on parameters and faults that the properties depend on.
    pub assumptions: &'static [Assumption<P>],
    /// Detectors of the anomalies that can happen in this protocol, under any parameters and faults.
    pub anomalies: &'static [Anomaly<P>],
    /// The ids of the properties that [`properties!`](crate::properties) marks as `#[unprovable]`. That macro sets this field.
    pub unprovable: &'static [&'static str],
    /// Whether properties or views use [`Nodes::clock_error_us`]. If set, every step reads all clocks.
    pub sees_clocks: bool,
    /// Recomputes whatever the ghost caches about the current nodes. The model checker shares one ghost between states whose
    /// ghosts have equal hashes, so every field left out of the hash must be rebuilt here. Ordinary runs never call this.
    pub refresh: fn(&P, &mut P::Ghost, &Nodes<P>),
    /// Whether [`Protocol::observe`] reads no node but the actor, and no property reads a field that is left out of the ghost's hash.
    /// The model checker then observes each pair of a ghost and a node's state only once. The self-checks repeat every observation.
    pub observes_actor_only: bool,
    /// Returns the groups of nodes that are interchangeable under the current parameters. Defaults to none.
    ///
    /// Swapping two nodes of a group must turn every execution into another execution with the same verdicts. The model
    /// checker may then merge states that differ only by such swaps ([`crate::explore::Bounds::symmetry`]). Nodes are not
    /// interchangeable if a handler orders their ids, cycles through them or prefers one.
    pub symmetric: fn(&P) -> Vec<Vec<NodeId>>,
    /// Replaces every node id in `part` according to `names`.
    ///
    /// Called only if the protocol has [`Self::symmetric`] nodes, and `names` permutes only those. Operation ids are not
    /// renamed, so some equivalent states of nodes that invoke operations are not merged. With debug assertions, every
    /// symmetric search checks that renamed nodes behave the same.
    pub rename: fn(&P, Part<'_, P>, &Renaming),
}

impl<P: Protocol> Checks<P> {
    /// The defaults, for the fields that a protocol does not set.
    pub const DEFAULT: Self = Self {
        goals: &[],
        assumptions: &[],
        anomalies: &[],
        unprovable: &[],
        sees_clocks: false,
        refresh: |_, _, _| (),
        observes_actor_only: false,
        symmetric: |_| Vec::new(),
        rename: |_, _, _| (),
    };
}
