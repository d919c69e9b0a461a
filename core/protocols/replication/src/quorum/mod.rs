//! Quorum storage: Gifford, *Weighted voting for replicated data* (1979); DeCandia et al., *Dynamo* (2007); Attiya, Bar-Noy and
//! Dolev, *Sharing memory robustly in message-passing systems* (1995), the ABD register.
//!
//! # The idea
//!
//! N replicas keep a value x. A write goes to all of them, and is complete when W have acknowledged it. A read asks all of them, and is
//! complete when R have replied. If R + W > N, any R replicas overlap any W, so a read sees the last completed write (1979).
//! There is no leader, and a few replicas may be down.
//!
//! # Which value is newer
//!
//! A read receives old and new values, so each has a version. It may be the time of its writer's clock; then a clock that is wrong
//! makes a write vanish. Or it says which writes its writer knew, a version vector. If two writers knew nothing of each other,
//! both values stay, as *siblings*, until somebody reads both and writes again (2007 §4.4).
//!
//! # Read repair and hinted handoff
//!
//! A reader that receives an old value sends that replica the new one: *read repair* (2007 §5). If replicas are silent, *stand-ins*
//! may take a write for them and hand it over later: *hinted handoff*. Such a quorum is *sloppy*: a later read need not overlap it
//! (2007 §4.6).
//!
//! # Deletes
//!
//! A delete writes a *tombstone*: a version without a value, which is stored, repaired and handed over like any other. Without it, a
//! replica that missed the delete would seem to have the newest value. Real systems purge tombstones after a grace period; a hint or
//! a replica that returns later than that resurrects the value.
//!
//! # The ABD register
//!
//! With R + W > N alone, a write under way may be seen by one read and missed by the next. So in the ABD register a reader stores
//! what it has found at W replicas before returning it (1995). So that several clients can write, a writer first asks for the
//! highest version (Lynch and Shvartsman 1997). It is *linearizable*: it looks as if there were one copy.
//!
//! # Less than a quorum
//!
//! With R + W ≤ N operations are faster, and a read may be stale. How often is known: see [`playground_engine::toolkit::pbs`].
//!
//! [`Meta::simplifications`] lists what is left out.
//!
//! [`state`] has the nodes' state, `client` and `replica` the handlers, and `figure` the picture of the two quorums.

#![doc = include_str!("about.md")]

mod anomalies;
mod answers;
mod client;
mod conditions;
mod figure;
mod ghost;
mod given;
mod message;
mod meta;
mod pairs;
mod properties;
mod replica;
mod rules;
mod scenarios;
mod staleness;
pub mod state;
mod tour;
mod view;

use ghost::Ghost;
use message::Msg;
pub use meta::{Quorum, Versions};
use playground_engine::id::NodeId;
use playground_engine::measure::{Milli, Unit};
use playground_engine::param::Params;
use playground_engine::parts;
use playground_engine::protocol::given::Given;
use playground_engine::protocol::{
    Cast, Cell, Checks, Gauge, GivenError, Meta, Nodes, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::value::Say;
use playground_engine::view::{Lens, MarkKind, NodeView};
use state::{Client, Held, Replica, Timer, Version};

const REPLICA: Role = Role::server("n");
const STAND_IN: Role = Role::server("s").in_band(1);
const CLIENT: Role = Role::client("c");

parts! { Quorum: Part, Disk;
    /// A replica, or a stand-in.
    Replica(Replica) = REPLICA | STAND_IN;
    /// A client, which reads and writes.
    Client(Box<Client>) = CLIENT;
}

impl Quorum {
    /// Whether a node is one of the N replicas.
    const fn is_home(&self, id: NodeId) -> bool {
        id.index() < self.n
    }

    fn stand_ins(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.cast().of(STAND_IN)
    }

    /// The position of a client among the clients.
    fn client_at(&self, id: NodeId) -> Option<usize> {
        self.cast().role(id).filter(|(role, _)| *role == CLIENT).map(|(_, at)| at)
    }

    /// Clamps R or W to the range from 1 to N.
    fn count(&self, wanted: u64) -> u8 {
        wanted.clamp(1, self.n as u64) as u8
    }

    /// Returns whether R + W > N, so that every read quorum overlaps every write quorum.
    fn meet(&self, r: u8, w: u8) -> bool {
        usize::from(r) + usize::from(w) > self.n
    }

    /// Returns how many replies a query waits for if the client's read quorum is `r`.
    const fn replies_awaited(&self, r: u8) -> u8 {
        if self.trusts_first { 1 } else { r }
    }

    /// Returns the W with which a version was written.
    const fn w_of(&self, version: &Version) -> u8 {
        if let Version::Turned(_, w) = version { *w } else { self.w as u8 }
    }

    /// The copy of x at a replica or a stand-in, down or not.
    fn store<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> &'a Held {
        store(nodes, id.index())
    }

    /// The copies of x at the N replicas, down or not.
    fn homes<'a>(&self, nodes: &'a Nodes<Self>) -> impl Iterator<Item = &'a Held> + Clone + use<'a> {
        (0..self.n.min(nodes.len())).map(|at| store(nodes, at))
    }

    /// The copies of x at the replicas and the stand-ins.
    fn stores<'a>(&self, nodes: &'a Nodes<Self>) -> impl Iterator<Item = &'a Held> + use<'a> {
        (0..nodes.len().saturating_sub(self.clients)).map(|at| store(nodes, at))
    }
}

fn store(nodes: &Nodes<Quorum>, at: usize) -> &Held {
    const NOTHING: &Held = &Held(vec![]);
    match nodes.cell(NodeId::at(at)) {
        Cell::Up(Part::Replica(replica)) | Cell::Down(Disk::Replica(replica)) => &replica.held,
        _ => NOTHING,
    }
}

impl Protocol for Quorum {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![protocol.figure(past)],
        figure_steps: |_| figure::STEPS,
        subject: |_, past| figure::subject(past),
        annotate: figure::annotate,
        phases: Self::phase_tracks,
        message_label: |_, msg, roster| Some(figure::message_label(msg).say(roster)),
        ghost_view: |protocol, ghost, view| ghost.witness(protocol, view),
        ghost_panel: |protocol, ghost| {
            (protocol.load_us > 0 && protocol.reads_after_us == 0).then(|| ghost.staleness(protocol))
        },
        overview: |protocol, nodes, so_far| vec![protocol.rule(nodes, so_far.cuts)],
        gauges: &[Gauge {
            id: "replicas-up-to-date",
            title: "Replicas that have the newest value",
            unit: Unit::Count,
            value: |quorum, nodes, id| {
                let homes = quorum.homes(nodes);
                let is_newest = |own: &&Held| homes.clone().all(|other| own.covers(other));
                (id == NodeId(0)).then(|| Milli::whole(homes.clone().filter(is_newest).count() as u64))
            },
        }],
        theory_applies: |_, _, disturbances| disturbances.is_none(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("replica", "n")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected, MarkKind::NewTerm],
        ..Words::DEFAULT
    };

    type Msg = Msg;
    type Timer = Timer;
    type Ghost = Ghost;
    handlers!();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        let stand_ins = if self.versions == Versions::Abd { 0 } else { self.stand_ins };
        Cast::new([(REPLICA, self.n), (STAND_IN, stand_ins), (CLIENT, self.clients)])
    }

    fn given(&self, rows: &[String]) -> Result<Given<Self>, GivenError> {
        given::read(self, rows)
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }

    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        let taken =
            |wanted: &u64| if operation == client::TURN { u64::from(self.count(*wanted)) } else { *wanted };
        Some((operation, args.iter().map(taken).collect()))
    }
}
