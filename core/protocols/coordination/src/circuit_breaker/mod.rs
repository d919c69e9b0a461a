//! The circuit breaker: Nygard, *Release It!* (2007) §5.2; Fowler, *CircuitBreaker* (2014).
//!
//! # The problem
//!
//! A client calls a server that is slow or failing. Each call wastes the client's time and adds to the server's load. Retries make
//! both worse.
//!
//! # Closed, open, half-open
//!
//! The client puts a *circuit breaker* between itself and the server. While it is *closed*, calls go through, and it remembers the
//! outcomes of the most recent ones. If too many have failed, it *opens*: calls fail fast, without reaching the server. After the recovery
//! timeout it is *half-open*, and lets a few trial calls through. If one fails, it opens again; if enough succeed, it closes.
//!
//! # Common mistakes
//!
//! - Old failures must expire. Otherwise even a low failure rate opens the breaker eventually.
//! - A call may end after the breaker has changed state. Its outcome then says nothing about the server's present health.
//! - A retry must go through the breaker like any other call.
//!
//! # One breaker per client
//!
//! Each client has its own breaker, which learns only from that client's calls. The server is [`playground_engine::toolkit::busy_server`], as in the
//! system *Retries*. Here a failed call is retried at once, or after an exponential backoff if `base-ms` is above 0. A retry checks the
//! breaker when its backoff is over.
//!
//! [`breaker`] is the state machine, without a network; `client` makes calls through it.
//! [`Meta::simplifications`] lists where the simulation differs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
pub mod breaker;
mod calls;
mod client;
mod conditions;
mod figure;
mod meta;
mod properties;
mod rules;
mod scenarios;
mod tour;
mod view;

use anomalies::Ghost;
use breaker::Limits;
pub use client::{Call, Client, Retries, StepEffects};
pub use meta::CircuitBreaker;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Operation, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::timers;
use playground_engine::toolkit::busy_server::{
    Busy, BusyServer, Capacity, Msg, ServerTimer, gauges, load_chart,
};
use playground_engine::toolkit::shown::Shown;
use playground_engine::view::{Annotations, Lens, MarkKind, NodeView};

const SERVER: NodeId = NodeId(0);

/// One node.
#[derive(Debug, Clone, Hash)]
pub enum Part {
    /// A client, which calls the server through its breaker.
    Client(Client),
    /// The server, which answers calls.
    Server(BusyServer),
}

timers! { Timer;
    /// When it fires, a client calls by itself.
    Next = "next call";
    /// When it fires, a client waits no longer for the answer to this call.
    Patience(number: u32) = "timeout";
    /// When it fires, an open breaker becomes half-open.
    Recovery = "recovery timeout";
    /// One of the server's timers.
    Server(timer: ServerTimer) = timer.label();
    /// When it fires, a client tries this call again.
    Again(number: u32) = "back-off";
}

impl From<ServerTimer> for Timer {
    fn from(timer: ServerTimer) -> Self {
        Self::Server(timer)
    }
}

impl CircuitBreaker {
    const fn capacity(&self) -> Capacity {
        let (work_us, slow_by, patience_us) = (self.work_us, self.slow_by, self.patience_us);
        Capacity { work_us, slow_by, line_max: self.line_max as usize, patience_us }
    }

    /// Whether the threshold is above the number of calls whose failures count.
    const fn never_opens(&self) -> bool {
        self.failures > self.window && !self.never_forgets
    }

    const fn limits(&self) -> Limits {
        Limits {
            window: self.window as u32,
            failures: self.failures as u32,
            successes: self.successes as u32,
            trials: if self.lets_all_try { u32::MAX } else { self.trials as u32 },
            forgets: !self.never_forgets,
            counts_late: self.counts_late,
        }
    }
}

impl Busy for CircuitBreaker {
    /// Disables timeline markers for retry storms, because this protocol uses its markers for breaker transitions.
    const MARKS_STORMS: bool = false;

    fn server(state: &Part) -> Option<&BusyServer> {
        match state {
            Part::Server(server) => Some(server),
            Part::Client(_) => None,
        }
    }
}

impl Protocol for CircuitBreaker {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks { anomalies: anomalies::ANOMALIES, ..properties::CHECKS };
    const VIEWS: Views<Self> = Views {
        figures: Self::figures_of,
        figure_steps: |protocol| if protocol.clients < Annotations::NODES_MAX { figure::STEPS } else { 0 },
        subject: |_, past| annotations::subject(past),
        annotate: annotations::annotate,
        phases: |_, nodes| view::phase_tracks(nodes),
        message_label: |_, msg, _| Some(playground_engine::toolkit::pictures::request_label(*msg, "call")),
        overview: |protocol, nodes, _| vec![load_chart::<Self>(nodes.state(SERVER), &protocol.capacity())],
        gauges: &gauges::<Self>(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[
            ("breaker", "c"),
            ("circuit breaker", "c"),
            ("circuit", "c"),
            ("service", "s"),
            ("backend", "s"),
        ],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected],
        ..Words::DEFAULT
    };

    type State = Part;
    type Msg = Msg;
    type Timer = Timer;
    /// A client's call counter. It survives a crash, so that the answer to an old call cannot be mistaken for the answer to a new call.
    type Durable = u32;
    type Ghost = Shown<Ghost>;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("s"), 1), (Role::client("c"), self.clients)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, calls: u32) -> Part {
        if ctx.me() == SERVER {
            Part::Server(BusyServer::start(ctx))
        } else {
            Part::Client(self.start_client(ctx, calls))
        }
    }

    fn durable(&self, state: &Part) -> u32 {
        match state {
            Part::Client(client) => client.calls,
            Part::Server(_) => 0,
        }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Part, from: NodeId, msg: Msg) {
        match (state, msg) {
            (Part::Client(client), msg) => self.on_reply(ctx, client, msg),
            (Part::Server(server), Msg::Request { number, attempt }) => {
                server.on_request(ctx, &self.capacity(), from, [number, attempt]);
            }
            (Part::Server(_), _) => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Part, timer: Timer) {
        match (state, timer) {
            (Part::Client(client), timer) => self.on_client_timer(ctx, client, timer),
            (Part::Server(server), Timer::Server(timer)) => {
                let Some(job) = server.on_timer(ctx, &self.capacity(), timer) else { return };
                ctx.why(&rules::ANSWERS, [], job.client);
                ctx.send(job.client, Msg::Answer { number: job.number, attempt: job.attempt });
                server.begin(ctx, &self.capacity());
            }
            (Part::Server(_), _) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut Part, operation: &Operation) {
        match state {
            Part::Client(client) => self.on_call_operation(ctx, client, operation.id),
            Part::Server(server) => server.on_operation(ctx, &self.capacity(), operation),
        }
    }

    fn observe(&self, Shown(ghost): &mut Shown<Ghost>, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        self.view_of(nodes, id, lens)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}
