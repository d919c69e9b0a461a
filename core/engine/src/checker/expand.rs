//! Enumerates, hashes and checks the successors of a state. Shared data is only read, so states can be expanded in parallel.

use super::bounds::{Bounds, NetworkKind};
use super::keys::Keys;
use super::model::{GhostRef, Violation, Workspace};
use super::network::{self, Network};
use super::parts::{EnvelopeId, GhostId, Keyed, LocalId, Seen};
use super::state::{Spent, State, ghost_share, local_share};
use super::successor::{Expansion, Successor};
use super::table::{Event, Table};
use super::trail::Act;
use crate::base::id::NodeId;
use crate::base::self_check::HAS_SELF_CHECKS;
use std::ops::Range;

/// The data that all expansions share and only read.
pub(super) struct Known {
    pub(super) bounds: Bounds,
    pub(super) table: Table,
    /// Whether the protocol's ghost holds any data.
    pub(super) has_ghost: bool,
    /// The protocol's [`observes_actor_only`](crate::protocol::Checks::observes_actor_only).
    pub(super) observes_actor_only: bool,
    pub(super) seen: Seen,
    /// For each directed link, whether it is cut. Nothing is sent into or delivered from a cut link.
    pub(super) cuts: Vec<bool>,
    pub(super) has_cuts: bool,
    pub(super) paused: Vec<bool>,
    /// For each node, the indices of the invocations to try on it.
    pub(super) commands: Vec<Vec<u16>>,
    /// Maximum number of crashes, drops and duplicates together on a path.
    pub(super) faults_max: u32,
    /// Whether the properties are checked.
    pub(super) checks_properties: bool,
}

/// A worker's reusable buffers.
pub(super) struct Scratch {
    workspace: Box<Workspace>,
    /// Keys of the successors that this worker has already produced in its batch, to skip duplicates. `None` outside a batch.
    produced: Option<Seen>,
    keys: Keys,
    /// If the protocol observes only the actor: maps a ghost and the actor's new local state to the next ghost.
    observed: Keyed<GhostId>,
    /// Every transition of the last expansion with its outcome, also to states already seen. `None` unless they are wanted.
    pub(super) transitions: Option<Vec<(Act, u32)>>,
}

/// A transition whose target state has not been built.
struct Candidate {
    act: Act,
    actor: NodeId,
    local: Option<LocalId>,
    spent: Spent,
    outcome: Option<u32>,
    /// Index of the message that it removes from the network.
    removes: Option<usize>,
}

/// The ghost of a successor.
#[derive(Clone, Copy)]
struct NextGhost {
    hash: u64,
    /// The ghost's id, or `None` if no equal ghost is interned yet. The ghost is then only in the workspace.
    id: Option<GhostId>,
    /// Where properties find the ghost. One in the workspace has the latest observations, even if an equal one is interned.
    place: GhostRef,
}

impl Scratch {
    pub(super) fn new(known: &Known) -> Self {
        Self {
            workspace: known.table.model.workspace(),
            produced: None,
            keys: Keys::default(),
            observed: Keyed::default(),
            transitions: None,
        }
    }

    /// Creates buffers for a worker that expands a batch of states before the search merges the results.
    pub(super) fn of_worker(known: &Known) -> Self {
        Self { produced: Some(Seen::default()), ..Self::new(known) }
    }
}

/// Collects the successors of one state.
struct Expander<'a> {
    known: &'a Known,
    scratch: &'a mut Scratch,
    state: &'a State,
    transitions: u64,
    successors: Vec<Successor>,
    /// The handlers that are not yet in the table. All are collected in one pass, since each pass costs time for every node.
    unknown: Vec<(NodeId, LocalId, Event)>,
}

impl Known {
    /// Returns the new successors of a state, or the handlers that must be run first.
    pub(super) fn expand(&self, state: &State, scratch: &mut Scratch) -> Expansion {
        if self.table.parts.renamed.is_enabled() {
            scratch.keys.begin(state, self);
        }
        if let Some(transitions) = &mut scratch.transitions {
            transitions.clear();
        }
        let mut expander =
            Expander { known: self, scratch, state, transitions: 0, successors: vec![], unknown: vec![] };
        expander.all();
        if expander.unknown.is_empty() {
            Expansion::Successors { transitions: expander.transitions, successors: expander.successors }
        } else {
            Expansion::Unknown(expander.unknown)
        }
    }

