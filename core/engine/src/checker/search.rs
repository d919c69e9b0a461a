//! The search loop: expands states in order, in bounded slices, on one worker or several.

use super::bounds::{Bounds, NetworkKind, Order};
use super::expand::{Known, Scratch};
use super::frontier::Frontier;
use super::keys::Keys;
use super::model::{GhostRef, Violation};
use super::network::{self, Network};
use super::parts::{EnvelopeId, LocalId, Seen};
use super::report::{Counterexample, Ending, Progress};
use super::state::{Spent, State};
use super::successor::{Expansion, Successor};
use super::table::Table;
use super::trail::{Act, Move, MoveKind, Step};
use crate::base::id::NodeId;
use crate::base::operation::Operation;
use crate::run::any_world::AnyWorld;
use crate::view::{DiskState, Status};

/// A unit of work that may run in parallel with others, on any thread.
pub type Job<'a> = Box<dyn FnOnce() + Send + 'a>;

/// The first state of a search, interned in its table.
pub(super) struct Start {
    pub(super) table: Table,
    pub(super) locals: Vec<LocalId>,
    /// The messages in flight, in the order they were sent.
    pub(super) envelopes: Vec<EnvelopeId>,
    /// Whether the protocol's ghost holds any data.
    pub(super) has_ghost: bool,
    pub(super) observes_actor_only: bool,
}

/// A search of any protocol. [`Explorer`](super::Explorer) documents its methods.
pub(super) struct Search {
    pub(super) known: Known,
    pub(super) scratch: Scratch,
    pub(super) frontier: Frontier,
    pub(super) trail: Vec<Step>,
    pub(super) progress: Progress,
    counterexample: Option<Counterexample>,
    is_cut_short: bool,
    frontier_bytes_max: usize,
}

/// States handed to one worker at a time.
const JOB_STATES: usize = 2_048;

impl Search {
    /// Starts a search. `start` must be made from `world`.
    pub(super) fn new(world: &dyn AnyWorld, start: Start, bounds: Bounds) -> Self {
        let Start { mut table, locals, envelopes, has_ghost, observes_actor_only } = start;
        let all = || (0..world.kernel().node_count()).map(NodeId::at);
        table.omissions.disks = all().any(|node| world.disk_state(node) != DiskState::Works);
        table.omissions.operations = bounds.commands > 0 && !table.invocations.is_complete;
        table.omissions.duplicates = bounds.network != NetworkKind::Set
            && all().any(|from| all().any(|to| world.kernel().link(from, to).duplicate_permille > 0));
        let is_faulty =
            |node| world.kernel().status(node) == Status::Paused || world.kernel().behaviour(node) > 0;
        table.omissions.repairs = !world.cut_links().is_empty() || all().any(is_faulty);
        let (kernel, parts) = (world.kernel(), &table.parts);
        let mut net = Network::new();
        envelopes.into_iter().for_each(|id| network::put(&mut net, id, bounds.network, parts));
        let (locals, spent) = (locals.into(), Spent::default());
        let mut first = State { locals, net, ghost: 0, spent, depth: 0, hash: 0, trail: 0 };
        first.hash = first.full_hash(parts.ghost_hash(0), &bounds, parts);
        let cuts: Vec<bool> =
            all().flat_map(|from| all().map(move |to| kernel.cut(from, to).is_some())).collect();
        let commands = world.roster().iter().map(|own| table.invocations.of(own.kind));
        let mut known = Known {
            has_ghost,
            observes_actor_only,
            seen: Seen::default(),
            has_cuts: cuts.contains(&true),
            cuts,
            paused: all().map(|node| kernel.status(node) == Status::Paused).collect(),
            commands: commands.collect(),
            faults_max: u32::MAX,
            checks_properties: true,
            table,
            bounds,
        };
        let key =
            if known.table.parts.renamed.is_enabled() { Keys::key_of(&first, &known) } else { first.hash };
        known.seen.insert(key);
        let mut search = Self {
            scratch: Scratch::new(&known),
            frontier: Frontier::new(known.bounds.order),
            known,
            trail: vec![Step { parent: 0, act: Act::Begin, outcome: 0 }],
            progress: Progress { distinct: 1, ..Progress::default() },
            counterexample: None,
            is_cut_short: false,
            frontier_bytes_max: 0,
        };
        for node in all() {
            let broken =
                search.known.first_violation(&first.locals, GhostRef::Interned(0), node, &mut search.scratch);
            search.record_violation(broken, 0);
        }
        if search.progress.ended.is_none() && search.known.bounds.states_max <= 1 {
            search.progress.ended = Some(Ending::States);
        }
        search.frontier.push(first);
        search
    }

