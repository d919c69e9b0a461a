//! Leader election: Gray and Cheriton, *Leases* (1989); Kubernetes, *client-go/leaderelection*; Garcia-Molina, *Elections in a
//! distributed computing system* (1982); Chang and Roberts, *An improved algorithm for decentralized extrema-finding* (1979).
//!
//! # The problem
//!
//! Some work must be done by one node and not by two. So the nodes choose a leader, and another if that one fails. A leader that
//! crashed says nothing, and neither does one that is slow, paused or cut off.
//!
//! # A lease
//!
//! A *store* grants leadership to one node at a time, for a limited time: a *lease*. A node acquires the lease only if no other
//! node holds it (*set if absent*). The leader renews the lease before it expires. The store renews or releases a lease only for
//! its holder, since another node may hold it by now.
//!
//! # Two clocks
//!
//! The store ends the lease by its own clock, the leader by its own. They need not show the same time, since both only count
//! how much has passed, and the leader begins to count before the store does: when it asks. But they must run about equally fast.
//! So the leader leaves a *margin* of its lease unused. There is one leader at a time as long as
//!
//! *speed of the leader's clock ÷ speed of the store's clock ≥ (lease − margin) ÷ lease*
//!
//! With a lease of 1 s and a margin of 200 ms that is 0.8. If the leader's clock runs slower, the store lets another node lead
//! while the first still does. Nothing that a node can see tells it so. A clock that is set back during a lease does the same.
//!
//! This bound holds even if messages are lost or delayed. While messages arrive quickly, a slower clock is still safe: a leader
//! asks to renew after 7/8 of its time, and either gets the renewal or learns that it has lost the lease. Two leaders are then
//! possible only below 7/8 of the bound, here 0.7.
//!
//! # Fencing
//!
//! All this says who considers itself the leader. A leader can still be paused between looking at its clock and acting, or its
//! request can be slow, and then it acts after its lease is over. Only a fencing token stops that: see [`super::lock`].
//!
//! # Bully
//!
//! Without a store, the running node with the highest number leads (1982). A node that hears no leader challenges all nodes with
//! higher numbers. A node that answers takes over the election. If no node answers in time, the challenger becomes leader and tells
//! all other nodes. A node that restarts begins an election at once, and wins if its number is the highest: hence the name. The
//! algorithm assumes that no message is lost and that every running node answers in time; otherwise several nodes can lead.
//!
//! # Ring
//!
//! In an election each node sends only to its neighbour (1979). A node sends its number round. Whoever gets a
//! larger number than its own passes it on; a smaller one goes no further. A number that comes back to its node is the largest.
//! That takes n(n + 1) / 2 messages at worst, and n · H(n) on average, where H(n) is 1 + 1/2 + … + 1/n. A node that
//! restarts follows the leader that it hears, even a smaller one: the largest wins only among those that take part.
//!
//! [`state`] has the nodes' state; `holder` and `store` are the two sides of a lease, `election` is bully and ring.
//! [`Meta::simplifications`] lists where the simulation departs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod assumptions;
mod conditions;
mod election;
mod figure;
mod holder;
mod message;
mod meta;
mod properties;
mod rules;
mod scenarios;
pub mod state;
mod store;
mod tour;
mod view;

use message::Msg;
pub use meta::{Algorithm, LeaderElection, Numbers};
use playground_engine::id::NodeId;
use playground_engine::measure::{Disturbances, Milli, Unit};
use playground_engine::param::Params;
use playground_engine::parts;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Gauge, Meta, Nodes, Operation, Plays, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::view::{Lens, MarkKind, NodeView};
use properties::Ghost;
use state::{Node, Store, Timer};

const NODE: Role = Role::server("n");
const STORE: Role = Role::server("s").in_band(1);

parts! { LeaderElection: State, Disk;
    /// A node that can become the leader.
    Node(Node) = NODE;
    /// The store that grants the lease.
    Store(Store) = STORE;
}