    /// Returns the id and witness of the first property that a state violates after a step of `actor`.
    pub(super) fn first_violation(
        &self,
        locals: &[LocalId],
        ghost: GhostRef,
        actor: NodeId,
        scratch: &mut Scratch,
    ) -> Option<Violation> {
        if !self.checks_properties {
            return None;
        }
        self.table.model.first_violation(&mut *scratch.workspace, locals, ghost, actor)
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts[from.index() * self.paused.len() + to.index()]
    }
}

impl Expander<'_> {
    fn all(&mut self) {
        for at in 0..self.state.net.len() {
            if network::is_first(&self.state.net, at, self.known.bounds.network, &self.known.table.parts) {
                self.message(at);
            }
        }
        for (node, local) in self.state.locals.iter().enumerate() {
            if !self.known.paused[node] {
                self.timers(node, *local);
                self.commands(node, *local);
            }
            self.crash(node, *local);
        }
    }

    /// Returns the outcomes of a handler. Empty once any handler is unknown, since the state will then be expanded again.
    fn outcomes(&mut self, node: NodeId, local: LocalId, event: Event) -> Range<u32> {
        let outcomes = self.known.table.outcomes(local, event);
        if outcomes.is_none() {
            self.unknown.push((node, local, event));
        }
        outcomes.filter(|_| self.unknown.is_empty()).unwrap_or_default()
    }

    fn message(&mut self, at: usize) {
        let id = self.state.net[at];
        let envelope = self.known.table.parts.envelope(id);
        let (from, to) = (envelope.from, envelope.to);
        let local = self.state.locals[to.index()];
        let spent = self.state.spent;
        let is_open = !self.known.paused[to.index()] && !self.known.is_cut(from, to);
        if is_open && self.known.table.parts.local(local).is_up {
            for outcome in self.outcomes(to, local, Event::Message(id)) {
                self.delivery(at, id, to, outcome);
            }
        }
        if let Some(drops) = spend(spent.drops, self.known.bounds.drops) {
            let (act, spent) = (Act::Drop { envelope: id }, Spent { drops, ..spent });
            self.try_candidate(&Candidate {
                act,
                actor: to,
                local: None,
                spent,
                outcome: None,
                removes: Some(at),
            });
        }
    }

    fn delivery(&mut self, at: usize, id: EnvelopeId, to: NodeId, outcome: u32) {
        let stays = self.known.bounds.network == NetworkKind::Set;
        let blocks = self.known.bounds.network == NetworkKind::Fifo;
        let after = self.known.table.outcome(outcome);
        let (local, is_idle) = (Some(after.local), after.is_idle);
        // A delivery without effect is skipped, unless the message blocks others on a FIFO link.
        if is_idle && !blocks {
            return;
        }
        let spent = self.state.spent;
        let deliver = |kept: bool, spent| Candidate {
            act: Act::Deliver { envelope: id, kept },
            actor: to,
            local,
            spent,
            outcome: Some(outcome),
            removes: if kept { None } else { Some(at) },
        };
        self.try_candidate(&deliver(stays, spent));
        if !stays && !is_idle && spent.duplicates < self.known.bounds.duplicates {
            self.try_candidate(&deliver(true, Spent { duplicates: spent.duplicates + 1, ..spent }));
        }
    }

    fn timers(&mut self, node: usize, local: LocalId) {
        let Some(timers) = spend(self.state.spent.timers, self.known.bounds.timers) else { return };
        let spent = Spent { timers, ..self.state.spent };
        for timer in 0..self.known.table.parts.local(local).timers {
            let act = Act::Fire { node: node as u16, local, timer: timer as u8 };
            self.event(node, Event::Timer(timer), act, spent);
        }
    }

    fn commands(&mut self, node: usize, local: LocalId) {
        let (known, spent) = (self.known, self.state.spent);
        let nth = spent.commands;
        if nth >= known.bounds.commands || !known.table.parts.local(local).is_up {
            return;
        }
        let spent = Spent { commands: nth + 1, ..spent };
        for operation in &known.commands[node] {
            let act = Act::Ask { node: node as u16, operation: *operation, nth };
            self.event(node, Event::Ask(*operation, nth), act, spent);
        }
    }

    fn crash(&mut self, node: usize, local: LocalId) {
        let (at, spent) = (node as u16, self.state.spent);
        if !self.known.table.parts.local(local).is_up {
            self.event(node, Event::Restart, Act::Restart { node: at }, spent);
        } else if spent.crashes < self.known.bounds.crashes {
            let spent = Spent { crashes: spent.crashes + 1, ..spent };
            self.event(node, Event::Crash, Act::Crash { node: at }, spent);
        }
    }

    fn event(&mut self, node: usize, event: Event, act: Act, spent: Spent) {
        let actor = NodeId::at(node);
        for outcome in self.outcomes(actor, self.state.locals[node], event) {
            let after = self.known.table.outcome(outcome);
            if !after.is_idle {
                let local = Some(after.local);
                self.try_candidate(&Candidate {
                    act,
                    actor,
                    local,
                    spent,
                    outcome: Some(outcome),
                    removes: None,
                });
            }
        }
    }

    /// Counts a transition, hashes its target incrementally, and builds the target if it is new.
    fn try_candidate(&mut self, candidate: &Candidate) {
        if candidate.spent.faults() > self.known.faults_max {
            return;
        }
        self.transitions += 1;
        if let Some(transitions) = &mut self.scratch.transitions {
            transitions.push((candidate.act, candidate.outcome.unwrap_or(0)));
        }
        let (known, state) = (self.known, self.state);
        if candidate.outcome.is_some_and(|at| known.table.outcome(at).is_repeated) {
            return;
        }
        let kind = known.bounds.network;
        let mut hash = state.hash.wrapping_sub(state.spent.share()).wrapping_add(candidate.spent.share());
        if let Some(local) = candidate.local {
            let before = local_share(state.locals[candidate.actor.index()], &known.table.parts);
            hash = hash.wrapping_sub(before).wrapping_add(local_share(local, &known.table.parts));
        }
        let mut net = None;
        if kind == NetworkKind::Multiset {
            if let Some(at) = candidate.removes {
                hash = hash.wrapping_sub(network::share(state.net[at], &known.table.parts));
            }
            hash = hash.wrapping_add(self.sent_share(candidate));
        } else if candidate.removes.is_some() || self.sent(candidate).next().is_some() {
            let after = self.net_after(candidate);
            hash = hash.wrapping_sub(network::hash(&state.net, kind, &known.table.parts));
            hash = hash.wrapping_add(network::hash(&after, kind, &known.table.parts));
            net = Some(after);
        }
        let ghost = self.ghost_after(candidate);
        if ghost.id != Some(state.ghost) {
            hash = hash.wrapping_sub(ghost_share(known.table.parts.ghost_hash(state.ghost)));
            hash = hash.wrapping_add(ghost_share(ghost.hash));
        }
        let is_symmetric = known.table.parts.renamed.is_enabled();
        let key = if is_symmetric { self.key(candidate, net.as_deref(), ghost.id) } else { hash };
        let is_new = !known.seen.contains(&key)
            && self.scratch.produced.as_mut().is_none_or(|produced| produced.insert(key));
        if is_new {
            let net = net.unwrap_or_else(|| self.net_after(candidate));
            self.keep(candidate, net, ghost, (hash, key));
        }
    }

    /// Returns the ghost after it has observed a candidate.
    fn ghost_after(&mut self, candidate: &Candidate) -> NextGhost {
        let (known, state, scratch) = (self.known, self.state, &mut *self.scratch);
        let Table { model, parts, meta, .. } = &known.table;
        let interned =
            |id| NextGhost { hash: parts.ghost_hash(id), id: Some(id), place: GhostRef::Interned(id) };
        let Some(local) = candidate.local.filter(|_| known.has_ghost) else { return interned(state.ghost) };
        let mut observe = || model.observe(&mut *scratch.workspace, state, candidate.actor, local);
        let pair = u64::from(state.ghost) << 32 | u64::from(local);
        if let Some(ghost) = scratch.observed.get(&pair).map(|id| interned(*id)) {
            self_check!(observe() == ghost.hash, "“{}” observes more than the actor", meta.slug);
            return ghost;
        }
        let hash = observe();
        let id = parts.ghosts.id(hash);
        scratch.observed.extend(id.filter(|_| known.observes_actor_only).map(|id| (pair, id)));
        NextGhost { hash, id, place: GhostRef::Observed }
    }

    /// Builds a successor.
    fn keep(&mut self, candidate: &Candidate, net: Network, ghost: NextGhost, (hash, key): (u64, u64)) {
        let (known, state, actor) = (self.known, self.state, candidate.actor);
        let (model, renamed) = (&known.table.model, &known.table.parts.renamed);
        let mut locals = state.locals.clone();
        let mut broken = None;
        if let Some(local) = candidate.local {
            locals[actor.index()] = local;
            broken = known.first_violation(&locals, ghost.place, actor, self.scratch);
            if HAS_SELF_CHECKS && renamed.is_enabled() {
                let names = &renamed.renamings[state.trail as usize % renamed.count()];
                let violated = broken.as_ref().map(|(id, _)| *id);
                model.assert_equivariant(
                    &mut *self.scratch.workspace,
                    (state, actor, &locals),
                    ghost.place,
                    violated,
                    names,
                );
            }
        }
        let (spent, depth) = (candidate.spent, state.depth + 1);
        let next = State {
            locals,
            net,
            ghost: ghost.id.unwrap_or(GhostId::MAX),
            spent,
            depth,
            hash,
            trail: state.trail,
        };
        let ghost = ghost.id.is_none().then(|| model.take_observed(&mut *self.scratch.workspace));
        let outcome = candidate.outcome.unwrap_or(0);
        self.successors.push(Successor { next, key, act: candidate.act, outcome, ghost, broken });
    }

    /// Returns a successor's key under symmetry. `net` is its network, if already built, and `ghost` is its [`NextGhost::id`].
    fn key(&mut self, candidate: &Candidate, net: Option<&[EnvelopeId]>, ghost: Option<GhostId>) -> u64 {
        let (known, state) = (self.known, self.state);
        let renamed = &known.table.parts.renamed;
        let mut keys = std::mem::take(&mut self.scratch.keys);
        keys.begin_successor();
        if let Some(local) = candidate.local {
            keys.exchange(renamed.local(state.locals[candidate.actor.index()]), renamed.local(local));
        }
        if ghost != Some(state.ghost) {
            let workspace = &*self.scratch.workspace;
            keys.exchange_ghost(renamed, state.ghost, ghost, &|names| {
                known.table.model.observed_hash(workspace, names)
            });
        }
        if known.bounds.network == NetworkKind::Multiset {
            if let Some(at) = candidate.removes {
                keys.subtract(renamed.envelope(state.net[at]));
            }
            self.sent(candidate).for_each(|id| keys.add(renamed.envelope(id)));
        } else {
            keys.add_network(net.unwrap_or(&state.net), known);
        }
        let key = keys.least(candidate.spent);
        self.scratch.keys = keys;
        key
    }

    fn sent_share(&self, candidate: &Candidate) -> u64 {
        if self.known.has_cuts {
            let share = |sum: u64, id| sum.wrapping_add(network::share(id, &self.known.table.parts));
            return self.sent(candidate).fold(0, share);
        }
        candidate.outcome.map_or(0, |at| self.known.table.outcome(at).sent_share)
    }

    /// Returns the messages that a candidate sends, except those sent into a cut link.
    fn sent(&self, candidate: &Candidate) -> impl Iterator<Item = EnvelopeId> {
        let sent = candidate.outcome.map_or(&[][..], |at| &self.known.table.outcome(at).sent);
        let known = self.known;
        sent.iter().copied().filter(move |id| {
            let envelope = known.table.parts.envelope(*id);
            !known.has_cuts || !known.is_cut(envelope.from, envelope.to)
        })
    }

    fn net_after(&self, candidate: &Candidate) -> Network {
        let mut net = Network::from(self.state.net.as_slice());
        if let Some(at) = candidate.removes {
            net.remove(at);
        }
        for id in self.sent(candidate) {
            network::put(&mut net, id, self.known.bounds.network, &self.known.table.parts);
        }
        net
    }
}

/// Returns the count after using one more unit of a budget, or `None` if it is exhausted. An unlimited budget is not counted.
fn spend(spent: u8, limit: Option<u8>) -> Option<u8> {
    match limit {
        None => Some(spent),
        Some(limit) => (spent < limit).then(|| spent + 1),
    }
}
