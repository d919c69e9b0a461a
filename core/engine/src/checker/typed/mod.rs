//! The [`Model`] of a protocol: the only part of the model checker that is compiled for each protocol.

mod rename;

use super::model::{Call, GhostRef, Model, NewGhost, Returned, ReturnedShares, Violation, Workspace};
use super::parts::{Envelope, EnvelopeId, GhostId, LocalId, LocalSummary, Parts};
use super::state::State;
use super::table::Event;
use crate::base::fingerprint::Fingerprint;
use crate::base::id::NodeId;
use crate::base::self_check::HAS_SELF_CHECKS;
use crate::protocol::declarations::declared;
use crate::protocol::{Cell, Nodes, Protocol, Renaming};
use crate::run::any_world::AnyWorld;
use crate::world::{Handled, Local, NodeEvent, World};
use std::sync::Arc;

pub(super) struct Typed<P: Protocol> {
    protocol: Arc<P>,
    /// The world in which handlers run. It belongs to no run.
    sandbox: World<P>,
    /// The nodes at the start, which each workspace copies.
    nodes: Nodes<P>,
    locals: Vec<Local<P>>,
    messages: Vec<P::Msg>,
    ghosts: Vec<P::Ghost>,
}

/// The [`Workspace`] of a protocol.
struct Loaded<P: Protocol> {
    nodes: Nodes<P>,
    /// The id of the local state that each of `nodes` has.
    ids: Vec<LocalId>,
    observed: Option<P::Ghost>,
}

impl<P: Protocol> Typed<P> {
    /// Creates the model of a world, and interns the world's ghost, with id 0. Also returns its local states, and its messages in
    /// the order they were sent.
    pub(super) fn new(world: &World<P>, parts: &mut Parts) -> (Self, Vec<LocalId>, Vec<EnvelopeId>) {
        let mut sandbox = world.clone();
        sandbox.set_recording(false);
        sandbox.forget_disks();
        let flights = sandbox.drain_flights();
        let (protocol, nodes) = (world.shared_protocol(), world.nodes().for_exploration());
        let mut this = Self { protocol, sandbox, nodes, locals: vec![], messages: vec![], ghosts: vec![] };
        let (mut locals, mut envelopes) = (vec![], vec![]);
        for node in (0..world.roster().len()).map(NodeId::at) {
            locals.push(this.intern_local(node, world.local(node), parts));
        }
        for (from, to, msg) in flights {
            envelopes.push(this.intern_envelope(from, to, msg, parts));
        }
        this.intern_ghost(Box::new(world.ghost().clone()), parts);
        (this, locals, envelopes)
    }

    fn intern_local(&mut self, node: NodeId, local: Local<P>, parts: &mut Parts) -> LocalId {
        let hash = Fingerprint::of(&(node, &local));
        let (is_up, timers) = (matches!(local.cell, Cell::Up(_)), local.timers.len() as u32);
        let (id, is_new) = parts.locals.intern(hash, LocalSummary { hash, is_up, timers });
        if is_new {
            parts.renamed.add_local(&|names| self.renamed_local_hash(node, &local, names));
            self.locals.push(local);
        }
        id
    }

    fn intern_envelope(&mut self, from: NodeId, to: NodeId, msg: P::Msg, parts: &mut Parts) -> EnvelopeId {
        let hash = Fingerprint::of(&(from, to, &msg));
        let (id, is_new) = parts.envelopes.intern(hash, Envelope { from, to, hash });
        if is_new {
            parts.renamed.add_envelope(&|names| self.renamed_envelope_hash((from, to), &msg, names));
            self.messages.push(msg);
        }
        id
    }

    fn run_handler(&mut self, call: Call<'_>, parts: &Parts) -> Handled<P> {
        let event = match call.event {
            Event::Message(id) => NodeEvent::Message(parts.envelope(id).from, &self.messages[id as usize]),
            Event::Timer(at) => NodeEvent::Timer(at as usize),
            Event::Crash => NodeEvent::Crash,
            Event::Restart => NodeEvent::Restart,
            Event::Ask(..) => NodeEvent::Invoked(call.command.expect("an event that asks has a command")),
        };
        self.sandbox.attempt(call.node, &self.locals[call.local as usize], &event, call.answers)
    }

    /// Gives a workspace's node this local state.
    fn load_node(&self, loaded: &mut Loaded<P>, at: usize, id: LocalId) {
        if loaded.ids[at] != id {
            loaded.nodes.cells[at] = self.locals[id as usize].cell.clone();
            loaded.ids[at] = id;
        }
    }

    /// Gives a workspace's nodes these local states.
    fn load<'w>(&self, workspace: &'w mut Workspace, locals: &[LocalId]) -> &'w mut Loaded<P> {
        let loaded = workspace.downcast_mut().expect("a model gets its own workspaces");
        for (at, id) in locals.iter().enumerate() {
            self.load_node(loaded, at, *id);
        }
        loaded
    }

    fn ghost<'a>(&'a self, loaded: &'a Loaded<P>, ghost: GhostRef) -> &'a P::Ghost {
        match ghost {
            GhostRef::Interned(id) => &self.ghosts[id as usize],
            GhostRef::Observed => loaded.observed.as_ref().expect("a ghost has been observed"),
        }
    }

    fn violation(&self, ghost: &P::Ghost, nodes: &Nodes<P>, actor: NodeId) -> Option<Violation> {
        declared(&*self.protocol).properties.iter().find_map(|property| {
            let verdict = (property.check)(&self.protocol, ghost, nodes, actor);
            verdict.err().map(|witness| (property.id, witness))
        })
    }
}

