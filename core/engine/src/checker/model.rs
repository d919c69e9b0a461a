//! What the search needs of a protocol, without the protocol's type.
//!
//! Architecture invariant: only `typed/` is generic over the protocol. The search is therefore compiled once for all protocols.

use super::parts::{EnvelopeId, GhostId, LocalId, Parts};
use super::state::State;
use super::table::Event;
use crate::base::id::NodeId;
use crate::base::operation::Operation;
use crate::protocol::Renaming;
use crate::run::any_world::AnyWorld;
use std::any::Any;

/// A thread's copy of the nodes in the form that properties read, and the ghost that it observed last.
pub(super) type Workspace = dyn Any + Send + Sync;

/// A ghost that is not yet interned.
pub(super) type NewGhost = Box<dyn Any + Send>;

/// The id and the witness of a violated property.
pub(super) type Violation = (&'static str, String);

/// One run of a handler.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    pub(super) node: NodeId,
    pub(super) local: LocalId,
    pub(super) event: Event,
    /// The client operation, if the event invokes one.
    pub(super) command: Option<&'a Operation>,
    /// The answers to the handler's first choices. Further choices get 0.
    pub(super) answers: &'a [u32],
}

/// The interned result of a [`Call`].
pub(super) struct Returned {
    pub(super) local: LocalId,
    /// The messages, in the order they were sent.
    pub(super) sent: Box<[EnvelopeId]>,
    /// The number of options in each choice that the handler made.
    pub(super) asked: Vec<u32>,
    pub(super) has_read_clock: bool,
}

/// The result of a [`Call`] as shares of a state's hash.
pub(super) struct ReturnedShares {
    pub(super) local: u64,
    /// The receiver and the share of each message, in the order they were sent.
    pub(super) sent: Vec<(NodeId, u64)>,
    /// The number of options in each choice that the handler made.
    pub(super) asked: Vec<u32>,
}

/// The ghost that a property is checked with.
#[derive(Clone, Copy)]
pub(super) enum GhostRef {
    Interned(GhostId),
    /// The result of the workspace's last [`Model::observe`].
    Observed,
}

/// A protocol, the typed values of the interned [`Parts`], and a sandbox world in which handlers run.
pub(super) trait Model: Send + Sync {
    /// Runs a handler and interns its result.
    fn call(&mut self, call: Call<'_>, parts: &mut Parts) -> Returned;
    /// Runs a handler after renaming its node, its local state and its event.
    fn call_renamed(&mut self, call: Call<'_>, names: &Renaming, parts: &Parts) -> ReturnedShares;
    /// Returns the id that the sandbox's next operation gets.
    fn operation_next(&self) -> u64;
    /// Sets that id.
    fn count_operations_from(&mut self, next: u64);

    /// Returns the fingerprint of an envelope's message.
    fn message_hash(&self, envelope: EnvelopeId) -> u64;
    /// Returns the fingerprint of one of a local state's timers.
    fn timer_hash(&self, local: LocalId, timer: usize) -> u64;

    /// Returns the sandbox with the nodes and the ghost of a state, so that a condition can read them.
    fn world_in(&mut self, state: &State) -> &dyn AnyWorld;

    /// Creates a workspace for one thread.
    fn workspace(&self) -> Box<Workspace>;
    /// Lets a state's ghost observe that `actor` goes to the local state `after`. Keeps the new ghost in the workspace, and
    /// returns its hash.
    fn observe(&self, workspace: &mut Workspace, state: &State, actor: NodeId, after: LocalId) -> u64;
    /// Returns the hash of the observed ghost after a renaming.
    fn observed_hash(&self, workspace: &Workspace, names: &Renaming) -> u64;
    /// Removes the observed ghost from a workspace.
    fn take_observed(&self, workspace: &mut Workspace) -> NewGhost;
    /// Interns a ghost that was taken from a workspace.
    fn intern_ghost(&mut self, ghost: NewGhost, parts: &mut Parts) -> GhostId;

    /// Returns the first property that these local states violate after a step of `actor`.
    fn first_violation(
        &self,
        workspace: &mut Workspace,
        locals: &[LocalId],
        ghost: GhostRef,
        actor: NodeId,
    ) -> Option<Violation>;
    /// Renames the transition in which `actor` led from `before` to `after`, and checks that it gives the renamed ghost and
    /// violates the same property. Does nothing without debug assertions.
    ///
    /// # Panics
    /// If the ghost or the violated property differs.
    fn assert_equivariant(
        &self,
        workspace: &mut Workspace,
        transition: (&State, NodeId, &[LocalId]),
        ghost: GhostRef,
        violated: Option<&'static str>,
        names: &Renaming,
    );
}