    pub(super) fn renamings(&self) -> usize {
        self.known.table.parts.renamed.count().max(1)
    }

    pub(super) fn progress(&self) -> Progress {
        Progress { frontier: self.frontier.len() as u64, ..self.progress }
    }

    pub(super) fn counterexample(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref()
    }

    pub(super) fn bytes_per_state(&self) -> u64 {
        let seen = self.known.seen.capacity() * (size_of::<u64>() + 1);
        let trail = self.trail.capacity() * size_of::<Step>();
        ((seen + trail + self.frontier_bytes_max) as u64).div_ceil(self.progress.distinct.max(1))
    }

    pub(super) fn run(&mut self, states: u64) -> Progress {
        for at in 0..states {
            if at % 4_096 == 0 {
                self.measure_frontier();
            }
            if self.progress.ended.is_some() {
                break;
            }
            let Some(state) = self.frontier.pop() else {
                self.end_of_frontier();
                break;
            };
            if !self.visit(&state) {
                self.frontier.put_back(state);
            }
        }
        self.measure_frontier();
        self.progress()
    }

    pub(super) fn pass_over(&mut self) {
        if self.counterexample.take().is_some() {
            self.progress.ended = None;
        }
    }

    pub(super) fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> Progress {
        if self.known.bounds.order != Order::BreadthFirst || workers < 2 {
            return self.run(states);
        }
        let mut left = states;
        while left > 0 && self.progress.ended.is_none() {
            let take = self
                .frontier
                .len()
                .min(JOB_STATES * workers)
                .min(self.states_to_limit().max(workers))
                .min(usize::try_from(left).unwrap_or(usize::MAX));
            if take == 0 {
                self.end_of_frontier();
                break;
            }
            let batch: Vec<State> = (0..take).filter_map(|_| self.frontier.pop()).collect();
            left -= take as u64;
            self.measure_frontier();
            self.visit_batch(&batch, workers, each);
        }
        self.measure_frontier();
        self.progress()
    }

    /// Estimates how many more states can be expanded before the state limit is reached. A larger batch would be wasted.
    fn states_to_limit(&self) -> usize {
        let expanded = self.progress.distinct.saturating_sub(self.frontier.len() as u64);
        let successors = self.progress.transitions.div_ceil(expanded.max(1)).max(1);
        let left = self.known.bounds.states_max.saturating_sub(self.progress.distinct);
        usize::try_from(left / successors).unwrap_or(usize::MAX)
    }

    fn visit_batch(&mut self, batch: &[State], workers: usize, each: &dyn Fn(Vec<Job<'_>>)) {
        let share = batch.len().div_ceil(workers);
        let mut results: Vec<Vec<Expansion>> = batch.chunks(share).map(|_| vec![]).collect();
        let known = &self.known;
        let depth_max = known.bounds.depth_max;
        let jobs = batch.chunks(share).zip(&mut results).map(|(states, result)| -> Job<'_> {
            Box::new(move || {
                let mut scratch = Scratch::of_worker(known);
                let near = states.iter().take_while(|state| state.depth < depth_max);
                result.extend(near.map(|state| known.expand(state, &mut scratch)));
            })
        });
        each(jobs.collect());
        let mut expansions = results.into_iter().flatten();
        for (at, state) in batch.iter().enumerate() {
            let is_done = match expansions.next() {
                Some(Expansion::Successors { transitions, successors }) => {
                    self.progress.depth = self.progress.depth.max(state.depth);
                    self.merge(transitions, successors)
                }
                Some(Expansion::Unknown(..)) | None => self.visit(state),
            };
            if self.progress.ended.is_some() {
                // Unexpanded states go back to the frontier.
                let left = &batch[at + usize::from(is_done)..];
                left.iter().rev().for_each(|state| self.frontier.put_back(state.clone()));
                return;
            }
        }
    }