impl<P: Protocol> Model for Typed<P> {
    fn call(&mut self, call: Call<'_>, parts: &mut Parts) -> Returned {
        let handled = self.run_handler(call, parts);
        let local = self.intern_local(call.node, handled.local, parts);
        let mut sent = Vec::with_capacity(handled.sent.len());
        for (to, msg) in handled.sent {
            sent.push(self.intern_envelope(call.node, to, msg, parts));
        }
        Returned { local, sent: sent.into(), asked: handled.asked, has_read_clock: handled.has_read_clock }
    }

    fn call_renamed(&mut self, call: Call<'_>, names: &Renaming, parts: &Parts) -> ReturnedShares {
        // Only self-checks call this method. The condition keeps the code out of other builds.
        if HAS_SELF_CHECKS { self.run_renamed_handler(call, names, parts) } else { unreachable!() }
    }

    fn operation_next(&self) -> u64 {
        self.sandbox.operation_next()
    }

    fn count_operations_from(&mut self, next: u64) {
        self.sandbox.count_operations_from(next);
    }

    fn message_hash(&self, envelope: EnvelopeId) -> u64 {
        Fingerprint::of(&self.messages[envelope as usize])
    }

    fn timer_hash(&self, local: LocalId, timer: usize) -> u64 {
        Fingerprint::of(&self.locals[local as usize].timers[timer])
    }

    fn world_in(&mut self, state: &State) -> &dyn AnyWorld {
        let locals = state.locals.iter().map(|id| &self.locals[*id as usize]);
        self.sandbox.assume(locals, &self.ghosts[state.ghost as usize]);
        &self.sandbox
    }

    fn workspace(&self) -> Box<Workspace> {
        let ids = vec![LocalId::MAX; self.nodes.len()];
        Box::new(Loaded::<P> { nodes: self.nodes.clone(), ids, observed: None })
    }

    fn observe(&self, workspace: &mut Workspace, state: &State, actor: NodeId, after: LocalId) -> u64 {
        let loaded = self.load(workspace, &state.locals);
        // Dropped first, so that the new ghost can reuse its memory.
        loaded.observed = None;
        let mut ghost = self.ghosts[state.ghost as usize].clone();
        (P::CHECKS.refresh)(&self.protocol, &mut ghost, &loaded.nodes);
        self.load_node(loaded, actor.index(), after);
        self.protocol.observe(&mut ghost, &loaded.nodes, actor);
        Fingerprint::of(&*loaded.observed.insert(ghost))
    }

    fn observed_hash(&self, workspace: &Workspace, names: &Renaming) -> u64 {
        let loaded = workspace.downcast_ref().expect("a model gets its own workspaces");
        Fingerprint::of(&self.rename_ghost(self.ghost(loaded, GhostRef::Observed), names))
    }

    fn take_observed(&self, workspace: &mut Workspace) -> NewGhost {
        Box::new(self.load(workspace, &[]).observed.take().expect("a ghost has been observed"))
    }

    fn intern_ghost(&mut self, ghost: NewGhost, parts: &mut Parts) -> GhostId {
        let ghost: P::Ghost = *ghost.downcast().expect("a model gets its own ghosts");
        let hash = Fingerprint::of(&ghost);
        let (id, is_new) = parts.ghosts.intern(hash, hash);
        if is_new {
            parts.renamed.add_ghost(&|names| Fingerprint::of(&self.rename_ghost(&ghost, names)));
            self.ghosts.push(ghost);
        }
        id
    }

    fn first_violation(
        &self,
        workspace: &mut Workspace,
        locals: &[LocalId],
        ghost: GhostRef,
        actor: NodeId,
    ) -> Option<Violation> {
        if declared(&*self.protocol).properties.is_empty() {
            return None;
        }
        let loaded = self.load(workspace, locals);
        self.violation(self.ghost(loaded, ghost), &loaded.nodes, actor)
    }

    fn assert_equivariant(
        &self,
        workspace: &mut Workspace,
        (before, actor, after): (&State, NodeId, &[LocalId]),
        ghost: GhostRef,
        violated: Option<&'static str>,
        names: &Renaming,
    ) {
        if !HAS_SELF_CHECKS {
            return;
        }
        let nodes_before = self.rename_nodes(&self.load(workspace, &before.locals).nodes, names);
        let loaded = self.load(workspace, after);
        let (nodes, actor) = (self.rename_nodes(&loaded.nodes, names), names.of(actor));
        let mut seen = self.rename_ghost(&self.ghosts[before.ghost as usize], names);
        (P::CHECKS.refresh)(&self.protocol, &mut seen, &nodes_before);
        self.protocol.observe(&mut seen, &nodes, actor);
        let wanted = self.rename_ghost(self.ghost(loaded, ghost), names);
        let slug = P::META.slug;
        assert!(
            Fingerprint::of(&seen) == Fingerprint::of(&wanted),
            "the ghost of “{slug}” has no symmetry as it claims: it is {wanted:?}, and {seen:?} after {names:?}"
        );
        let breaks = self.violation(&seen, &nodes, actor).map(|(id, _)| id);
        assert!(violated == breaks, "{violated:?} of “{slug}” is broken, and {breaks:?} after {names:?}");
    }
}