impl LeaderElection {
    /// Returns the store's id. Only the lease algorithm has a store.
    fn store(&self) -> NodeId {
        NodeId::at(self.nodes)
    }
}

impl Plays<Node> for LeaderElection {
    /// The node's counter of lease claims, stored so that no claim number is reused, and its fixed election number.
    type Disk = (u32, u32);

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (claim, number): (u32, u32)) -> Node {
        let number = if claim == 0 { self.number(ctx) } else { number };
        match self.algorithm {
            Algorithm::Lease => ctx.set_timer(Timer::Ask, 0, self.lease_us / 20),
            Algorithm::Ring if claim > 0 => self.expect_leader(ctx),
            Algorithm::Bully | Algorithm::Ring => ctx.set_timer(Timer::Silence, 0, 0),
        }
        Node { now: ctx.clock(), number, claim: claim.saturating_add(1), ..Node::default() }
    }

    fn durable(&self, s: &Node) -> (u32, u32) {
        (s.claim, s.number)
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, from: NodeId, msg: Msg) {
        self.look_at_clock(ctx, s);
        match msg {
            Msg::Granted { claim, asked, until } if s.waits_for(claim, asked) => {
                self.on_granted(ctx, s, [asked, until])
            }
            Msg::Taken { claim, asked, leader } if s.waits_for(claim, asked) => self.on_taken(ctx, s, leader),
            Msg::Free => self.on_free(ctx, s),
            Msg::Election { number } => self.on_election(ctx, s, from, number),
            Msg::Answer { number } => self.on_answer(ctx, s, from, number),
            Msg::Coordinator { leader, number } => self.on_coordinator(ctx, s, from, leader, number),
            Msg::Beat { number } => self.on_leader(ctx, s, from, number),
            // An answer that comes too late to matter.
            _ => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, timer: Timer) {
        if self.look_at_clock(ctx, s) {
            return;
        }
        match timer {
            Timer::Ask => self.ask(ctx, s),
            Timer::Stop => self.on_stop(ctx, s),
            Timer::Silence => {
                ctx.why(&rules::SILENCE, [!ctx.is_early()], ());
                self.begin(ctx, s);
            }
            Timer::Patience => self.on_patience(ctx, s),
            Timer::Beat => self.on_beat_timer(ctx, s),
            Timer::Lease => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, operation: &Operation) {
        self.look_at_clock(ctx, s);
        let outcome = self.transfer(ctx, s);
        ctx.returned(operation.id, outcome);
    }
}

impl Protocol for LeaderElection {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: assumptions::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        sees_clocks: true,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![figure::figure(protocol, past)],
        figure_steps: |_| figure::STEPS,
        subject: annotations::subject,
        annotate: annotations::annotate,
        message_label: |protocol, msg, roster| Some(annotations::label(protocol, *msg, roster)),
        overview: |protocol, nodes, so_far| vec![protocol.leaders(nodes), protocol.terms(nodes, so_far)],
        // Returns a bit set of the nodes that act as leader.
        level: |protocol, nodes| properties::acting(protocol, nodes).map(|id| 1 << id.index()).sum(),
        gauges: &[Gauge {
            id: "leaders",
            title: "Nodes acting as leader",
            unit: Unit::Count,
            value: |own, nodes, id| {
                (id.index() == 0).then(|| Milli::whole(properties::acting(own, nodes).count() as u64))
            },
        }],
        theory_applies: Self::theory_applies,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("node", "n")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        unused_marks: &[MarkKind::Decided],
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
        Cast::new([(NODE, self.nodes), (STORE, usize::from(self.algorithm == Algorithm::Lease))])
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, _: NodeId) {
        ghost.observe(self, nodes);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }
}

impl LeaderElection {
    /// The theory for the time to a new leader allows one crash or pause. The theory for the message count allows no fault.
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        let mut others = *disturbances;
        others.pauses = 0;
        match id {
            "takeover" => others.is_only_crashes() && disturbances.crashes + disturbances.pauses <= 1,
            _ => disturbances.is_none(),
        }
    }
}