    /// Expands a state and merges its successors. Returns `false` if the search ended before all were merged.
    pub(super) fn visit(&mut self, state: &State) -> bool {
        self.progress.depth = self.progress.depth.max(state.depth);
        if state.depth >= self.known.bounds.depth_max {
            self.is_cut_short = true;
            return true;
        }
        loop {
            match self.known.expand(state, &mut self.scratch) {
                Expansion::Successors { transitions, successors } => {
                    return self.merge(transitions, successors);
                }
                Expansion::Unknown(handlers) => {
                    for (node, local, event) in handlers {
                        self.known.table.learn(node, local, event);
                    }
                }
            }
        }
    }

    /// Merges successors in order, skipping any found since they were built. Returns `false` if the search ended before the last.
    fn merge(&mut self, transitions: u64, successors: Vec<Successor>) -> bool {
        self.progress.transitions += transitions;
        for successor in successors {
            if self.progress.ended.is_some() {
                return false;
            }
            if self.known.seen.insert(successor.key) {
                self.keep(successor);
            }
        }
        true
    }

    fn keep(&mut self, successor: Successor) {
        let mut next = successor.next;
        if let Some(ghost) = successor.ghost {
            let Table { model, parts, .. } = &mut self.known.table;
            next.ghost = model.intern_ghost(ghost, parts);
        }
        let trail = self.trail.len() as u32;
        self.trail.push(Step { parent: next.trail, act: successor.act, outcome: successor.outcome });
        next.trail = trail;
        self.progress.distinct += 1;
        let is_broken = successor.broken.is_some();
        self.record_violation(successor.broken, trail);
        if self.progress.ended.is_none() && self.progress.distinct >= self.known.bounds.states_max {
            self.progress.ended = Some(Ending::States);
        }
        if !is_broken {
            self.frontier.push(next);
        }
    }

    fn record_violation(&mut self, broken: Option<Violation>, trail: u32) {
        if let Some((property, witness)) = broken.filter(|_| self.counterexample.is_none()) {
            let moves = self.moves_to(trail);
            self.counterexample = Some(Counterexample { property, witness, moves });
            self.progress.ended = Some(Ending::Violation);
        }
    }

    pub(super) fn end_of_frontier(&mut self) {
        let ending = if self.is_cut_short { Ending::Depth } else { Ending::Complete };
        self.progress.ended = Some(ending);
    }

    fn measure_frontier(&mut self) {
        self.frontier_bytes_max = self.frontier_bytes_max.max(self.frontier.bytes());
    }

    pub(super) fn moves_to(&self, mut at: u32) -> Vec<Move> {
        let mut moves = vec![];
        while at != 0 {
            let step = self.trail[at as usize];
            moves.push(self.move_of(step));
            at = step.parent;
        }
        moves.reverse();
        moves
    }

    pub(super) fn move_of(&self, step: Step) -> Move {
        let table = &self.known.table;
        let message = |id: EnvelopeId| {
            let envelope = table.parts.envelope(id);
            (envelope.from, envelope.to, table.model.message_hash(id))
        };
        let kind = match step.act {
            Act::Begin => unreachable!("the beginning is no move"),
            Act::Deliver { envelope, kept } => {
                let (from, to, message) = message(envelope);
                MoveKind::Deliver { from, to, message, kept }
            }
            Act::Drop { envelope } => {
                let (from, to, message) = message(envelope);
                return Move { kind: MoveKind::Drop { from, to, message }, answers: vec![] };
            }
            Act::Fire { node, local, timer } => {
                let timer = table.model.timer_hash(local, usize::from(timer));
                MoveKind::Fire { node: NodeId(node), timer }
            }
            Act::Crash { node } => MoveKind::Crash(NodeId(node)),
            Act::Restart { node } => MoveKind::Restart(NodeId(node)),
            Act::Ask { node, operation, nth } => {
                let Operation { operation, args, .. } = table.invocations.operation(operation, nth, 0);
                MoveKind::Ask { node: NodeId(node), operation, args }
            }
        };
        Move { kind, answers: table.outcome(step.outcome).answers.to_vec() }
    }
}
