//! Failure detection: Chandra and Toueg, *Unreliable failure detectors for reliable distributed systems* (1996); Chen, Toueg and
//! Aguilera, *On the quality of service of failure detectors* (2002); Hayashibara et al., *The φ accrual failure detector* (2004).
//!
//! # The problem
//!
//! Every node regularly sends a *heartbeat* to all other nodes to show that it is alive. If the heartbeats stop, the sender has
//! crashed, or it is paused, or the network is slow. The receiver cannot tell these cases apart. So a detector can only *suspect* a
//! node, and is sometimes wrong.
//!
//! # Two ways to judge a silence
//!
//! A *timeout* detector suspects any peer that is silent for longer than a given time. If a heartbeat from the suspect arrives
//! after all, the timeout was too short, and is increased a little (1996, Figure 10). So on the same network the detector makes
//! fewer mistakes over time, and becomes slower to detect a crash.
//!
//! *Phi* remembers the last intervals between heartbeats. The longer a silence is compared with these intervals, the less likely it
//! is that another heartbeat will arrive, and the higher φ is (2004). φ is a level of suspicion, not a verdict: a threshold says at
//! which level the node acts. A silence of 200 ms is suspicious if heartbeats are very regular, but not if they are irregular. Here
//! both detectors judge the same heartbeats, and `acts-on` selects the detector that the node acts on.
//!
//! # Comparing them
//!
//! Any detector makes fewer mistakes if it waits longer, so mistakes can only be compared at equal detection time (2002). On a
//! network that does not change, phi is no better here than a fixed timeout with the same detection time. Phi's advantage is that
//! it adapts when the network changes: it waits long while heartbeats are irregular, and becomes fast again when they are regular.
//!
//! # What is promised
//!
//! Every crashed node is eventually suspected by all running nodes: *strong completeness*. For this, phi must not learn from
//! outages, or one long silence would make the next seem normal. *Accuracy*, that no running node is suspected, cannot be
//! guaranteed. Instead, a detector's quality is measured (2002): its detection time, its mistake rate and the duration of its
//! mistakes.
//!
//! # Coming back
//!
//! A suspected node is sent no writes, so it misses some. Each heartbeat lists the versions of the sender's data. The receiver
//! sends any newer writes that it has, and readmits the sender once a heartbeat shows that nothing is missing. Each *incarnation*
//! of a node, from a start to the next crash, is identified by its start time. So a heartbeat also shows whether its sender had
//! crashed or was only slow. A node whose disk loses data in a crash can still lack versions that its last heartbeat listed.
//!
//! `state` has what a node remembers; `watching` has the detectors, and what happens when a node returns. [`Meta::simplifications`] lists
//! where the simulation differs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod conditions;
mod figure;
mod measures;
mod message;
mod meta;
mod properties;
mod rules;
mod scenarios;
mod state;
mod tour;
mod view;
mod watching;

use anomalies::Ghost;
use message::Msg;
pub use meta::FailureDetector;
use playground_engine::id::NodeId;
use playground_engine::param::{Choice, Params};
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Operation, Outcome, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::phi::{Arrivals, Phi};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::toolkit::shown::Shown;
use playground_engine::view::{Lens, MarkKind, NodeView};
use state::{Disk, Entry, Key, Node, Pair, Peer, Timer, Version, Word};

impl FailureDetector {
    /// Returns φ for a silence of a peer.
    fn phi_after(&self, peer: &Peer, silence_us: u64) -> Phi {
        peer.arrivals.phi_with_pause(silence_us, self.deviation_us, self.pause_us)
    }

    fn watched(&self, node: NodeId, now: LocalTime) -> Peer {
        Peer {
            node,
            newest: None,
            heard: now,
            arrivals: Arrivals::expected(self.beat_us),
            timeout_us: self.timeout_us,
            too_short_us: 0,
            suspected: [false; 2],
            returns: false,
            was_told: false,
        }
    }
}

impl Protocol for FailureDetector {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![figure::figure(protocol, past)],
        figure_steps: figure::steps,
        subject: |_, past| annotations::subject(past),
        annotate: |_, past, frame| annotations::annotate(past, frame),
        message_label: |_, msg, _| Some(annotations::label(msg)),
        ghost_panel: |_, Shown(ghost)| Some(view::false_suspicions(ghost)),
        overview: |protocol, nodes, _| protocol.overview_of(nodes),
        gauges: &view::GAUGES,
        theory_applies: |_, _, disturbances| disturbances.is_only_crashes(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected],
        ..Words::DEFAULT
    };

    type State = Node;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Disk;
    type Ghost = Shown<Ghost>;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), self.n)])
    }

    /// Starts a new incarnation. Its start time is later than that of every earlier incarnation, even if the clock was set back.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, Disk { started, data }: Disk) -> Node {
        let (me, now) = (ctx.me(), ctx.clock());
        if started.is_some() {
            ctx.why(&rules::STARTS_AGAIN, [], ());
        }
        ctx.set_timer(Timer::Beat, 0, self.beat_us);
        ctx.set_timer(Timer::Look, self.look_us, self.look_us);
        let others = (0..self.n).map(NodeId::at).filter(|other| *other != me);
        Node {
            started: started.map_or(now, |last| now.max(LocalTime(last.0.saturating_add(1)))),
            data,
            beats: 0,
            looked_at: now,
            peers: others.map(|other| self.watched(other, now)).collect(),
            taken_back: None,
            last_write: Shown(None),
        }
    }

    fn durable(&self, node: &Node) -> Disk {
        Disk { started: Some(node.started), data: node.data }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, from: NodeId, msg: Msg) {
        node.taken_back = None;
        match msg {
            Msg::Heartbeat { started, number, versions } => {
                self.on_heartbeat(ctx, node, from, (started, number), &versions);
            }
            Msg::Data { pairs } => self.on_data(ctx, node, from, pairs),
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, timer: Timer) {
        node.taken_back = None;
        match timer {
            Timer::Beat => self.beat(ctx, node),
            Timer::Look => self.look(ctx, node),
        }
    }

    /// Stores a write and sends it to the peers that are not suspected. A suspected peer gets the write when its heartbeats return.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, operation: &Operation) {
        node.taken_back = None;
        let arg = |at: usize| operation.args.get(at).copied().unwrap_or(0);
        let (key, value) = (Key::at(arg(0)), Word::at(arg(1)));
        let count = node.data.get(key).map_or(0, |entry| entry.version.count).saturating_add(1);
        let pair = Pair(key, Entry { version: Version { count, by: ctx.me() }, value });
        node.data.take(pair);
        node.last_write = Shown(Some(pair));
        let alive = || node.peers.iter().filter(|peer| !peer.is_suspected(self.acts_on));
        let told = alive().map(|peer| peer.node).fold(ServerSet::default(), ServerSet::with);
        ctx.why(&rules::PUTS, [], (key, value, (!told.is_empty()).then_some(told).into()));
        for peer in node.peers.iter_mut().filter(|peer| told.has(peer.node)) {
            peer.was_told = true;
            ctx.send(peer.node, Msg::Data { pairs: vec![pair] });
        }
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        self.view_of(nodes, id, lens)
    }

    fn observe(&self, Shown(ghost): &mut Shown<Ghost>, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(nodes, actor);
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}
