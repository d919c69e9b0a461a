//! Clock synchronisation: Cristian, *Probabilistic clock synchronization* (1989); Gusella and Zatti, *TEMPO* (1989), known as
//! the Berkeley algorithm; Mills et al., *Network Time Protocol Version 4* (RFC 5905).
//!
//! # The problem
//!
//! Every node has a clock of its own, and no two run alike. A node that asks another for the time gets an answer that is
//! old when it arrives, and it can't see how old: it only knows how long question and answer took together.
//!
//! # Four timestamps
//!
//! The question leaves at T1, by the clock of who asks, and arrives at T2, by the clock of who answers. The answer leaves at
//! T3 and arrives at T4. If both ways take equally long, the other clock is ahead by *θ = ((T2 − T1) + (T3 − T4)) / 2*. The
//! way there and back took *δ = (T4 − T1) − (T3 − T2)*. At worst one of them took all of δ, so θ is wrong by at most δ / 2
//! (1989; RFC 5905 §8). Nothing that is measured at the two ends can tell more: a way that is always slower in one
//! direction makes a clock wrong for good, and no node ever notices.
//!
//! # Cristian
//!
//! So a quick answer is a good one. A node asks one server, and asks again as long as the answer takes too long (1989).
//!
//! # NTP
//!
//! A node asks each of several servers several times. Of the samples of one server it keeps that with the shortest delay: the
//! *clock filter* (RFC 5905 §10). Each server then stands for an interval, θ ± δ / 2, in which the true time should lie. A
//! server whose clock is wrong, a *falseticker*, stands apart. The node looks for the place where more than half of the
//! intervals agree (§11.2.1, after Marzullo), and takes the mean of the servers whose middle lies there, each weighted by how
//! sure it is (§11.2.3). The eight questions go out in a burst (§13).
//!
//! # Berkeley
//!
//! Where nobody knows the true time, it may be enough that all agree. A *master* reads the clocks of all others, takes the mean
//! of those that are not far apart, its own among them, and sends each the difference.
//!
//! # Step or slew
//!
//! A clock that is set back shows the same time twice, and whoever orders events by it orders them wrongly. So a small error
//! is *slewed*: the clock runs a little slower or faster until it is right. Only a large one, above 125 ms, is stepped over
//! (§11.3). Here that happens at once; NTP first waits to see whether the offset lasts. It is the node's one clock that changes: its timers, and whatever else reads it, follow.
//!
//! [`state`] has what everybody remembers; `asking` reads other clocks, `judging` makes something of it.
//! [`Protocol::SIMPLIFICATIONS`] lists where the simulation differs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod asking;
mod conditions;
mod figure;
mod ghost;
mod judging;
pub mod message;
mod meta;
mod properties;
mod round_figure;
pub mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use ghost::Ghost;
use message::Msg;
pub use meta::{Algorithm, ClockSync, Filter, Manner};
use playground_engine::id::NodeId;
use playground_engine::measure::{Disturbances, Milli, Unit};
use playground_engine::param::Params;
use playground_engine::protocol::{
    ActionSpec, Anomaly, Assumption, Cast, Ctx, Gauge, Goal, MainAction, Member, Meta, Nodes, Operation,
    Outcome, Past, Property, Protocol, Reads, Role, Situation, SoFar, ValueSpec,
};
use playground_engine::scenario::Scenario;
use playground_engine::time::MS;
use playground_engine::tour::Tour;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Annotations, Lens, MarkKind, NodeView, Panel, StepSubject};
use state::{Disk, Peer, State, StepEffects, Timer};

const NODE: Role = Role::client("n");
const SERVER: Role = Role::server("s");

impl ClockSync {
    /// The time servers; of Berkeley the master.
    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.cast().of(SERVER)
    }

    fn is_server(&self, id: NodeId) -> bool {
        id.index() >= self.nodes
    }

    /// Whether a server shows a wrong time from the start: the first ones do.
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

    /// A new node's clock is wrong: it is ahead, so that it reads more than 0 from the start.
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
    const SEES_CLOCKS: bool = true;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const GROUPS: [&'static [&'static str]; 2] = [&["one-asks", "slow-way", "asymmetry"], &[]];
    const TOUR: Option<&'static Tour> = Some(&tour::TOUR);
    const TALE: Option<&'static Tour> = Self::TOUR;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const ASSUMPTIONS: &'static [Assumption<Self>] = properties::ASSUMPTIONS;
    const ANOMALIES: &'static [Anomaly<Self>] = anomalies::ANOMALIES;
    const SIMPLIFICATIONS: &'static [&'static str] = meta::SIMPLIFICATIONS;
    const VALUES: &'static [ValueSpec] = conditions::VALUES;
    const UNUSED_MARKS: &'static [MarkKind] = &[MarkKind::Elected, MarkKind::NewTerm];
    const SITUATIONS: &'static [Situation<Self>] = conditions::SITUATIONS;
    const ACTIONS: &'static [ActionSpec] = conditions::ACTIONS;
    const NOUNS: &'static [(&'static str, &'static str)] =
        &[("node", "n"), ("server", "s"), ("time server", "s")];
    const ROLE_READS: Reads = Reads::OwnNode;
    const UNPROVABLE_PROPERTIES: &'static [&'static str] = conditions::UNPROVABLE_PROPERTIES;
    const MAIN_ACTIONS: &'static [MainAction] = &[
        MainAction::request("Ask for the time", &["sync"]),
        MainAction::crash("Crash a time server"),
        MainAction::PARTITION,
    ];
    const KEYWORDS: &'static [&'static str] = &[
        "NTP",
        "Network Time Protocol",
        "Cristian's algorithm",
        "Berkeley algorithm",
        "Marzullo's algorithm",
        "clock synchronization",
        "physical clock",
        "clock skew",
        "clock drift",
        "offset",
        "round-trip delay",
        "falseticker",
        "slew",
        "time server",
        "internal synchronisation",
        "external synchronisation",
        "ntpd",
        "chrony",
    ];
    const GOALS: &'static [Goal<Self>] = properties::GOALS;
    const GAUGES: &'static [Gauge<Self>] = &[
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
                nodes
                    .state(id)?
                    .correction
                    .map(|_| Milli::whole((nodes.clock_error_us(id) + nodes.slew_left_us(id)).unsigned_abs()))
            },
        },
    ];
    type State = State;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Disk;
    type Ghost = Ghost;

    fn is_of_fault_model(&self, id: &str) -> bool {
        !matches!(id, "right-majority" | "undisturbed-slew")
    }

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

    fn theory_applies(&self, _: &str, disturbances: &Disturbances) -> bool {
        disturbances.is_none()
    }

    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        self.overview_of(nodes, so_far.now)
    }

    fn subject(&self, past: &Past<'_, Self>) -> StepSubject {
        annotations::subject(self, past)
    }

    fn annotate(&self, past: &Past<'_, Self>, annotations: &mut Annotations) {
        annotations::annotate(self, past, annotations);
    }

    fn message_label(&self, msg: &Msg, _: &[Member]) -> Option<String> {
        Some(annotations::label(*msg))
    }

    fn figures(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        self.figures_of(past)
    }

    fn figure_steps(&self) -> u64 {
        figure::STEPS
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}
