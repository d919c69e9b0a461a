//! Logical clocks: Lamport, *Time, clocks, and the ordering of events* (1978); Fidge (1988) and Mattern (1989) for vectors;
//! Kulkarni et al., *Logical physical clocks* (2014) for hybrid ones; Birman, Schiper and Stephenson, *Lightweight causal and
//! atomic group multicast* (1991) for the order of broadcasts.
//!
//! # What happened before
//!
//! Physical clocks cannot tell which of two distant events came first. But causes can be followed: an event
//! happened before another if a chain leads from it to the other, along one process or by messages (1978). Events without such a
//! chain, either way, are *concurrent*.
//!
//! # Three clocks
//!
//! *Lamport's clock* is one number: it grows with each event, and beyond that of each message heard. A cause always has a lower
//! number than its effect; a lower number need not be a cause.
//!
//! A *vector clock* counts the events of each process that an event knows of. It tells exactly: one event happened before another
//! if and only if its vector is less.
//!
//! A *hybrid clock* is the latest physical time that a process has heard of, with a counter. It orders causes as Lamport's does.
//!
//! # Causal broadcast
//!
//! A broadcast carries how many broadcasts of each process its sender had seen. A receiver that has seen fewer buffers it until the
//! missing ones are delivered (1991 §5.1).
//!
//! [`Protocol::SIMPLIFICATIONS`] lists where this differs from the sources.

#![doc = include_str!("about.md")]

mod annotations;
mod causality;
mod conditions;
mod delivery;
mod figure;
pub mod message;
mod meta;
mod process;
mod properties;
pub mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use message::Msg;
pub use meta::Clocks;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    ActionSpec, Assumption, Cast, Ctx, MainAction, Member, Meta, Nodes, Operation, Past, Property, Protocol,
    Reads, Role, Situation, SoFar, ValueSpec,
};
use playground_engine::scenario::Scenario;
use playground_engine::tour::Tour;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Annotations, Lens, MarkKind, NodeView, Panel, StepSubject};
use properties::Ghost;
use state::{Disk, Process};

impl Protocol for Clocks {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const TOUR: Option<&'static Tour> = Some(&tour::TOUR);
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const ASSUMPTIONS: &'static [Assumption<Self>] = properties::ASSUMPTIONS;
    const SIMPLIFICATIONS: &'static [&'static str] = meta::SIMPLIFICATIONS;
    const VALUES: &'static [ValueSpec] = conditions::VALUES;
    const HAS_LEADER: bool = false;
    const UNUSED_MARKS: &'static [MarkKind] = &[MarkKind::Elected, MarkKind::NewTerm];
    const SITUATIONS: &'static [Situation<Self>] = conditions::SITUATIONS;
    const ACTIONS: &'static [ActionSpec] = conditions::ACTIONS;
    const ROLE_READS: Reads = Reads::OwnNode;
    const UNPROVABLE_PROPERTIES: &'static [&'static str] = conditions::UNPROVABLE_PROPERTIES;
    const MAIN_ACTIONS: &'static [MainAction] = &[
        MainAction::request("Add a local event", &["works"]),
        MainAction::request("Send a message", &["tells"]),
        MainAction::request("Broadcast", &["posts"]),
        MainAction::PARTITION,
    ];
    const LIVE_PARAMS: &'static [(&'static str, u64)] = &[("whim-ms", 0)];
    const KEYWORDS: &'static [&'static str] = &[
        "vector clock",
        "Lamport clock",
        "Lamport timestamp",
        "logical time",
        "happens-before",
        "happened-before",
        "causality",
        "partial order",
        "concurrent events",
        "hybrid logical clock",
        "HLC",
        "causal broadcast",
        "causal order",
        "causal multicast",
        "CBCAST",
        "hold-back queue",
        "space-time diagram",
        "CockroachDB",
        "MongoDB",
    ];
    type State = Process;
    type Msg = Msg;
    type Timer = ();
    type Durable = Disk;
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("p"), self.n)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: Disk) -> Process {
        ctx.pace((), self.whim_us);
        Process { disk, ..Process::default() }
    }

    fn durable(&self, process: &Process) -> Disk {
        process.disk.clone()
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, from: NodeId, msg: Msg) {
        self.on_receive(ctx, process, from, msg);
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, (): ()) {
        self.on_random_event(ctx, process);
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, process: &mut Process, operation: &Operation) {
        self.on_command(ctx, process, operation);
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(nodes, actor);
    }

    fn overview(&self, nodes: &Nodes<Self>, _: SoFar<'_>) -> Vec<Panel> {
        vec![view::all_clocks(nodes)]
    }

    fn subject(&self, past: &Past<'_, Self>) -> StepSubject {
        figure::subject(past)
    }

    fn annotate(&self, past: &Past<'_, Self>, annotations: &mut Annotations) {
        annotations::annotate(self, past, annotations);
    }

    fn message_label(&self, msg: &Msg, _: &[Member]) -> Option<String> {
        Some(annotations::label(self, msg))
    }

    fn figures(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        vec![self.figure(past)]
    }

    fn figure_steps(&self) -> u64 {
        figure::STEPS
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        view::view(nodes, id)
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "next event"
    }

    fn heap_bytes(&self, process: &Process) -> usize {
        64 * (process.events.len() + process.kept_back.len())
    }
}
