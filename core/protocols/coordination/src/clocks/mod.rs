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
//! [`Meta::simplifications`] lists where this differs from the sources.

#![doc = include_str!("about.md")]

mod annotations;
mod causality;
mod conditions;
mod delivery;
mod figure;
mod message;
mod meta;
mod process;
mod properties;
mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use message::Msg;
pub use meta::Clocks;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Operation, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::view::{Lens, MarkKind, NodeView};
use properties::Ghost;
use state::{Disk, Process};

impl Protocol for Clocks {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks { assumptions: properties::ASSUMPTIONS, ..properties::CHECKS };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![protocol.figure(past)],
        figure_steps: |_| figure::STEPS,
        subject: |_, past| figure::subject(past),
        annotate: annotations::annotate,
        message_label: |protocol, msg, _| Some(annotations::label(protocol, msg)),
        overview: |_, nodes, _| vec![view::all_clocks(nodes)],
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected, MarkKind::NewTerm],
        ..Words::DEFAULT
    };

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
