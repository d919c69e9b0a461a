//! Clock synchronisation: Cristian, *Probabilistic clock synchronization* (1989); Gusella and Zatti, *TEMPO* (1989), known as
//! the Berkeley algorithm; Mills et al., *Network Time Protocol Version 4* (RFC 5905).
//!
//! # The problem
//!
//! Every node has its own clock, and no two clocks run at the same rate. A node that asks another node for the time gets a reply
//! that is already old when it arrives. The node cannot measure the reply's age, only the round-trip time.
//!
//! # Four timestamps
//!
//! The request leaves at T1, by the client's clock, and arrives at T2, by the server's clock. The reply leaves at T3 and arrives at
//! T4. If both directions take equally long, the server's clock is ahead by the *offset* *θ = ((T2 − T1) + (T3 − T4)) / 2*. The
//! round-trip *delay* is *δ = (T4 − T1) − (T3 − T2)*. At worst one direction took all of δ, so θ is wrong by at most δ / 2 (1989;
//! RFC 5905 §8). No measurement at the two ends can do better: a link that is always slower in one direction causes a permanent
//! clock error that no node can detect.
//!
//! # Cristian
//!
//! The shorter the round trip, the more accurate the estimate. A node asks one server, and retries if the reply takes too long (1989).
//!
//! # NTP
//!
//! A node asks each of several servers several times. For each server it keeps the sample with the shortest delay: the
//! *clock filter* (RFC 5905 §10). That sample gives an interval, θ ± δ / 2, in which the true time should lie. The interval of a
//! server whose clock is wrong, a *falseticker*, lies apart from the others. The node finds the range in which more than half of
//! the intervals overlap (§11.2.1, after Marzullo), and averages the offsets that lie in this range, giving more weight to those
//! with a smaller error bound (§11.2.3). The eight requests go out in a burst (§13).
//!
//! # Berkeley
//!
//! If no node knows the true time, it may be enough that all clocks agree. A *master* reads the other clocks, averages those that
//! are close together, its own included, and sends each node its difference from the average.
//!
//! # Step or slew
//!
//! A clock that is set back shows the same time twice, so its timestamps can misorder events. A small error is therefore *slewed*:
//! the clock runs a little slower or faster until it is right. Only an error above 125 ms is corrected by a *step*, which sets the
//! clock at once (§11.3). Here the step is immediate; NTP first waits to see whether the offset lasts. A node has only one clock,
//! so a correction also affects its timers and everything else that reads the clock.
//!
//! [`state`] has the nodes' state; `asking` reads other clocks, and `judging` computes and applies the correction.
//! [`Meta::simplifications`] lists where the simulation differs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod asking;
mod conditions;
mod figure;
mod ghost;
mod judging;
mod message;
mod meta;
mod properties;
mod round_figure;
mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use ghost::Ghost;
use message::Msg;
pub use meta::{Algorithm, ClockSync, Filter, Manner};
use playground_engine::id::NodeId;
use playground_engine::measure::{Milli, Unit};
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Gauge, Meta, Nodes, Operation, Outcome, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::time::MS;
use playground_engine::view::{Lens, MarkKind, NodeView};
use state::{Disk, Peer, State, StepEffects, Timer};

const NODE: Role = Role::client("n");
const SERVER: Role = Role::server("s");

impl ClockSync {
    /// Returns the time servers or, in the Berkeley algorithm, the master.
    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.cast().of(SERVER)
    }

    fn is_server(&self, id: NodeId) -> bool {
        id.index() >= self.nodes
    }

    /// Returns whether node `id` is a falseticker. In NTP, the first `false_servers` servers are falsetickers.
    fn is_false(&self, id: NodeId) -> bool {
        self.algorithm == Algorithm::Ntp && self.is_server(id) && id.index() < self.nodes + self.false_servers
    }

    /// The nodes whose clocks a node reads.
    fn peers(&self, id: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let is_master = self.algorithm == Algorithm::Berkeley;
        let role = if is_master { NODE } else { SERVER };
        self.cast().of(role).filter({
            let reads = self.is_server(id) == is_master;
            move |_| reads
        })
    }

    /// Gives a node its initial clock error. The clock is set ahead, never back, because it cannot show a time before 0.
    fn make_wrong(&self, ctx: &mut Ctx<'_, Self>) {
        if self.is_false(ctx.me()) {
            ctx.step_clock(self.false_by_us.cast_signed());
        } else if !self.is_server(ctx.me()) || self.algorithm == Algorithm::Berkeley {
            let ahead_ms = ctx.choose((self.wrong_us / MS) as u32 + 1);
            ctx.step_clock(i64::from(ahead_ms) * MS.cast_signed());
        }
    }
}

impl Protocol for ClockSync {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        sees_clocks: true,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: Self::figures_of,
        figure_steps: |_| figure::STEPS,
        subject: annotations::subject,
        annotate: annotations::annotate,
        message_label: |_, msg, _| Some(annotations::label(*msg)),
        overview: |protocol, nodes, so_far| protocol.overview_of(nodes, so_far.now),
        gauges: &[
            Gauge {
                id: "clock-error",
                title: "Clock error",
                unit: Unit::Micros,
                value: |_, nodes, id| Some(Milli::whole(nodes.clock_error_us(id).unsigned_abs())),
            },
            Gauge {
                id: "error-left",
                title: "Error of corrected clocks, after slewing",
                unit: Unit::Micros,
                value: |_, nodes, id| {
                    nodes.state(id)?.correction.map(|_| {
                        Milli::whole((nodes.clock_error_us(id) + nodes.slew_left_us(id)).unsigned_abs())
                    })
                },
            },
        ],
        theory_applies: |_, _, disturbances| disturbances.is_none(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("node", "n"), ("server", "s"), ("time server", "s")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        unused_marks: &[MarkKind::Elected, MarkKind::NewTerm],
        ..Words::DEFAULT
    };

    type State = State;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Disk;
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        let servers = if self.algorithm == Algorithm::Ntp { self.servers } else { 1 };
        Cast::new([(NODE, self.nodes), (SERVER, servers)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: Disk) -> State {
        if !disk.has_run {
            self.make_wrong(ctx);
        }
        let peer = |node| Peer { node, sent: None, samples: vec![] };
        let state = State { peers: self.peers(ctx.me()).map(peer).collect(), ..State::default() };
        if self.every_us > 0 && !state.peers.is_empty() {
            ctx.set_timer(Timer::Round, 0, self.every_us / 10);
        }
        state
    }

    fn durable(&self, _: &State) -> Disk {
        Disk { has_run: true }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, from: NodeId, msg: Msg) {
        state.effects = StepEffects::default();
        match msg {
            Msg::Request { t1 } => self.on_request(ctx, state, from, t1),
            Msg::Reply { t1, t2, t3 } => self.on_reply(ctx, state, from, [t1, t2, t3]),
            Msg::Adjust { by, t1 } => self.on_adjust(ctx, state, by, t1),
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, timer: Timer) {
        state.effects = StepEffects::default();
        match timer {
            Timer::Round => self.begin_round(ctx, state),
            Timer::Patience => self.on_silence(ctx, state),
            Timer::MadeUp => ctx.why(&rules::MADE_UP, [!ctx.is_early()], ()),
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, operation: &Operation) {
        state.effects = StepEffects::default();
        let asks = !state.peers.is_empty();
        if asks {
            self.begin_round(ctx, state);
        }
        ctx.returned(operation.id, if asks { Outcome::Ok(vec![]) } else { Outcome::Fail });
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}
