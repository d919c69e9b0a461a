//! Retries: Brooker, *Exponential backoff and jitter* (2015), *What is backoff for?* and *Fixing retries with token buckets and
//! circuit breakers* (2022); Bronson et al., *Metastable failures in distributed systems* (2021); Leach, *Designing robust and
//! predictable APIs with idempotency* (2017).
//!
//! # The problem
//!
//! Clients order tickets from a server. An answer may be lost or late, so a client *times out* and sends the order again. It cannot
//! know whether the first attempt took effect.
//!
//! # Idempotency keys
//!
//! Each order has an *idempotency key*, which is the same in every attempt. The server records the key in the same write as the sale,
//! and so sells nothing twice (2017). It checks the key at the end of its work, as a unique index does, so a duplicate costs as much
//! as the first attempt.
//!
//! # Backoff and jitter
//!
//! A client waits before it retries, twice as long each time (*exponential backoff*). The wait is randomised (*jitter*), because clients
//! that failed together would otherwise retry together (2015). Backoff lowers the load only if a waiting client sends nothing new
//! (*closed-loop* load). If new orders keep arriving (*open-loop* load), the same attempts are made, only later.
//!
//! # Retry storms
//!
//! While the server is slow, the wait in its queue exceeds the timeout. Clients retry, and the load rises to several times its usual
//! level. After it recovers, the server works on requests that have timed out, and answers none in time. So every order is retried,
//! which keeps the queue long: the storm outlives its cause. This is a *metastable failure* (2021).
//!
//! # Limits
//!
//! A limit on attempts ends the storm only if the server can handle that many attempts of every order. A *retry budget* allows far
//! fewer: each retry takes a token from a bucket, and only successes refill it (2022). Alternatively the server *sheds load*: it drops
//! requests that have waited too long, and serves the clients that are still waiting.
//!
//! # Lookups
//!
//! With `lookups`, clients read data that they cannot work without, as DynamoDB's storage servers did (AWS 2015). The server sells
//! nothing and records no keys, and only a retry budget makes a client give up.
//!
//! `client` sends and retries orders; the server is [`playground_engine::toolkit::busy_server`], and its keys are [`playground_engine::toolkit::keys`].
//! [`Meta::simplifications`] lists where the simulation differs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod attempts;
mod client;
mod conditions;
mod figure;
mod ghost;
mod meta;
mod pairs;
mod properties;
mod rules;
mod scenarios;
mod state;
mod tour;
mod view;

use ghost::Ghost;
pub use meta::Retry;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::parts;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Operation, Plays, Property, Protocol, Reads, Role, SoFar, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::toolkit::busy_server::{Busy, BusyServer, Capacity, Job, Msg, gauges, load_chart};
use playground_engine::toolkit::keys::Keys;
use playground_engine::toolkit::shown::Shown;
use playground_engine::view::{Lens, MarkKind, MessageLook, NodeView, Panel, Tone};
use state::{Client, Server, Timer};

const SERVER: NodeId = NodeId(0);
const SELLER: Role = Role::server("s");
const CLIENT: Role = Role::client("c");

parts! { Retry: Part, Disk;
    /// A client, which orders tickets.
    Client(Client) = CLIENT;
    /// The server, which sells tickets.
    Server(Server) = SELLER;
}

impl Plays<Server> for Retry {
    /// The idempotency keys of the sold orders and the number of tickets sold. Both are stored in one write.
    type Disk = (Keys, u32);

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (keys, sold): (Keys, u32)) -> Server {
        Server { busy: BusyServer::start(ctx), keys, sold, sold_twice: None }
    }

    fn durable(&self, s: &Server) -> (Keys, u32) {
        (s.keys.clone(), s.sold)
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, msg: Msg) {
        if let Msg::Request { number, attempt } = msg {
            s.busy.on_request(ctx, &self.capacity(), from, [number, attempt]);
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, timer: Timer) {
        let Timer::Server(timer) = timer else { return };
        if let Some(job) = s.busy.on_timer(ctx, &self.capacity(), timer) {
            let Job { client, number, attempt, .. } = job;
            if self.is_lookup {
                ctx.why(&rules::ANSWERS_LOOKUP, [], (client, number));
            } else {
                self.sell(ctx, s, job);
            }
            ctx.send(client, Msg::Answer { number, attempt });
            s.busy.begin(ctx, &self.capacity());
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, operation: &Operation) {
        s.busy.on_operation(ctx, &self.capacity(), operation);
    }
}

impl Retry {
    /// Returns the word for what a client sends.
    const fn noun(&self) -> &'static str {
        if self.is_lookup { "request" } else { "order" }
    }

    const fn capacity(&self) -> Capacity {
        let (work_us, slow_by, patience_us) = (self.work_us, self.slow_by, self.patience_us);
        Capacity { work_us, slow_by, line_max: self.line_max as usize, patience_us }
    }

    /// Sells a ticket for a processed order, unless the order's idempotency key is already recorded (Leach 2017).
    fn sell(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, job: Job) {
        let (client, number) = (job.client, job.number);
        let is_new = !s.keys.has(client, number);
        let values = (client, number);
        match is_new {
            true => ctx.why(&rules::SELLS, [true], values),
            false if self.ignores_keys => {
                ctx.why(&rules::SELLS_TWICE, [false], values);
                s.sold_twice = Some(values);
            }
            // In a storm nearly every order is a duplicate, so a duplicate is a background step while other requests are queued.
            false if s.busy.line.is_empty() => ctx.why(&rules::KNOWS, [false], values),
            false => ctx.why(&rules::KNOWS_TOO, [false], values),
        }
        if is_new || self.ignores_keys {
            s.sold = s.sold.saturating_add(1);
        }
        s.keys.note(client, number);
    }
}

impl Busy for Retry {
    fn server(state: &Part) -> Option<&BusyServer> {
        match state {
            Part::Server(server) => Some(&server.busy),
            Part::Client(_) => None,
        }
    }
}

impl Protocol for Retry {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        anomalies: anomalies::ANOMALIES,
        refresh: |_, Shown(ghost), nodes| ghost.refresh(nodes),
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: Self::figures_of,
        figure_steps: figure::steps,
        subject: annotations::subject,
        annotate: annotations::annotate,
        message_label: |protocol, msg, _| {
            Some(playground_engine::toolkit::pictures::request_label(*msg, protocol.noun()))
        },
        // A retry has the same colour as in the figure of the queue.
        message_look: |_, msg| {
            matches!(msg, Msg::Request { attempt: 2.., .. }).then(|| MessageLook::new(Some(Tone::D)))
        },
        overview: Self::overview,
        level: Self::level,
        gauges: &gauges::<Self>(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("service", "s"), ("backend", "s")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected],
        ..Words::DEFAULT
    };

    type Msg = Msg;
    type Timer = Timer;
    type Ghost = Shown<Ghost>;
    handlers!();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(SELLER, 1), (CLIENT, self.clients)])
    }

    fn observe(&self, Shown(ghost): &mut Shown<Ghost>, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        self.view_of(nodes, id, lens)
    }
}

impl Retry {
    /// Returns the server's queue length if all clients order at once, and 0 otherwise. A mean per second would hide the bursts.
    fn level(&self, nodes: &Nodes<Self>) -> u64 {
        match nodes.state(SERVER) {
            Some(Part::Server(server)) if self.is_together => server.busy.line.len() as u64,
            _ => 0,
        }
    }

    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        vec![if self.is_together {
            view::waves(so_far)
        } else {
            load_chart::<Self>(nodes.state(SERVER), &self.capacity())
        }]
    }
}
