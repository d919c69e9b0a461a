//! What the engine asks only of a JavaScript program.

use super::declarations::Declarations;
use super::{Nodes, Past, Protocol};
use crate::base::id::{NodeId, OperationId};
use crate::base::member::Member;
use crate::base::operation::Operation;
use crate::history::History;
use crate::run::coverage::ProgramCoverage;
use crate::run::measure::{Disturbances, Evidence};
use crate::run::vocabulary::OtherModes;
use crate::spec::action::ProgramWords;
use crate::view::{MeasureView, NodeView, PhaseTrack};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The methods that the protocol which runs programs has in addition to those of [`Protocol`].
pub trait ProgramHooks<P: Protocol> {
    /// Returns what the program declares for the run's parameters.
    fn declarations(&self) -> Declarations<P>;

    /// Returns the members with their names, in place of those of [`Protocol::cast`].
    fn roster(&self) -> Arc<[Member]>;

    /// Returns the strings and identifiers in the program's source.
    fn source_words(&self) -> ProgramWords;

    /// Returns the checks that the program has only with other parameters.
    fn other_modes(&self) -> OtherModes;

    /// Returns whether the program has had an error. A search that meets one proves nothing about what its author has meant.
    fn has_error(&self, ghost: &P::Ghost, nodes: &Nodes<P>) -> bool;

    /// Returns whether the initial state depends on the seed. If so, the model checker gives no proof, because it tries only one seed.
    fn starts_randomly(&self) -> bool;

    /// Returns whether all links keep order, whatever their profiles. A command can still reorder messages.
    fn has_fifo_links(&self) -> bool;

    /// Returns coverage data for the most recent handler call at `node`.
    fn coverage(&self, nodes: &Nodes<P>, node: NodeId) -> Option<ProgramCoverage>;

    /// Fills in the readings of the measures that the program declares.
    fn complete_measures(
        &self,
        readings: &mut [MeasureView],
        ghost: &P::Ghost,
        nodes: &Nodes<P>,
        evidence: &Evidence<'_>,
        disturbances: &Disturbances,
    );

    /// Returns the clause that follows “n1 crashes, and”, or `None` for the default, which says that the node keeps its disk.
    fn crash_effect(&self, node: NodeId) -> Option<&str>;

    /// Returns the most recently answered request among the requests to `node`, and the text of the answer.
    fn last_answer(&self, ghost: &P::Ghost, node: NodeId) -> Option<(Operation, String)>;

    /// Returns the text of the answer to the request `id`, or `None` if the request has no answer yet.
    fn worded_answer(&self, ghost: &P::Ghost, id: OperationId) -> Option<String>;

    /// Returns the requests that took no effect because of the stored data, such as a read of a missing key. They were served nonetheless.
    fn served_failures(&self, ghost: &P::Ghost) -> BTreeSet<OperationId>;
    /// Returns the summary of a message with its fields as the program wrote them. A built-in program displays them in words.
    fn raw_summary(&self, msg: &P::Msg) -> String;

    /// Returns the clients' history, which replaces the engine's record of operations and outcomes.
    fn history(&self, ghost: &P::Ghost) -> History;

    /// Returns the state of the property `id`, such as “not yet”, if the property is a goal that is not known to be reached.
    fn pending_goal(&self, id: &str, ghost: &P::Ghost, nodes: &Nodes<P>) -> Option<String>;

    /// Returns the tracks of `show.phases`. Unlike `Views::phases`, they are not part of a frame.
    fn diagram_phases(&self, nodes: &Nodes<P>) -> Vec<PhaseTrack>;

    /// Replaces the raw fields in `view` with the program's own panels for `node`. Returns whether the fields were replaced.
    fn inspect(&self, past: &Past<'_, P>, node: NodeId, view: &mut NodeView) -> bool;
}
